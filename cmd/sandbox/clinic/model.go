package clinic

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// The methods by which money crosses a counter.
const (
	cash     = "cash"
	qr       = "qr"
	terminal = "terminal"
)

var methods = []struct{ code, label string }{{cash, "现金"}, {qr, "收款码"}, {terminal, "医保终端"}}

func methodLabel(code string) string {
	return methods[slices.IndexFunc(methods, func(m struct{ code, label string }) bool { return m.code == code })].label
}

// model is what somebody who watched every counter would have counted.
type model struct {
	dangerModel

	visits    []*visit
	owners    map[string]*visit // by the ID of any of its records
	drawers   map[user]*drawer
	lots      []*lot
	prices    priceLists
	inTransit map[*site][]*event
	receipts  map[string]movement
	dead      map[*patient]bool
	allergic  map[string]*event // to penicillin, by the ID of the positive skin test
	months    monthCount

	misfiled     []care.ID              // patients from whose chart a visit was moved
	charts       map[care.ID]chartFacts // of the patients whose visit was moved, voided or corrected
	endangered   map[*visit]bool
	consignments []*consignment
	teamTills    []user // nil until the team is hired

	herbWithdrawn bool // withdrawnHerb is out of the catalogue
}

func newModel(now time.Time, county *site) model {
	return model{
		dangerModel: dangerModel{called: map[*patient]bool{}},

		charts:     map[care.ID]chartFacts{},
		endangered: map[*visit]bool{},
		owners:     map[string]*visit{},
		drawers:    map[user]*drawer{},
		lots:       openingStock(now),
		prices:     priceLists{county: {}},
		inTransit:  map[*site][]*event{},
		receipts:   map[string]movement{},
		dead:       map[*patient]bool{},
		allergic:   map[string]*event{},
		months: monthCount{
			figures:  map[figure]fen{},
			unsent:   map[*site]map[figure]fen{},
			orderOf:  map[string]string{},
			settled:  map[string]fen{},
			reported: map[string]fen{},
		},
	}
}

type visit struct {
	number        int
	patient       *patient
	note          string
	at            time.Time // when its note was first saved
	prescriptions []*request
	sales         []*sale
	handOuts      []*handOut
	orders        []string
	tendered      map[string]fen // at counters by method, less what was handed back
	forgiven      fen            // written off or waived
	estimated     bool           // the latest press at the checkout asked for an estimate
	askedInsurer  []*site        // for an estimate, since their own last sale
	dressing      bool           // the doctor has ordered one
	dressed       *event         // recorded it as done or not done
	skinTests     int
	compared      bool // station and county, since its money last changed
	feeDecided    bool // the visit fee was charged or waived
	idle          bool // nothing usual was left to do, and none of its records has changed since
	byTeam        bool
	withdrawn     bool
	changed       bool    // its money, since the account was last checked
	tabs          []offer // pages that somebody may have left open
}

func (v *visit) path() string { return "/visit/note/" + v.note }

// request is a prescription as it was typed, and the doses that were given on it.
type request struct {
	id        string
	lines     []line
	writtenAt *site // of its latest revision
	reviewed  bool
	issued    bool // signed, and since then neither changed nor sent back
	justMoved bool // written anew for the right patient, and not signed since
	cancelled bool // also without a form of its own, as after a death
	signed    bool // and not yet taken up by the pharmacist
	alerted   bool // of an allergy to penicillin
	overdrawn bool // two sites gave and took back the same vials while apart
	collectAt string
	doses     map[string]bool // by the ID of their record
	omitted   int             // doses that were recorded as not given
	forgone   bool            // the patient wants no more of it

	knownAllergies []*allergy // when it was last written
}

// sale is one hand-over.
type sale struct {
	id      string
	order   string
	stopped bool // its penicillin, by a positive skin test
	undone  bool // taken back, so that the prescription can be dispensed again
	advance bool // charged by the cashier, and not handed out yet
	seller  user
	at      time.Time
	rx      *request
	free    bool
	items   []*item
	keys    []string // by which a return's slip names the items, since two fees can have one code
}

// item is a medicine or a fee.
type item struct {
	product
	grams     int // of a herb in one 剂
	out, back int // pieces
	charged   quantity
	amount    fen       // for what is charged
	granted   *quantity // what finance has left charged, until the selling site hears of it
	scanned   *pack
}

// price is that of what has not been refunded.
func (s *sale) price() (sum fen) {
	for _, i := range s.items {
		if !s.free {
			sum += i.amount
		}
	}
	return sum
}

func (v *visit) price() (sum fen) {
	for _, s := range v.sales {
		sum += s.price()
	}
	return sum
}

func (v *visit) soldBy(u user) (sum fen) {
	for _, s := range v.sales {
		if s.seller == u {
			sum += s.price()
		}
	}
	return sum
}

