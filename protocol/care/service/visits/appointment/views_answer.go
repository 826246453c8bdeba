package appointment

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// slotField offers the department's free slots for a request, the nearest to its time first. Only a slot that was
// asked for is preselected. The field has no options if nothing is free.
func slotField(r protocol.Reader, a *Appointment) (screen.Field, error) {
	field := screen.Field{Name: "slot", Label: "预约时段", Type: "select"}
	free, err := slotOptions(r, a.Department)
	if err != nil {
		return field, err
	}
	sorting.SortStableFunc(free, func(x, y slotOption) int {
		return cmp.Compare(x.slot.Start.Sub(a.Start).Abs(), y.slot.Start.Sub(a.Start).Abs())
	})
	var asked, others []screen.Option
	for _, f := range free {
		switch {
		case f.Value == string(a.Slot):
			asked = slices.Insert(asked, 0, f.Option)
		case a.askedFor(f.slot):
			asked = append(asked, f.Option)
		default:
			others = append(others, f.Option)
		}
	}
	if len(asked) == 0 && len(others) > 0 {
		asked = []screen.Option{{Label: "请选择"}}
		field.Hint = "申请的时段没有可约的号。另选时段前，请先征得申请人同意。"
	}
	field.Options = append(asked, others...)
	return field, nil
}

type slotOption struct {
	screen.Option
	slot *Slot
}

// slotOptions lists the slots of a department that can be booked here.
func slotOptions(r protocol.Reader, department care.ID) ([]slotOption, error) {
	sessions, err := sessionsIn(r, SessionsByDepartment.For(department).Since(r.Now().AddDate(0, 0, -1)))
	if err != nil {
		return nil, err
	}
	var free []slotOption
	for _, s := range sessions {
		all, err := slotsOf(r, s.Ref.ID)
		if err != nil {
			return nil, err
		}
		names, err := lookUp(r, s.Value.Org, s.Value.Department, s.Value.Doctor)
		if err != nil {
			return nil, err
		}
		for _, slot := range all {
			if offerOf(r, &slot, &s.Value) == OfferBook {
				label := screen.Stamp(slot.Value.Start) + " " + names.Doctor
				free = append(free, slotOption{screen.Option{Value: string(slot.Ref.ID), Label: label}, &slot.Value})
			}
		}
	}
	return free, nil
}
