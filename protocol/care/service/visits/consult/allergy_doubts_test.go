package consult_test

import (
	"reflect"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// nameADrugLate has the resident write a bare name that is too unsure to be charted.
func (r *renewal) nameADrugLate() {
	for _, text := range []string{"有过敏吗", "平时吃什么药"} {
		r.do(r.county, doctor, "consult.send", form{"case": r.id, "text": text})
	}
	r.do(r.station, patient, "consult.send", form{"case": r.id, "text": "头孢"})
}

func TestAPrescriberAnswersADoubtfulAllergy(t *testing.T) {
	const cephalosporin = "头孢菌素类"
	for _, c := range []struct{ answer, history, want string }{
		{"yes", "无", cephalosporin},
		{"yes", "否认头孢过敏", cephalosporin},
		{"no", "无", ""},
	} {
		r := newRenewal(t, renewalEligible)
		r.nameADrugLate()
		in := conclusion(r.id)
		in["diagnosis"], in["code"], in["allergies"] = "Hypertension", "I10", c.history
		r.county.Refused("allergy-unanswered", doctor, "consult.note", in)
		page := reflect.ValueOf(caretest.Show[any](r.county, doctor, "consult.conclude", form{"case": r.id}))
		field := page.FieldByName("Doubts").Index(0).FieldByName("Field").String()
		in["doubt"] = form{strings.Split(field, ".")[1]: form{"allergic": c.answer}}
		r.do(r.county, doctor, "consult.note", in)
		r.expectAllergies(r.county, patient.ID, c.want)
	}
}

func TestADrugNameAfterTheSavedFormIsAnsweredBeforeSigning(t *testing.T) {
	r := newRenewal(t, renewalDrafted)
	for _, text := range []string{"有过敏吗", "平时吃什么药"} {
		r.do(r.county, doctor, "consult.send", form{"case": r.id, "text": text})
	}
	r.do(r.station, patient, "consult.send", form{"case": r.id, "text": "氨氯地平"})
	if no, _ := protocol.AsRefusal(r.sign(r.county, doctor, prescription.AsPrescriber)); no == nil || no.Code != "allergy-unanswered" {
		t.Fatalf("signing is refused with %v", no)
	}
	r.do(r.county, doctor, "record.state-allergy", form{"person": patient.ID, "allergen": "氨氯地平", "refuted": true})
	r.advance(renewalSigned)
}

func TestALateDrugNameStopsTheOpenOrderFormInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	r.offeredOrders(r.refill())
	portal := r.serve(browser, r.county, care.Portal, doctor)
	portal.open("/consult/conclude/" + string(r.id))
	r.nameADrugLate()
	portal.follow("保存并核对")
	portal.says("请核实是否过敏：头孢菌素类")
	portal.open("/consult/conclude/" + string(r.id))
	portal.inspect("allergy-doubt")
	portal.run(`document.querySelector('[name^="doubt."][value=yes]').click()`)
	portal.follow("保存并核对")
	r.expectAllergies(r.county, patient.ID, "头孢菌素类")
	if written := r.prescriptionsOfCase(); len(written) != 1 {
		t.Errorf("%d prescriptions", len(written))
	}
}
