package rx

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

const (
	Intravenous  = "404" // CV06.00.102 has one code for a push and a drip
	Subcutaneous = "401"
	InfusionBag  = "18" // CV08.50.002
	MaxRate      = 120  // drops a minute
	AnyRate      = 1    // tells a drip from a push, and is too fast for nothing
)

// JoinGroup refuses a line that cannot be given with the rest of its group, and gives the group one rate.
func JoinGroup(p *chart.Prescription, l *chart.PrescriptionLine) error {
	for i := range p.Lines {
		other := &p.Lines[i]
		switch {
		case l.Group == 0 || other.Group != l.Group:
			continue
		case other.Route != l.Route:
			return groupMismatch(other).OnField("route")
		case other.FrequencyChoice() != l.FrequencyChoice():
			return groupMismatch(other).OnField("often")
		case other.Days != l.Days:
			return groupMismatch(other).OnField("days")
		case other.Rate > 0 && l.Rate > 0 && other.Rate != l.Rate:
			return groupMismatch(other).OnField("rate")
		}
		l.Rate = max(l.Rate, other.Rate)
		other.Rate = l.Rate
	}
	return nil
}

func groupMismatch(other *chart.PrescriptionLine) *protocol.Refusal {
	return protocol.Refuse("group-mismatch", "同一组的途径、频次、天数和滴速要与%s一致", other.Name)
}

// CheckInfusions is asked of the prescriber only: the pharmacist judges intravenous lines that were signed without groups.
func CheckInfusions(r protocol.Reader, p *chart.Prescription) error {
	veins := slices.DeleteFunc(slices.Clone(p.Lines), func(l chart.PrescriptionLine) bool { return l.Route != Intravenous })
	for _, l := range veins {
		m, _, err := chart.FindMedicine(r, l.Medicine)
		switch {
		case err != nil:
			return err
		case len(veins) > 1 && l.Group == 0:
			return protocol.Refuse("group-missing", "请给%s写组号：加在同一瓶里的药写同一个号", l.Name)
		case m.Form == InfusionBag && l.Rate == 0:
			return protocol.Refuse("rate-missing", "请给%s写滴速", l.Name)
		}
	}
	return nil
}

// RouteLabel tells a drip from a push, where the line says which.
func RouteLabel(l *chart.PrescriptionLine) string {
	if l.Rate > 0 {
		return "静脉滴注"
	}
	return RouteName(l.Route)
}

// GivenByStaff leaves out long subcutaneous courses, such as insulin, which patients inject themselves.
func GivenByStaff(l *chart.PrescriptionLine) bool {
	return Injected(l.Route) && (l.Route != Subcutaneous || l.Days <= UsualDays)
}

// GroupOf lists the lines that are given with line i, itself included, in the prescription's order.
func GroupOf(p *chart.Prescription, i int) (out []int) {
	for j := range p.Lines {
		if j == i || p.Lines[i].Group != 0 && p.Lines[j].Group == p.Lines[i].Group {
			out = append(out, j)
		}
	}
	return out
}

// CV06.00.102 has one code for a drip and a push. A stored line is a drip if it has a rate.
const (
	RouteDrip     = "drip"
	RoutePush     = "push"
	Intramuscular = "403"
)

// RouteChoice is the opposite of routeCode.
func RouteChoice(l *chart.PrescriptionLine) string {
	switch {
	case l.Route != Intravenous:
		return l.Route
	case l.Rate > 0:
		return RouteDrip
	}
	return RoutePush
}

// RouteName is a route as prescriptions state it.
func RouteName(code string) string {
	if code == OnSkin {
		return "外用"
	}
	return care.WordOf(chart.Routes, code)
}
