package consult_test

import (
	"bytes"
	"encoding/xml"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/care/serviceregistry"
)

var centre = caretest.Staff("s1", care.Scheduler)

// tele is a fixture with an agreement and a consultation centre. Its steps return the server's answer.
type tele struct {
	*fixture
	id care.ID
}

func setUpTele(t *testing.T) *tele {
	f := &tele{fixture: setUp(t)}
	f.county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "County Hospital", Code: "12990101000000019T"})
	f.county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "Village Station", Site: "v01"})
	f.county.Seed(care.ItemRef("teleconsult"), "", &care.Item{State: care.ItemOnline, Needs: []string{care.CanConsult}})
	f.county.Seed(care.TerminalKind.Ref("t1"), "", &care.Terminal{Site: "v01", Capabilities: care.Capabilities})
	f.employ(villageDoctor, "v01")
	f.employ(centre, "c1")
	f.agreeUntil("2099-01-01")
	return f
}

func (f *tele) employ(who care.Actor, at care.ID) care.Actor {
	f.county.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "Dr " + string(who.ID), Roles: []care.Role{who.Role}, Organisation: at})
	f.Settle()
	return who
}

func (f *tele) agreeUntil(day string) *tele {
	f.do(f.county, supervisor, "consult.file-agreement",
		form{"station": "v01", "organisation": "c1", "number": "A-1", "from": "2020-01-01", "until": day})
	return f
}

func (f *tele) must(errs ...error) *tele {
	f.t.Helper()
	for i, err := range errs {
		if err != nil {
			f.t.Fatalf("step %d: %v", i+1, err)
		}
	}
	return f
}

func (f *tele) invite(changes form) error {
	in := form{
		"person": patient.ID, "organisation": "c1", "relation": "self", "hand": "1,1 20,20;5,9 30,9",
		"illness": "血压一直偏高", "diagnosis": "高血压", "treatment": "无", "purpose": "请指导用药",
	}
	maps.Copy(in, changes)
	answer, err := f.station.Try(villageDoctor, "consult.invite", in)
	f.id = answer.About.ID
	f.Settle()
	return err
}

func (f *tele) step(who care.Actor, name protocol.ActionName, fields ...form) error {
	in, at := form{"case": f.id}, f.county
	for _, more := range fields {
		maps.Copy(in, more)
	}
	if who.Role == care.Doctor {
		at = f.station
	}
	_, err := at.Try(who, "consult."+name, in)
	f.Settle()
	return err
}

func (f *tele) schedule(changes form) error {
	return f.step(centre, "schedule", form{"doctor": doctor.ID, "experts": []care.ID{colleague.ID}, "start": f.Now()}, changes)
}

func (f *tele) opine(who care.Actor, changes form) error {
	return f.step(who, "opinion", form{"diagnosis": "高血压 2 级", "plan": "限盐 <5 g", "medication": "加用氨氯地平"}, changes)
}

func (f *tele) signAt(at *caretest.Site, who care.Actor, kind protocol.Kind, id care.ID) error {
	defer f.Settle()
	return at.ApplySignature(serviceregistry.Services(), who, protocol.Ref{Kind: kind, ID: id})
}

// signDecision goes through an engine, unlike signAt, so that the station's task rules run.
func (f *tele) signDecision(id care.ID) *tele {
	services := serviceregistry.Services()
	kinds := care.AllKinds(services)
	signing := kinds[slices.IndexFunc(kinds, func(k care.Kind) bool { return k.Kind == consult.KindDecision })].Signs[0]
	sign := care.Action{Name: "test.sign", Title: "签名", Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical}
	sign = care.Do(sign, func(d *care.Deed, _ struct{}) error {
		rec, err := d.Get(protocol.Ref{Kind: consult.KindDecision, ID: id})
		f.must(err).must(signing.Allows(d, d.Actor, rec.Head()))
		return signing.Then(d, rec.Head())
	})
	services = append(slices.Clip(services), care.Service{Name: "test", Actions: []care.Action{sign}})
	engine, err := care.NewEngine(f.station.Model, care.AtStation, nil, services)
	f.must(err)
	_, err = engine.Do(f.t.Context(), care.Request{Actor: villageDoctor, Name: sign.Name})
	return f.must(err)
}

func (f *tele) signOpinion(who care.Actor) error {
	return f.signAt(f.county, who, consult.KindOpinion, f.id)
}

