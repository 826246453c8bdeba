package hospital

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/codec/hl7"
)

const (
	pollDays       = 14
	maxPolledSlots = 5000 // of one department
)

// PollSchedule asks a hospital that cannot announce its slots for the open ones, as often as its profile says, until
// the context ends. It runs on the leader, on a connection of its own.
func PollSchedule(ctx context.Context, c Config) {
	h := New(c)
	for ctx.Err() == nil {
		minutes := 1
		var err error
		if p := h.line.receiver(profile.Bookings); p != nil && p.PollMinutes > 0 {
			minutes = p.PollMinutes
			if err = h.poll(ctx); err != nil && ctx.Err() == nil {
				h.Log.Warn("hospital's schedule is not up to date", "err", err)
			}
		}
		reportJob(ctx, "schedule", "查询医院排班失败，号源可能不是最新的", err)
		protocol.Pause(ctx, time.Duration(minutes)*time.Minute)
	}
}

func (h *Hospital) poll(ctx context.Context) error {
	defer h.Close()
	var departments []care.Found[care.Department]
	err := connect.View(ctx, h.Store, h.Engine, func(r protocol.Reader) (err error) {
		departments, err = care.All(r, care.DepartmentKind, care.AllDepartments)
		return err
	})
	for _, dep := range departments {
		if !dep.Value.Hospital || dep.Value.Closed {
			continue
		}
		if failed := h.pollDepartment(ctx, dep.Ref.ID, dep.Value.Name); failed != nil {
			err = errors.Join(err, fmt.Errorf("department %s: %w", dep.Ref.ID, failed))
		}
	}
	return err
}

func (h *Hospital) pollDepartment(ctx context.Context, id care.ID, name string) error {
	from := h.Now()
	until := from.AddDate(0, 0, pollDays)
	m := h.header("SQM", "S25", "SQM_S25", protocol.Rev{})
	qrd := h.query(m, application, "SOP", string(id))
	qrd.Set(7, hl7.Parts(fmt.Sprint(maxPolledSlots), "RD"))
	m.Add(qrd, segmentOf("ARQ", map[int]hl7.Field{
		1: qrd.Field(4), 11: hl7.Parts(localTime(from), localTime(until)), 15: hl7.Text(application), 19: hl7.Text(application),
	}), hl7.NewSegment("RGS", hl7.Text("1")), place(id, name))
	answer, err := h.line.call(ctx, m)
	if err != nil {
		return err
	}
	_, found, err := queryReply(answer)
	if err != nil {
		return err
	}
	if found && answer.First("SCH") == nil || answer.First("DSC") != nil || len(answer.All("AIG")) >= maxPolledSlots {
		return errors.New("the answer is incomplete or too long")
	}
	// One unusable slot does not hold up the others. What could be read is applied, and the first fault reported.
	var changes []appointment.ScheduleInput
	problem := connect.View(ctx, h.Store, h.Engine, func(r protocol.Reader) (err error) {
		listed, unread := listedSlots(r, answer)
		changes, err = appointment.ScheduleChanges(r, id, until, listed, unread == nil)
		return cmp.Or(err, unread)
	})
	slices.SortStableFunc(changes, byStart)
	for _, change := range changes {
		change.At = cmp.Or(firstTime(code(answer.First("MSH"), 7)), from)
		input, err := protocol.Encode(change)
		if err == nil {
			_, err = h.Engine.Do(ctx, care.Request{Actor: machine, Name: appointment.SyncSlot, Input: input})
		}
		if _, refused := protocol.AsRefusal(err); err != nil && !refused {
			return err
		}
		problem = cmp.Or(problem, err)
	}
	return problem
}

// listedSlots reads each SCH of an answer like an SIU^S24.
func listedSlots(r protocol.Reader, answer *hl7.Message) (out []appointment.ScheduleInput, first error) {
	for _, entry := range splitAt(answer, "SCH")[1:] {
		slots, err := slotEvents(entry, appointment.ScheduleOpened)
		first = cmp.Or(first, err)
		for _, slot := range slots {
			if err = knownResources(r, slot.Offer); err == nil {
				out = append(out, slot)
			}
			first = cmp.Or(first, err)
		}
	}
	return out, first
}
