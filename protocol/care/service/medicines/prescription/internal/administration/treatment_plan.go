package administration

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

const (
	KindTreatmentPlan protocol.Kind = "treatment-plan"

	TreatmentField = "treatment." // the prefix of OrderedTreatments' fields within an Order
	maxTreatments  = 4
)

// MaxCount limits the units of one treatment or material.
const MaxCount = 999

// treatmentPlan is what the doctor ordered from the price list, and which route fees are not to be charged. It books
// nothing: the checkout proposes it. Only the visit's station writes it. ID: the note's.
type treatmentPlan struct {
	Person care.ID        `json:"person"`
	Items  []ServiceOrder `json:"items,omitempty"`
	Waived []string       `json:"waived,omitempty"` // codes of route fees
	Sales  int            `json:"sales,omitzero"`   // that the bill had when Items last changed
	By     care.ID        `json:"by"`
	Site   protocol.Site  `json:"site"`
	At     time.Time      `json:"at"`
	Rest   protocol.Rest  `json:",unknown"`
}

var (
	TreatmentPlanKind = care.Declare[treatmentPlan](KindTreatmentPlan, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Doctor})
	TreatmentPlansByPerson = TreatmentPlanKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	AllTreatmentPlans      = TreatmentPlanKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// ServiceOrder is an item of the price list as it was ordered (FHIR ServiceRequest). An item with neither name nor
// type is only a fee.
type ServiceOrder struct {
	Code  string `json:"code"`
	Count int    `json:"count"`
	Name  string `json:"name,omitempty"`
	Type  string `json:"type,omitempty"` // see package feetype
}

func newOrder(d *care.Deed, p *billing.Price, count int) ServiceOrder {
	o := ServiceOrder{Code: p.Code, Count: count, Name: p.Name, Type: feetype.Of(p).Code}
	if o.Type == feetype.Glucose && glucometer(d.Roster()) == nil {
		o.Type = feetype.Test
	}
	return o
}

func (o *ServiceOrder) isTest() bool { return feetype.IsTest(o.Type) }

// OrderedCount adds up the rows of a code.
func OrderedCount(items []ServiceOrder, code string) (n int) {
	for _, item := range items {
		if item.Code == code {
			n += item.Count
		}
	}
	return n
}

func sameRows(a, b []ServiceOrder) bool {
	return slices.EqualFunc(a, b, func(a, b ServiceOrder) bool { return a.Code == b.Code && a.Count == b.Count })
}

// TreatmentPlanOf is empty for a visit without one.
func TreatmentPlanOf(r protocol.Reader, note care.ID) (treatmentPlan, error) {
	if !note.Valid() {
		return treatmentPlan{}, nil
	}
	return care.ReadOrNone(r, TreatmentPlanKind, note)
}

func (p *treatmentPlan) write(d *care.Deed, note, person care.ID) error {
	p.Person, p.By, p.Site, p.At = person, d.Actor.ID, d.Site(), d.Now()
	_, err := care.Write(d, TreatmentPlanKind, protocol.Draft{Ref: TreatmentPlanKind.Ref(note), Subject: person}, p)
	return err
}

// describe names and types a form's rows. An item that is already ordered stays as it was, unless it is a mere fee of
// which more is ordered now.
func (p *treatmentPlan) describe(d *care.Deed, rows []ServiceOrder, prices []billing.Price) []ServiceOrder {
	for i, row := range rows {
		saved := slices.IndexFunc(p.Items, func(o ServiceOrder) bool { return o.Code == row.Code })
		more := OrderedCount(rows, row.Code) > OrderedCount(p.Items, row.Code)
		if saved >= 0 && (p.Items[saved].Type != "" || !more) {
			rows[i].Name, rows[i].Type = p.Items[saved].Name, p.Items[saved].Type
			continue
		}
		listed := slices.IndexFunc(prices, func(p billing.Price) bool { return p.Code == row.Code })
		rows[i] = newOrder(d, &prices[listed], row.Count)
	}
	return rows
}

// undecided holds until the first checkout after the order, so an item that was removed there is not proposed again.
func (p *treatmentPlan) undecided(a *billing.VisitAccount) bool { return len(a.Sales) <= p.Sales }

// Empty reports whether the visit orders nothing from the price list.
func (t *Treatments) Empty() bool { return len(t.orders) == 0 }

