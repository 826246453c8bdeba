package safety_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestAllergyStopsBothSignatures(t *testing.T) {
	for _, history := range [][]chart.Allergy{
		{{Words: "青霉素过敏，无其他慢性病"}}, {{Words: "青霉素（治梅毒时休克）"}}, {{Words: "头孢"}, {Words: "青霉素"}},
		{{Words: "某某灵", Codes: "penicillins"}},
	} {
		v := NewWard(t)
		sent := v.Draft(Granny, "ampicillin")
		v.V01.Do(Doctor, "people.sign", SignInput{ID: sent, As: prescription.AsPrescriber})
		v.Settle()
		v.Allergies = history
		v.County.Refused("reason-missing", Pharmacist, "people.sign", SignInput{ID: sent, As: prescription.AsReviewer})
		v.V01.Refused("reason-missing", Doctor, "people.sign", SignInput{ID: v.Draft(Granny, "ampicillin"), As: prescription.AsPrescriber})
	}
}

func TestPharmacistSeesWhatWasNotChecked(t *testing.T) {
	v := NewWard(t)
	id := v.Signed(v.V01)
	v.Settle()
	for want, history := range map[string][]chart.Allergy{
		"不能识别": {{Words: "某某灵"}}, "过敏史不详": {{Words: "不详", Unknown: true}}, "不能排除": nil,
	} {
		v.Allergies = history
		body := caretest.Show[prescription.SheetPage](v.County, Pharmacist, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
		html := caretest.PagesOf(t, prescription.Service(nil, nil)).Show("prescription/sheet", body, screen.Chinese, screen.Mode{})
		if !strings.Contains(html, want) || !strings.Contains(html, "只核对了档案里有记录的") {
			t.Errorf("no %s in %+v", want, body.Unchecked)
		}
	}
}

func TestSignedPrescriptionsInteractUntilTheyExpire(t *testing.T) {
	v := NewWard(t)
	first, second := v.Draft(Granny, "warfarin"), v.Draft(Granny, "ibuprofen")
	v.V01.Do(Doctor, "people.sign", SignInput{ID: first, As: prescription.AsPrescriber})
	v.V01.Refused("reason-missing", Doctor, "people.sign", SignInput{ID: second, As: prescription.AsPrescriber})
	terms := InPerson(second)
	terms.Why = "短期使用，已安排复查"
	v.V01.Do(Doctor, "prescription.settle", terms)
	v.V01.Do(Doctor, "people.sign", SignInput{ID: second, As: prescription.AsPrescriber})
	v.Settle()
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: first, As: prescription.AsReviewer})
	v.Advance(Day)
	v.V01.Do(Doctor, "people.sign", SignInput{ID: v.Draft(Granny, "ibuprofen"), As: prescription.AsPrescriber})
}

func TestProtectedPrescriptionIsCheckedButNotNamed(t *testing.T) {
	v := NewWard(t)
	note := v.V01.Do(Doctor, "people.note", chart.Note{Person: Granny, NoteText: chart.NoteText{Diagnosis: "双相情感障碍", Code: "F31.9"}}).About.ID
	id := v.Prescribe(note, OralLine("lithium", "200", "qd", 3))
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
	got := v.Page(v.Draft(Granny, "ibuprofen")).Rows[0].Said[0]
	if !got.Serious || got.Kind != screen.Bad || got.With != "" || !strings.Contains(got.Words, "受特别保护") {
		t.Errorf("%+v", got)
	}
}

func TestHandOutChecksAgain(t *testing.T) {
	v := NewWard(t)
	id := v.Reviewed()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.Allergies = []chart.Allergy{{Words: "格华止"}}
	body := caretest.Show[counter.CounterPage](v.V01, Doctor, "prescription.counter", counter.Question{Code: v.Code(id)})
	html := caretest.PagesOf(t, prescription.Service(nil, nil)).Show("prescription/counter", body, screen.Chinese, screen.Mode{})
	if !strings.Contains(html, "同类药过敏") || !strings.Contains(html, `name="verified"`) {
		t.Errorf("%+v", body.Recheck)
	}
	slip := v.Slip(id)
	v.V01.Refused("alert-new", Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip))
	slip.Verified = "已核实，是胃肠反应"
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip))
}

func TestPregnancyIsKeptOnThePerson(t *testing.T) {
	v := NewWard(t)
	her := v.V01.Register("p-young", care.Person{Name: "石示例", Sex: "2", Birth: "2002-01-01"}, care.ConsentHealth).ID
	first, second := v.Draft(her, "ampicillin"), v.Draft(her, "warfarin")
	if page := v.Page(second); !strings.Contains(fmt.Sprint(page.Unchecked), "是否怀孕") || !page.Edit.Expects.Options[0].Checked {
		t.Errorf("before anybody asked: %+v", page.Unchecked)
	}
	terms := InPerson(first)
	terms.Expects = "pregnant"
	v.V01.Do(Doctor, "prescription.settle", terms)
	v.V01.Refused("reason-missing", Doctor, "people.sign", SignInput{ID: second, As: prescription.AsPrescriber})
	terms.Prescription, terms.Expects = second, "no"
	v.V01.Refused("pregnancy-recorded", Doctor, "prescription.settle", terms)
	terms.Prescription = first // a slip is corrected where it was made
	v.V01.Do(Doctor, "prescription.settle", terms)
	v.V01.Do(Doctor, "people.sign", SignInput{ID: second, As: prescription.AsPrescriber})
}

func TestChildDoseUsesTheWeight(t *testing.T) {
	v := NewWard(t)
	v.Kg = 12
	id := v.Draft(Boy, "ibuprofen")
	v.V01.Refused("reason-missing", Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
	terms := InPerson(id)
	terms.Weight = "2000"
	v.V01.Refused("weight-wrong", Doctor, "prescription.settle", terms)
	terms.Weight = "20"
	v.V01.Refused(care.NeedsConfirmation, Doctor, "prescription.settle", terms) // he was measured at 12 kg
	v.V01.Do(Doctor, "prescription.settle", struct {
		prescription.Settled
		WeightConfirmed protocol.Decimal `json:"weightConfirmed"`
	}{terms, "20"})
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
}

func TestNothingIsPrescribedForTheDeceased(t *testing.T) {
	v := NewWard(t)
	ready, sent, draft := v.Reviewed(), v.Signed(v.V01), v.Draft(Granny, "ampicillin")
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: ready, Place: "v01"})
	note := v.V01.Do(Doctor, "people.note", chart.Note{Person: Granny, NoteText: chart.NoteText{Diagnosis: "高血压"}}).About.ID
	v.V01.Seed(care.ResidentKind.Ref(Granny), Granny, &care.Person{Name: "石大妹", Home: "v01", Died: "2030-01-07"})
	v.Settle()
	v.V01.Refused("deceased", Doctor, ActCompose, NewOrder(v.V01, note, FaceToFace, Metformin()))
	v.V01.Refused("deceased", Doctor, "prescription.settle", InPerson(draft))
	v.V01.Refused("deceased", Doctor, "people.sign", SignInput{ID: draft, As: prescription.AsPrescriber})
	v.County.Refused("deceased", Pharmacist, "people.sign", SignInput{ID: sent, As: prescription.AsReviewer})
	v.V01.Refused("deceased", Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, v.Slip(ready)))
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: ready, Why: "已故"})
}
