package prescription

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

const (
	maxBags     = 3
	maxBagLines = 4
)

var bagRoutes = []care.Coded{
	{Code: rx.RouteDrip, Label: "静脉滴注"},
	{Code: rx.RoutePush, Label: "静脉推注"},
	{Code: rx.Intramuscular, Label: "肌肉注射"},
}

// Bag is medicines that are mixed and given together. Each takes the bag's route, frequency, days and rate.
type Bag struct {
	Route string  `json:"route,omitempty"` // one of bagRoutes
	Often string  `json:"often,omitempty"`
	Days  int     `json:"days,omitzero"`
	Rate  int     `json:"rate,omitzero"` // drops a minute
	Line1 BagLine `json:"1,omitzero"`
	Line2 BagLine `json:"2,omitzero"`
	Line3 BagLine `json:"3,omitzero"`
	Line4 BagLine `json:"4,omitzero"`
}

// BagLine is one medicine of a Bag.
type BagLine struct {
	Medicine string           `json:"medicine,omitempty"` // a MedicineLabel, or a unique name
	Dose     protocol.Decimal `json:"dose,omitempty"`
	Heed     string           `json:"heed,omitempty"`
	Quantity string           `json:"quantity,omitempty"` // as in Entry

	DoseText string `json:"doseText,omitempty" form:"words=dose"` // as in Entry
	SkinTest bool   `json:"skinTest,omitzero"`                    // as in Entry
}

// bagFields are the fields of an Entry that a Bag states for all its lines.
var bagFields = []string{"route", "often", "days", "rate"}

func bagPrefix(i int) string { return "bag" + strconv.Itoa(i+1) + "." }

func (b *Bag) lines() [maxBagLines]BagLine { return [...]BagLine{b.Line1, b.Line2, b.Line3, b.Line4} }

func (l BagLine) filled() bool { return l.Medicine != "" || l.Dose != "" || l.DoseText != "" }

func (b *Bag) empty() bool {
	lines := b.lines()
	return !slices.ContainsFunc(lines[:], BagLine.filled)
}

// routeCode is the stored route of a form's choice.
func routeCode(choice string) string {
	if choice == rx.RouteDrip || choice == rx.RoutePush {
		return rx.Intravenous
	}
	return choice
}

func (b *Bag) checkRate() error {
	switch {
	case b.Route == rx.RouteDrip && b.Rate == 0:
		return protocol.Refuse("rate-wrong", "滴速请写每分钟 1 到 120 滴").OnField("rate")
	case b.Route != rx.RouteDrip && b.Rate != 0:
		return protocol.Refuse("rate-wrong", "只有静脉滴注才写滴速").OnField("rate")
	}
	return nil
}

// addBag adds a bag's lines as one group. old are the lines that the order replaces.
func addBag(r protocol.Reader, p *chart.Prescription, b *Bag, group int, old []chart.PrescriptionLine) error {
	errs := []error{b.checkRate()}
	for i, l := range b.lines() {
		if !l.filled() {
			continue
		}
		dosage := chart.Dosage{
			Medicine: care.ID(l.Medicine), Dose: l.Dose, Route: routeCode(b.Route), Often: b.Often, Days: b.Days,
		}
		e := Entry{Dosage: dosage, Quantity: l.Quantity, Heed: l.Heed, Group: group, Rate: b.Rate}
		e.DoseText, e.SkinTest = l.DoseText, l.SkinTest
		err := addEntry(r, p, e, old)
		for _, no := range care.Refusals(err) {
			switch {
			case no.Field == "group": // the route is no injection
				no.Field = "route"
			case no.Field != "" && !slices.Contains(bagFields, no.Field):
				no.Field = strconv.Itoa(i+1) + "." + no.Field
			}
		}
		errs = append(errs, err)
	}
	return care.JoinRefusals(errs...)
}

// freeGroup is the first group number that no line uses, so that nothing joins a bag by accident.
func (o *Order) freeGroup(p *chart.Prescription) int {
	entries := o.entries()
	for group := 1; group < rx.MaxLines; group++ {
		typed := slices.ContainsFunc(entries[:], func(e Entry) bool { return !e.blank() && e.Group == group })
		added := slices.ContainsFunc(p.Lines, func(l chart.PrescriptionLine) bool { return l.Group == group })
		if !typed && !added {
			return group
		}
	}
	return rx.MaxLines
}

func (o *Order) addBags(r protocol.Reader, p *chart.Prescription, old []chart.PrescriptionLine) error {
	var errs []error
	for i, b := range o.bags() {
		if !b.empty() {
			errs = append(errs, care.InField(bagPrefix(i), addBag(r, p, &b, o.freeGroup(p), old)))
		}
	}
	return care.JoinRefusals(errs...)
}

// splitBags sorts saved lines into the form's bags and single rows. A group that fits no bag stays in the rows, with
// its group number.
func splitBags(lines []chart.PrescriptionLine) (single []chart.PrescriptionLine, bags [][]chart.PrescriptionLine) {
	p := chart.Prescription{Lines: lines}
	for i := range lines {
		together := rx.GroupOf(&p, i)
		if together[0] != i {
			continue
		}
		var group []chart.PrescriptionLine
		for _, j := range together {
			group = append(group, lines[j])
		}
		first := &lines[i]
		mixed := first.Route == rx.Intravenous || first.Route == rx.Intramuscular && first.Group > 0
		if mixed && len(group) <= maxBagLines && len(bags) < maxBags {
			bags = append(bags, group)
		} else {
			single = append(single, group...)
		}
	}
	return single, bags
}
