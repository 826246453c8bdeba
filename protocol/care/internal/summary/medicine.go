package summary

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
)

// reviewDays is how long a long-term medicine may go without a supply or a decision before a visit asks about it.
const reviewDays = 180

// Order is how a medicine is taken. It says nothing of how much the patient has: see Statement.Until.
type Order struct {
	Medicine   protocol.ID      `json:"medicine,omitempty"` // the product; empty if the catalogue lacks it
	Strength   string           `json:"strength,omitempty"` // of that product
	Dose       protocol.Decimal `json:"dose,omitempty"`
	DoseMin    protocol.Decimal `json:"doseMin,omitempty"` // of a range that ends at Dose
	Unit       string           `json:"unit,omitempty"`    // of Dose
	Amount     string           `json:"amount,omitempty"`  // Dose in the patient's words: 半片
	Route      string           `json:"route,omitempty"`
	Often      string           `json:"often,omitempty"`
	Days       int              `json:"days,omitzero"` // of the last prescription
	AsNeeded   bool             `json:"asNeeded,omitzero"`
	Unmeasured bool             `json:"unmeasured,omitzero"`
	LongTerm   bool             `json:"longTerm,omitzero"` // it counts until a clinician stops it; otherwise it is a course

	Prescription protocol.ID `json:"prescription,omitempty"` // that last supplied it
}

// Title is a medicine's name with its strength. Every page and paper names a medicine so.
func (s *Statement) Title() string { return strings.TrimSpace(s.Name + " " + s.Order.Strength) }

// Equal reports whether two orders of one medicine have the patient take the same.
func (o Order) Equal(p Order) bool {
	byPiece := o.milligrams(o.Dose).unit != "mg" && o.Strength != "" && p.Strength != ""
	if byPiece && o.Strength != p.Strength {
		return false
	}
	sameDose := o.milligrams(o.Dose) == p.milligrams(p.Dose) && o.milligrams(o.DoseMin) == p.milligrams(p.DoseMin)
	return sameDose && o.Often == p.Often && o.AsNeeded == p.AsNeeded
}

type quantity struct {
	value float32 // absorbs the rounding of a conversion
	unit  string
}

func (o Order) milligrams(amount protocol.Decimal) quantity {
	dose, _ := amount.Float()
	if o.Unit == "g" {
		return quantity{float32(dose * 1000), "mg"}
	}
	return quantity{float32(dose), o.Unit}
}

// Beside reports whether two orders of one medicine are meant to be taken together: two strengths on one prescription,
// a single extra dose, or another product for when it is needed.
func (s *Statement) Beside(t *Statement) bool {
	a, b := s.Order, t.Order
	if !s.Holds() || !t.Holds() || s.OnlyNamed() || t.OnlyNamed() {
		return false
	}
	if (a.Often == "st") != (b.Often == "st") {
		return true
	}
	together := a.Prescription != "" && a.Prescription == b.Prescription
	return a.Medicine != b.Medicine && (together || a.AsNeeded != b.AsNeeded)
}

// RanOut reports whether the supply of a medicine in use may have ended.
func (s *Statement) RanOut(today string) bool { return s.Until != "" && s.Until < today }

// CourseEnd is the last day of a course. It is empty for a long-term medicine, which outlasts its supply.
func (s *Statement) CourseEnd() string {
	if s.Order.LongTerm {
		return ""
	}
	return s.Until
}

// NeedsReview reports whether a visit should ask if the medicine is still taken.
func (s *Statement) NeedsReview(today string) bool {
	last := s.At
	if supplied, err := time.Parse(time.DateOnly, s.Until); err == nil && supplied.After(last) {
		last = supplied
	}
	return s.Order.LongTerm && last.AddDate(0, 0, reviewDays).Format(time.DateOnly) < today
}

// TopUpEnded reports whether nobody knows if the medicine is still taken. Checks count it until a clinician says.
func (s *Statement) TopUpEnded(today string) bool { return s.TopUp && s.RanOut(today) }

//go:embed solvents.txt
var solventTable string

var solvents = slices.DeleteFunc(strings.Split(solventTable, "\n"), func(line string) bool {
	return line == "" || strings.HasPrefix(line, "#")
})

// Solvent reports whether an order is for a fluid that carries an injection. It is never a medicine in use.
func (s *Statement) Solvent() bool {
	injected := strings.HasPrefix(s.Order.Route, "4")
	return injected && slices.Contains(solvents, s.Code)
}

