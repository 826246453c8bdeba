package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

var (
	chartTimeline = chart.TimelineSource{Label: "预约", Icon: "calendar-check", Kind: KindAppointment, Planned: true, Item: timelineItem}
	chartDue      = chart.PanelItems{Panel: chart.PanelDue, Items: dueAppointments}
)

func (a *Appointment) chartItem(id care.ID) chart.Item {
	item := chart.Item{At: a.Start, Title: "门诊预约", Detail: a.Number, Path: "/appointment/mine/" + string(id)}
	return item.Marked(a.State.Mark())
}

func timelineItem(_ protocol.Reader, rec *protocol.Record) (chart.Item, error) {
	var a Appointment
	err := rec.Head().Decode(&a)
	return a.chartItem(rec.Ref.ID), err
}

func dueAppointments(r protocol.Reader, person care.ID) (out []chart.Item, err error) {
	found, err := care.All(r, AppointmentKind, AppointmentsByPerson.For(person).Since(care.StartOfDay(r.Now())))
	for i := range found {
		a := found[i].Value
		if a.Live() || a.State == Displaced {
			out = append(out, a.chartItem(found[i].Ref.ID))
		}
	}
	return out, err
}
