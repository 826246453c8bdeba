package consult_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/visits/consult"
)

// son registers a relative and entrusts errands to him for a day.
func (f *fixture) son(errands ...care.Errand) care.Actor {
	p := care.Person{Name: "Ben", Sex: "1", Birth: "1980-01-01", Document: care.Document{Number: "990101198001010010"}}
	p.Phone = "13800138001"
	son := f.station.Register("ben", p, care.ConsentBasic)
	son.For = patient.ID
	f.station.Seed(care.RelationRef(son.ID, patient.ID), patient.ID, &care.Relation{
		Guardian: son.ID, Ward: patient.ID, Relation: "20", Errands: errands, Until: f.Now().Add(24 * time.Hour),
	})
	f.Settle()
	return son
}

func (f *fixture) notices(person care.ID) (texts []string) {
	f.county.Look(func(r protocol.Reader) error {
		all, err := care.All(r, care.NoticeKind, care.NoticesByPerson.For(person))
		for _, n := range all {
			texts = append(texts, n.Value.Text)
		}
		return err
	})
	return texts
}

// shown is all that a view gives its viewer.
func (f *fixture) shown(who care.Actor, view protocol.ActionName, in any) string {
	f.t.Helper()
	raw, err := json.Marshal(caretest.Show[any](f.county, who, view, in))
	if err != nil {
		f.t.Fatal(err)
	}
	return string(raw)
}

func TestDoctorRequiresThePatient(t *testing.T) {
	f := setUp(t)
	son := f.son(care.ErrandConsult, care.ErrandResults)
	f.station.Cut()
	id := f.do(f.station, son, "consult.ask", request(nil))
	f.station.Restore()
	f.accept(f.pay(id))
	page := f.page(f.county, doctor, id)
	written := func(e consult.TimelineItem) bool { return e.Text == "咳嗽三天" && e.Author == "Ben" }
	if r := page.Relative; r == nil || r.Name != "Ben" || r.Kinship != "儿子" || !slices.ContainsFunc(page.Items, written) {
		t.Fatalf("the doctor sees %+v and %+v", r, page.Items)
	}
	if !slices.ContainsFunc(f.notices(patient.ID), func(s string) bool { return strings.Contains(s, "有家人替您发起") }) {
		t.Error("the patient is not told of the case")
	}
	before := len(f.notices(son.ID))
	f.do(f.county, doctor, "consult.presence", form{"case": id})
	if len(f.notices(son.ID)) != before+1 {
		t.Error("the son is not told that the doctor waits")
	}
	f.do(f.county, son, "consult.send", form{"case": id, "text": "我是本人，我在"})
	f.county.Refused("role", son, "consult.presence", form{"case": id, "seen": true})
	f.county.Refused("patient-absent", doctor, "consult.note", conclusion(id))
	f.county.Refused("patient-absent", doctor, "consult.close", conclusion(id))
	f.do(f.station, patient, "consult.send", form{"case": id, "text": "我是本人，我在"})
	f.do(f.county, doctor, "consult.note", conclusion(id))

	f.do(f.county, doctor, "consult.presence", form{"case": id})
	f.county.Refused("patient-absent", doctor, "consult.close", form{"case": id})
	f.do(f.county, doctor, "consult.presence", form{"case": id, "seen": true})
	f.do(f.county, doctor, "consult.close", form{"case": id})
}

func TestADoctorCallsARelativeOnlyWithAPatientWhoHasProtectedRecords(t *testing.T) {
	f := newRenewal(t, renewalDocumented)
	f.do(f.county, care.Machine("relay"), consult.OfferCalls, form{"relay": true})
	son := f.son(care.ErrandConsult)
	in := f.basedOn("consult-document/" + f.document)
	in["mode"] = consultation.ByVoice
	id := f.accept(f.pay(f.do(f.county, son, "consult.renew", in)))
	join := form{"case": id, "mode": consultation.ByVoice, "agreed": true}
	f.do(f.county, doctor, "consult.call-join", join)
	f.hospitalSends("2", documentreference.HospitalDocument{Person: patient.ID, Diagnosis: "精神分裂症", Code: "F20"})
	f.county.Refused("patient-needed", doctor, "consult.call-join", join)
	f.do(f.county, son, "consult.call-join", join)
	f.county.Refused("patient-needed", doctor, "consult.call-join", join)
	f.do(f.county, patient, "consult.call-join", join)
	f.do(f.county, doctor, "consult.call-join", join)
}