func (f *tele) decision(action string) form {
	return form{"case": f.id, "action": action, "diagnosis": "高血压", "findings": "心律齐", "allergies": "无", "plan": "两周后复查"}
}

func (f *tele) requested() *tele { return f.must(f.invite(nil)) }
func (f *tele) scheduled() *tele { return f.must(f.requested().schedule(nil)) }
func (f *tele) accepted() *tele  { return f.must(f.scheduled().step(verified(doctor), "accept")) }
func (f *tele) drafted() *tele   { return f.must(f.accepted().opine(doctor, nil)) }
func (f *tele) advised() *tele   { return f.must(f.drafted().signOpinion(doctor)) }
func (f *tele) withPhoto() *tele { return f.must(f.step(villageDoctor, "send", form{"photo": photo})) }

func (f *tele) expectTasks(n int) {
	f.t.Helper()
	if got := f.openTasks(f.station, f.id); got != n {
		f.t.Fatalf("%d open tasks, want %d", got, n)
	}
}

func TestTeleconsultFromOfflineRequestToDecision(t *testing.T) {
	f := setUpTele(t)
	f.station.Cut()
	if f.requested(); !f.page(f.station, villageDoctor, f.id).Local {
		t.Error("an unsent request looks sent")
	}
	f.Advance(10 * 24 * time.Hour)
	f.station.Restore()
	f.Settle()
	f.Chores()
	f.must(f.schedule(nil))
	if !f.page(f.county, doctor, f.id).Accepted.IsZero() {
		t.Error("reading the dossier accepted the case")
	}
	f.must(f.step(verified(doctor), "accept"), f.step(verified(colleague), "attend"), f.step(colleague, "send", form{"text": "同意"}),
		f.step(villageDoctor, "send", form{"text": "谢谢"}), f.opine(doctor, nil))
	if p := f.page(f.station, villageDoctor, f.id).Panels; p[len(p)-1].Title != "会诊申请" {
		t.Error("the station sees an unsigned opinion")
	}
	f.must(f.signOpinion(doctor)).expect(f.id, consultation.Closed, consultation.Completed)
	f.station.Cut()
	f.expectTasks(1)
	f.station.Seed(chart.MedicineKind.Ref("amlodipine"), "", &chart.Medicine{Generic: "amlodipine", Unit: "mg", Each: "5", Pack: 7})
	row := f.station.Row(chart.Dosage{Medicine: "amlodipine", Dose: "5", Route: "1", Often: "qd", Days: 7})
	for _, action := range []string{"plan", "examine", "prescribe"} {
		id := f.do(f.station, villageDoctor, "consult.follow-on", f.decision(action))
		f.station.Refused("no-note", villageDoctor, "prescription.compose", caretest.NewOrder(id, nil, row))
		f.signDecision(id).expectTasks(0)
		f.station.Do(villageDoctor, "prescription.compose", caretest.NewOrder(id, nil, row))
		if items := f.page(f.station, villageDoctor, f.id).Items; items[len(items)-1].Path != "/consult/decision/"+string(id) {
			t.Errorf("the timeline does not link to %s", action)
		}
	}
}

func TestBothSidesHoldTheSameRecord(t *testing.T) {
	f := setUpTele(t).advised()
	in := form{"case": f.id}
	if !reflect.DeepEqual(caretest.Show[consult.MinutesPage](f.station, villageDoctor, "consult.minutes", in),
		caretest.Show[consult.MinutesPage](f.county, doctor, "consult.minutes", in)) {
		t.Error("the pages differ")
	}
	file := caretest.Show[care.File](f.station, villageDoctor, "consult.minutes-file", in).Data
	if !bytes.Equal(file, caretest.Show[care.File](f.county, doctor, "consult.minutes-file", in).Data) {
		t.Error("the documents differ")
	}
	var doc struct {
		Doctors []string `xml:"authenticator>assignedEntity>assignedPerson>name"`
		Values  []string `xml:"component>structuredBody>component>section>entry>observation>value"`
	}
	f.must(xml.Unmarshal(file, &doc))
	if !slices.Equal(doc.Doctors, []string{"Dr vd1", "Dr d1"}) || !strings.Contains(doc.Values[6], "限盐 <5 g") ||
		!bytes.Contains(file, []byte(`"2.16.156.10011.2.1.1.65"`)) {
		t.Errorf("document: %s", file)
	}
}

