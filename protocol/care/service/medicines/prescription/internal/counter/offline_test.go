package counter_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

// outage switches the policy on and cuts the uplink.
func outage(v *Village, days int) {
	rules := OfflineRules{Enabled: true, Days: days, Medicines: []care.ID{"metformin", "amoxicillin"}}
	v.County.Do(Supervisor, "prescription.offline-policy", rules)
	v.Settle()
	v.V01.Cut()
}

func TestOfflineDispensingRefusals(t *testing.T) {
	write := func(v *Village, line prescription.Entry, where string, signatures ...string) care.ID {
		id := v.PrescribeOn(chart.PrescriptionTerms{Where: where, Asked: true, Valid: 1, Why: "需要"}, v.Note(), line)
		for _, as := range signatures {
			v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: as})
		}
		return id
	}
	usual := OralLine("metformin", "0.5", "bid", 3)
	valid := func(v *Village) care.ID { return write(v, usual, rx.Here, prescription.AsPrescriber) }
	after := func(step func(*Village, care.ID)) func(*Village) care.ID {
		return func(v *Village) care.ID { id := valid(v); step(v, id); return id }
	}
	for code, prepare := range map[protocol.Code]func(*Village) care.ID{
		"offline-off":  valid,
		"not-signed":   func(v *Village) care.ID { return write(v, usual, rx.Here) },
		"review-first": func(v *Village) care.ID { return write(v, usual, rx.Online, prescription.AsPrescriber) },
		"not-listed": func(v *Village) care.ID {
			return write(v, OralLine("amlodipine", "5", "qd", 3), rx.Here, prescription.AsPrescriber)
		},
		"offline-days": func(v *Village) care.ID {
			return write(v, OralLine("metformin", "0.5", "qd", 4), rx.Here, prescription.AsPrescriber)
		},
		"alert-serious": func(v *Village) care.ID {
			return write(v, WithTest(OralLine("amoxicillin", "0.5", "tid", 3), "negative"), rx.Here, prescription.AsPrescriber, prescription.AsOver)
		},
		"not-prescriber": func(v *Village) care.ID { return v.DraftAt(v.V01, Colleague, Granny, usual) },
		"county-has-it":  after(func(v *Village, _ care.ID) { v.V01.Restore(); v.Settle() }),
		"void":           after(func(v *Village, _ care.ID) { v.Advance(Day) }),
		"stopped": after(func(v *Village, id care.ID) {
			v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "写错"})
		}),
		"handed": after(func(v *Village, id care.ID) {
			v.V01.Do(Doctor, ActOffline, v.V01.AtCounter(Doctor, SlipBeforeReview(id)))
		}),
		"offline-repeat": after(func(v *Village, _ care.ID) {
			v.V01.Do(Doctor, ActOffline, v.V01.AtCounter(Doctor, SlipBeforeReview(valid(v))))
		}),
		"batch-expired": after(func(v *Village, _ care.ID) { v.Stock(v.V01, Doctor, "v01", "A", 1, 5) }),
		"unchecked": after(func(v *Village, _ care.ID) {
			v.V01.Seed(care.ResidentKind.Ref(Granny), Granny, &care.Person{Name: "石大妹", Home: "v01"}) // no age
		}),
		"was-returned": after(func(v *Village, id care.ID) {
			v.V01.Restore()
			v.Settle()
			v.County.Do(Pharmacist, "prescription.return", v.County.ReturnForm(id, "不适宜"))
			outage(v, 3)
			v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
		}),
	} {
		t.Run(string(code), func(t *testing.T) {
			v := NewVillage(t)
			if code != "offline-off" {
				outage(v, 3)
			}
			slip := SlipBeforeReview(prepare(v))
			if code == "unchecked" {
				slip.Verified = ""
			}
			v.V01.Refused(code, Doctor, ActOffline, v.V01.AtCounter(Doctor, slip))
		})
	}
	v := NewVillage(t)
	v.County.Refused("not-listable", Supervisor, "prescription.offline-policy", OfflineRules{true, 3, []care.ID{"estazolam"}})
	v.County.Refused("days-wrong", Supervisor, "prescription.offline-policy", OfflineRules{true, 8, []care.ID{"metformin"}})
}

