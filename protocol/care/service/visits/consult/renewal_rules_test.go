package consult_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// thenSign has the doctor sign after a step that must succeed.
func (r *renewal) thenSign(err error) error {
	r.must(err)
	return r.sign(r.county, doctor, prescription.AsPrescriber)
}

func (r *renewal) thenReview(err error) error {
	r.must(err)
	return r.sign(r.county, dispenser, prescription.AsReviewer)
}

var renewalRules = []struct {
	rule  string
	stage int
	code  protocol.Code
	try   func(*renewal) error
}{
	{"R-10 unlisted condition", renewalAccepted, "condition-unlisted", func(r *renewal) error {
		return r.decide(form{"conditions": []string{"I10", "C34"}})
	}},
	{"R-10 new diagnosis", renewalEligible, "not-eligible", func(r *renewal) error { return r.note("I10 E11.9") }},
	{"R-10 prescription from advice", renewalDocumented, "advice-only", func(r *renewal) error {
		id := r.active()
		r.must(r.try(doctor, "consult.close", conclusion(id)))
		return r.try(doctor, "prescription.compose", caretest.NewOrder(id, onlineTerms(), r.line("amlodipine")))
	}},
	{"R-10 first visit outside a case", renewalDocumented, "first-visit", func(r *renewal) error {
		r.county.StateReason(doctor, patient.ID)
		r.visit(r.county, doctor)
		return r.thenSign(r.save(nil))
	}},
	{"R-11 no document", renewalDocumented, "no-document", func(r *renewal) error {
		return r.try(patient, "consult.renew", r.basedOn())
	}},
	{"R-11 a neighbour's document", renewalDocumented, "not-attachable", func(r *renewal) error {
		ben := r.register("ben", "1960-01-01")
		r.Settle()
		return r.try(ben, "consult.renew", r.basedOn("consult-document/"+r.document), form{"person": ben.ID})
	}},
	{"R-11 an online note", renewalNoted, "not-attachable", func(r *renewal) error {
		return r.try(patient, "consult.renew", r.basedOn("visit-note/"+r.id))
	}},
	{"R-11 withdrawn document", renewalAccepted, "no-document", func(r *renewal) error {
		r.hospitalSends("1", documentreference.HospitalDocument{Person: patient.ID, Withdrawn: true})
		return r.decide(nil)
	}},
	{"R-11 no basis", renewalAccepted, "text-missing", func(r *renewal) error { return r.decide(form{"text": " "}) }},
	{"R-11 no decision", renewalAccepted, "eligibility-missing", func(r *renewal) error { return r.note("I10") }},
	{"R-11 a colleague's decision", renewalEligible, "eligibility-missing", func(r *renewal) error {
		r.must(r.try(doctor, "consult.hand-over", form{"case": r.id, "doctor": colleague.ID, "text": "Off duty"}))
		r.must(r.try(verified(colleague), "consult.accept", form{"case": r.id}))
		return r.try(colleague, "consult.note", conclusion(r.id))
	}},
	{"R-11 decision revised", renewalDrafted, "not-eligible", func(r *renewal) error {
		return r.thenSign(r.decide(form{"conditions": []string{"E11"}}))
	}},
	{"R-20 another doctor", renewalNoted, "not-author", func(r *renewal) error {
		r.county.StateReason(colleague, patient.ID)
		return r.try(colleague, "prescription.compose", caretest.NewOrder(r.id, onlineTerms(), r.line("amlodipine")))
	}},
	{"R-20 a program", renewalDrafted, "role", func(r *renewal) error {
		return r.try(care.Machine("advice"), "prescription.compose", r.county.ChangedOrder(r.rx, onlineTerms(), r.line("metformin")))
	}},
	{"R-21 unsigned", renewalDrafted, "not-waiting", func(r *renewal) error { return r.thenReview(nil) }},
	{"R-21 collected before review", renewalSigned, "not-ready", (*renewal).choose},
	{"R-21 paid before review", renewalSigned, "order-closed", func(r *renewal) error {
		_, err := r.station.Try(villageDoctor, "payment.cash", form{"order": care.OrderID(chart.PrescriptionKind.Ref(r.rx)), "shown": 500})
		return err
	}},
	{"R-22 own review", renewalSigned, "own-prescription", func(r *renewal) error {
		return r.sign(r.county, caretest.Staff(doctor.ID, care.Pharmacist), prescription.AsReviewer)
	}},
	{"R-23 twice", renewalReviewed, "used", func(r *renewal) error {
		r.must(r.choose())
		r.must(r.handOut())
		return r.handOut()
	}},
	{"R-24 psychotropic", renewalDrafted, "online", func(r *renewal) error { return r.thenSign(r.add("estazolam", nil)) }},
	{"R-24 called face to face", renewalDrafted, "online-visit", func(r *renewal) error { return r.save(form{"where": "here"}) }},
	{"R-25 no guardian", renewalDrafted, "guardian-missing", func(r *renewal) error {
		r.register(patient.ID, "2026-01-01")
		return r.thenSign(r.save(nil))
	}},
	{"R-25 no paediatrician", renewalDrafted, "children-doctor", func(r *renewal) error {
		r.register(patient.ID, "2026-01-01")
		return r.thenSign(r.save(form{"guardian": "Mother"}))
	}},
	{"R-26 not by post", renewalDrafted, "post", func(r *renewal) error {
		r.must(r.thenReview(r.thenSign(r.add("digoxin", form{"dose": 0.125}))))
		return r.deliver()
	}},
	{"R-27 long without a reason", renewalDrafted, "reason-missing", func(r *renewal) error {
		return r.thenSign(r.add("metformin", form{"days": 8}))
	}},
	{"R-27 over twelve weeks", renewalDrafted, "days-wrong", func(r *renewal) error { return r.add("metformin", form{"days": 85}) }},
	{"R-28 six medicines", renewalDrafted, "lines-most", func(r *renewal) error {
		for _, name := range []care.ID{"estazolam", "digoxin", "loratadine", "omeprazole"} {
			r.must(r.add(name, nil))
		}
		sixth := form{"route": "403", "often": "qd", "days": 1, "1": form{"medicine": r.county.MedicineLabel("metformin"), "dose": 5}}
		return r.save(form{"bag1": sixth})
	}},
	{"R-29 four days", renewalDrafted, "valid-wrong", func(r *renewal) error { return r.save(form{"valid": 4}) }},
	{"R-29 expired", renewalReviewed, "void", func(r *renewal) error { r.Advance(72 * time.Hour); return r.deliver() }},
	{"R-30 allergies", renewalDrafted, "allergies-unasked", func(r *renewal) error { return r.save(form{"asked": false}) }},
	{"R-30 changed after signing", renewalSigned, "not-waiting", func(r *renewal) error { return r.thenReview(r.add("metformin", nil)) }},
	{"R-31 overdose signed once", renewalDrafted, "not-waiting", func(r *renewal) error {
		r.must(r.add("metformin", form{"dose": 20}))
		return r.thenReview(r.thenSign(r.save(form{"why": "Needed"})))
	}},
	{"R-31 returned without a reason", renewalSigned, "reason-missing", func(r *renewal) error {
		return r.try(dispenser, "prescription.return", r.county.ReturnForm(r.rx, ""))
	}},
	{"R-32 doctor and medicines together", renewalReviewed, "role", func(r *renewal) error {
		_, err := r.county.Engine.Show(r.t.Context(), care.Request{Actor: supervisor, Name: "prescription.written"})
		return err
	}},
	{"R-33 no contract", renewalReviewed, "partner-unknown", func(r *renewal) error {
		r.must(r.deliver())
		r.county.Seed(care.UseKind.Ref(renewalCourier.ID()), "", &care.Use{})
		return r.handOut()
	}},
	{"R-34 no default pharmacy", renewalReviewed, "not-chosen", (*renewal).handOut},
	{"R-34 the prescriber chooses", renewalReviewed, "role", func(r *renewal) error {
		return r.try(doctor, prescription.Choose, form{"prescription": r.rx, "place": "c1"})
	}},
}

func TestServerRefusesEachRenewalRule(t *testing.T) {
	for _, tc := range renewalRules {
		t.Run(tc.rule, func(t *testing.T) {
			err := tc.try(newRenewal(t, tc.stage))
			if refusal, ok := protocol.AsRefusal(err); !ok || refusal.Code != tc.code {
				t.Errorf("got %v, want %s", err, tc.code)
			}
		})
	}
}