func TestUnfinishedTeleconsultReachesTheStation(t *testing.T) {
	for outcome, end := range map[consultation.Outcome]func(*tele){
		consultation.Declined: func(f *tele) { f.must(f.step(centre, "reject", form{"text": "本院没有该专科"})) },
		consultation.Expired:  func(f *tele) { f.Advance(9 * 24 * time.Hour); f.Chores(); f.Settle() },
		consultation.Referred: func(f *tele) { f.must(f.step(doctor, "terminate", form{"cause": "changed", "text": "请来院"})) },
	} {
		f := setUpTele(t).scheduled()
		end(f)
		f.expect(f.id, consultation.Closed, outcome)
		f.expectTasks(1)
		f.station.Cut()
		f.must(f.step(villageDoctor, "acknowledge", form{"text": "已联系市医院"})).expectTasks(0)
	}
}

func TestWithdrawnConsentStopsAnAcceptedTeleconsult(t *testing.T) {
	f := setUpTele(t).drafted()
	f.station.Cut()
	f.must(f.step(villageDoctor, "withdraw-invitation", form{"text": "患者撤回同意"}))
	f.station.Restore()
	f.Settle()
	f.expect(f.id, consultation.Closed, consultation.Cancelled)
	if f.expectTasks(0); f.signOpinion(doctor) == nil {
		t.Error("the opinion was still signed")
	}
}

func TestReassignmentMovesAccess(t *testing.T) {
	f := setUpTele(t).drafted()
	f.must(f.schedule(form{"doctor": colleague.ID, "text": "临时手术"})).expect(f.id, consultation.Queued, "")
	f.expectTasks(1)
	f.county.ShowRefused("no-tie", doctor, "consult.case", form{"case": f.id})
	if f.must(f.step(verified(colleague), "accept")).signOpinion(colleague) == nil {
		t.Error("signed the predecessor's draft")
	}
}

func TestRedFlagMakesATeleconsultUrgent(t *testing.T) {
	f := setUpTele(t)
	f.must(f.invite(form{"illness": "现在胸口疼得厉害", "hand": "", "paper": photo}))
	if c := f.load(f.county, f.id); !c.Urgent || c.State != consultation.Queued {
		t.Errorf("case: %+v", c)
	}
}

func TestProtectedDossierStaysClosed(t *testing.T) {
	f := setUpTele(t)
	f.must(f.invite(form{"diagnosis": "肺结核"}))
	caretest.Show[any](f.county, centre, "consult.schedule-form", form{"case": f.id})
	f.must(f.schedule(nil), f.step(verified(doctor), "accept"), f.opine(doctor, nil), f.signOpinion(doctor))
	for _, p := range caretest.Show[consult.MinutesPage](f.county, supervisor, "consult.minutes", form{"case": f.id}).Panels[1:] {
		if p.Hint != "内容受特别保护" || len(p.Lines) > 1 {
			t.Errorf("shown: %+v", p)
		}
	}
	f.county.ShowRefused("special", doctor, "consult.minutes-file", form{"case": f.id})
}

func referralFrom(id care.ID) form {
	return form{
		"case": id, "person": patient.ID, "department": "c1-03", "agreed": true,
		"diagnosis": "待查", "illness": "咳嗽三天", "treatment": "无", "reason": "需要听诊",
	}
}

func TestEndAndReferIssuesAReferral(t *testing.T) {
	f := setUpTele(t)
	f.id = f.pay(f.ask(nil))
	f.county.Refused("case-open", doctor, "referral.write", referralFrom(f.id))
	f.must(f.step(doctor, "terminate", form{"cause": "first-visit", "text": "需要听诊"}))
	f.county.Refused("no-tie", colleague, "referral.write", referralFrom(f.id))
	fields := caretest.Show[referral.FormPage](f.county, doctor, "referral.form", form{"person": patient.ID, "case": f.id}).Fields
	if fields[3].Value != "咳嗽三天" || fields[6].Value != "需要听诊" {
		t.Errorf("draft: %+v", fields)
	}
	id := f.do(f.county, doctor, "referral.write", referralFrom(f.id))
	f.must(f.signAt(f.county, doctor, referral.KindLetter, id))
	if items := f.page(f.station, villageDoctor, f.id).Items; items[len(items)-1].Path != "/referral/sheet/"+string(id) {
		t.Error("the timeline does not link to the referral")
	}
}
