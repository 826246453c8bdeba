package consult_test

import (
	"reflect"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/serviceregistry"
)

// renewalFor is a signed renewal whose request named a place.
func renewalFor(r *renewal, place string) {
	in := r.basedOn("consult-document/" + r.document)
	in["place"] = "nowhere"
	r.station.Refused("no-place", patient, "consult.renew", in)
	in["place"] = place
	r.id, r.stage = r.accept(r.pay(r.do(r.station, patient, "consult.renew", in))), renewalAccepted
	r.advance(renewalSigned)
}

func TestARenewalGoesToThePlaceOfItsRequest(t *testing.T) {
	r := newRenewal(t, renewalDocumented)
	renewalFor(r, "c1")
	r.station.Cut()
	r.advance(renewalReviewed)
	r.must(r.handOut())
}

func TestAnotherVillageSeesTheCountyDoctorsInstruction(t *testing.T) {
	r := newRenewal(t, renewalReviewed)
	r.county.Seed(care.OrganisationKind.Ref("v02"), "", &care.Organisation{Name: "Bamboo Village", Type: "village", Site: "v02"})
	there, colleague := r.Station("v02"), caretest.Staff("vd2", care.Doctor)
	r.county.Seed(care.StaffKind.Ref(colleague.ID), "", &care.StaffMember{Name: "vd2", Roles: care.Roles(care.Doctor), Organisation: "v02"})
	r.must(r.try(patient, prescription.Choose, form{"prescription": r.rx, "place": "v02"}))
	page := caretest.Show[any](there, colleague, "prescription.counter", form{"code": r.slip()["code"]})
	if got := reflect.ValueOf(page).FieldByName("Instruction").String(); got != "多喝水" {
		t.Errorf("the instruction is %q", got)
	}
}

func TestCollectingAtTheHospitalDuringAnOutageInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	renewalFor(r, "later")
	r.station.Cut()
	r.advance(renewalReviewed)
	phone := r.serve(browser, r.county, care.Phone, patient)
	phone.open("/prescription/read/" + string(r.rx))
	phone.follow("选择到哪里取药")
	phone.follow("County Hospital")
	phone.says("请缴药费，再取药")
	portal := r.serve(browser, r.county, care.Portal, dispenser)
	portal.open("/prescription/counter")
	portal.follow("发药")
	portal.says("医生交代：多喝水")
	portal.dispenseForCash()
}

func (s *userScreen) dispenseForCash() {
	s.f.t.Helper()
	s.says("F8")
	s.run("document.querySelector('[name=batch]').value = 'A'")
	s.follow("F8")
	s.says("今日发药")
	s.says("现金")
}

func TestWalkInAndTakeoverInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	renewalFor(r, "later")
	r.advance(renewalReviewed)
	r.station.Cut()
	desk := r.serve(browser, r.station, care.Desk, villageDoctor)
	desk.open("/prescription/counter")
	desk.follow("在本站取药")
	desk.says("发药权还没有转到这里")
	desk.judge("transit")
	r.station.Restore()
	r.Settle()
	desk.says("F8")
	r.station.Cut()
	desk.dispenseForCash()

	r.must(r.choose())
	phone := r.serve(browser, r.county, care.Phone, patient)
	phone.open("/prescription/read/" + string(r.rx))
	phone.says("卫生站断网了")
	phone.until("!document.querySelector('main').innerText.includes('缴费')")
	portal := r.serve(browser, r.county, care.Portal, dispenser)
	portal.open("/prescription/counter")
	portal.says("等待发药权")
	portal.follow("发药")
	portal.says("发药权在Village Station")
	portal.judge("takeover")
	portal.submitWith("转移发药权", "place", "c1", "why", "Station offline")
	portal.dispenseForCash()

	r.station.Restore()
	r.Settle()
	r.station.Look(func(reader protocol.Reader) error {
		twice := care.TaskTypesOf(serviceregistry.Services())["dispensed-twice"]
		open, err := twice.List(reader, "v01")
		r.must(err)
		if len(open) != 1 || !open[0].Value.Now {
			t.Fatalf("tasks %v, want one urgent", open)
		}
		sides, err := twice.Sides(care.NewLook(reader, care.Actor{}), open[0].Ref.ID, open[0].Value)
		if len(sides) != 2 || !strings.Contains(sides[1].What, "amlodipine") {
			t.Errorf("sides %+v", sides)
		}
		return err
	})
}

func TestTheDeskSeesAnOfflineFeeAndTheInstructionInBrowser(t *testing.T) {
	r, browser := renewalInBrowser(t, renewalDocumented)
	r.station.Cut()
	desk := r.serve(browser, r.station, care.Desk, villageDoctor)
	desk.open("/")
	in := r.basedOn("consult-document/" + r.document)
	in["place"] = "v01"
	id := r.do(r.station, patient, "consult.renew", in)
	desk.follow("待收网上诊查费")
	desk.says("10.00")
	desk.judge("fees")
	desk.run("document.querySelector('main td a').click()")
	desk.follow("现金")
	desk.open("/payment/debts")
	desk.says("没有欠款")
	r.station.Restore()
	r.Settle()
	r.id, r.stage = r.accept(id), renewalAccepted
	r.advance(renewalReviewed)
	desk.open("/prescription/counter")
	desk.follow("发药")
	desk.says("医生交代：多喝水")
	desk.dispenseForCash()
	kiosk := r.serve(browser, r.station, care.Kiosk, patient)
	kiosk.open("/taking/list")
	kiosk.says("医生交代：多喝水")
}