// addMedicine counts a medicine while any current order lasts, also beside a stop that had not seen it.
func (s *Summary) addMedicine(e Entry) {
	stops := filter(e.Current, func(m *Statement) bool { return m.Reported() && !m.Holds() })
	if e.Current = filter(e.Current, func(m *Statement) bool { return !slices.Contains(stops, m) }); len(e.Current) == 0 {
		return
	}
	e.Statement = *e.Current[0]
	lasts := func(m *Statement) bool { return !m.Solvent() && (m.Order.LongTerm || !m.RanOut(s.Today)) }
	open := filter(e.Current, func(m *Statement) bool { return !m.Holds() || lasts(m) })
	if slices.ContainsFunc(open, func(m *Statement) bool { return m.Holds() && confirmed(m) }) {
		open = filter(open, func(m *Statement) bool { return !m.OnlyNamed() || m.Protected }) // see Questioned
	}
	orders := prefer(filter(open, (*Statement).Holds), filed)
	switch {
	case len(open) == 0:
		e.Status = Completed
		s.Ended = append(s.Ended, e)
	case len(orders) == 0:
		e.Statement, e.Current = *open[0], open
		s.Ended = append(s.Ended, e)
	default:
		e.Statement = *prefer(prefer(orders, confirmed), func(m *Statement) bool { return m.Order.LongTerm })[0]
		e.Current, e.Disputed = open, disputed(filter(open, confirmed))
		stops = filter(stops, func(m *Statement) bool { return !m.Protected && m.Status != Unknown })
		began := e.Began(orders[0]).At
		if stops = filter(stops, func(m *Statement) bool { return m.At.After(began) }); len(stops) > 0 {
			e.ReportedStop = stops[0]
		}
		s.Medicines = append(s.Medicines, e)
	}
}

// Orders lists how a medicine in use is taken: nearly always one order. Equal ones are listed once, reports last.
func (e *Entry) Orders() (out []*Statement) {
	holding := e.Holding()
	for _, s := range slices.Concat(filter(holding, confirmed), filter(holding, (*Statement).Reported)) {
		if !slices.ContainsFunc(out, func(t *Statement) bool { return s.Order.Equal(t.Order) && !s.Beside(t) }) {
			out = append(out, s)
		}
	}
	return out
}

// Statements lists the entry's current statements, then the replaced ones.
func (e *Entry) Statements() []*Statement { return slices.Concat(e.Current, e.earlier) }

// Before is the newest statement of a clinician that s replaced; nil if there is none.
func (e *Entry) Before(s *Statement) *Statement {
	replaced := filter(e.earlier, func(t *Statement) bool { return confirmed(t) && slices.Contains(s.Replaces, t.ID) })
	if len(replaced) == 0 {
		return nil
	}
	// Of a dispute's two sides, the patient needs to hear of the one that no longer holds.
	return prefer(replaced, func(t *Statement) bool { return !agree(s, t) })[0]
}

// StopBeforeSingleDoses is the stop that only single doses have overruled, which restart nothing; nil if there is none.
func (e *Entry) StopBeforeSingleDoses() *Statement {
	single := func(s *Statement) bool { return s.Holds() && s.Order.Often == "st" }
	current := filter(e.Current, confirmed)
	if len(current) == 0 || len(filter(current, single)) < len(current) {
		return nil
	}
	s := current[0]
	for range e.earlier {
		if s = e.Before(s); s == nil || s.Status == Stopped {
			return s
		}
		if !single(s) {
			break
		}
	}
	return nil
}

// Changes reports whether a clinician's statement stops the medicine, or has the patient take it otherwise than before.
func (e *Entry) Changes(s *Statement) bool {
	if s.Reported() {
		return false
	}
	if before := e.Before(s); before != nil {
		return !agree(s, before)
	}
	return s.Status == Stopped && !e.onlyMentioned
}

// Began is the first of the statements that s only renews, or s itself.
func (e *Entry) Began(s *Statement) *Statement {
	for range e.earlier {
		before := e.Before(s)
		if before == nil || !s.Holds() || !agree(s, before) || before.Protected != s.Protected {
			break
		}
		s = before
	}
	return s
}

func agree(a, b *Statement) bool {
	return a.Holds() == b.Holds() && (!a.Holds() || a.Order.Equal(b.Order))
}

// disputed leaves two inferred statements alone, since nothing says that their authors had not seen each other. Completed
// ends only the orders that it names, and so contradicts no other.
func disputed(current []*Statement) bool {
	current = filter(current, func(s *Statement) bool { return s.Status != Completed })
	for i, a := range current {
		for _, b := range current[:i] {
			if inferred := a.Inferred && b.Inferred; !agree(a, b) && !inferred && !a.Beside(b) {
				return true
			}
		}
	}
	return false
}

// creditHospital gives a stop the date and reason of the hospital's stop that it adopts, wherever it is decided.
func (e *Entry) creditHospital(stop *Statement) {
	stop.Advised = e.Advised
	if reported := e.ReportedStop; reported != nil {
		stop.Advised, stop.Detail = reported.At, cmp.Or(stop.Detail, reported.Detail)
	}
}
