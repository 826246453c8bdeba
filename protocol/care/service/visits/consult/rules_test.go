package consult_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
)

func TestIneligibleDoctorsAreRefused(t *testing.T) {
	expired := func(sort care.PaperSort) care.Paper {
		return care.Paper{Sort: sort, Organisation: "c1", Until: "2029-12-31"}
	}
	approval := care.Paper{Sort: care.Online, Organisation: "c1"}
	own, hospital := care.StaffDossier(doctor.ID), care.OrganisationDossier("c1")
	for _, tc := range []struct {
		rule    string
		code    protocol.Code
		dossier protocol.Ref
		papers  []care.Paper
	}{
		{"R-02 no approval", "not-approved", own, nil},
		{"R-02 expired approval", "not-approved", own, []care.Paper{expired(care.Online)}},
		{"R-02 certificate", "no-qualification", own, []care.Paper{approval, expired(care.Qualification)}},
		{"R-02 subject", "not-licensed", hospital, []care.Paper{{Sort: care.Licence, Subjects: []string{"04"}}}},
		{"R-05 filing", "not-registered", own, []care.Paper{approval, {Sort: care.Registration, Organisation: "c2"}}},
		{"R-06 training", "not-trained", own, []care.Paper{approval, expired(care.Training)}},
		{"R-64 verification", "not-verified", hospital, []care.Paper{expired(care.Verification)}},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			f := setUp(t)
			listed := func() bool {
				p := caretest.Show[consult.DoctorsPage](f.station, patient, "consult.doctors", form{"type": consultation.Question})
				return len(p.Doctors) > 0 && p.Doctors[0].Name == "Dr d1"
			}
			id, before := f.pay(f.ask(nil)), listed()
			f.county.Seed(tc.dossier, "", &care.Dossier{Papers: tc.papers})
			if f.Settle(); !before || listed() {
				t.Errorf("listed before: %v, after: %v", before, listed())
			}
			f.county.Refused(tc.code, verified(doctor), "consult.accept", form{"case": id})
			f.station.Refused(tc.code, f.register("ben", "1960-01-01"), "consult.ask", request(form{"person": "ben"}))
		})
	}
}

func TestRequestRulesAreRefused(t *testing.T) {
	as := func(p care.Person) func(*fixture) {
		return func(f *fixture) { f.station.Register(patient.ID, p) }
	}
	for _, tc := range []struct {
		rule    string
		code    protocol.Code
		in      form
		prepare func(*fixture)
	}{
		{"R-01 unidentified", "not-identified", nil, as(care.Person{Name: "anna"})},
		{"R-01 for another", "not-yours", form{"person": "ben"}, nil},
		{"R-13 terms", "terms-not-agreed", form{"agreed": false}, nil},
		{"R-13 child alone", "guardian-needed", nil, as(care.Person{Vouched: "vd1", Birth: "2020-01-01"})},
		{"R-13 consent withdrawn", "no-consent", nil, func(f *fixture) {
			f.station.Seed(care.ConsentRef(patient.ID, care.ConsentHealth), patient.ID, &care.Consent{})
		}},
		{"R-15 open alarm", "red-flag", nil, func(f *fixture) { f.ask(form{"text": "喝了农药"}) }},
		{"deceased", "deceased", nil, as(care.Person{Vouched: "vd1", Died: "2029-01-01"})},
		{"item offline", "item-offline", nil, func(f *fixture) { f.county.Seed(care.ItemRef("consult"), "", &care.Item{}) }},
		{"off duty", "off-duty", nil, func(f *fixture) { f.county.Do(doctor, "consult.duty", form{"status": "off"}) }},
		{"asked twice", "case-open", nil, func(f *fixture) { f.ask(nil) }},
		{"no doctor", "no-such-doctor", form{"doctor": ""}, nil},
		{"unknown mode", "mode-unknown", form{"mode": "fax"}, nil},
		{"blank", "text-missing", form{"text": "\u3000\n"}, nil},
		{"too long", "words-long", form{"history": strings.Repeat("病", 2001)}, nil},
		{"another's reading", "not-yours", form{"readings": []string{"o1"}}, func(f *fixture) {
			f.reading("o1", f.register("ben", "1960-01-01").ID)
		}},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			f := setUp(t)
			if tc.prepare != nil {
				tc.prepare(f)
			}
			f.Settle()
			f.station.Refused(tc.code, patient, "consult.ask", request(tc.in))
			f.county.Refused(tc.code, patient, "consult.ask", request(tc.in))
		})
	}
}

func TestCaseRulesAreRefused(t *testing.T) {
	unpaid := func(f *fixture) care.ID { return f.ask(nil) }
	queued := func(f *fixture) care.ID { return f.pay(f.ask(nil)) }
	active := (*fixture).active
	ended := func(f *fixture) care.ID {
		return f.do(f.county, doctor, "consult.terminate", form{"case": f.active(), "cause": "first-visit", "text": "请来院"})
	}
	flagged := func(f *fixture) care.ID {
		id := queued(f)
		f.do(f.station, patient, "consult.send", form{"case": id, "text": "吐血了"})
		return id
	}
	hello := form{"text": "您好"}
	for _, tc := range []struct {
		rule   string
		code   protocol.Code
		state  func(*fixture) care.ID
		who    care.Actor
		action protocol.ActionName
		in     form
	}{
		{"R-01 visitor", "role", active, care.Actor{Role: care.Visitor}, "consult.send", hello},
		{"F7.5.c unpaid", "case-unpaid", unpaid, verified(doctor), "consult.accept", form{}},
		{"R-03 password only", "assurance", queued, doctor, "consult.accept", form{}},
		{"R-03 reply first", "not-accepted", queued, doctor, "consult.send", hello},
		{"R-04 another accepts", "not-responsible", queued, verified(colleague), "consult.accept", form{}},
		{"R-04 another replies", "not-participant", active, colleague, "consult.send", hello},
		{"R-04 machine", "role", active, care.Machine("advice"), "consult.send", hello},
		{"R-10 diagnosis", "advice-only", active, doctor, "consult.close", form{"diagnosis": "肺炎"}},
		{"R-12 no cause", "cause-missing", active, doctor, "consult.terminate", hello},
		{"R-12 message after", "case-closed", ended, doctor, "consult.send", hello},
		{"R-12 note after", "case-closed", ended, doctor, "consult.note", conclusion("")},
		{"R-14 red flag", "case-closed", flagged, verified(doctor), "consult.accept", form{}},
		{"R-40 no note", "part-missing", active, doctor, "consult.close", form{}},
		{"late cancellation", "already-accepted", active, patient, "consult.cancel", form{}},
		{"empty message", "message-empty", active, patient, "consult.send", form{}},
		{"hand-over to self", "not-colleague", active, doctor, "consult.hand-over", form{"text": "x", "doctor": doctor.ID}},
		{"no report", "wrong-type", active, doctor, "consult.explain", hello},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			f := setUp(t)
			tc.in["case"] = tc.state(f)
			f.county.StateReason(tc.who, patient.ID) // so that the case's own rules decide
			f.county.Refused(tc.code, tc.who, tc.action, tc.in)
		})
	}
}