func TestOfflineDispensingIsReviewedAfterAWeek(t *testing.T) {
	v, _ := Payable(t)
	outage(v, 7)
	v.Stock(v.V01, Doctor, "v01", "A", 400, 5)
	id := v.Signed(v.V01)
	wrong := v.V01.Do(Doctor, ActOffline, v.V01.AtCounter(Doctor, SlipBeforeReview(id))).About.ID
	v.V01.Do(Doctor, "prescription.take-back", Mistake{wrong, "拿错了"})
	again := SlipBeforeReview(id)
	again.Paid = Prepaid
	v.V01.Do(Doctor, ActOffline, v.V01.AtCounter(Doctor, again))
	v.V01.Refused("handed", Doctor, ActCompose, ChangedOrder(v.V01, id, OralLine("amlodipine", "5", "qd", 3)))
	printed := caretest.Show[parts.Sheet](v.V01, care.Machine("printer"), paper.File, forms.PrescriptionInput{Prescription: id})
	hers := caretest.Show[prescription.ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: id})
	if strings.Count(printed.Title+hers.State.Title, "未经药师审核") != 2 {
		t.Errorf("paper says %q, kiosk %q", printed.Title, hers.State.Title)
	}
	v.Advance(9 * Day)
	v.V01.Restore()
	v.ExpectStatus(id, "已发药，未经药师审核", 1)
	v.County.Refused("own-prescription", DoctorAsPharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
	v.ExpectStatus(id, "已发药，补审通过", 0)
	v.ExpectStock("v01", "A:4")
	v.Chores()
	v.ExpectMoney(id, 380, 0, 0)
}

func TestRejectedOfflineDispensingReachesThePatient(t *testing.T) {
	v := NewVillage(t)
	outage(v, 7)
	id := v.Signed(v.V01)
	v.V01.Do(Doctor, ActOffline, v.V01.AtCounter(Doctor, SlipBeforeReview(id)))
	v.V01.Restore()
	v.Settle()
	v.County.Do(Pharmacist, "prescription.return", v.County.ReturnForm(id, "肾功能不全"))
	v.ExpectStatus(id, "已发药，补审未通过", 0)
	if !v.Has(v.V01, care.NoticeRef(chart.PrescriptionKind.Ref(id), "objected")) {
		t.Error("the patient is not told")
	}
	v.V01.Cut()
	contact := prescription.Contact{Reason: forms.Reason{Prescription: id, Why: "已减量，下周复查肾功能"}}
	v.V01.Refused("still-in-use", Doctor, "prescription.contacted", contact)
	contact.Continue = true
	v.V01.Do(Doctor, "prescription.contacted", contact)
	v.V01.Refused("no-task", Doctor, "prescription.contacted", forms.Reason{Prescription: id, Why: "再次告知"})
}

// The hand-out travels in a slower lane than the signature, so the county can approve without knowing of it.
func TestOfflineIssueKeepsTheRightAtItsStation(t *testing.T) {
	v := NewVillage(t)
	id := v.Signed(v.V01)
	outage(v, 7)
	var c rx.Case
	v.V01.Look(func(r protocol.Reader) (err error) { c, err = rx.Read(r, id); return err })
	v.V01.Seed(rx.OfflineKind.Ref(id), Granny, &rx.OfflineIssue{Handout: "h1", Revision: c.Review.Revision})
	v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
	v.County.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v02"})
	v.V01.Restore()
	v.Settle()
	v.V02.Refused("no-right", Colleague, "prescription.hand-out", v.Slip(id))
	v.V01.Refused("used", Doctor, "prescription.hand-out", v.Slip(id))
}

func TestDispensedPrescriptionCannotBeEdited(t *testing.T) {
	v := NewVillage(t)
	id := v.Reviewed()
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, v.Slip(id)))
	v.V01.Refused("handed", Doctor, "prescription.settle", InPerson(id))
}

func TestAnUnlistedMedicineIsNamedOnceAndOnlyOffline(t *testing.T) {
	v := Clinic(t)
	outage(v, 3)
	note := v.Note()
	id := signedAt(v, note, OralLine("loratadine", "10", "qd", 3))
	expect := func(want int) {
		t.Helper()
		got := 0
		for _, said := range caretest.Show[prescription.SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id}).Said {
			got += strings.Count(said.Words, "允许先发")
		}
		if silent := v.Bill(note).AwaitsSignature(); got != want || !silent {
			t.Errorf("the sheet says it %d times, want %d; the checkout is silent: %t", got, want, silent)
		}
	}
	expect(1)
	v.V01.Restore()
	v.Settle()
	expect(0)
}

