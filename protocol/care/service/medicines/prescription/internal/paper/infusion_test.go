package paper_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func askToPrint(v *Village, id care.ID, on string) PrintInput {
	v.T.Helper()
	return PrintInput{v.V01.Do(Doctor, Ask, Paper{Prescription: id, On: on}).About.ID}
}

func expectLabels(v *Village, id care.ID, want string) {
	v.T.Helper()
	var got []string
	for _, label := range caretest.Show[[]parts.Slip](v.V01, care.Machine("printing"), LabelFile, askToPrint(v, id, OnLabels)) {
		got = append(got, strings.Fields(label.Number)[4]+strings.Repeat("*", min(label.Copy, 1)))
	}
	if strings.Join(got, " ") != want {
		v.T.Errorf("the labels are %v, want %s (* is a reprint)", got, want)
	}
}

func expectNoLabelOrLineToSign(v *Village, id care.ID) {
	v.T.Helper()
	v.V01.Refused("no-label", Doctor, Ask, Paper{Prescription: id, On: OnLabels})
	if page := caretest.Show[*administration.Treatment](v.V01, Doctor, "prescription.treatment", forms.PrescriptionInput{Prescription: id}); len(page.Papers) != 2 {
		v.T.Errorf("the page offers %v", page.Papers)
	}
	sheet := caretest.Show[parts.Sheet](v.V01, care.Machine("printing"), InfusionFile, askToPrint(v, id, OnInfusionSheet))
	if text := fmt.Sprint(sheet); strings.Contains(text, "__") || !strings.Contains(text, "【") || !strings.Contains(text, "青霉素") {
		v.T.Errorf("the sheet has a line to sign, or lacks the warning or the allergy: %s", text)
	}
}

func TestLabelsAreForTodaysDosesInHand(t *testing.T) {
	v := TreatmentRoom(t)
	id := v.ApproveAndChoose(v.Infusion())
	labels := Paper{Prescription: id, On: OnLabels}
	expectNoLabelOrLineToSign(v, id)
	v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinNegative))
	v.V01.Refused("no-label", Doctor, Ask, labels)
	sale := v.V01.Do(Doctor, counter.ActHandOut, v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "4", "4"))).About.ID
	v.V01.Refused("staff-only", Herself, Ask, labels)
	expectLabels(v, id, "1 2")
	v.V01.ShowRefused("not-requested", Doctor, LabelFile, askToPrint(v, id, OnLabels))
	v.V01.Do(Doctor, "prescription.administer", administration.DoseEntry{Prescription: id, Medicine: Saline, Number: 1, Outcome: rx.DoseGiven})
	expectLabels(v, id, "2*")
	v.Advance(24 * time.Hour)
	expectLabels(v, id, "2 3")
	v.GiveBack(sale, []string{"2", "2"}, nil)
	expectLabels(v, id, "2*")
}

func TestAQueuedLabelIsNotPrintedOnceItsGroupHasEnded(t *testing.T) {
	for name, end := range map[string]func(v *Village, id, sale care.ID){
		"positive": func(v *Village, id, _ care.ID) {
			v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinPositive))
		},
		"returned": func(v *Village, _, sale care.ID) { v.GiveBack(sale, []string{"4", "0"}, nil) },
		"stopped":  func(v *Village, id, _ care.ID) { v.V01.Seed(rx.StopKind.Ref(id), Granny, &rx.Stop{At: v.Now()}) },
	} {
		t.Run(name, func(t *testing.T) {
			v := TreatmentRoom(t)
			id := v.ApproveAndChoose(v.Infusion())
			v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinNegative))
			sale := v.V01.Do(Doctor, counter.ActHandOut, v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "4", "4"))).About.ID
			queued := askToPrint(v, id, OnLabels)
			end(v, id, sale)
			v.V01.ShowRefused("no-label", care.Machine("printing"), LabelFile, queued)
			expectNoLabelOrLineToSign(v, id)
		})
	}
}
