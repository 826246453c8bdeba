package prescription_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/operations/conflict"
)

// apart is a signed prescription of 0.5 g that both sites hold. The station is cut off.
type apart struct {
	*Village
	id care.ID
}

func newApart(t *testing.T) apart {
	v := NewVillage(t)
	rules := OfflineRules{Enabled: true, Days: 7, Medicines: []care.ID{"metformin"}}
	v.County.Do(Supervisor, "prescription.offline-policy", LaterReview{OfflineRules: rules, Wait: 10})
	v.County.StateReason(Doctor, Granny)
	a := apart{v, v.Signed(v.V01)}
	v.Settle()
	v.Advance(11 * time.Minute)
	v.V01.Cut()
	return a
}

func (a apart) read(at *caretest.Site) (c rx.Case) {
	at.Look(func(r protocol.Reader) (err error) { c, err = rx.Read(r, a.id); return err })
	return c
}

func (a apart) slip(at *caretest.Site) Slip {
	slip := SlipBeforeReview(a.id).Slip
	slip.Code = a.read(at).Review.Code
	return slip
}

func (a apart) play(at *caretest.Site, steps string) {
	a.T.Helper()
	for step := range strings.FieldsSeq(steps) {
		a.Advance(time.Minute)
		switch verb, arg, _ := strings.Cut(step, "="); verb {
		case "approve":
			at.Do(Pharmacist, "people.sign", SignInput{ID: a.id, As: AsReviewer})
		case "return":
			at.Do(Pharmacist, "prescription.return", at.ReturnForm(a.id, "肾功能不全"))
		case "cancel":
			at.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: a.id, Why: "写错了"})
		case "edit":
			a.Revise(at, a.id, OralLine("metformin", "0.25", "bid", 7))
		case "sign":
			at.Do(Doctor, "people.sign", SignInput{ID: a.id, As: AsPrescriber})
		case "choose":
			at.Do(Herself, Choose, Wanted{a.id, care.ID(arg)})
		case "give":
			at.Do(Herself, Choose, Wanted{a.id, "v01"})
			at.Do(Doctor, "prescription.hand-out", at.AtCounter(Doctor, a.slip(at)))
		case "give-first":
			at.Do(Doctor, ActOffline, at.AtCounter(Doctor, SlipBeforeReview(a.id)))
		default:
			a.T.Fatal(step)
		}
		a.Settle()
	}
}

// cross plays both sides in both orders of time, and checks after the sync.
func cross(t *testing.T, station, county string, check func(*testing.T, apart)) {
	for _, countyFirst := range []bool{true, false} {
		t.Run(fmt.Sprint(station, "|", county, "|", countyFirst), func(t *testing.T) {
			a := newApart(t)
			if countyFirst {
				a.play(a.County, county)
			}
			a.play(a.V01, station)
			if !countyFirst {
				a.play(a.County, county)
			}
			a.V01.Restore()
			a.Settle()
			check(t, a)
		})
	}
}

func (a apart) expectContact(want string) {
	a.T.Helper()
	var got []string
	a.V01.Look(func(r protocol.Reader) error {
		tasks, err := ContactType.List(r, "v01")
		for _, task := range tasks {
			sides, err := ContactType.Sides(care.NewLook(r, Doctor), task.Ref.ID, task.Value)
			if err != nil || !task.Value.Now || len(sides) == 0 {
				return fmt.Errorf("task %+v has the sides %v: %w", task.Value, sides, err)
			}
			for _, s := range sides {
				words := strings.Fields(s.What)
				got = append(got, string(s.Site)+s.Did+words[min(1, len(words)-1)])
			}
		}
		return err
	})
	told := a.Has(a.V01, care.NoticeRef(chart.PrescriptionKind.Ref(a.id), "objected"))
	if !slices.Equal(got, strings.Fields(want)) || told != (want != "") {
		a.T.Errorf("the sides are %q, want %q; the patient is told: %t", got, want, told)
	}
	for _, role := range []care.Role{care.Pharmacist, care.Doctor, care.Supervisor} {
		a.ExpectTasks(role, "conflict", 0)
	}
}