func TestReviewThatArrivesDuringCheckout(t *testing.T) {
	openForm := func(t *testing.T) (*Village, care.ID, any) {
		v, _ := Payable(t)
		outage(v, 7)
		v.Stock(v.V01, Doctor, "v01", "A", 400, 5)
		id := v.Signed(v.V01)
		form := v.V01.AtCounter(Doctor, SlipBeforeReview(id))
		v.V01.Restore()
		v.Settle()
		return v, id, form
	}
	t.Run("an approval lets the sale through, at the latest after a second look", func(t *testing.T) {
		v, id, form := openForm(t)
		v.County.Do(Pharmacist, "people.sign", SignInput{ID: id, As: prescription.AsReviewer})
		v.Settle()
		_, err := v.V01.Try(Doctor, ActOffline, form)
		if no, refused := protocol.AsRefusal(err); refused && no.Code == "amount-changed" {
			_, err = v.V01.Try(Doctor, ActOffline, v.V01.AtCounter(Doctor, SlipBeforeReview(id)))
		}
		if err != nil || v.State(v.V01, id) != medicationrequest.Handed {
			t.Errorf("the prescription is %s: %v", v.State(v.V01, id), err)
		}
	})
	t.Run("a return is named", func(t *testing.T) {
		v, id, form := openForm(t)
		v.County.Do(Pharmacist, "prescription.return", v.County.ReturnForm(id, "不适宜"))
		v.Settle()
		_, err := v.V01.Try(Doctor, ActOffline, form)
		if no, refused := protocol.AsRefusal(err); !refused || !strings.Contains(no.Words, "药师已退回") {
			t.Errorf("got %v", err)
		}
	})
}

func TestASignatureOnItsWayIsNoOutage(t *testing.T) {
	for name, fail := range map[string]func(*Village){
		"the uplink fails":   func(v *Village) { v.V01.SetClock(protocol.ClockState{}) },
		"no receipt arrives": func(v *Village) { v.Advance(30 * time.Second) },
	} {
		t.Run(name, func(t *testing.T) {
			v := Clinic(t)
			outage(v, 7) // holds the receipts back
			v.V01.SetClock(protocol.ClockState{Connected: true})
			listed, unlisted := v.Note(), v.Note()
			for note, line := range map[care.ID]prescription.Entry{listed: Metformin(), unlisted: OralLine("loratadine", "10", "qd", 3)} {
				id := v.Prescribe(note, line)
				v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
				sheet := caretest.Show[prescription.SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
				said := fmt.Sprint(sheet.Said, sheet.Next.Text)
				if strings.Contains(said, "已送到") || strings.Contains(said, "正在发往") != (note == listed) {
					t.Errorf("without a receipt, the sheet of %s says %s", line.Medicine, said)
				}
				if no := v.Bill(note).Waiting; no == nil || no.Code != "not-ready" {
					t.Errorf("online, the checkout of %s waits for %v", line.Medicine, no)
				}
			}
			in := Pay(listed, "cash")
			in.Verified = "已核对"
			v.V01.Refused("not-ready", Doctor, ActCheckout, in)

			fail(v)
			if no := v.Bill(unlisted).Waiting; no == nil || no.Code != "not-listed" {
				t.Errorf("offline, an unlisted medicine waits for %v", no)
			}
			v.V01.Do(Doctor, ActCheckout, in)
		})
	}
}

func TestALateReviewShowsTheDispensedMedicineAsInUse(t *testing.T) {
	v := NewVillage(t)
	outage(v, 7)
	id := v.Signed(v.V01)
	v.V01.Do(Doctor, ActOffline, v.V01.AtCounter(Doctor, SlipBeforeReview(id)))
	v.V01.Restore()
	v.Settle()
	page := caretest.Show[prescription.SheetPage](v.County, Pharmacist, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
	inUse := page.Review.Patient[len(page.Review.Patient)-1].Values
	if len(inUse) != 1 || !strings.Contains(inUse[0].Name, "二甲双胍") || inUse[0].Note != "本处方已发" {
		t.Errorf("the pharmacist sees %+v in use", inUse)
	}
}
