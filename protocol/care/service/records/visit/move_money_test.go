package visit_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/visits/payment"
)

// cashDesk is a staffed station with online payment, insurance, the county's pharmacy and three patients.
type cashDesk struct {
	selfPayer
}

var countyDispenser = caretest.Staff("y10", care.Pharmacist)

func newCashDesk(t *testing.T) *cashDesk {
	c := &cashDesk{selfPayer{staffedClinic: newStaffedClinic(t)}}
	c.insure()
	county := c.County()
	county.Seed(payment.SettingsRef, "", &payment.Settings{National: true, Methods: []billing.PayMethod{billing.PayWeChat}})
	county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县医院", Type: "county-hospital"})
	county.Seed(care.StaffKind.Ref(countyDispenser.ID), "", &care.StaffMember{Name: "发药人", Roles: care.Roles(care.Pharmacist), Organisation: "c1"})
	c.station.Register("p3", care.Person{Name: "张样例", Sex: "2", Birth: "1955-03-07"}, care.ConsentBasic, care.ConsentHealth)
	c.registerRightPatient()
	return c
}

// follow makes a note the visit at hand.
func (c *cashDesk) follow(person, note care.ID) {
	c.who, c.note, c.bill = caretest.Resident(person), note, care.OrderID(billing.BillKind.Ref(note))
	c.station.Look(func(r protocol.Reader) error {
		all, err := care.All(r, chart.PrescriptionKind, chart.AllPrescriptions)
		for _, f := range all {
			if f.Value.Note == note {
				c.rx = f.Ref.ID
			}
		}
		return err
	})
}

func (c *cashDesk) treat(person care.ID) {
	c.follow(person, c.reviewed("person="+string(person)+"&allergies=无&code=I10"+twoPacks))
}

func (c *cashDesk) ownOrder() care.ID { return care.OrderID(chart.PrescriptionKind.Ref(c.rx)) }

func (c *cashDesk) payOnline() { c.pay(c.County(), c.bill, billing.PayWeChat, 2040) }

func (c *cashDesk) payInsured() {
	c.pay(c.County(), c.bill, billing.PayInsurance, 2040)
	c.pay(c.County(), c.bill, billing.PayWeChat, 840)
}

func (c *cashDesk) payMedicines() { c.pay(c.County(), c.ownOrder(), billing.PayWeChat, 1040) }

func (c *cashDesk) choose(place care.ID) {
	c.County().Do(c.who, prescription.Choose, prescription.Wanted{Prescription: c.rx, Place: place})
	c.Settle()
}

func (c *cashDesk) collectAtCounty(paid string) {
	var choice medicationrequest.Choice
	c.County().Look(func(r protocol.Reader) (err error) {
		choice, _, err = care.Read(r, medicationrequest.PharmacyChoiceKind, c.rx)
		return err
	})
	in := values{"code": choice.Code, "batch": []string{"A"}, "packs": []string{"2"}, "paid": paid}
	c.County().Do(countyDispenser, "prescription.hand-out", c.County().AtCounter(countyDispenser, in))
}

func (c *cashDesk) collect() { c.handOut(c.note, "") }

// sales are the patient's, at any site.
func (c *cashDesk) sales() (all []billing.NetSale) {
	c.Settle()
	c.County().Look(func(r protocol.Reader) error {
		found, err := care.RecordsOf(r, billing.SaleKind, c.who.ID)
		for _, f := range found {
			if f.Value.Of == "" {
				s, err := billing.ReadSale(r, f.Ref.ID)
				c.must(err)
				all = append(all, s)
			}
		}
		return err
	})
	return all
}

// returnPack has the pharmacist take the goods, and the cashier refund them.
func (c *cashDesk) returnPack() {
	all := c.sales()
	s := all[slices.IndexFunc(all, func(s billing.NetSale) bool { return s.Visit == c.note })]
	back := prescription.SaleReturn{Sale: s.ID, Seen: len(s.Returns), Packs: []string{"1"}, Why: "多开了"}
	c.station.Do(c.dispenser, "prescription.return-sale", back)
	c.refundAtCounter(s.Order)
}

func (c *cashDesk) refundAtCounter(order care.ID) {
	for range 2 { // cash, and the insurer's terminal
		var v *billing.Invoice
		c.station.Look(func(r protocol.Reader) (err error) {
			v, err = billing.InvoiceOf(r, c.services, order)
			return err
		})
		for _, p := range v.Payments {
			if fen := v.Surplus[p.Number]; fen > 0 && p.Method.AtCounter() {
				c.station.Do(c.cashier, "payment.tender", values{
					"order": order, "shown": v.SurplusAt("v01"), "amount": fen.Yuan(), "refund": true, "paid": p.Method,
				})
				break
			}
		}
	}
}

func (c *cashDesk) closeTill() {
	till := c.till(c.cashier)
	c.station.Do(c.cashier, "payment.close-till", values{"counted": (till.In - till.Out).Yuan(), "entries": till.Entries})
}

type deskSteps []func(c *cashDesk)

func (steps deskSteps) play(c *cashDesk) {
	for _, step := range steps {
		step(c)
		c.Settle()
	}
}

func atKiosk(c *cashDesk)   { c.ask(c.station) }
func onPhone(c *cashDesk)   { c.ask(c.County()) }
func atCashier(c *cashDesk) { c.charge(c.note, "paid=cash") }

var (
	payOnline  = (*cashDesk).payOnline
	payInsured = (*cashDesk).payInsured
	collect    = (*cashDesk).collect
	returnPack = (*cashDesk).returnPack
)

