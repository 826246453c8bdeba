package administration

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// dueCount tells a station's doctor how many patients have a dose due today. A course from an earlier day is not among
// today's patients, and only a nurse's home page lists it.
func dueCount(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Doctor || l.Site() == protocol.County {
		return nil, nil
	}
	since := l.Now().AddDate(0, 0, -rx.MaxDays-rx.MaxValidDays-1)
	found, err := care.All(l, chart.PrescriptionKind, chart.PrescriptionsByRoute.Where(rx.InjectionRoutes).Since(since))
	if errors.Is(err, protocol.ErrNoIndex) { // while it is built, only the list of injections has them
		return nil, nil
	}
	if err != nil {
		return nil, forms.UnlessRefusal(err)
	}
	patients := map[care.ID]bool{}
	for i := range found {
		p := &found[i].Value
		injected := slices.ContainsFunc(p.Lines, func(line chart.PrescriptionLine) bool { return rx.GivenByStaff(&line) })
		if !injected || p.Site != l.Site() {
			continue
		}
		due, err := dueToday(care.Unmasked(l), found[i].Ref.ID)
		if err := forms.UnlessRefusal(err); err != nil {
			return nil, err
		}
		if due {
			patients[p.Person] = true
		}
	}
	if len(patients) == 0 {
		return nil, nil
	}
	return []care.Count{{Label: "今日待注射输液", Icon: "syringe", Path: "/prescription/injections", Count: len(patients)}}, nil
}

func dueToday(r protocol.Reader, id care.ID) (bool, error) {
	c, regimens, err := findRegimens(r, id)
	if err != nil {
		return false, err
	}
	due := func(g Regimen) bool { return g.Running(&c, r.Now()) && (g.DrawDue(r) || g.dayUnfinished(r.Now())) }
	if !slices.ContainsFunc(regimens, due) {
		return false, nil
	}
	return care.Consented(r, c.Person, care.ConsentHealth) // without it, the list has no row either
}
