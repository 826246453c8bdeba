package prescription_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func stockAmpoule(v *Village, name string) {
	v.County.Seed(chart.MedicineKind.Ref("ampoule"), "", &chart.Medicine{
		Generic:     name,
		Strength:    "10ml:1g",
		Unit:        "g",
		Piece:       "支",
		Each:        "1",
		Pack:        1,
		Often:       "bid",
		Ingredients: []string{name},
		Routes:      []string{rx.Intravenous},
	})
	v.Settle()
}

// ampouleLine is in group 1.
func ampouleLine() Entry {
	line := Drip("ampoule", 1, 0)
	line.Dose = "0.5"
	return line
}

func TestPotassiumIsSignedOnlyInABag(t *testing.T) {
	v := TreatmentRoom(t)
	stockAmpoule(v, "氯化钾注射液")
	v.V01.Cut()
	id := v.Prescribe(v.Note(), ampouleLine())
	v.V01.Refused("potassium-undiluted", Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
	v.Revise(v.V01, id, ampouleLine(), Drip(Saline, 2, 40))
	v.V01.Refused("potassium-undiluted", Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
	v.Revise(v.V01, id, ampouleLine(), Drip(Saline, 1, 40))
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
}

// The catalogue entry changes under an approved prescription.
func TestTheCounterAppliesTheSubstanceToAnApprovedPrescription(t *testing.T) {
	v := TreatmentRoom(t)
	stockAmpoule(v, "维生素C注射液")
	id := v.Prescribe(v.Note(), ampouleLine())
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
	v.ApproveAndChoose(id)
	for name, code := range map[string]protocol.Code{
		"氯化钾注射液": "potassium-undiluted", "盐酸吗啡注射液": "special-paper", "注射用氨苄西林钠": "skin-test-pending",
	} {
		stockAmpoule(v, name)
		v.V01.Refused(code, Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "2")))
	}
}

func TestPotassiumIsNotHandedOutWithoutItsFluid(t *testing.T) {
	v := TreatmentRoom(t)
	stockAmpoule(v, "氯化钾注射液")
	id := v.Prescribe(v.Note(), ampouleLine(), Drip(Saline, 1, 40))
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
	note := v.CaseOf(v.ApproveAndChoose(id)).Note
	alone := v.Proposed(note)
	alone.Packs[1], alone.Why, alone.Shown = "0", "患者自带液体", 0
	v.V01.Refused("group-split", Doctor, counter.ActCheckout, alone)
	v.V01.Do(Doctor, counter.ActCheckout, v.Proposed(note))
}

func TestADoseThatTheChecksNowRefuseNeedsAReason(t *testing.T) {
	v := TreatmentRoom(t)
	stockAmpoule(v, "维生素C注射液")
	id := v.Prescribe(v.Note(), ampouleLine())
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
	v.V01.Do(Doctor, counter.ActCheckout, v.Proposed(v.CaseOf(v.ApproveAndChoose(id)).Note))
	stockAmpoule(v, "盐酸吗啡注射液")
	dose := DoseEntry{Prescription: id, Medicine: "ampoule", Number: 1, Outcome: rx.DoseGiven, Remark: "左手"}
	v.V01.Refused("alert-new", Doctor, "prescription.administer", dose)
	dose.Verified = "补记此前的给药"
	v.V01.Do(Doctor, "prescription.administer", dose)
}

// Each prescription has 2,000 ml a day, and an adult's limit is 3,000.
func TestADaysVolumeCountsThePatientsOtherPrescriptions(t *testing.T) {
	for state, want := range map[string]bool{"draft": false, "signed": true, "running": true, "returned": false, "over": false} {
		t.Run(state, func(t *testing.T) {
			v := TreatmentRoom(t)
			v.County.Seed(chart.MedicineKind.Ref("bag"), "", &chart.Medicine{
				Generic: "氯化钠注射液", Strength: "1000ml", Form: rx.InfusionBag, Unit: "ml", Piece: "袋", Each: "1000", Pack: 1,
				Fen: 350, Often: "bid", Ingredients: []string{"氯化钠"}, Routes: []string{rx.Intravenous},
			})
			v.Settle()
			bag := Drip("bag", 1, 40)
			bag.Dose = "1000"
			note := v.Note()
			first := v.Prescribe(note, bag)
			if state != "draft" {
				v.V01.Do(Doctor, "people.sign", SignInput{ID: first, As: AsPrescriber})
			}
			if state != "draft" && state != "signed" {
				v.ApproveAndChoose(first)
				checkout := v.Proposed(note)
				sale := v.V01.Do(Doctor, counter.ActCheckout, checkout).About.ID
				if state == "returned" {
					v.GiveBack(sale, []string{checkout.Packs[0]}, nil)
				}
			}
			v.Advance(map[string]time.Duration{"running": Day, "over": 2 * Day}[state])
			second := SignInput{ID: v.Prescribe(v.Note(), bag), As: AsPrescriber}
			if want {
				v.V01.Refused("reason-missing", Doctor, "people.sign", second)
			} else {
				v.V01.Do(Doctor, "people.sign", second)
			}
		})
	}
}