// WithoutWaiting leaves out the units that are yet to be performed. Materials and mere fees stay.
func (t Treatments) WithoutWaiting() Treatments {
	t.orders = slices.Clone(t.orders)
	for i := range t.orders {
		if o := &t.orders[i]; feetype.Named(o.Type).Performed {
			o.Count = o.Done + o.Declined
		}
	}
	return t
}

// OrderedTreatments is the part of an Order that comes from the station's price list.
type OrderedTreatments struct {
	Shown  bool           `json:"shown,omitzero"` // the form had these fields, so that blank ones clear the saved plan
	Ticks  bool           `json:"ticks,omitzero"` // its lines have the tick 先做皮试; without it, a skin test here is only a fee
	Line1  OrderedService `json:"1,omitzero"`
	Line2  OrderedService `json:"2,omitzero"`
	Line3  OrderedService `json:"3,omitzero"`
	Line4  OrderedService `json:"4,omitzero"`
	Waived []string       `json:"waive,omitempty"` // codes of route fees
}

// OrderedService is one treatment or material.
type OrderedService struct {
	Code  string `json:"code,omitempty"`
	Count int    `json:"count,omitzero"` // none: one
}

func (o *OrderedTreatments) lines() [maxTreatments]OrderedService {
	return [...]OrderedService{o.Line1, o.Line2, o.Line3, o.Line4}
}

func (o *OrderedTreatments) items() (out []ServiceOrder) {
	for _, l := range o.lines() {
		if l.Code != "" {
			out = append(out, ServiceOrder{Code: l.Code, Count: max(l.Count, 1)})
		}
	}
	return out
}

// Differs reports whether saving would change the visit's plan.
func Differs(r protocol.Reader, o *OrderedTreatments, note care.ID) (bool, error) {
	if !o.Shown && len(o.items())+len(o.Waived) == 0 {
		return false, nil
	}
	saved, err := TreatmentPlanOf(r, note)
	return !sameRows(saved.Items, o.items()) || !slices.Equal(saved.Waived, o.Waived), err
}

func (o *OrderedTreatments) check(prices []billing.Price, saved []ServiceOrder) error {
	var errs []error
	for i, l := range o.lines() {
		at := slices.IndexFunc(prices, func(p billing.Price) bool { return p.Code == l.Code })
		switch row := strconv.Itoa(i + 1); {
		case l.Code == "":
		case at < 0:
			errs = append(errs, protocol.Refuse("price-missing", "本站的收费标准里没有这一项").OnField(row+".code"))
		case o.Ticks && feetype.Of(&prices[at]).Code == feetype.SkinTest && OrderedCount(saved, l.Code) == 0:
			const words = "请删去这一项，在注射剂那一行勾选“先做皮试”；必须皮试的药不用勾。皮试费会自动带入"
			errs = append(errs, protocol.Refuse("skin-test-on-line", words).OnField(row+".code"))
		case l.Count < 0 || l.Count > MaxCount:
			errs = append(errs, protocol.Refuse("count-wrong", "%s：数量请写 1 到 999", prices[at].Name).OnField(row+".count"))
		}
	}
	for _, code := range o.Waived {
		if !slices.ContainsFunc((&quote.Schedule{Prices: prices}).RouteFees(), func(f quote.RouteFee) bool { return f.Code == code }) {
			errs = append(errs, protocol.Refuse("price-missing", "本站的收费标准里没有这一项").OnField("waive"))
		}
	}
	return care.JoinRefusals(errs...)
}

// Save replaces the visit's plan, so that saving a form twice orders nothing twice.
func Save(d *care.Deed, o *OrderedTreatments, note care.ID) error {
	changed, err := Differs(d, o, note)
	if err != nil {
		return err
	}
	if !changed {
		return nil
	}
	schedule, err := OrderSchedule(d)
	if err != nil {
		return err
	}
	plan, err := TreatmentPlanOf(d, note)
	if err != nil {
		return err
	}
	if err := o.check(schedule.Prices, plan.Items); err != nil {
		return err
	}
	visit, err := localVisit(d, note)
	if err != nil {
		return err
	}
	if visit.By != d.Actor.ID {
		return rx.NotPrescriber()
	}
	sales, err := billing.SalesOf(d, note)
	if err != nil {
		return err
	}
	if !sameRows(plan.Items, o.items()) {
		if err := plan.keepsCharged(d, note, o.items(), sales); err != nil {
			return err
		}
		plan.Items, plan.Sales = plan.describe(d, o.items(), schedule.Prices), len(sales)
	}
	plan.Waived = o.Waived
	return plan.write(d, note, visit.Person)
}

