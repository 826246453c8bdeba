package quote

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// The sources that are not an Event. The last two stand for all the remaining units of their line.
const (
	sourceVisit   = "visit"
	sourceAdvance = "advance" // charged before its event, which it will settle
	sourceExtra   = "extra"   // a material that was used on top of what the doses need
)

// Event is a dose, a skin test or one unit of an ordered item: something that makes fees due.
type Event struct {
	Source   string
	Occasion string    // of a dose or skin test
	Code     string    // of an ordered item
	At       time.Time // zero for a dose
	Past     bool      // an earlier checkout had the chance to charge it
}

// SkinTest is the event of a test, named by its first reading.
func SkinTest(reading care.ID, at time.Time, past bool) Event {
	return Event{Source: "skin-test/" + string(reading), Occasion: OccasionSkinTest, At: at, Past: past}
}

// Ordered gives an event for each unit of an ordered item.
func Ordered(code string, count int, at time.Time, past bool) (out []Event) {
	for n := 1; n <= count; n++ {
		out = append(out, Event{Source: "order/" + strconv.Itoa(n), Code: code, At: at, Past: past})
	}
	return out
}

// DoseGroup is the lines that staff give together.
type DoseGroup struct {
	Name     string // groups of one name share their fees, as bags share a puncture and a giving set
	Occasion string
	Needs    map[int][]int // by line: the pieces that are yet to go out for one dose, two, and so on
}

const dosePrefix = "dose/"

// Doses lists the doses that are out once so many more pieces of each line are.
func Doses(groups []DoseGroup, pieces []int) (out []Event) {
	counted := map[string]int{}
	for _, g := range groups {
		before, after := g.covered(nil), g.covered(pieces)
		for n := counted[g.Name] + 1; n <= after; n++ {
			source := dosePrefix + g.Name + "/" + strconv.Itoa(n)
			out = append(out, Event{Source: source, Occasion: g.Occasion, Past: n <= before})
		}
		counted[g.Name] = max(counted[g.Name], after)
	}
	return out
}

func (g *DoseGroup) covered(pieces []int) int {
	doses := math.MaxInt
	for line, needs := range g.Needs {
		covered, _ := slices.BinarySearch(needs, at(pieces, line)+1)
		doses = min(doses, covered)
	}
	return doses
}

// charge is one unit of a price-list item, with the event that makes it due.
type charge struct {
	code string
	Event
}

// key is the form in which billing.Sale.Waived has it.
func (c *charge) key() string { return c.code + " " + c.Source }

// charges lists all that the visit has made due, once so many pieces go out. Past events come first.
func (in *Input) charges(pieces []int) []charge {
	var past, now []charge
	fees, listed := in.Schedule.RouteFees(), map[string]bool{}
	add := func(c charge) {
		switch {
		case listed[c.key()]:
		case c.Past:
			past = append(past, c)
		default:
			now = append(now, c)
		}
		listed[c.key()] = true
	}
	for _, e := range slices.Concat(in.Events, Doses(in.Groups, pieces)) {
		if e.Code != "" {
			add(charge{e.Code, e})
		}
		for _, fee := range fees {
			if fee.Occasion == e.Occasion && !slices.Contains(in.Schedule.Waived, fee.Code) {
				add(charge{fee.Code, e})
			}
		}
	}
	return append(past, now...)
}

// open lists the charges that are neither charged nor waived. A unit that was sold without one of the visit's events
// settles the earliest uncharged one of its code. That covers advances, a waived fee that was charged after all,
// lines that name no sources, and the doses of a prescription that was replaced.
func (in *Input) open(pieces []int) (out []charge) {
	all := in.charges(pieces)
	charged, waived, advances := map[string]bool{}, map[string]bool{}, map[string]int{}
	for i := range all {
		charged[all[i].key()] = false
	}
	for i := range in.Sales {
		for _, key := range in.Sales[i].Waived {
			waived[key] = true
		}
		for _, l := range in.Sales[i].Kept {
			if l.Type != billing.LineTreatment && l.Type != billing.LineMaterial {
				continue
			}
			for unit := range l.Quantity {
				c := charge{l.Code, Event{Source: sourceOf(&l, unit)}}
				reserved := in.Sales[i].Advance && strings.HasPrefix(c.Source, dosePrefix)
				if _, known := charged[c.key()]; known || reserved {
					charged[c.key()] = true
				} else if c.Source != sourceExtra {
					advances[l.Code]++
				}
			}
		}
	}
	for _, c := range all {
		switch {
		case charged[c.key()]:
		case advances[c.code] > 0:
			advances[c.code]--
		case !c.Past && !waived[c.key()]:
			out = append(out, c)
		}
	}
	return out
}

