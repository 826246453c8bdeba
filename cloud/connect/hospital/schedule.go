package hospital

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/codec/hl7"
)

// scheduleEvents is what SIU means, as in the standard, for a slot of the hospital's own schedule.
var scheduleEvents = map[string]appointment.ScheduleEvent{
	"S24": appointment.ScheduleOpened, "S23": appointment.ScheduleClosed,
	"S12": appointment.ScheduleSold, "S13": appointment.ScheduleSold, "S14": appointment.ScheduleSold,
	"S15": appointment.ScheduleReturned, "S16": appointment.ScheduleReturned, "S17": appointment.ScheduleReturned,
}

const maxMessageSlots = 200

// scheduling reads SIU: about a booking of the county, the hospital's own slots, or the county's slots.
func (in *Inbox) scheduling(ctx context.Context, m *hl7.Message, p *profile.Profile) (out []deed, err error) {
	_, event := m.Type()
	if len(m.All("SCH")) > 1 || len(m.All("AIG")) > maxMessageSlots {
		return nil, wrong(hl7.SegmentSequence, "SCH", 0, "一条 SIU 消息只能有一个 SCH 段和最多 200 个号源")
	}
	if scheduleEvents[event] == appointment.ScheduleSold && cancelled(m) {
		event = "S15"
	}
	if scheduleEvents[event] == "" && event != "S26" {
		return nil, unsupported("SIU")
	}
	sch, aboutBooking, countySlots := m.First("SCH"), event != "S23" && event != "S24", false
	assumed := in.checking && aboutBooking && (sch.Text(1) != "" || sch.Text(2) != "" && m.First("PID") != nil)
	if assumed && m.First("AIG") == nil {
		return nil, nil
	}
	err = connect.View(ctx, in.Store, in.Engine, func(r protocol.Reader) error {
		own, ownErr := ownSchedule(r, m, p)
		id, err := countyBooking(r, m)
		switch err = cmp.Or(ownErr, err); {
		case err != nil:
		case id != "" && aboutBooking:
			out, err = bookingChanged(r, m, event, id)
		case !own:
			countySlots = true
		case event == "S26", event == "S23" && sch.Text(20) == application: // the echo of our reservation
		default:
			out, err = in.publishedSlots(r, m, scheduleEvents[event])
		}
		return err
	})
	switch {
	case err != nil || !countySlots:
		return out, err
	case assumed && scheduleEvents[event] != appointment.ScheduleSold:
		return nil, nil
	case event == "S26":
		return nil, wrong(hl7.UnknownKey, "SCH", 1, "请在 SCH-1 填县里的预约编号")
	case scheduleEvents[event] == appointment.ScheduleReturned:
		return in.cancellation(ctx, m)
	}
	return in.slots(ctx, m, event)
}

// ownSchedule reports whether a message uses the hospital's slot IDs. Without a profile that says so, it must name a
// slot that was published, or open one under a schedule ID.
func ownSchedule(r protocol.Reader, m *hl7.Message, p *profile.Profile) (bool, error) {
	slot := lines(m.First("AIG").Text(3))
	if id := care.ID(slot); id.Valid() {
		if ours, err := care.Exists(r, appointment.SlotKind.Ref(id)); ours || err != nil {
			return false, err
		}
	}
	if _, event := m.Type(); p.OwnSchedule() || event == "S24" && m.First("SCH").Text(5) != "" {
		return true, nil
	}
	return care.Exists(r, appointment.PublishedRef(slot))
}

// splitAt cuts a message before each segment of a name.
func splitAt(m *hl7.Message, name string) (out []*hl7.Message) {
	for _, s := range m.Segments {
		if out == nil || s.Name == name {
			out = append(out, &hl7.Message{})
		}
		out[len(out)-1].Add(s)
	}
	return out
}

func (in *Inbox) publishedSlots(r protocol.Reader, m *hl7.Message, event appointment.ScheduleEvent) (out []deed, err error) {
	sent := firstTime(code(m.First("MSH"), 7))
	if sent.IsZero() {
		return nil, wrong(hl7.DataType, "MSH", 7, "时间的格式不对，应为 YYYYMMDDHHMMSS")
	}
	slots, err := slotEvents(m, event)
	for _, slot := range slots {
		if event == appointment.ScheduleOpened && !in.checking {
			if err := knownResources(r, slot.Offer); err != nil {
				return nil, err
			}
		}
		slot.At = sent
		out = append(out, deed{name: appointment.SyncSlot, input: slot})
	}
	return out, err
}