func TestADoctorAdvisesARelativeOnlyWithAPatientWhoHasProtectedRecords(t *testing.T) {
	f := newRenewal(t, renewalDocumented)
	f.hospitalSends("2", documentreference.HospitalDocument{Person: patient.ID, Diagnosis: "精神分裂症", Code: "F20"})
	id := f.accept(f.pay(f.do(f.county, f.son(care.ErrandConsult), "consult.ask", request(nil))))
	f.county.Refused("patient-needed", doctor, "consult.note", conclusion(id))
	f.county.Refused("patient-needed", doctor, "consult.close", conclusion(id))
	f.do(f.county, patient, "consult.send", form{"case": id, "text": "我是本人，我在"})
	f.do(f.county, doctor, "consult.note", conclusion(id))
}

func TestTheDraftNoteSaysThatARelativeReported(t *testing.T) {
	f := setUp(t)
	id := f.accept(f.pay(f.do(f.county, f.son(care.ErrandConsult), "consult.ask", request(nil))))
	if shown := f.shown(doctor, "consult.conclude", form{"case": id}); !strings.Contains(shown, "家属代述：咳嗽三天") {
		t.Errorf("the draft: %s", shown)
	}
}

func TestAnUnreadReplyComesFirstOnTheHomePage(t *testing.T) {
	f := setUp(t)
	f.ask(form{"doctor": colleague.ID}) // waits for its fee
	id := f.accept(f.pay(f.ask(nil)))
	f.do(f.county, doctor, "consult.send", form{"case": id, "text": "多喝水"})
	steps := caretest.Show[parts.Waiting](f.county, patient, parts.WaitingView, nil).Steps
	if len(steps) < 2 || steps[0].Label != "看医生的回复" {
		t.Errorf("%+v", steps)
	}
}

func TestDelegateNeedsTheErrandAndARealName(t *testing.T) {
	f := setUp(t)
	f.county.Refused("not-asked", f.son(care.ErrandBooking, care.ErrandResults), "consult.ask", request(nil))
	unnamed := f.station.MayActFor(f.register("carl", "1980-01-01").ID, patient.ID, care.ErrandConsult)
	f.station.Refused("not-identified", unnamed, "consult.ask", request(nil))
}

func TestPatientsOwnCaseStaysPrivate(t *testing.T) {
	f := setUp(t)
	son, own := f.son(care.ErrandConsult, care.ErrandResults), f.ask(form{"photo": photo})
	f.county.ShowRefused("not-participant", son, "consult.case", form{"case": own})
	f.county.ShowRefused("not-asked", son, "payment.order", form{"order": care.OrderID(consultation.CaseKind.Ref(own))})
	f.county.Refused("not-participant", son, "consult.send", form{"case": own, "text": "x"})
	f.county.Refused("not-participant", son, "consult.cancel", form{"case": own})
	for _, e := range f.page(f.county, patient, own).Items {
		f.county.ShowRefused("not-participant", son, "consult.file", form{"entry": e.ID})
	}
	for _, view := range []protocol.ActionName{"consult.mine", "payment.mine"} {
		if shown := f.shown(son, view, nil); strings.Contains(shown, string(own)) {
			t.Errorf("%s lists her case: %s", view, shown)
		}
	}
	his := f.do(f.county, son, "consult.ask", request(nil)) // a refusal would reveal her case with this doctor
	if f.page(f.county, patient, his).Relative == nil {
		t.Error("she does not see who opened his")
	}
}

