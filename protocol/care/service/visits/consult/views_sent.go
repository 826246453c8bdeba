package consult

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

type redirect struct{ Path string }

// RedirectPath is the page that the host opens instead.
func (r redirect) RedirectPath() string { return r.Path }

// sentView leads from a request to the ways to pay, unless the case's page has something to say first.
func sentView() care.View {
	return care.Show(careView("consult.sent", care.Everywhere, resident), func(l *care.Look, in ByCase) (redirect, error) {
		c, err := viewCase(l, in.Case)
		if err != nil {
			return redirect{}, err
		}
		p := CasePage{CaseRow: CaseRow{Case: c}, Viewer: care.Resident}
		for _, step := range []func(*care.Look) error{p.addAlarm, p.addPayment, p.addPanels} {
			if err := step(l); err != nil {
				return redirect{}, err
			}
		}
		warns := p.Emergency || p.Today != nil || p.RepeatWarning() != ""
		if warns || p.Pay == nil || p.Pay.Due == 0 {
			return redirect{c.Path()}, nil
		}
		return redirect{"/payment/for/" + string(consultation.KindCase) + "/" + string(c.ID)}, nil
	})
}

// RepeatWarning is what a resident reads before paying for a renewal that may be a second one.
func (p CasePage) RepeatWarning() string {
	if slices.ContainsFunc(p.Panels, func(panel *Panel) bool { return panel.Hint == repeatForPatient }) {
		return repeatForPatient
	}
	return ""
}