// slotEvents reads the slots under one SCH, in the order in which they get their queue numbers.
func slotEvents(m *hl7.Message, event appointment.ScheduleEvent) (out []appointment.ScheduleInput, err error) {
	sch := m.First("SCH")
	for _, g := range splitAt(m, "RGS") {
		for _, aig := range g.All("AIG") {
			slot := appointment.ScheduleInput{Event: event, Slot: lines(aig.Text(3)), Booking: cmp.Or(sch.Text(2), sch.Text(1))}
			if event == appointment.ScheduleSold && code(aig, 2) == "D" { // the slot that a rescheduled sale leaves
				slot.Event = appointment.ScheduleReturned
			}
			if event == appointment.ScheduleOpened {
				if slot.Offer, err = offerOf(m, g, aig); err != nil {
					return nil, err
				}
			}
			if refusal, refused := protocol.AsRefusal(slot.Check()); refused {
				return nil, faultOf(refusal)
			}
			out = append(out, slot)
		}
	}
	if len(out) == 0 {
		return nil, wrong(hl7.RequiredFieldMissing, "AIG", 3, "缺少号源编号 AIG-3")
	}
	slices.SortStableFunc(out, byStart)
	return out, nil
}

func byStart(a, b appointment.ScheduleInput) int { return a.Offer.Start.Compare(b.Offer.Start) }

func offerOf(m, g *hl7.Message, aig *hl7.Segment) (appointment.SlotOffer, error) {
	if len(m.All("AIG")) == 1 {
		g = m // a profile may have made its resources outside the group
	}
	o := appointment.SlotOffer{
		Schedule:   m.First("SCH").Text(5),
		Department: care.ID(lines(g.First("AIL").Text(3))),
		Doctor:     care.ID(lines(g.First("AIP").Text(3))),
	}
	if quantity := code(aig, 6); quantity != "" {
		n, err := strconv.Atoi(quantity)
		if o.Places = &n; err != nil {
			return o, wrong(hl7.DataType, "AIG", 6, "剩余号数 AIG-6 应为整数")
		}
	}
	switch o.Start, o.End = periodOf(m, g, aig); {
	case o.Start.IsZero() || o.End.IsZero():
		return o, wrong(hl7.RequiredFieldMissing, "SCH", 11, "缺少精确到分钟的起止时间：SCH-11、TQ1-7 和 TQ1-8，或 AIG-8 和 AIG-11")
	case !o.Department.Valid():
		return o, unknownDepartment()
	case !o.Doctor.Valid():
		return o, unknownDoctor()
	}
	return o, nil
}

func unknownDepartment() error {
	return wrong(hl7.TableValueNotFound, "AIL", 3, "AIL-3 不是县里由医院系统管号的科室，请核对科室设置和映射配置的 departments")
}

func unknownDoctor() error {
	return wrong(hl7.TableValueNotFound, "AIP", 3, "县里没有 AIP-3 这位医生，请核对映射配置的 doctors")
}

func knownResources(r protocol.Reader, o appointment.SlotOffer) error {
	dep, err := care.ReadOrNone(r, care.DepartmentKind, o.Department)
	if err != nil || !dep.Hospital {
		return cmp.Or(err, unknownDepartment())
	}
	if there, err := care.Exists(r, care.StaffKind.Ref(o.Doctor)); err != nil || !there {
		return cmp.Or(err, unknownDoctor())
	}
	return nil
}

// startOf is the time of the booking in a message.
func startOf(m *hl7.Message) time.Time {
	var current *hl7.Segment
	for _, aig := range m.All("AIG") {
		if code(aig, 2) != "D" {
			current = aig
		}
	}
	start, _ := periodOf(m, m, current)
	return start
}

// durationUnits are those of SCH-10 and AIG-12. The standard's default is seconds.
var durationUnits = map[string]time.Duration{
	"": time.Second, "S": time.Second, "M": time.Minute, "MIN": time.Minute, "MINUTES": time.Minute, "H": time.Hour, "HR": time.Hour,
}

// periodOf reads a resource's own time, or else the message's. What is missing or unreadable is zero.
func periodOf(m, group *hl7.Message, aig *hl7.Segment) (start, end time.Time) {
	minute := func(stamps ...string) time.Time {
		at, precision, err := hl7.ParseTime(cmp.Or(stamps...), care.Zone)
		if err != nil || precision < hl7.Minute {
			return time.Time{}
		}
		return at
	}
	duration := func(s *hl7.Segment, field int) time.Duration {
		n, _ := strconv.ParseUint(code(s, field), 10, 16)
		return time.Duration(n) * durationUnits[code(s, field+1)]
	}
	sch, tq1, ais := m.First("SCH"), m.First("TQ1"), group.First("AIS")
	start = minute(code(aig, 8), code(ais, 4), code(tq1, 7), sch.At(11, 1, 4, 1))
	if length := cmp.Or(duration(aig, 11), duration(ais, 7), duration(sch, 9)); length >= time.Minute {
		return start, start.Add(length)
	}
	return start, minute(code(tq1, 8), sch.At(11, 1, 5, 1))
}
