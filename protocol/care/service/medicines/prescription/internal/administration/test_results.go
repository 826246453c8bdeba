package administration

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/care/screen"
)

// findTest implements bedside.Requester.
func findTest(r protocol.Reader, _ care.Actor, t bedside.Target) (*bedside.Test, error) {
	if t.Note == "" {
		return nil, nil
	}
	visit, err := localVisit(r, t.Note)
	if err != nil {
		return nil, err
	}
	orders, err := visitOrders(r, t.Note, nil)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(orders, func(o orderProgress) bool { return o.Code == t.Code && o.acceptsReport() })
	if i < 0 || !orders[i].awaits(t.Number) {
		return nil, orderChanged()
	}
	p := performance{Person: visit.Person, Note: t.Note, ServiceOrder: orders[i].ServiceOrder, Outcome: outcomeDone}
	p.Count, p.Reported = 1, true
	place, _, err := care.OrganisationAt(r, r.Site())
	return &bedside.Test{
		Person: p.Person, Organisation: place, Doctor: visit.By, Name: p.Name, Type: p.Type,
		Collected: r.Now(), Fulfil: p.write,
	}, err
}

// TestNames is empty unless every row is a test of the price list.
func (o *OrderedTreatments) TestNames(d *care.Deed) (names []string, _ error) {
	if len(o.items()) == 0 {
		return nil, nil
	}
	schedule, err := OrderSchedule(d)
	if err != nil {
		return nil, err
	}
	for _, item := range o.items() {
		at := slices.IndexFunc(schedule.Prices, func(p billing.Price) bool { return p.Code == item.Code })
		if at < 0 || !feetype.IsTest(feetype.Of(&schedule.Prices[at]).Code) {
			return nil, nil
		}
		names = append(names, schedule.Prices[at].Name)
	}
	return names, nil
}

// TakesReport reports whether the result is entered on the reports' form.
func (o orderProgress) TakesReport() bool { return o.Type == feetype.Test || feetype.HasReport(o.Type) }

// MayBeTest reports whether staff decide between a result and a plain "done", since a price list can take a test for a
// treatment.
func (o orderProgress) MayBeTest() bool { return o.Type == feetype.Treatment }

func (o orderProgress) acceptsReport() bool { return o.TakesReport() || o.MayBeTest() }

func (p *performance) hasReport() bool {
	return p.Outcome == outcomeDone && (p.Reported || feetype.HasReport(p.Type))
}

func reportRef(id care.ID) protocol.Ref { return protocol.Ref{Kind: "report", ID: id} }

// ResultUnread reports whether a result waits for a doctor.
func (t *OpenTreatments) ResultUnread(r protocol.Reader) (bool, error) {
	for _, result := range t.results {
		tasks, err := bedside.OpenTasks(r, care.Doctor, result)
		if err != nil {
			return false, err
		}
		if len(tasks) > 0 {
			return true, nil
		}
	}
	return false, nil
}

// readButtons let a doctor say that they have read a result. An alert is handled on its own page.
func readButtons(l *care.Look, result care.ID) (out []screen.Button, _ error) {
	if l.Actor.Role != care.Doctor {
		return nil, nil
	}
	tasks, err := bedside.OpenTasks(l, care.Doctor, result)
	for _, t := range tasks {
		if t.Value.Reason != bedside.ResultTask.Reason {
			out = append(out, screen.Button{Label: "去处理", Href: t.Value.Path})
		} else if button := readButton(l, t); button != nil {
			out = append(out, *button)
		}
	}
	return out, err
}

// readButton is nil for a colleague's task.
func readButton(l *care.Look, t care.Found[care.Task]) *screen.Button {
	if t.Value.Staff != l.Actor.ID {
		return nil
	}
	fields := []screen.Hidden{{Name: "task", Value: string(t.Ref.ID)}, {Name: "next", Value: t.Value.Path}}
	return &screen.Button{Label: "已看结果", Action: "/do/today.close", Fields: fields}
}

// keepsNurse reports whether a card has more for her: a result's alert, or an ECG that the county may be asked to read.
func (c *orderCard) keepsNurse(r protocol.Reader) (bool, error) {
	for _, f := range c.records {
		tasks, err := bedside.OpenTasks(r, care.Doctor, f.Ref.ID)
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(tasks, func(t care.Found[care.Task]) bool { return t.Value.Reason != bedside.ResultTask.Reason }) {
			return true, nil
		}
	}
	return c.Type == feetype.ECG, nil
}
