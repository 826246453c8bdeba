package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// currentMedicines is the order form's list of what the patient takes.
type currentMedicines struct {
	Rows      []currentRow
	Unchecked []string       // imported sentences that are no medicine's name
	Withheld  bool           // some are protected, or at another station
	Declined  []rx.Said      // what an online renewal asks for although it is stopped or disputed
	Decided   []decidedRow   // by the saved visit
	Named     []rx.StopOffer // by the saved visit's plan, which neither decides nor prescribes them

	Alerts        []rx.Said // against medicines without a row
	AlertWithheld bool
	OffersStop    bool // in an alert of the saved visit
}

// currentRow is a medicine in use. One without a Handle was prescribed lately, and can only be renewed.
type currentRow struct {
	Handle, Title string
	Disputed      bool
	Orders        []currentOrder
	Alerts        []rx.Said
	Stops         []rx.Said // the other side of a dispute
	Why           screen.Field
	Stopped       bool // ticked from advice
}

type currentOrder struct {
	Key, Name, Strength string
	Dose, Often, Author string
	Quote               string // a hospital's sentence about it
	Remarks             []rx.Said
	Renewal             *Renewable
	Keep                string         // zh-CN: the label that confirms it; empty: nothing to confirm
	Fields              []screen.Field // of an adjustment
	Undirected          bool           // a hospital's medicine, which only filling in Fields adopts
	Kept, Adjusted      bool           // ticked from advice
}

type decidedRow struct {
	ID    care.ID
	Words string
}

// addCurrent lists the medicines in use, each with its line of f.Renew, and then the other lines.
func (f *OrderForm) addCurrent(l *care.Look, person, note care.ID) error {
	s, ungiven, err := decidableMedicines(l, person)
	if err != nil {
		return err
	}
	left, err := daysLeft(l, person)
	if err != nil {
		return err
	}
	f.Current = currentMedicines{Withheld: s.Withholds(summary.Medicine)}
	listed := map[*Renewable]bool{}
	// Hand-outs list a prescription's lines backwards, and renewals as they were written.
	sorting.SortStableFunc(s.Medicines, func(a, b summary.Entry) int { return f.position(&a) - f.position(&b) })
	for i := range s.Medicines {
		if words, unchecked := handover.UncheckedWords(s.Medicines[i].Name); unchecked && s.Medicines[i].Imported() {
			f.Current.Unchecked = append(f.Current.Unchecked, words)
			continue
		}
		row := f.currentRow(l, &s.Medicines[i], left)
		if n := ungiven[s.Medicines[i].Key]; n > 0 {
			row.sayUngiven(n)
		}
		for _, order := range row.Orders {
			listed[order.Renewal] = true
		}
		f.Current.Rows = append(f.Current.Rows, row)
	}
	for i := range f.Renew {
		if r := &f.Renew[i]; !listed[r] {
			earlier := rx.Said{Kind: screen.Info, Words: "%s 开过", Args: []any{rx.DayOf(r.Source.At)}}
			order := currentOrder{Name: r.Name, Strength: r.Strength, Renewal: r, Remarks: []rx.Said{earlier}}
			row := currentRow{Title: r.Name, Orders: []currentOrder{order}}
			f.Current.Rows = slices.Insert(f.Current.Rows, f.Current.placeOf(r), row)
		}
	}
	if note == "" {
		return f.Current.addAlerts(l, person, &s)
	}
	return f.addDecided(l, &s, person, note)
}

// placeOf is the position for a line that is not in use: after the last row of its bag, or else at the end.
func (c *currentMedicines) placeOf(line *Renewable) int {
	inBag := func(o currentOrder) bool {
		return o.Renewal != nil && line.Bag() != "" && o.Renewal.Bag() == line.Bag()
	}
	for i, row := range slices.Backward(c.Rows) {
		if slices.ContainsFunc(row.Orders, inBag) {
			return i + 1
		}
	}
	return len(c.Rows)
}

// sayUngiven takes the place of what the row says of its supply.
func (row *currentRow) sayUngiven(doses int) {
	o := &row.Orders[0]
	if o.Keep == "" {
		o.Remarks = nil
	}
	o.Remarks = append(o.Remarks, rx.Said{Kind: screen.Warn, Words: "疗程未完，还有 %d 次未给药", Args: []any{doses}})
}