// sourceOf names the source of a line's nth unit, from 0. A return takes a line's last units.
func sourceOf(l *billing.BillLine, unit int) string {
	if len(l.Sources) == 0 {
		return sourceAdvance
	}
	return l.Sources[min(unit, len(l.Sources)-1)]
}

// AddedByHand reports whether no event made any unit of a treatment or material due. A line that names no sources
// counts as such.
func AddedByHand(l *billing.BillLine) bool {
	isFee := l.Type == billing.LineTreatment || l.Type == billing.LineMaterial
	return isFee && sourceOf(l, 0) == sourceAdvance
}

// UnitsAhead counts the units of a fee line that were charged before their event.
func UnitsAhead(l *billing.BillLine) (n int) {
	for unit := range l.Quantity {
		if len(l.Sources) > 0 && sourceOf(l, unit) == sourceAdvance {
			n++
		}
	}
	return n
}

// UnitsBesideDoses counts the units of a fee line that no dose made due.
func UnitsBesideDoses(l *billing.BillLine) int { return l.Quantity - UnitsOfOtherDoses(l, nil) }

// UnitsOfOtherDoses counts the units of a fee line that a dose made due which is not among these.
func UnitsOfOtherDoses(l *billing.BillLine, doses []Event) (n int) {
	for unit := range l.Quantity {
		source := sourceOf(l, unit)
		if strings.HasPrefix(source, dosePrefix) && !slices.ContainsFunc(doses, func(e Event) bool { return e.Source == source }) {
			n++
		}
	}
	return n
}

// Propose gives the rows that are due if so many pieces go out, in the order of the price list.
func (in *Input) Propose(pieces []int) (out []Row) {
	counts := map[string]int{}
	for _, c := range in.open(pieces) {
		counts[c.code]++
	}
	for _, p := range in.Schedule.Prices {
		if counts[p.Code] > 0 {
			out = append(out, Row{p, counts[p.Code]})
		}
	}
	return out
}

// Count adds up the rows of a code.
func Count(rows []Row, code string) (n int) {
	for i := range rows {
		if rows[i].Price.Code == code {
			n += rows[i].Count
		}
	}
	return n
}

// DueSince reports whether an item was ordered, or its skin test read, after a time.
func (in *Input) DueSince(code string, t time.Time) bool {
	return slices.ContainsFunc(in.charges(nil), func(c charge) bool { return c.code == code && c.At.After(t) })
}

// assignSources prices the rows, and gives each unit an open charge of its code. Open charges that are left are waived.
func (in *Input) assignSources(c Choices) (lines []billing.BillLine, waived []string) {
	open := in.open(c.Pieces)
	treatsAhead, withDoses := false, map[string]bool{}
	for _, row := range c.Rows {
		l := row.Line()
		open = slices.DeleteFunc(open, func(due charge) bool {
			taken := due.code == l.Code && len(l.Sources) < l.Quantity
			if taken {
				l.Sources = append(l.Sources, due.Source)
				withDoses[l.Code] = withDoses[l.Code] || strings.HasPrefix(due.Source, dosePrefix)
			}
			return taken
		})
		surplus := len(l.Sources) < l.Quantity
		treatsAhead = treatsAhead || surplus && withDoses[l.Code] && l.Type == billing.LineTreatment
		lines = append(lines, l)
	}
	for i := range lines {
		l := &lines[i]
		// A second giving set was used today, unless later doses are being paid for as well.
		usedToday := l.Type == billing.LineMaterial && withDoses[l.Code] && !treatsAhead
		switch {
		case len(l.Sources) == l.Quantity:
		case usedToday:
			l.Sources = append(l.Sources, sourceExtra)
		default:
			l.Sources = append(l.Sources, sourceAdvance)
		}
	}
	for i := range open {
		waived = append(waived, open[i].key())
	}
	return lines, waived
}

func (in *Input) excess(c Choices) (out []Row) {
	due := in.Propose(c.Pieces)
	for _, proposed := range in.Propose(in.ProposedPieces()) {
		code := proposed.Price.Code
		if n := Count(due, code); n < min(proposed.Count, Count(c.Rows, code)) {
			out = append(out, Row{proposed.Price, n})
		}
	}
	return out
}
