package prescription

import (
	"slices"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

// AssumePresent answers 接诊方式 for a patient who was called into the room, unless the form has an answer.
func (f *OrderForm) AssumePresent() {
	for _, c := range f.Choices {
		answered := slices.ContainsFunc(c.Options, func(o screen.Option) bool { return o.Checked })
		if c.Name != forms.OrderField+"where" || answered {
			continue
		}
		for i := range c.Options {
			c.Options[i].Checked = c.Options[i].Value == string(Here)
		}
	}
}
