package visit

import (
	"path"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/bedside"
)

// recentDays is how long an earlier visit names its medicines.
const recentDays = 14

// addMedicines names what recent visits handed out or injected. A single dose is not among the medicines in use.
func (h *History) addMedicines(l *care.Look) error {
	if h == nil {
		return nil
	}
	for i := range h.Visits {
		v := &h.Visits[i]
		if v.Locked || v.At.Before(l.Now().AddDate(0, 0, -recentDays)) {
			continue
		}
		given, err := bedside.GivenAt(l, h.Person, care.ID(path.Base(v.Path)))
		if err != nil {
			return err
		}
		if given.Names != "" {
			v.Detail += " · " + given.Names
		}
	}
	return nil
}
