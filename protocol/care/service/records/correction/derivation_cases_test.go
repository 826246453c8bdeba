package correction_test

import (
	"fmt"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/service/visits/referral"
)

// derivedCase says how to try one care.Derivation.
type derivedCase struct {
	before func(*visitAtTwoSites) // what is stored before the stations go offline; may be nil
	write  func(*visitAtTwoSites) // what the other station stores, without reconciling, before it hears of the event
	state  func(*visitAtTwoSites, *caretest.Site) string
	want   map[string]string // by event; each must fail with the derivation switched off

	// The remaining events are played too, and must leave this state, for this reason.
	otherwise, because string

	byAction string // an event whose own action gives the result
}

var derivedCases = map[protocol.ActionName]derivedCase{
	"record.skin-allergy": {
		before: storeAllergyLists,
		write:  concurrentNote,
		state:  summaries,
		want: map[string]string{
			"corrected": "p1:磺胺过敏 p2:头孢过敏",
			"withdrawn": "p1:磺胺过敏 p2:头孢过敏",
			"refiled":   "p1:磺胺过敏 p2:头孢过敏",
			"separated": "p1:磺胺过敏 p1:青霉素过敏 p2:头孢过敏",
		},
		otherwise: "p1:磺胺过敏 p1:青霉素过敏 p2:头孢过敏",
		because:   "an allergy warns also from a protected note, and at any station",
	},
	"taking.reconcile": {
		write: func(c *visitAtTwoSites) {
			stop := summary.Statement{Person: "p1", Fact: summary.Medicine, Key: "warfarin/1", Status: summary.Stopped}
			stop.Source, stop.Replaces, stop.At = c.visit, []care.ID{"plan"}, c.Now()
			c.other.Seed(protocol.Ref{Kind: care.KindStatement, ID: "stop"}, "p1", &stop)
			c.other.Seed(chart.MedicationStatementKind.Ref("plan"), "p1", &chart.MedicationStatement{
				Person: "p1", Name: "华法林", At: c.Now(), Until: "2020-01-01", Ended: "医生已停用", EndedBy: "stop",
			})
		},
		state: func(_ *visitAtTwoSites, at *caretest.Site) string {
			return read[chart.MedicationStatement](at, chart.MedicationStatementKind.Ref("plan")).Ended
		},
		want:      map[string]string{"withdrawn": "", "refiled": ""},
		otherwise: "医生已停用",
		because:   "the stop holds while its note stands",
	},
	"prescription.recheck-sheet": {
		write: func(c *visitAtTwoSites) {
			ref := func(kind protocol.Kind) protocol.Ref { return protocol.Ref{Kind: kind, ID: "waiting"} }
			rx := read[chart.Prescription](c.other, c.rx)
			rx.Note = "another"
			c.other.Seed(ref(chart.KindPrescription), "p1", &rx)
			review := medicationrequest.Review{Person: "p1", State: medicationrequest.Good, At: c.Now()}
			review.Revision = revisionOf(c.other, ref(chart.KindPrescription))
			c.other.Seed(ref(medicationrequest.KindReview), "p1", &review)
			stop := summary.Statement{Person: "p1", Fact: summary.Medicine, Key: "amlodipine/1", Status: summary.Stopped}
			stop.Source, stop.At = c.visit, c.Now()
			c.other.Seed(ref(care.KindStatement), "p1", &stop)
			choice := medicationrequest.Choice{Person: "p1", Site: "v02", Sheet: &medicationrequest.Sheet{Recheck: true}}
			c.other.Seed(ref(chart.KindPharmacyChoice), "p1", &choice)
		},
		state: func(_ *visitAtTwoSites, at *caretest.Site) string {
			return fmt.Sprint(read[medicationrequest.Choice](at, protocol.Ref{Kind: chart.KindPharmacyChoice, ID: "waiting"}).Sheet.Recheck)
		},
		want:      map[string]string{"withdrawn": "false", "refiled": "false"},
		otherwise: "true",
		because:   "the stop holds while its note stands",
	},
	"record.reconcile-vitals": {
		write: func(c *visitAtTwoSites) {
			o := read[observation.Observation](c.other, observation.ObservationKind.Ref(c.visit.ID))
			o.Terminal = "other"
			c.other.Seed(observation.ObservationKind.Ref(c.visit.ID), "p1", &o)
		},
		state:     pulses,
		want:      map[string]string{"corrected": "p1:68", "withdrawn": "", "refiled": "p2:88"},
		byAction:  "refiled",
		otherwise: "p1:88",
		because:   "a reading names no condition, and stays on the record that has its note",
	},
	"report.reconcile-protection": {
		write: func(c *visitAtTwoSites) {
			r := diagnosticreport.Report{Person: "p1", Note: c.visit.ID}
			r.Title, r.Version, r.Status, r.Issued = "血常规", 1, diagnosticreport.Final, c.Now()
			c.other.Seed(diagnosticreport.ReportKind.Ref("entered"), "p1", &r)
		},
		state: func(_ *visitAtTwoSites, at *caretest.Site) (state string) {
			at.Look(func(r protocol.Reader) error {
				history, err := r.History(diagnosticreport.ReportKind.Ref("entered"))
				state = fmt.Sprint(care.Protected(&history[len(history)-1]))
				return err
			})
			return state
		},
		want:      map[string]string{"protected": "true"},
		otherwise: "false",
		because:   "the note is not protected",
	},
	"report.reconcile-results": {
		before: func(c *visitAtTwoSites) {
			n := read[chart.Note](c.station, c.visit)
			n.Results = "eGFR 81"
			c.station.Do(doctor, "record.correct", record.Correction{Note: c.visit.ID, Words: record.Words(n.NoteText), Why: "补记"})
			c.Settle()
		},
		write: func(c *visitAtTwoSites) {
			r := diagnosticreport.Report{Person: "p1", Note: c.visit.ID}
			r.Source, r.Version, r.Status, r.Issued = "(paper)", 1, diagnosticreport.Preliminary, c.Now()
			r.Items = []diagnosticreport.Item{{Code: "98979-8", Name: "eGFR", Value: "81"}}
			c.other.Seed(diagnosticreport.ReportKind.Ref("confirmed"), "p1", &r)
		},
		state: func(_ *visitAtTwoSites, at *caretest.Site) string {
			return fmt.Sprint(read[care.Retraction](at, care.RetractionRef(diagnosticreport.ReportKind.Ref("confirmed"))).Reason == "病历已更正")
		},
		want:      map[string]string{"corrected": "true"},
		otherwise: "false",
		because:   "the note still states the result, or has taken it along",
	},
	"referral.recheck-allergies": {
		write: func(c *visitAtTwoSites) {
			letter := referral.Letter{Site: "v02", At: c.Now(), Stated: true}
			letter.Person, letter.Allergies = "p1", "青霉素过敏"
			if c.linked {
				letter.Allergies += "；头孢过敏"
			}
			c.other.Seed(protocol.Ref{Kind: referral.KindLetter, ID: "sent"}, "p1", &letter)
			sent := referral.Progress{ID: "sent", Person: "p1", Site: "v02", State: referral.Sent, At: c.Now()}
			c.other.Seed(protocol.Ref{Kind: referral.KindProgress, ID: "sent"}, "p1", &sent)
		},
		state: func(_ *visitAtTwoSites, at *caretest.Site) string {
			return fmt.Sprint(strings.Contains(taskWords(at, care.Doctor), "referral:"))
		},
		want:      map[string]string{"corrected": "true", "withdrawn": "true", "refiled": "true", "separated": "true"},
		otherwise: "false",
		because:   "the chart has the letter's allergies",
	},
	"identity.reconcile-tasks": {
		write:     openTask("late-", "allergy-review"),
		state:     taskState("late-"),
		want:      map[string]string{"moved": "open v02"},
		otherwise: "open v01",
		because:   "the patient's home is the same",
	},
	"prescription.reconcile-bill": {
		write: func(c *visitAtTwoSites) {
			bill := billing.Bill{Person: "p1", Place: "v02", Site: "v02", At: c.Now(), Sales: []care.ID{"sale"}, Fen: 520}
			c.other.Seed(billing.BillKind.Ref(c.visit.ID), "p1", &bill)
		},
		state:   taskState("bill-withdrawn-"),
		want:    map[string]string{"withdrawn": "open v02", "refiled": "open v02"},
		because: "the visit took place, so its bill stands",
	},
	"prescription.end-allergic": {
		write: dispenseDuringSkinTest,
		state: func(_ *visitAtTwoSites, at *caretest.Site) string {
			if read[chart.MedicationStatement](at, chart.MedicationStatementKind.Ref("plan")).Ended != "" {
				return "ended"
			}
			return "reminds"
		},
		want:      map[string]string{"corrected": "ended", "protected": "ended", "separated": "ended", "moved": "ended"},
		otherwise: "reminds",
		because:   "the test is withdrawn with the note, and dispensed medicine stays listed until a doctor stops it",
	},
	"payment.reconcile-claim": {
		write: settleClaim,
		state: func(_ *visitAtTwoSites, at *caretest.Site) (open string) {
			for _, t := range []payment.DifferenceType{payment.WrongInsured, "wrong-diagnosis"} {
				if read[payment.Difference](at, payment.DifferenceRef(t, "claim")).State == "open" {
					open += string(t)
				}
			}
			return open
		},
		want:    map[string]string{"corrected": "wrong-diagnosis", "separated": "wrong-insured"},
		because: "the insurer was told what the chart says; the bill of a withdrawn visit has its own task",
	},
}