func TestDelegateNeverMeetsProtectedRecords(t *testing.T) {
	r := newRenewal(t, renewalDocumented)
	son := r.son(care.ErrandConsult, care.ErrandResults)
	secret := r.hospitalSends("2", documentreference.HospitalDocument{Person: patient.ID, Diagnosis: "艾滋病", Code: "B20"})
	at := form{"doctor": doctor.ID}
	if hers := r.shown(patient, "consult.renew-form", at); !strings.Contains(hers, string(secret)) {
		t.Fatalf("she is not offered her own document: %s", hers)
	}
	if his := r.shown(son, "consult.renew-form", at); strings.Contains(his, string(secret)) || !strings.Contains(his, string(r.document)) {
		t.Errorf("he is offered %s", his)
	}
	r.county.Refused("special", son, "consult.renew", r.basedOn("consult-document/"+secret))
	id := r.accept(r.pay(r.do(r.county, son, "consult.renew", r.basedOn("consult-document/"+r.document))))
	r.county.Refused("patient-needed", doctor, "consult.send", form{"case": id, "text": "那个药还在按时吃吗"})
	if !r.page(r.county, doctor, id).Relative.NeedsPatient || r.page(r.county, son, id).Relative.NeedsPatient {
		t.Error("want the doctor, and only the doctor, told that the patient must take part")
	}
	r.do(r.county, doctor, "consult.presence", form{"case": id})
	r.do(r.county, patient, "consult.send", form{"case": id, "text": "我是本人，我在"})
	r.do(r.county, doctor, "consult.send", form{"case": id, "text": "患者有艾滋病，用药要当面说"})
	r.do(r.county, patient, "consult.add-evidence", form{"case": id, "documents": []care.ID{"consult-document/" + secret}})
	for _, view := range []protocol.ActionName{"consult.case", "consult.evidence"} {
		if his := r.shown(son, view, form{"case": id}); strings.Contains(his, "艾滋") {
			t.Errorf("%s tells him: %s", view, his)
		}
	}
}

func TestDelegateReadsNoNoticeOfWhatIsHidden(t *testing.T) {
	r := newRenewal(t, renewalReviewed)
	son := r.son(care.ErrandBooking, care.ErrandConsult, care.ErrandResults)
	mentions := func(who care.Actor, path string) bool {
		return strings.Contains(r.shown(who, "appointment.notices", nil), path) || strings.Contains(r.shown(who, parts.WaitingView, nil), path)
	}
	if !mentions(patient, "/consult/case/") || mentions(son, "/consult/case/") || !mentions(son, "/prescription") {
		t.Errorf("want her case for her alone, and the prescription for both: he reads %s", r.shown(son, "appointment.notices", nil))
	}
	const paid = "缴费已经收到"
	if !mentions(patient, paid) || mentions(son, paid) {
		t.Errorf("want her receipts for her alone: he reads %s", r.shown(son, "appointment.notices", nil))
	}
	var p chart.Prescription
	r.county.Look(func(rd protocol.Reader) (err error) {
		p, _, err = care.Read(rd, chart.PrescriptionKind, r.rx)
		return err
	})
	p.Lines[0].Name = "依非韦伦片"
	r.county.Seed(chart.PrescriptionKind.Ref(r.rx), patient.ID, &p)
	if !mentions(patient, "/prescription") || mentions(son, "/prescription") {
		t.Errorf("want the protected prescription for her alone: he reads %s", r.shown(son, "appointment.notices", nil))
	}
}

func TestDelegationEndsInARunningSession(t *testing.T) {
	for name, end := range map[string]func(*fixture, care.Actor){
		"expired": func(f *fixture, _ care.Actor) { f.Advance(24 * time.Hour) },
		"withdrawn": func(f *fixture, son care.Actor) {
			f.do(f.station, patient, "identity.end-relation", form{"guardian": son.ID, "ward": patient.ID})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			son := f.son(care.ErrandConsult, care.ErrandResults)
			id := f.accept(f.pay(f.do(f.county, son, "consult.ask", request(nil))))
			end(f, son)
			for _, at := range []*caretest.Site{f.county, f.station} {
				at.ShowRefused("not-guardian", son, "consult.case", form{"case": id})
				at.Refused("not-guardian", son, "consult.send", form{"case": id, "text": "x"})
			}
			son.For = ""
			f.county.ShowRefused("not-yours", son, "consult.case", form{"case": id})
			before := len(f.notices(son.ID))
			f.do(f.county, doctor, "consult.send", form{"case": id, "text": "多喝水"})
			if len(f.notices(son.ID)) != before {
				t.Error("he is still told of the case")
			}
		})
	}
}