func (f *OrderForm) position(e *summary.Entry) int {
	if at := slices.IndexFunc(f.Renew, func(r Renewable) bool { return r.Medicine == e.Order.Medicine }); at >= 0 {
		return at
	}
	return len(f.Renew)
}

func (f *OrderForm) currentRow(r protocol.Reader, e *summary.Entry, left map[care.ID]int) currentRow {
	row := currentRow{Handle: e.Handle(), Title: e.Title(), Disputed: e.Disputed}
	row.Why = screen.Field{
		Name:      forms.OrderField + usePrefix(row.Handle) + "why",
		Label:     "原因",
		Hint:      "例如：换药、干咳、血压偏低",
		MaxLength: maxDecisionWhy,
		Optional:  true,
	}
	for _, s := range e.Current {
		if s.Status == summary.Stopped {
			row.Stops = append(row.Stops, rx.WhoDecided(care.StaffLabel(r, s.By), s))
		}
	}
	for _, s := range e.Orders() {
		if s.Order.Equal(e.Order) && !s.Beside(&e.Statement) { // of equal orders, the confirmed one
			s = &e.Statement
		}
		order := orderRow(r, e, s, left[s.Order.Medicine])
		if at := slices.IndexFunc(f.Renew, func(r Renewable) bool { return r.continues(s.Order) }); at >= 0 {
			order.Renewal = &f.Renew[at]
		}
		row.Orders = append(row.Orders, order)
	}
	return row
}

func orderRow(r protocol.Reader, e *summary.Entry, s *summary.Statement, daysLeft int) currentOrder {
	dosage, today := chart.DosageOf(s.Order), rx.DayOf(r.Now())
	o := currentOrder{
		Key:      orderKey(e, s),
		Name:     s.Name,
		Strength: s.Order.Strength,
		Dose:     rx.DoseOfOrder(s.Order),
		Often:    dosage.FrequencyLabel(),
		Quote:    handover.Passage(e, s),
	}
	warn := func(words string) { o.Remarks = append(o.Remarks, rx.Said{Kind: screen.Warn, Words: words}) }
	switch {
	case e.ReportedStop != nil:
		o.Keep = "仍在用"
		warn("医院让停用，待核实")
	case s.Reported():
		o.Keep, o.Author = handover.AdoptLabel(s), rx.DayOf(s.At)
		if s.BareMention() {
			warn(chart.MentionLabel)
		} else {
			warn(chart.ReporterLabel(s.Reporter))
		}
	case e.Questioned != nil && !e.Disputed:
		o.Keep, o.Quote = "仍按原用法", e.Questioned.Passage
		warn("医院可能有调整，待核实")
	case e.Disputed || slices.ContainsFunc(e.Orders(), func(t *summary.Statement) bool { return differs(s, t) }):
		o.Keep, o.Author = "以此为准", care.StaffLabel(r, s.By)+" "+rx.DayOf(s.At)
	case s.NeedsReview(today):
		o.Keep = "仍在用"
		warn("半年没有续方或核对，还在用吗？")
	case s.TopUpEnded(today):
		o.Keep = "仍在用"
		warn("上次只开了短程，已到期，还在用吗？")
	case s.RanOut(today):
		warn("可能已用完")
	case daysLeft > 0:
		remark := supplyRemark(daysLeft)
		remark.Words = "还够 %d 天"
		o.Remarks = append(o.Remarks, remark)
	}
	if last := s.CourseEnd(); last != "" {
		o.Remarks = append(o.Remarks, rx.Said{Kind: screen.Info, Words: "用到 %s", Args: []any{last}})
	}
	if o.Undirected = handover.LacksDirections(s); o.Undirected {
		o.Keep, o.Fields = "", prefixed(forms.OrderField+usePrefix(o.Key), directionFields(s.Order.Unit))
	} else if adjustable(s.Order) {
		o.Fields = prefixed(forms.OrderField+usePrefix(o.Key), []screen.Field{
			{Name: "dose", Label: "改为每次", Value: typedDose(&dosage), Unit: s.Order.Unit},
			{Name: "often", Label: "频次", Type: "select", Value: dosage.FrequencyChoice(), Options: regularFrequencies()},
		})
	}
	return o
}

