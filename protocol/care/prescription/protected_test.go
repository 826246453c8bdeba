package prescription

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestPrescriptionFromAMarkedNoteIsProtected(t *testing.T) {
	v := newVillage(t)
	order := protocol.Order{Actor: doctor, Action: "record.write", Purpose: care.ForCare}
	_, err := v.v01.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
		draft := protocol.Draft{Ref: care.VisitRef("marked"), Subject: granny, Class: protocol.ClassSensitive}
		_, err := care.Write(tx, draft, &care.Visit{Person: granny, Site: "v01", By: doctor.ID, At: tx.Now(), Diagnosis: "血友病"})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	ref := v.v01.Do(doctor, "prescription.begin", map[string]string{"note": "marked"}).About
	v.v01.Look(func(r protocol.Reader) error {
		rec, err := r.Get(ref)
		if err == nil && !care.Protected(rec.Head()) {
			t.Error("the prescription discloses the diagnosis")
		}
		return err
	})
}

func (v *village) opens(at *caretest.Site, who protocol.Actor) {
	at.Seed(protocol.Ref{Kind: care.KindOpening, ID: "opening-" + who.ID}, granny,
		&care.Reason{Person: granny, By: who.ID, At: v.Now(), Until: v.Now().Add(time.Hour)})
}

// risperidone is a reviewed prescription for schizophrenia, whose doctor and pharmacist have opened it.
func (v *village) risperidone() care.ID {
	for id, name := range map[care.ID]string{"risperidone": "利培酮片", "metoclopramide": "甲氧氯普胺片"} {
		v.county.Seed(care.MedicineRef(id), "", &care.Medicine{
			Generic: name, Strength: "1mg", Unit: "mg", Piece: "片", Each: "1", Pack: 20, Most: "6", Fen: 300,
			Often: "qd", Routes: []string{"1"}, Ingredients: []string{string(id)},
		})
	}
	v.opens(v.v01, doctor)
	v.opens(v.county, pharmacist)
	v.Settle()
	note := v.v01.Do(doctor, "people.note", care.Visit{Person: granny, Diagnosis: "精神分裂症", Code: "F20.9"}).About.ID
	id := v.v01.Do(doctor, "prescription.begin", FromNote{note}).About.ID
	v.v01.Do(doctor, "prescription.add", takes(id, "risperidone", "1", "qd", 7))
	v.v01.Do(doctor, "prescription.settle", here(id))
	v.v01.Do(doctor, "people.sign", seals{id, AsPrescriber})
	v.Settle()
	v.county.Do(pharmacist, "people.sign", seals{id, AsReviewer})
	v.Settle()
	return id
}

func TestADispensedProtectedMedicineInteractsWithoutBeingNamed(t *testing.T) {
	v := newVillage(t)
	id := v.risperidone()
	v.v01.Do(herself, Choose, Wanted{id, "v01"})
	v.Settle()
	if page := caretest.Show[CounterPage](v.v01, doctor, "prescription.counter", Question{}); len(page.Wait.Rows) != 1 {
		t.Errorf("waiting at the counter: %+v", page.Wait.Rows)
	}
	handout := handoutInput{v.v01.Do(doctor, "prescription.hand-out", v.slip(id)).About.ID}
	caretest.Show[BackPage](v.v01, doctor, "prescription.back", handout)

	v.Advance(2 * time.Hour) // the opening has ended
	v.v01.ShowRefused("special", doctor, "prescription.back", handout)
	next := v.begins(v.v01, doctor, granny)
	v.v01.Do(doctor, "prescription.add", takes(next, "metoclopramide", "1", "qd", 3))
	sheet := caretest.Show[SheetPage](v.v01, doctor, "prescription.sheet", oneInput{next})
	got := fmt.Sprint(sheet.Rows, sheet.Said, sheet.Unchecked)
	if !strings.Contains(got, "可能有冲突") || strings.Contains(got, "利培酮") || strings.Contains(got, "锥体外系") {
		t.Errorf("the sheet says %s", got)
	}
	v.v01.Do(doctor, "prescription.settle", here(next))
	v.v01.Refused("reason-missing", doctor, "people.sign", seals{next, AsPrescriber})
}

func TestAnotherVillageDispensesAProtectedPrescriptionWithoutItsDiagnosis(t *testing.T) {
	v := newVillage(t)
	id := v.risperidone()
	v.v01.Do(herself, Choose, Wanted{id, "v02"})
	v.Settle()
	page := caretest.Show[CounterPage](v.v02, colleague, "prescription.counter", Question{v.code(id)})
	if page.Sheet.Diagnosis != "" || len(page.Rows) != 1 || page.Rows[0].Name != "利培酮片" {
		t.Errorf("the other village sees %+v", page.Sheet)
	}
	v.v02.Do(colleague, "prescription.hand-out", v.slip(id))
}