// keepsCharged refuses rows that drop a charged unit without a result, since no list would then propose its refund.
func (p *treatmentPlan) keepsCharged(r protocol.Reader, note care.ID, rows []ServiceOrder, sales []billing.NetSale) error {
	orders, err := p.progress(r, note)
	if err != nil {
		return err
	}
	for _, o := range orders {
		remaining := max(OrderedCount(rows, o.Code), o.Done+o.Declined)
		if remaining < min(o.Count, chargedUnits(sales, o.Code)) {
			return protocol.Refuse("treatment-charged", "%s：已经收费，不能删去或减量。请记为未做，或先退费", cmp.Or(o.Name, o.Code))
		}
	}
	return nil
}

func chargedUnits(sales []billing.NetSale, code string) (units int) {
	for i := range sales {
		for _, line := range sales[i].Kept {
			if line.Code == code && sales[i].Paid != billing.SoldFree {
				units += quote.UnitsBesideDoses(&line)
			}
		}
	}
	return units
}

// TreatmentsForm submits OrderedTreatments. It has no Prices in the county, or at a station without a price list.
type TreatmentsForm struct {
	Prices []billing.Price
	Rows   []TreatmentRow
	Fees   []FeeChoice // every route fee of the price list; the page's script shows those that the order brings

	Charged bool // the visit has had a checkout, which settled its fee
}

// TreatmentRow has the fields of an OrderedService.
type TreatmentRow struct {
	Code, Count screen.Field
	Settled     string // the name of a test that is done and charged
}

// FeeChoice is a route fee that can be waived.
type FeeChoice struct {
	billing.Price
	Waived bool
}

// NewTreatmentsForm fills the order form's treatments from a visit's plan.
func NewTreatmentsForm(r protocol.Reader, note care.ID) (f TreatmentsForm, err error) {
	schedule, err := OrderSchedule(r)
	if err != nil {
		return f, err
	}
	if f.Prices = schedule.Prices; len(f.Prices) == 0 {
		return f, nil
	}
	plan, err := TreatmentPlanOf(r, note)
	if err != nil {
		return f, err
	}
	settled, err := f.readSettled(care.Unmasked(r), note, &plan)
	if err != nil {
		return f, err
	}
	options := []screen.Option{{}}
	for _, p := range f.Prices {
		options = append(options, screen.Option{Value: p.Code, Label: p.Name})
	}
	for i, item := range append(plan.Items, make([]ServiceOrder, maxTreatments)...)[:maxTreatments] {
		prefix := forms.OrderField + TreatmentField + strconv.Itoa(i+1)
		f.Rows = append(f.Rows, TreatmentRow{
			screen.Field{Name: prefix + ".code", Label: "治疗或材料", Type: "select", Value: item.Code, Options: options},
			screen.Field{Name: prefix + ".count", Label: "数量", Type: "number", Value: forms.CountText(item.Count), Hint: "1", Optional: true},
			settled[item.Code],
		})
	}
	for _, fee := range schedule.RouteFees() {
		if !slices.ContainsFunc(f.Fees, func(c FeeChoice) bool { return c.Code == fee.Code }) {
			f.Fees = append(f.Fees, FeeChoice{fee.Price, slices.Contains(plan.Waived, fee.Code)})
		}
	}
	return f, nil
}

// readSettled sets Charged, and names by code the tests that are done and have been through a checkout.
func (f *TreatmentsForm) readSettled(r protocol.Reader, note care.ID, plan *treatmentPlan) (map[string]string, error) {
	if note == "" {
		return nil, nil
	}
	bill, err := care.ReadOrNone(r, billing.BillKind, note)
	if f.Charged = len(bill.Sales) > 0; len(bill.Sales) <= plan.Sales {
		return nil, err
	}
	orders, err := plan.progress(r, note)
	names := map[string]string{}
	for _, o := range orders {
		if o.isTest() && o.Done >= o.Count {
			names[o.Code] = o.Name
		}
	}
	return names, err
}