func regularFrequencies() []screen.Option {
	single := func(c screen.Option) bool { return rx.SingleDose(c.Value) }
	return slices.DeleteFunc(forms.CodedOptions(chart.FrequencyChoices()), single)
}

// directionFields preselect nothing: a default would make weekly methotrexate daily, or a taper long-term.
func directionFields(unit string) []screen.Field {
	choice := func(name, label string, options ...screen.Option) screen.Field {
		options = slices.DeleteFunc(options, func(o screen.Option) bool { return o.Value == "" })
		return screen.Field{Name: name, Label: label, Type: "select", Options: slices.Insert(options, 0, screen.Option{Label: "请选择"})}
	}
	fields := []screen.Field{{Name: "dose", Label: "每次剂量", Unit: unit}}
	if unit == "" {
		var units []screen.Option
		for _, u := range handover.DoseUnits {
			units = append(units, screen.Option{Value: u, Label: u})
		}
		fields = append(fields, choice("unit", "剂量单位", units...))
	}
	return append(fields,
		choice("often", "频次", regularFrequencies()...),
		choice("longTerm", "疗程", screen.Option{Value: "true", Label: "长期用药"}, screen.Option{Value: "false", Label: "按天数"}),
		screen.Field{Name: "days", Label: "剩余天数", Optional: true})
}

func differs(a, b *summary.Statement) bool { return !a.Order.Equal(b.Order) && !a.Beside(b) }

func (f *OrderForm) addDecided(l *care.Look, listed *summary.Summary, person, note care.ID) error {
	visit, err := care.ReadOrNone(l, chart.VisitNoteKind, note)
	if err != nil {
		return err
	}
	if f.Closed || visit.By != l.Actor.ID || l.Now().Sub(visit.At) > rx.NoteValidity {
		return nil
	}
	offers := 0
	for i := range f.Saved {
		offers += offerStops(listed, f.Saved[i].Said)
		for _, row := range f.Saved[i].Rows {
			offers += offerStops(listed, row.Said)
		}
	}
	f.Current.OffersStop = offers > 0
	shown, err := chart.ShownSummary(l, person, summary.Medicine) // a protected note's decisions are protected
	if err != nil {
		return err
	}
	for _, s := range decisionsOf(&shown, note) {
		f.Current.Decided = append(f.Current.Decided, decidedRow{s.ID, decisionWords(s)})
	}
	text, err := care.ReadOrNone(l, chart.VisitNoteKind, note)
	if err != nil {
		return err
	}
	named, err := namedIn(l, listed, text.Plan)
	for i := range listed.Medicines {
		if e := &listed.Medicines[i]; e.InDoubt() && !slices.Contains(named, e) {
			named = append(named, e)
		}
	}
	for _, e := range named {
		prescribes := func(sheet SheetPage) bool {
			return slices.ContainsFunc(sheet.Rows, func(r rx.Row) bool { return r.Medicine == e.Order.Medicine })
		}
		if e.Source != chart.VisitNoteKind.Ref(note) && !slices.ContainsFunc(f.Saved, prescribes) {
			f.Current.Named = append(f.Current.Named, rx.StopOffer{Handle: e.Handle(), Name: e.Title()})
		}
	}
	return err
}

// namedIn lists the medicines in use that the doctor's own words in a plan name.
func namedIn(r protocol.Reader, s *summary.Summary, plan string) (out []*summary.Entry, _ error) {
	for i := range s.Medicines {
		e := &s.Medicines[i]
		m, _, err := chart.FindMedicine(r, e.Order.Medicine)
		if err != nil {
			return nil, err
		}
		if prose.NamesMedicine(noteplan.Typed(plan), &e.Statement, m.Trade) {
			out = append(out, e)
		}
	}
	return out, nil
}

// offerStops gives alerts the buttons that resolve them, and counts those.
func offerStops(s *summary.Summary, alerts []rx.Said) (n int) {
	for i := range alerts {
		for _, e := range s.Medicines {
			if slices.Contains(alerts[i].Replaceable, e.Key) {
				alerts[i].Stops = append(alerts[i].Stops, rx.StopOffer{Handle: e.Handle(), Name: e.Name})
				n++
			}
		}
	}
	return n
}