// paidVisits are ways to pay for a visit of 20.40 and to get its medicine.
var paidVisits = map[string]struct {
	before deskSteps // until the slip is noticed
	again  deskSteps // by the right patient, since a provider or the insurer has refunded the other
	after  deskSteps

	leftByVoid []string // rows of the books, once all is returned
}{
	"prepaid at the kiosk": {
		before: deskSteps{atKiosk, payOnline},
		again:  deskSteps{payOnline},
		after:  deskSteps{collect},
	},
	"prepaid on a phone and handed out": {
		before: deskSteps{onPhone, payOnline, collect},
		again:  deskSteps{payOnline},
		after:  deskSteps{returnPack},
	},
	"a cashier's advance": {before: deskSteps{atCashier}, after: deskSteps{collect}},
	"an insured advance": {
		before: deskSteps{atKiosk, payInsured},
		again:  deskSteps{payInsured},
		after:  deskSteps{collect},
	},
	"an insured sale": {before: deskSteps{atKiosk, payInsured, collect}, again: deskSteps{payInsured}},
	"a part returned": {before: deskSteps{atCashier, collect, returnPack}, after: deskSteps{returnPack}},
	"a closed till": {
		before:     deskSteps{atCashier, collect, (*cashDesk).closeTill},
		leftByVoid: []string{"till k01: drawer -2040"}, // of the next shift
	},
	"the insurer's terminal": {
		before: deskSteps{func(c *cashDesk) { c.charge(c.note, "paid=terminal&settlement=S123&copay=4") }, collect},
	},
	"cash at the county's pharmacy": {
		before: deskSteps{func(c *cashDesk) { c.choose("c1"); c.collectAtCounty("cash") }},
	},
	"prepaid at the county's pharmacy": {
		before: deskSteps{func(c *cashDesk) { c.choose("c1"); c.payMedicines(); c.collectAtCounty("prepaid") }},
		again:  deskSteps{(*cashDesk).payMedicines},
	},
	"only the medicines prepaid": {
		before: deskSteps{func(c *cashDesk) { c.choose("c1") }, (*cashDesk).payMedicines},
		again:  deskSteps{func(c *cashDesk) { c.choose("c1") }, (*cashDesk).payMedicines},
		after:  deskSteps{func(c *cashDesk) { c.collectAtCounty("prepaid") }},
	},
}

// books describes each patient's money and medicines as the county has them, with stock, tills and open tasks. It has
// no row for what is zero.
func (c *cashDesk) books() (out []string) {
	c.Chores()
	c.Settle()
	sums := map[string]care.Fen{}
	for _, person := range []care.ID{"p1", "p2", "p3"} {
		refs := map[protocol.Ref]bool{}
		for _, h := range c.revisions(person) {
			refs[h.Ref] = true
		}
		c.County().Look(func(r protocol.Reader) error {
			for ref := range refs {
				c.addEntry(r, sums, person, ref)
			}
			return nil
		})
		c.station.Look(func(r protocol.Reader) error {
			debts, err := billing.DebtsOf(r, c.services, person)
			sums[string(person)+" debts"] = care.Fen(len(debts))
			return err
		})
		if used := c.inUseBy(person); used != "" {
			out = append(out, string(person)+" takes "+used)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(sums)) {
		if sums[name] != 0 {
			out = append(out, fmt.Sprint(name, " ", sums[name]))
		}
	}
	c.County().Look(func(r protocol.Reader) error {
		for who, site := range map[care.ID]protocol.Site{
			doctor.ID: "v01", c.cashier.ID: "v01", c.dispenser.ID: "v01", countyDispenser.ID: protocol.County,
		} {
			till := c.till(care.Actor{ID: who})
			if site == protocol.County {
				var err error
				till, err = care.ReadOrNone(r, billing.TillKind, billing.TillRef(site, who).ID)
				c.must(err)
			}
			if till.In != till.Out {
				out = append(out, fmt.Sprintf("till %s: drawer %d", who, till.In-till.Out))
			}
			if till.Posted != (billing.Balance{}) {
				out = append(out, fmt.Sprintf("till %s: posted %+v", who, till.Posted))
			}
		}
		for _, role := range []care.Role{care.Doctor, care.CountyDoctor, care.Pharmacist, care.Finance, care.Cashier} {
			tasks, err := care.All(r, care.TaskKind, care.OpenTasksOf(role, ""))
			c.must(err)
			for _, t := range tasks {
				out = append(out, fmt.Sprint("task ", role, " ", t.Value.Person, " ", t.Value.Reason, " ", t.Value.Words))
			}
		}
		return nil
	})
	return append(out, "stock "+c.onShelf("amlodipine"))
}

// addEntry counts a sale, a payment or a refund.
func (c *cashDesk) addEntry(r protocol.Reader, sums map[string]care.Fen, person care.ID, ref protocol.Ref) {
	switch ref.Kind {
	case billing.KindSale:
		s, _, err := care.Read(r, billing.SaleKind, ref.ID)
		c.must(err)
		if s.Of != "" {
			sums[string(person)+" bought"] -= s.Total()
			return
		}
		sums[string(person)+" bought"] += s.Total()
	case billing.KindPayment:
		p, _, err := care.Read(r, billing.PaymentKind, ref.ID)
		c.must(err)
		if p.Method == billing.PayInsurance {
			p.Fen = p.Fund
		}
		if p.State == billing.PaymentPaid {
			sums[fmt.Sprint(person, " paid by ", p.Method)] += p.Fen
		}
	case billing.KindRefund:
		back, _, err := care.Read(r, billing.RefundKind, ref.ID)
		c.must(err)
		sums[fmt.Sprint(person, " paid by ", back.Method)] -= back.Fen
	}
}