// soldAtHome is what the staff of a visit's station have sold.
func (r *run) soldAtHome(v *visit) fen {
	return v.soldBy(r.doctorOf(v)) + v.soldBy(r.teamMember(care.Cashier))
}

// kept is how many pieces of a medicine went out on a prescription and did not come back.
func (v *visit) kept(rx *request, medicine string) (pieces int) {
	for _, s := range v.sales {
		for _, i := range s.items {
			if s.rx == rx && i.id == medicine {
				pieces += i.out - i.back
			}
		}
	}
	return pieces
}

func (v *visit) prescription(id string) *request {
	if i := slices.IndexFunc(v.prescriptions, func(rx *request) bool { return rx.id == id }); i >= 0 {
		return v.prescriptions[i]
	}
	return nil
}

// drawer is a cashier's takings since their last close.
type drawer struct {
	byMethod map[string]fen
	shifted  fen      // revenue, by returns that another than the seller booked
	closes   []string // the cells that the page has shown
}

func (m *model) drawerOf(u user) *drawer {
	if m.drawers[u] == nil {
		m.drawers[u] = &drawer{byMethod: map[string]fen{}}
	}
	return m.drawers[u]
}

// lot is one batch on one shelf.
type lot struct {
	place, medicine, batch, expires string
	pieces                          int
	stopped                         bool
	packs                           []*pack // those with codes
}

type movement struct {
	lot    *lot
	pieces int
}

func (m *model) lotOf(place, medicine, batch string) *lot {
	for _, l := range m.lots {
		if l.place == place && l.medicine == medicine && l.batch == batch {
			return l
		}
	}
	m.lots = append(m.lots, &lot{place: place, medicine: medicine, batch: batch})
	return m.lots[len(m.lots)-1]
}

func placeOf(u user) string {
	if u.site.place == care.InCounty {
		return hospital
	}
	return organisations[u.site.name]
}

// event is a form that was accepted.
type event struct {
	*form
	user   user
	change *protocol.Change
	visit  *visit // nil if it concerns none
}

func (e *event) String() string {
	text := strings.TrimSpace(fmt.Sprintf("%s presses %s [%s] %s", e.user, e.label, e.action, e.entered()))
	if e.visit == nil {
		return text + " " + e.get("id") + e.get("medicine") + " " + e.get("batch")
	}
	return fmt.Sprintf("visit %d: %s", e.visit.number, text)
}

func (e *event) writes(kinds ...protocol.Kind) bool {
	return slices.ContainsFunc(e.change.Writes, func(w protocol.Write) bool { return slices.Contains(kinds, w.Ref.Kind) })
}

// references are what a record says about where it belongs.
type references struct{ Note, Visit, Prescription, Order, Sale string }

// moneyKinds change an account.
var moneyKinds = []protocol.Kind{billing.KindSale, billing.KindPayment, billing.KindRefund, billing.KindOrder}

// file learns which visit each written record belongs to. It reads no balance.
func (r *run) file(c *protocol.Change) {
	for _, w := range c.Writes {
		if w.Subject == "" {
			continue
		}
		var refs references
		_ = json.Unmarshal(w.Value, &refs) // a field of another type is no reference
		id := string(w.Ref.ID)
		if w.Ref.Kind == billing.KindPayment || w.Ref.Kind == billing.KindRefund {
			r.months.orderOf[id] = refs.Order
		}
		_, source, _ := strings.Cut(refs.Order, ".")
		v := cmp.Or(r.owners[id], r.owners[refs.Note], r.owners[refs.Visit], r.owners[refs.Prescription],
			r.owners[refs.Order], r.owners[source], r.owners[refs.Sale])
		if v == nil {
			continue
		}
		r.owners[id], v.idle = v, false
		if slices.Contains(moneyKinds, w.Ref.Kind) {
			v.changed = true
			if refs.Order != "" && !slices.Contains(v.orders, refs.Order) {
				v.orders, r.owners[refs.Order] = append(v.orders, refs.Order), v
			}
		}
		if w.Ref.Kind == chart.KindPrescription && v.prescription(id) == nil {
			v.prescriptions = append(v.prescriptions, &request{id: id, doses: map[string]bool{}})
		}
		if w.Ref.Kind == prescription.KindStop {
			v.prescription(id).cancelled = true
		}
	}
}

func (m *model) visitOf(f *form) *visit {
	for _, c := range f.fields {
		if v := m.owners[c.value]; v != nil && c.kind == "hidden" {
			return v
		}
	}
	return nil
}

func (m *model) visitOfChange(c *protocol.Change) *visit {
	for _, w := range c.Writes {
		if v := m.owners[string(w.Ref.ID)]; v != nil && w.Subject != "" {
			return v
		}
	}
	return nil
}