func TestCrossedReviewsSettleByRule(t *testing.T) {
	const returned, edited = "v01发药0.5 county退回处方肾功能不全", "v01发药0.5 county修改处方0.25"
	for _, tc := range []struct {
		station, county string
		state, review   medicationrequest.State
		dose            protocol.Decimal
		sides           string
	}{
		{"approve", "approve", medicationrequest.Good, medicationrequest.Good, "0.5", ""},
		{"return", "return", medicationrequest.Returned, medicationrequest.Returned, "0.5", ""},
		{"approve", "return", medicationrequest.Returned, medicationrequest.Returned, "0.5", ""},
		{"return", "approve", medicationrequest.Returned, medicationrequest.Returned, "0.5", ""},
		{"edit", "approve", medicationrequest.Draft, medicationrequest.Draft, "0.25", ""},
		{"edit sign", "approve", medicationrequest.Sent, medicationrequest.Sent, "0.25", ""},
		{"edit sign", "return", medicationrequest.Sent, medicationrequest.Sent, "0.25", ""},
		{"edit sign approve", "return", medicationrequest.Good, medicationrequest.Good, "0.25", ""},
		{"edit sign give-first", "approve choose=c1", medicationrequest.Handed, medicationrequest.Sent, "0.25", ""},
		{"edit sign give-first", "return", medicationrequest.Handed, medicationrequest.Sent, "0.25", ""},
		{"edit sign approve give", "approve", medicationrequest.Handed, medicationrequest.Good, "0.25", ""},
		{"approve give", "approve", medicationrequest.Handed, medicationrequest.Good, "0.5", ""},
		{"approve give", "return", medicationrequest.Handed, medicationrequest.Returned, "0.5", returned},
		{"approve give", "cancel", medicationrequest.Handed, medicationrequest.Good, "0.5", "v01发药0.5 county作废处方写错了"},
		{"approve give", "edit", medicationrequest.Handed, medicationrequest.Good, "0.5", edited},
		{"approve give", "edit sign approve choose=c1", medicationrequest.Handed, medicationrequest.Good, "0.5", edited},
		{"give-first", "return", medicationrequest.Handed, medicationrequest.Returned, "0.5", returned},
		{"give-first", "edit sign approve", medicationrequest.Handed, medicationrequest.Sent, "0.5", edited},
	} {
		cross(t, tc.station, tc.county, func(t *testing.T, a apart) {
			for _, at := range []*caretest.Site{a.V01, a.County} {
				c := a.read(at)
				if c.State != tc.state || c.Review.State != tc.review || c.Lines[0].Dose != tc.dose {
					t.Errorf("%s g is %s, its review %s", c.Lines[0].Dose, c.State, c.Review.State)
				}
				at.Look(func(r protocol.Reader) error {
					stored, rec, err := care.Read(r, medicationrequest.ReviewKind, a.id)
					if rec.Conflicted() || stored.State != tc.review || stored.Code != c.Review.Code {
						t.Errorf("stored with %d heads: %+v", len(rec.Heads), stored)
					}
					// The stored review and stop say so too, for whoever reads them without the right.
					readsRight := !c.Stop.At.IsZero() || stored.State == medicationrequest.Good && stored.Revision == c.Rec.Head().String()
					if c.State == medicationrequest.Handed && !readsRight && !rx.IssuedOffline(&c.Offline) {
						t.Error("its stored steps would reopen it")
					}
					return err
				})
				if tc.state == medicationrequest.Handed {
					at.Refused("handed", Doctor, "prescription.settle", InPerson(a.id))
				}
			}
			a.expectContact(tc.sides)
			if tc.state == medicationrequest.Handed && tc.review == medicationrequest.Sent {
				a.ExpectTasks(care.Pharmacist, "offline-review", 1)
			}
			if tc.review == medicationrequest.Sent {
				a.play(a.County, "approve")
				a.ExpectTasks(care.Pharmacist, "offline-review", 0)
			}
			if tc.state == medicationrequest.Sent || tc.state == medicationrequest.Good {
				a.play(a.V01, "give")
			}
		})
	}
}

func TestSecondApprovalDoesNotTakeTheRightBack(t *testing.T) {
	cross(t, "approve choose=c1", "approve", func(t *testing.T, a apart) {
		a.V01.Refused("elsewhere", Doctor, "prescription.hand-out", a.slip(a.V01))
		a.County.Do(Pharmacist, "prescription.hand-out", a.County.AtCounter(Pharmacist, a.slip(a.County)))
		a.expectContact("")
	})
}

func TestReturnReachesAStationThatHasOnlyTheSheet(t *testing.T) {
	a := newApart(t)
	a.play(a.County, "return")
	a.play(a.V01, "approve choose=v02")
	slip := a.slip(a.V01)
	a.V01.Restore()
	a.Settle()
	a.V02.Refused("stopped", Colleague, "prescription.hand-out", slip)
}

