package consult_test

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
)

var allModes = []consultation.Mode{consultation.ByText, consultation.ByVoice, consultation.ByVideo}

// meet has each party write, and in a call also join and be recorded.
func (f *fixture) meet(id care.ID, mode consultation.Mode, parties ...care.Actor) {
	f.t.Helper()
	for i, who := range parties {
		at := f.station
		if who.Role == care.CountyDoctor {
			at = f.county
		}
		f.do(at, who, "consult.send", form{"case": id, "text": "好的"})
		if mode == consultation.ByText {
			continue
		}
		consent := f.do(at, who, "consult.call-join", consult.CallJoin{Case: id, Mode: mode, Agreed: true})
		got := caretest.Show[consult.CallAdmission](f.county, who, consult.AdmitToCall, consult.CallTicket{Consent: consent})
		if got.Case != id || got.Video != (mode == consultation.ByVideo) {
			f.t.Errorf("%s is admitted as %+v", who.Role, got)
		}
		f.do(f.county, care.Machine("calls"), consult.SaveSegment,
			consult.CallSegment{Call: "call1", Stream: i + 1, Consent: consent, Start: f.Now(), Blob: photo, Last: true})
	}
	if mode == consultation.ByText {
		return
	}
	f.do(f.county, supervisor, "consult.call-review", form{"case": id, "text": "抽查"})
	recording := caretest.Show[consult.CallRecording](f.county, supervisor, consult.ShowRecording, consult.ByCall{Call: "call1"})
	if len(recording.Streams) != len(parties) {
		f.t.Errorf("%d of %d parties are recorded", len(recording.Streams), len(parties))
	}
}

func TestRenewalReachesAReviewedPrescriptionInEveryMode(t *testing.T) {
	for _, mode := range allModes {
		t.Run(string(mode), func(t *testing.T) {
			r := newRenewal(t, renewalDocumented)
			r.do(r.county, care.Machine("calls"), consult.OfferCalls, consult.CallOffer{Relay: true})
			in := r.basedOn("consult-document/" + r.document)
			in["mode"] = mode
			r.id, r.stage = r.accept(r.pay(r.do(r.station, patient, "consult.renew", in))), renewalAccepted
			r.meet(r.id, mode, patient, doctor)
			r.advance(renewalReviewed)
			r.must(r.choose())
		})
	}
}

func TestTeleconsultReachesASignedOpinionInEveryMode(t *testing.T) {
	for _, mode := range allModes {
		t.Run(string(mode), func(t *testing.T) {
			f := setUpTele(t)
			f.do(f.county, care.Machine("calls"), consult.OfferCalls, consult.CallOffer{Relay: true})
			f.must(f.invite(form{"mode": mode}))
			f.must(f.schedule(nil))
			f.must(f.step(verified(doctor), "accept"), f.step(verified(colleague), "attend"))
			f.meet(f.id, mode, villageDoctor, doctor, colleague)
			f.must(f.opine(doctor, nil))
			f.must(f.signOpinion(doctor)).expect(f.id, consultation.Closed, consultation.Completed)
		})
	}
}

func TestDoctorsAreDescribedAndFilteredByDepartment(t *testing.T) {
	f := setUp(t)
	f.county.Seed(protocol.Ref{Kind: "department", ID: "c1-07"}, "", form{"org": "c1", "code": "07", "name": "儿科"})
	f.county.Seed(care.StaffKind.Ref(colleague.ID), "", &care.StaffMember{
		Name: "Dr d2", Roles: []care.Role{colleague.Role}, Organisation: "c1", Department: "c1-07",
		Title: "231", Expertise: "Asthma", Since: 2010,
	})
	f.Settle()
	for subject, want := range map[string][]string{"": {"Hypertension", "Asthma"}, "03": {"Hypertension"}, "07": {"Asthma"}, "12": nil} {
		p := caretest.Show[consult.DoctorsPage](f.station, patient, "consult.doctors", form{"type": consultation.Question, "subject": subject})
		var got []string
		for _, d := range p.Doctors {
			if got = append(got, d.Expertise); d.Specialty == "" || d.Title == "" || d.Since == 0 {
				t.Errorf("an incomplete card: %+v", d)
			}
		}
		if !slices.Equal(got, want) || len(p.Filters) != 3 {
			t.Errorf("department %q: %v and %d filters", subject, got, len(p.Filters))
		}
	}
}
