package prescription_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestPrescriptionFromAMarkedNoteIsProtected(t *testing.T) {
	v := NewVillage(t)
	order := protocol.Order{Actor: Doctor, Action: "record.write", Purpose: care.ForCare}
	_, err := v.V01.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
		draft := protocol.Draft{Ref: chart.VisitNoteKind.Ref("marked"), Subject: Granny, Class: protocol.ClassSensitive}
		_, err := care.Write(tx, chart.VisitNoteKind, draft, &chart.Note{Person: Granny, Site: "v01", By: Doctor.ID, At: tx.Now(), NoteText: chart.NoteText{Diagnosis: "血友病"}})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	ref := chart.PrescriptionKind.Ref(v.Prescribe("marked", Metformin()))
	v.V01.Look(func(r protocol.Reader) error {
		rec, err := r.Get(ref)
		if err == nil && !care.Protected(rec.Head()) {
			t.Error("the prescription discloses the diagnosis")
		}
		return err
	})
}

func TestADispensedProtectedMedicineInteractsWithoutBeingNamed(t *testing.T) {
	v := NewVillage(t)
	id := v.Risperidone()
	v.V01.Do(Herself, Choose, Wanted{id, "v01"})
	v.Settle()
	if page := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", counter.Question{}); len(page.Wait.Rows) != 1 {
		t.Errorf("waiting at the counter: %+v", page.Wait.Rows)
	}
	handout := counter.HandoutInput{Handout: v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, v.Slip(id))).About.ID}
	caretest.Show[counter.BackPage](v.V01, Doctor, "prescription.back", handout)

	v.Advance(2 * time.Hour) // the opening has ended
	v.V01.ShowRefused("special", Doctor, "prescription.back", handout)
	next := v.DraftAt(v.V01, Doctor, Granny, OralLine("metoclopramide", "1", "qd", 3))
	sheet := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: next})
	got := fmt.Sprint(sheet.Rows, sheet.Said, sheet.Unchecked)
	if !strings.Contains(got, "可能有冲突") || strings.Contains(got, "利培酮") || strings.Contains(got, "锥体外系") {
		t.Errorf("the sheet says %s", got)
	}
	v.V01.Refused("reason-missing", Doctor, "people.sign", SignInput{ID: next, As: AsPrescriber})
}

func TestAnotherVillageDispensesAProtectedPrescriptionWithoutItsDiagnosis(t *testing.T) {
	v := NewVillage(t)
	id := v.Risperidone()
	v.V01.Do(Herself, Choose, Wanted{id, "v02"})
	v.Settle()
	page := caretest.Show[CounterPage](v.V02, Colleague, "prescription.counter", counter.Question{Code: v.Code(id)})
	if page.Sheet.Diagnosis != "" || len(page.Rows) != 1 || page.Rows[0].Name != "利培酮片" {
		t.Errorf("the other village sees %+v", page.Sheet)
	}
	v.V02.Do(Colleague, "prescription.hand-out", v.V02.AtCounter(Colleague, v.Slip(id)))
}