// The second village gets the right before the county has settled the review, and dispenses offline.
func TestLateHandoutOfASupersededApproval(t *testing.T) {
	for county, want := range map[string]string{
		"return":            "v02发药0.5 county退回处方肾功能不全",
		"edit sign approve": "v02发药0.5 v01发药0.25",
	} {
		a := newApart(t)
		a.play(a.County, county)
		a.play(a.V01, "approve choose=v02")
		slip := a.slip(a.V01)
		a.V01.Restore()
		a.V01.Upload()
		a.V02.Upload()
		a.V02.Cut()
		a.V02.Do(Colleague, "prescription.hand-out", a.V02.AtCounter(Colleague, slip))
		if county != "return" {
			a.V01.Cut()
			a.play(a.V01, "give")
			a.V01.Restore()
		}
		a.Settle()
		a.V02.Restore()
		a.Settle()
		a.expectContact(want)
		page := caretest.Show[SheetPage](a.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: a.id})
		if page.Edit != nil || page.Contact == nil || page.Rows[0].Dose != "0.5" {
			t.Errorf("%s: the sheet is %+v", county, page)
		}
	}
}

func TestPrescriptionEditedAtTwoSitesIsUnsigned(t *testing.T) {
	cross(t, "edit", "edit sign approve", func(t *testing.T, a apart) {
		a.ExpectTasks(care.Pharmacist, "conflict", 0)
		a.V01.Refused("conflicted", Doctor, "people.sign", SignInput{ID: a.id, As: AsPrescriber})
		a.V01.Refused("conflicted", Doctor, ActCompose, ChangedOrder(a.V01, a.id, Metformin()))
		var task care.ID
		a.V01.Look(func(r protocol.Reader) error {
			open, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, "v01"))
			for _, f := range open {
				if f.Value.About == chart.PrescriptionKind.Ref(a.id) && f.Value.Reason == "conflict" {
					task = f.Ref.ID
				}
			}
			return err
		})
		side := a.read(a.V01).Rec.Heads[1].Rev.String()
		seen := caretest.Show[conflict.OnePage](a.V01, Doctor, "conflict.one", map[string]any{"id": task}).Seen
		a.V01.Do(Doctor, "conflict.decide", map[string]any{"task": task, "rev": side, "reason": "以这份为准", "seen": seen})
		a.play(a.V01, "edit sign approve give")
	})
}

func TestLateReviewWaitsForConsent(t *testing.T) {
	for _, before := range []bool{true, false} {
		a := newApart(t)
		a.play(a.V01, "give-first")
		a.V01.Restore()
		if !before {
			a.ExpectTasks(care.Pharmacist, "offline-review", 1)
		}
		withdrawn := care.Consent{Person: Granny, Purpose: care.ConsentHealth, At: a.Now()}
		a.County.Seed(care.ConsentRef(Granny, care.ConsentHealth), Granny, &withdrawn)
		a.ExpectTasks(care.Pharmacist, "offline-review", 0)

		given := care.Consent{Person: Granny, Purpose: care.ConsentHealth, Given: true, At: a.Now()}
		a.County.Seed(care.ConsentRef(Granny, care.ConsentHealth), Granny, &given)
		a.ExpectTasks(care.Pharmacist, "offline-review", 1)
		a.play(a.County, "approve")
		a.ExpectTasks(care.Pharmacist, "offline-review", 0)
	}
}

func TestSecondHandoutReopensTheContactTask(t *testing.T) {
	a := newApart(t)
	a.play(a.V01, "approve give")
	a.play(a.County, "edit sign approve")
	code := a.read(a.County).Review.Code
	a.V01.Restore()
	a.Settle()
	contacted := Contact{Reason: forms.Reason{Prescription: a.id, Why: "已电话告知"}, Continue: true}
	a.V01.Do(Doctor, "prescription.contacted", contacted)
	a.ExpectTasks(care.Doctor, "prescription", 0)
	a.V02.Seed(medicationdispense.HandoutKind.Ref("late"), Granny, &medicationdispense.Handout{Person: Granny, Prescription: a.id, Code: code, Site: "v02", At: a.Now()})
	a.Settle()
	a.expectContact("v01发药0.5 v02发药0.25")
	a.V01.Do(Doctor, "prescription.contacted", contacted)
	a.ExpectTasks(care.Doctor, "prescription", 0)
}
