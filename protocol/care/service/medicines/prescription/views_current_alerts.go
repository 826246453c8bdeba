package prescription

import (
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/usealert"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// addAlerts puts each standing alert on the rows of its medicines. A saved visit's page asks about them instead.
func (c *currentMedicines) addAlerts(l *care.Look, person care.ID, s *summary.Summary) error {
	for _, standing := range care.Contributions[usealert.Standing](l.Roster()) {
		alerts, err := standing.List(l, person, s)
		if err != nil {
			return err
		}
		for i := range alerts {
			if err := c.addAlert(l, person, s, &alerts[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *currentMedicines) addAlert(l *care.Look, person care.ID, s *summary.Summary, a *usealert.Shown) error {
	if len(a.Orders) == 0 {
		c.AlertWithheld = c.AlertWithheld || !a.Accepted
		return nil
	}
	finding := chart.Finding{Grade: a.Grade, Words: a.Words, Args: a.Args, Basis: a.Basis, Statements: a.Statements}
	said, err := safety.AlertOf(l, &rx.Case{Prescription: chart.Prescription{Person: person}}, &finding, false)
	if err != nil {
		return err
	}
	var names []string
	for _, o := range a.Orders {
		names = append(names, o.Name)
	}
	if said.With = strings.Join(names, " + "); a.Accepted {
		said = rx.Said{Kind: screen.Info, Words: "有警示，医生已确认继续"}
	}
	for _, o := range a.Orders {
		e, _ := s.Find(summary.Medicine, o.Key)
		at := slices.IndexFunc(c.Rows, func(r currentRow) bool { return r.Handle == e.Handle() })
		switch {
		case at < 0: // an imported sentence has no row
			c.Alerts = append(c.Alerts, said)
		case !slices.ContainsFunc(c.Rows[at].Alerts, func(b rx.Said) bool { return a.Accepted && b.Words == said.Words }):
			c.Rows[at].Alerts = append(c.Rows[at].Alerts, said)
		}
	}
	return nil
}
