package clinic

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/prescriptiontest"
)

// countyPrescribed has an approved prescription of the hospital, further moves, and then an outage.
func countyPrescribed(t *testing.T, moves ...string) *stage {
	st := readScript(t).stageOf(t, "person", map[string]*stage{"sample": openStage(t)})
	st.playMoves("draft@county", "sign@county", "approve@county")
	st.playMoves(moves...)
	return st.apart()
}

func (st *stage) playMoves(moves ...string) {
	st.t.Helper()
	for _, text := range moves {
		names, err := st.perform(readScript(st.t).place(st.t, text))
		must(st.t, err)
		st.names = names
	}
}

func (st *stage) expectPage(u user, address, want string) *page {
	st.t.Helper()
	p := &page{user: u, address: address}
	if err := st.render(p); err != nil {
		st.t.Fatalf("%s: %v", address, err)
	}
	if !strings.Contains(p.text(), want) {
		st.t.Errorf("%s lacks %q: %s", address, want, p.text())
	}
	return p
}

// takeOverFrom sends a page's takeover form, and expects the checkout next.
func (st *stage) takeOverFrom(u user, address string, typed url.Values) {
	st.t.Helper()
	p := &page{user: u, address: address}
	values, err := st.filled(p, "prescription.take-over", typed)
	must(st.t, err)
	action, _ := u.site.engine.Action("prescription.take-over")
	must(st.t, st.send(u, &action, values))
	for input := range p.all("input") {
		if input.attr("name") == "next" && len(st.expectPage(u, input.attr("value"), "").offering("prescription.hand-out")) > 0 {
			return
		}
	}
	st.t.Error("the takeover does not lead to the checkout")
}

func TestHospitalServesAnUnchosenPrescriptionWithOnePress(t *testing.T) {
	st := countyPrescribed(t)
	st.expectPage(user{pharmacist, st.county()}, "/prescription/sheet/"+st.names["prescription"], "替本人选取药地点")
	st.takeOverFrom(user{checker, st.county()}, "/prescription/counter", nil) // who did not review it
}

func TestHospitalFindsWhatWasChosenElsewhere(t *testing.T) {
	st := countyPrescribed(t, "choose-here")
	u, code := user{checker, st.county()}, st.names["drug-right"]
	var patient care.Person
	st.read(st.county(), care.ResidentKind.Ref(st.person), &patient)
	st.expectPage(u, "/prescription/counter", "现在没有人等取药")
	st.expectPage(u, "/prescription/counter?name=nobody", "没有待取的处方")
	st.expectPage(u, "/prescription/counter?code="+prescriptiontest.PickupNumber(code), patient.Name)
	found := st.expectPage(u, "/prescription/counter?name="+url.QueryEscape(patient.Name), patient.Name)
	st.takeOverFrom(u, found.href(), url.Values{"why": {"卫生站断网"}})
}

func TestHospitalSupplyStaysAfterTheVillageReturn(t *testing.T) {
	for _, moves := range [][]string{{"hand-out", "take-over-and-dispense@county"}, {"take-over-and-dispense@county", "hand-out"}} {
		st := countyPrescribed(t, "choose-here")
		st.playMoves(moves...)
		st.meet("v01")
		id, tasks := st.names["prescription"], st.outcomeAt(st.county()).tasks
		i := slices.IndexFunc(tasks, func(f care.Found[care.Task]) bool { return f.Value.Reason == "dispensed-twice" })
		st.names["sale"] = strings.TrimPrefix(tasks[i].Value.Path, "/prescription/sale/")
		st.playMoves("return-sale")
		doctor := st.userOf("doctor", st.at("v01"))
		st.expectPage(doctor, tasks[i].Value.Path, "退现金")
		st.expectPage(doctor, "/prescription/sheet/"+id, "已取药")
		if work := st.outcomeAt(st.county()).work; slices.Contains(work, "cash-refund") {
			t.Errorf("%v leave the tasks %v", moves, work)
		}
		for _, s := range []*site{st.county(), st.at("v01")} {
			st.expectPage(st.userOf("resident", s), "/prescription/read/"+id, "请按说明用药")
			t.Log(st.expectPage(st.userOf("resident", s), "/taking/list", "阿司匹林").text())
		}
		var notice care.Notice
		st.read(st.county(), care.NoticeRef(tasks[i].Value.About, "dispensed-twice"), &notice)
		if notice.Person != st.person {
			t.Error("the patient has no notice")
		}
	}
}

func TestPhoneWarnsOfAStationThatWasSilentBeforeTheChoice(t *testing.T) {
	st := countyPrescribed(t, "choose-village@county")
	in, err := protocol.Encode(map[string]string{"machine": "v02", "problem": "silent"})
	must(t, err)
	_, err = st.county().engine.Do(t.Context(), care.Request{Actor: care.Machine("fleet"), Name: "fleet.raise", Input: in})
	must(t, err)
	phone, address := st.userOf("resident", st.county()), "/prescription/read/"+st.names["prescription"]
	st.expectPage(phone, address, "去缴费")
	st.playMoves("choose-village@county")
	if text := st.expectPage(phone, address, "正在通知取药地点").text(); strings.Contains(text, "去缴费") {
		t.Errorf("it asks for payment: %s", text)
	}
}

func TestFinanceSeesBothPaymentsOfARefund(t *testing.T) {
	st := countyPrescribed(t, "choose-here")
	st.playMoves("prepay", "take-over-and-dispense@county")
	st.meet("v01")
	if text := st.expectPage(user{finance, st.county()}, "/conflict", "待退款").text(); strings.Count(text, "收款") < 2 {
		t.Errorf("the payments are not shown: %s", text)
	}
}