func summaryRef(person care.ID) protocol.Ref {
	return protocol.Ref{Kind: record.KindAllergies, ID: person}
}

// storeAllergyLists repeats each patient's allergy histories in their list, as releases up to 0.6 did.
func storeAllergyLists(c *visitAtTwoSites) {
	for person := range names {
		list := record.Allergies{Person: person}
		c.station.Look(func(r protocol.Reader) error {
			notes, err := care.All(r, chart.VisitNoteKind, chart.VisitNotesByPerson.For(person))
			for _, n := range notes {
				if n.Value.Person == person {
					list.Said = append(list.Said, record.Said{Words: n.Value.Allergies, At: n.Value.At})
				}
			}
			return err
		})
		c.station.Seed(summaryRef(person), person, &list)
	}
	c.Settle()
}

// concurrentNote adds to the list as release 0.4 does, which also copies from linked records.
func concurrentNote(c *visitAtTwoSites) {
	n := chart.Note{Person: "p1", Site: "v02", By: colleague.ID, At: c.Now(), NoteText: chart.NoteText(words("咽炎", "磺胺过敏"))}
	c.other.Seed(chart.VisitNoteKind.Ref("second"), "p1", &n)
	summary := read[record.Allergies](c.other, summaryRef("p1"))
	summary.Said = append([]record.Said{{Words: n.Allergies, At: n.At}}, summary.Said...)
	if c.linked {
		summary.Said = append(summary.Said, read[record.Allergies](c.station, summaryRef("p2")).Said...)
	}
	c.other.Seed(summaryRef("p1"), "p1", &summary)
}