func TestAnEmergencyEndingIsTextedToWhoeverAsked(t *testing.T) {
	for _, errand := range []care.Errand{care.ErrandConsult, care.ErrandWhole} {
		for cause, urgent := range map[string]bool{"emergency": true, "changed": false} {
			r := newRegular(t)
			son := r.son(errand, care.ErrandResults)
			id := r.pay(r.do(r.county, son, "consult.renew", r.renewing("t2")))
			r.do(r.county, doctor, "consult.terminate", form{"case": id, "cause": cause, "text": "请来医院"})
			r.Settle()
			r.county.Look(func(reader protocol.Reader) error {
				n, err := care.ReadOrNone(reader, care.NoticeKind, care.NoticeRef(consultation.CaseKind.Ref(id), "closed.relative").ID)
				if n.SMS != urgent || strings.Contains(n.Text, "马上去医院") != urgent {
					t.Errorf("%s, %s: he gets %+v", errand, cause, n)
				}
				return err
			})
			if first := r.waiting(son)[0]; first.Urgent != urgent {
				t.Errorf("%s, %s: his home page begins with %+v", errand, cause, first)
			}
		}
	}
}

func TestDelegateGetsOnlyTheirOwnFiles(t *testing.T) {
	f := setUp(t)
	son := f.son(care.ErrandConsult, care.ErrandResults)
	id := f.accept(f.pay(f.do(f.county, son, "consult.ask", request(form{"photo": photo}))))
	f.do(f.county, patient, "consult.send", form{"case": id, "photo": photo, "voice": voice})
	f.county.Refused("reply-in-writing", doctor, "consult.send", form{"case": id, "voice": voice})
	// The product knows a recording by its type, whichever field it came in.
	for _, file := range []any{photo, voice} {
		f.do(f.county, doctor, "consult.send", form{"case": id, "photo": file})
	}
	if !f.page(f.county, doctor, id).Relative.WrittenReply || f.page(f.county, patient, id).Relative.WrittenReply {
		t.Error("only the doctor's page should lack the recorder")
	}
	var shown []care.ID
	for _, e := range f.page(f.county, son, id).Items {
		if e.Media == "" {
			continue
		}
		in := form{"entry": e.ID}
		caretest.Show[care.Blob](f.county, patient, "consult.file", in)
		if e.By == son.ID {
			caretest.Show[care.Blob](f.county, son, "consult.file", in)
			shown = append(shown, e.ID)
			continue
		}
		f.county.ShowRefused("patient-only", son, "consult.file", in)
		if e.Absent == "" {
			t.Errorf("his page embeds %+v", e.Entry)
		}
	}
	f.do(f.county, son, "consult.read", form{"case": id, "entries": shown})
	if mine := f.shown(son, "consult.mine", nil); len(shown) != 1 || !strings.Contains(mine, `"Unread":0`) {
		t.Errorf("he gets %d files, and lists %s", len(shown), mine)
	}
}

func TestAskingForThePatientIsNoAnswer(t *testing.T) {
	f := setUp(t)
	son := f.son(care.ErrandConsult)
	id := f.accept(f.pay(f.do(f.station, son, "consult.ask", request(nil))))
	before := f.page(f.county, son, id).Today
	if before == nil || before.Confirm == "" {
		t.Fatalf("the son has no open question: %+v", before)
	}
	f.Advance(time.Minute)
	f.do(f.county, doctor, "consult.presence", form{"case": id})
	page := f.page(f.county, son, id)
	if page.Status.Text != "医生要求本人在场" || !page.Answered.IsZero() {
		t.Errorf("the case says %q, answered at %v", page.Status.Text, page.Answered)
	}
	if page.Today == nil || page.Today.Confirm != before.Confirm {
		t.Errorf("the son's question is now %+v", page.Today)
	}
	if want := f.Now().Add(24 * time.Hour); !page.Due.Equal(want) {
		t.Errorf("the case times out at %v, want %v", page.Due, want)
	}
	if slices.ContainsFunc(f.notices(patient.ID), func(s string) bool { return strings.Contains(s, "医生回复了") }) {
		t.Error("the patient is told of a reply")
	}
	f.do(f.station, patient, "consult.send", form{"case": id, "text": "我是本人，我在"})
	if got := f.page(f.county, doctor, id).Status.Text; got != "医生已经接诊" {
		t.Errorf("once the patient is there, the case says %q", got)
	}
}
