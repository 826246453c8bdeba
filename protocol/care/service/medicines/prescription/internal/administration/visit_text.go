package administration

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// givenAt implements bedside.Orders.
func givenAt(l *care.Look, person, note care.ID) (out bedside.Given, _ error) {
	r := care.Unmasked(l) // protected prescriptions are left out below
	cases, err := rx.OfNote(r, person, note)
	if err != nil {
		return out, err
	}
	var list medicineList
	for _, c := range slices.Backward(cases) {
		locked, err := care.LockedRef(r, chart.PrescriptionKind.Ref(c.ID))
		if err != nil {
			return out, err
		}
		if locked {
			continue
		}
		balance, err := rx.CaseBalance(r, &c)
		if err != nil {
			return out, err
		}
		var h history
		if slices.ContainsFunc(c.Lines, func(l chart.PrescriptionLine) bool { return hasEvents(&l) }) {
			if h, err = readHistory(r, &c, c.At); err != nil {
				return out, err
			}
		}
		list.add(&c, balance, &h)
	}
	out.Medicines, out.Names = strings.Join(list.texts, "；"), strings.Join(list.names, "、")
	out.Ordered = strings.Join(list.ordered, "；")
	orders, err := visitOrders(l, note, nil)
	var done, results []string
	for _, o := range orders {
		reported := slices.ContainsFunc(o.records, func(f care.Found[performance]) bool { return f.Value.hasReport() })
		if o.Done > 0 && !o.isTest() && !reported {
			done = append(done, fmt.Sprintf("%s×%d", o.Name, o.Done))
		}
		for _, f := range o.records {
			if !o.isTest() || f.Value.Outcome != outcomeDone || f.Value.hasReport() {
				continue
			}
			result, err := f.Value.result(l, f.Ref.ID)
			if err != nil {
				return out, err
			}
			results = append(results, o.Name+" "+bedside.ResultText(result))
		}
	}
	out.Procedures, out.Results = strings.Join(done, "；"), strings.Join(results, "；")
	return out, err
}

type medicineList struct{ texts, names, ordered []string }

// stageWords say how far a prescription had come when a request to the county was written.
var stageWords = map[medicationrequest.State]string{
	medicationrequest.Draft:    "填写时处方未签名",
	medicationrequest.Second:   "填写时处方待再次签名",
	medicationrequest.Sent:     "填写时处方待药师审核",
	medicationrequest.Returned: "处方被药师退回",
	medicationrequest.Good:     "处方已审核",
	medicationrequest.Stopped:  "处方已作废",
	medicationrequest.Void:     "处方已过有效期",
}

// unrecordedUse does not say "not given": in an emergency a dose is given before any record allows it.
const unrecordedUse = "无发药记录，是否已用请核实"

// add lists every line of a signed prescription. Of a cancelled or returned one, it lists those that reached the patient.
func (m *medicineList) add(c *rx.Case, balance *rx.Balance, h *history) {
	stands := !slices.Contains([]medicationrequest.State{medicationrequest.Draft, medicationrequest.Second, medicationrequest.Returned, medicationrequest.Stopped}, c.State)
	for i := range c.Lines {
		if c.Formula != nil && i > 0 {
			break
		}
		line, events := &balance.Lines[i], h.lineEvents(c, i)
		received := line.Given > 0 || balance.Kept(i) > 0
		name, usage := lineWords(c, i)
		text := func(states ...string) string {
			states = slices.DeleteFunc(slices.Concat(events, states), func(s string) bool { return s == "" })
			return fmt.Sprintf("%s %s（%s）", name, usage, strings.Join(states, "，"))
		}
		if received {
			m.names = append(m.names, name)
		}
		if stands || received || len(events) > 0 {
			m.texts = append(m.texts, text(supplyWords(c, line)))
		}
		if line.Handed == 0 && line.Given == 0 {
			m.ordered = append(m.ordered, text(stageWords[c.State], unrecordedUse))
		} else {
			m.ordered = append(m.ordered, text(supplyWords(c, line)))
		}
	}
}

// lineWords gives a formula as a whole.
func lineWords(c *rx.Case, i int) (name, usage string) {
	if c.Formula != nil {
		var herbs []string
		for j := range c.Lines {
			herbs = append(herbs, c.Lines[j].Name+" "+rx.DoseWords(&c.Lines[j], nil))
		}
		return "中药饮片", fmt.Sprintf("%d 剂：%s", c.Formula.Doses, strings.Join(herbs, "、"))
	}
	l := &c.Lines[i]
	usage = fmt.Sprintf("%s 每次 %s，%s，%s，%d 天", l.Strength, rx.DoseWords(l, nil), l.FrequencyLabel(), rx.RouteLabel(l), l.Days)
	if instructions := rx.OwnInstructions(l); instructions != "" {
		usage += "，" + instructions
	}
	return l.Name, usage
}

// supplyWords is empty for an injection whose recorded doses say it all.
func supplyWords(c *rx.Case, line *rx.LineBalance) string {
	switch {
	case !c.Stop.At.IsZero() && line.Handed > 0:
		return "发药后已作废"
	case line.Given > 0:
		return ""
	case line.Handed == 0:
		return "未发药"
	case line.Returned >= line.Handed:
		return "已退药"
	case line.Returned > 0:
		return "已发药，部分已退"
	case rx.GivenByStaff(&line.PrescriptionLine):
		return "已发药，未记录给药"
	}
	return "已发药"
}

func hasEvents(l *chart.PrescriptionLine) bool { return l.Test != "" || rx.GivenByStaff(l) }

// lineEvents words a line's skin tests, and counts its doses by outcome.
func (h *history) lineEvents(c *rx.Case, i int) (out []string) {
	l := &c.Lines[i]
	if !hasEvents(l) {
		return nil
	}
	for _, t := range h.tests {
		if t.Value.Prescription == c.ID && t.Value.Medicine == l.Medicine {
			out = append(out, skinMark(t.Value.Result).Text)
		}
	}
	first := c.Lines[rx.GroupOf(&c.Prescription, i)[0]].Medicine // a bag's doses are recorded under it
	for _, outcome := range []string{rx.DoseGiven, rx.DoseInterrupted} {
		count, last := 0, c.At
		for _, d := range h.doses {
			if d.Value.Medicine == first && d.Value.Outcome == outcome {
				count, last = count+1, rx.LaterOf(last, d.Value.Started)
			}
		}
		if count > 0 {
			out = append(out, fmt.Sprintf("%s %d 次，末次 %s", doseMark(outcome).Text, count, screen.Stamp(last)))
		}
	}
	return out
}