func summaries(_ *visitAtTwoSites, at *caretest.Site) string {
	var out []string
	for _, person := range []care.ID{"p1", "p2"} {
		for _, s := range read[record.Allergies](at, summaryRef(person)).Said {
			out = append(out, fmt.Sprintf("%s:%s", person, s.Words))
		}
	}
	return strings.Join(out, " ")
}

func pulses(_ *visitAtTwoSites, at *caretest.Site) string {
	var out []string
	at.Look(func(r protocol.Reader) error {
		all, err := care.All(r, observation.ObservationKind, observation.AllObservations)
		for i := range all {
			if o := &all[i].Value; o.Counts() {
				out = append(out, fmt.Sprintf("%s:%s", o.Person, o.Values[0].Value))
			}
		}
		return err
	})
	return strings.Join(out, " ")
}

func openTask(prefix care.ID, reason string) func(*visitAtTwoSites) {
	return func(c *visitAtTwoSites) {
		t := care.Task{Reason: reason, For: care.Doctor, Site: "v01", About: c.visit, Person: "p1", Opened: c.Now(), State: "open"}
		c.other.Seed(protocol.Ref{Kind: care.KindTask, ID: prefix + c.visit.ID}, "p1", &t)
	}
}

func taskState(prefix care.ID) func(*visitAtTwoSites, *caretest.Site) string {
	return func(c *visitAtTwoSites, at *caretest.Site) string {
		t := read[care.Task](at, protocol.Ref{Kind: care.KindTask, ID: prefix + c.visit.ID})
		return strings.TrimSpace(t.State + " " + string(t.Site))
	}
}

func dispenseDuringSkinTest(c *visitAtTwoSites) {
	test := chart.SkinTest{
		Person: "p1", Prescription: c.rx.ID, Medicine: "amlodipine", Name: "氨氯地平", Result: chart.SkinPositive,
		Site: "v01", At: c.Now(),
	}
	c.station.Seed(protocol.Ref{Kind: chart.KindSkinTest, ID: "test"}, "p1", &test)
	plan := chart.MedicationStatement{Person: "p1", From: "2030-01-07", Until: "2030-01-13", Times: []string{"08:00"}, Because: c.rx, At: c.Now()}
	plan.Medicine, plan.Dose, plan.Often = "amlodipine", "5", "qd"
	c.other.Seed(chart.MedicationStatementKind.Ref("plan"), "p1", &plan)
}

// settleClaim stands for an insurer's answer that is under way during the event.
func settleClaim(c *visitAtTwoSites) {
	claim := payment.Claim{Number: "claim", Person: "p1", Stage: payment.ClaimSettled, Settled: c.Now()}
	claim.Note, claim.Revision = c.visit.ID, revisionOf(c.other, c.visit)
	if c.linked {
		claim.SentAs = care.SentIdentity{Record: "p2", Revision: revisionOf(c.county, care.ResidentKind.Ref("p2"))}
	}
	paid := billing.Payment{Number: "claim", Order: care.OrderID(billing.BillKind.Ref(c.visit.ID)), Person: "p1", At: c.Now()}
	c.other.Seed(protocol.Ref{Kind: billing.KindPayment, ID: "claim"}, "p1", &paid)
	c.other.Seed(payment.ClaimRef("claim"), "p1", &claim)
}
