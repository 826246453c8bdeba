package prescription

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// overruledRows are the viewer's signed prescriptions that could still go out with a medicine that has since been
// stopped or adjusted.
func overruledRows(l *care.Look) (out []care.Task, _ error) {
	for _, state := range []medicationrequest.State{medicationrequest.Sent, medicationrequest.Good} {
		reviews, err := care.All(care.Unmasked(l), medicationrequest.ReviewKind, medicationrequest.ReviewsByBy.Where(string(l.Actor.ID), string(state)).Since(l.Now().AddDate(0, 0, -rx.MaxValidDays)))
		if err != nil {
			return nil, err
		}
		for i := range reviews {
			if expired := !l.Now().Before(reviews[i].Value.Until); expired {
				continue
			}
			// Most have been handed out, which the right tells without reading the prescription.
			right, _, err := rx.RightOf(l, reviews[i].Value.Code)
			if err := forms.UnlessRefusal(err); err != nil {
				return nil, err
			}
			if right.Used == "yes" && !right.Twice {
				continue
			}
			c, overruled, err := readOverruled(l, reviews[i].Ref.ID)
			if err := forms.UnlessRefusal(err); err != nil {
				return nil, err
			}
			if overruled {
				out = append(out, homeRow(&c, "未取的处方上有药已停用或调整，请作废或重开", paths.Sheet(c.ID)))
			}
		}
	}
	return out, nil
}

// readOverruled does not count a stopped injection, which no counter hands out.
func readOverruled(l *care.Look, id care.ID) (c rx.Case, overruled bool, err error) {
	if c, err = glance(l, id); err != nil {
		return c, false, err
	}
	if !c.Pending() {
		return c, false, nil
	}
	list, err := rx.ReadReconciliation(care.Unmasked(l), &c)
	if err != nil {
		return c, false, err
	}
	stops := list.Stops()
	for i, changed := range list.Changed(l.Now()) {
		overruled = overruled || changed && stops[i] == ""
	}
	return c, overruled, nil
}
