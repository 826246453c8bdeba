//go:build !race

package sample

import (
	"path"
	"slices"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// costStep is a row of the table. docs/development/testing.md says what each includes.
type costStep string

const (
	stepCheckIn  costStep = "check-in"
	stepChart    costStep = "chart"
	stepOpening  costStep = "opening"
	stepSaving   costStep = "saving"
	stepSigning  costStep = "signing"
	stepReview   costStep = "review"
	stepReload   costStep = "reload"
	stepCheckout costStep = "checkout"
	stepHome     costStep = "home"
	stepRepaints costStep = "repaints"
	stepDownload costStep = "download"
	stepReacting costStep = "reactions"

	countyApply      costStep = "county-apply"
	countyReactions  costStep = "county-reactions"
	countyReview     costStep = "county-review"
	countyConnectors costStep = "county-connectors"

	unreported costStep = "" // the desks' opening before a visit
)

var (
	stationSteps = []costStep{
		stepCheckIn, stepChart, stepOpening, stepSaving, stepSigning, stepReview, stepReload, stepCheckout, stepHome,
		stepRepaints, stepDownload, stepReacting,
	}
	countySteps = []costStep{countyApply, countyReactions, countyReview, countyConnectors}
)

type visitCosts map[costStep]cost

func (v visitCosts) add(step costStep, c cost) {
	c.add(v[step])
	v[step] = c
}

func (v visitCosts) table(place, history string) (table costTable) {
	prefix := place + " " + history + " "
	list := func(steps []costStep, sum string) {
		var total cost
		for _, step := range steps {
			if c, taken := v[step]; taken {
				table = append(table, costRow{prefix + string(step), c})
				total.add(c)
			}
		}
		table = append(table, costRow{prefix + sum, total})
	}
	list(stationSteps, "total")
	list(countySteps, "county-total")
	return table
}

// coughCase has three medicines.
var coughCase = func() clinicalCase {
	c := acuteCases[0]
	c.drugs = slices.Concat(c.drugs, acuteCases[1].drugs, acuteCases[3].drugs)
	return c
}()

// costClinic is a station with its staff.
type costClinic struct {
	*costDay
	title    string
	station  *station
	longTerm *resident

	desks      []*workplace // at the station
	doctor     *workplace
	reception  *workplace // nil in a village
	reviewer   *workplace
	reviewStep costStep
}

func (d *costDay) openClinic(title string, s *station, longTerm *resident, logins ...string) *costClinic {
	// With a clock that stands, the sender remembers that the uplink is fast. Otherwise the size of its last frame,
	// which has random parts, would decide whether it builds a 10 MB compressor.
	s.up.Now = func() time.Time { return costsDay }
	d.stockDatedLots(s)
	c, host := &costClinic{costDay: d, title: title, station: s, longTerm: longTerm}, d.deskOf(s)
	for n, login := range logins {
		c.desks = append(c.desks, d.seat(host, login, streamLag+time.Duration(n)*lagStep))
	}
	c.doctor = c.desks[0]
	return c
}

// stockDatedLots receives what is sold first, with the production date that the insurer requires.
func (d *costDay) stockDatedLots(s *station) {
	lot := medicationdispense.Lot{Batch: "C0101", Expires: d.now.AddDate(0, 9, 0).Format(time.DateOnly), Packs: 100}
	for _, medicine := range coughCase.drugs {
		d.do(s.site, s.doctor, "prescription.stock-in", prescription.StockDelivery{
			StockIn:        prescription.StockIn{Place: care.ID(s.name), Medicine: medicine.id, Lot: lot},
			Made:           d.now.AddDate(-1, 0, 0).Format(time.DateOnly),
			Cost:           d.costOf(s, medicine.id),
			BatchConfirmed: lot.Batch,
		})
	}
}

// openVillage has one desk, and a pharmacist at the county's portal.
func (d *costDay) openVillage(v *village) *costClinic {
	c := d.openClinic("village", v.station, v.longTerm, "doctor2")
	c.reviewer, c.reviewStep = d.seat(d.countyPortal(), "pharmacist1", 0), countyReview
	return c
}

// openTownshipNode has five desks. Its long-term patient comes from a village that it serves.
func (d *costDay) openTownshipNode(served *village) *costClinic {
	c := d.openClinic("township", d.node, served.longTerm, "town1", "cashier", "pharmacist3", "town2", "nurse")
	c.reception, c.reviewer, c.reviewStep = c.desks[1], c.desks[2], stepReview
	return c
}

func (c *costClinic) newPatient() *resident {
	p := c.registerRegular(c.station, surnames[len(c.residents)%len(surnames)]+"示例")
	c.sync(c.station)
	return p
}

// visitWithoutPages is cheaper than visit, and leaves the same records of the patient.
func (c *costClinic) visitWithoutPages(p *resident) {
	c.review(p, c.history.visit(p, coughCase))
	c.checkout(p, p.lastNote)
	c.settle()
}

// visit takes a patient through the pages as the desk benchmark does, from and to everybody's home page.
// It leaves its costs in c.spent.
func (c *costClinic) visit(p *resident) {
	const thinking = 20 * time.Second // between two steps
	next := func() {
		c.settle()
		c.count(stepRepaints, func() { c.pass(thinking) })
	}
	c.settle()
	for _, w := range c.desks {
		w.open(unreported, "/")
	}
	next()
	fields, signing := c.deskVisit(p, coughCase).Fields, map[string]string{"password.text": county.SigningPassword}
	fields["past"] = "无" // a first visit requires it
	clear(c.spent)

	if c.reception != nil {
		c.reception.submit(stepCheckIn, "visit.check-in", map[string]string{"person": string(p.ID), "next": "/"})
		next()
	}
	c.doctor.open(stepChart, "/identity/person/"+string(p.ID))
	next()
	c.doctor.open(stepOpening, "/visit/new/"+string(p.ID))
	next()
	c.doctor.submit(stepSaving, "record.write", fields)
	next()
	c.doctor.submit(stepSigning, "signature.sign", signing)
	next()

	sheet, err := c.doctor.page.Link("/prescription/sheet/")
	check(c.t, err)
	c.reviewer.open(c.reviewStep, "/signature/of/prescription/"+path.Base(sheet.Href))
	c.reviewer.submit(c.reviewStep, "signature.sign", signing)
	if c.reviewStep == stepReview {
		c.reviewer.open(stepReview, "/")
	}
	next()

	c.doctor.open(stepReload, c.doctor.page.URL.Path)
	c.doctor.submit(stepCheckout, "prescription.checkout", map[string]string{"paid": billing.SoldCash})
	_, err = c.doctor.page.Link("/prescription/sale/")
	check(c.t, err)
	next()
	c.doctor.open(stepHome, "/")
	next()
	c.settle()
	for _, w := range c.desks {
		w.leave()
	}
}

// settle runs reactions, replication and connectors until they rest. It ends before any stream's lag does.
func (c *costClinic) settle() {
	const maxRounds = 15 // of 5 connectorLag each
	s, county := c.station, c.county
	for range maxRounds {
		here, there := s.store.Last(), county.store.Last()
		c.count(stepReacting, func() { check(c.t, s.react(c.ctx)) })
		c.count(countyApply, func() { check(c.t, s.send(c.ctx, county)) })
		c.count(countyReactions, func() {
			check(c.t, county.react(c.ctx))
			if c.stamped < county.store.Last() {
				c.runRegistrar()
				c.stamped = county.store.Last()
			}
		})
		c.count(countyConnectors, func() {
			check(c.t, c.payments.Step(c.ctx))
			c.pass(5 * connectorLag)
		})
		c.count(stepDownload, func() {
			_, err := s.down.Step(c.ctx)
			check(c.t, err)
		})
		if s.store.Last() == here && county.store.Last() == there {
			return
		}
	}
	c.t.Fatal("reactions, replication and connectors do not come to rest")
}
