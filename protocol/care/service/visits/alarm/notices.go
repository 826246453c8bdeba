package alarm

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// noticeValidity bounds how late a provider that was unreachable still gets a message.
const noticeValidity = 30 * time.Minute

const crossingText = "联网后核对有紧急事项，尚无人认领。请尽快登录处理。"

// notify writes one round of a step. The station's doctors are told again with each round to the county's, unless they
// have just been.
func (e *escalation) notify(d *care.Deed, types care.TaskTypes, to step) error {
	var told []string
	repeatsToDoctors := !e.crossing && d.Now().Sub(e.Doctor.At) >= time.Minute
	if to == doctorStep || repeatsToDoctors {
		var err error
		told, err = e.doctorPhones(d)
		if err != nil {
			return err
		}
		if err := e.send(d, doctorStep, told); err != nil {
			return err
		}
		e.noDoctor = len(told) == 0
	}
	if to == doctorStep {
		return nil
	}
	phones, err := e.dutyPhones(d, types)
	if err != nil {
		return err
	}
	e.noDuty = false
	return e.send(d, dutyStep, slices.DeleteFunc(phones, func(phone string) bool { return slices.Contains(told, phone) }))
}

// doctorPhones lists the numbers of the station's doctors, and of the taker of an alarm that rings again.
func (e *escalation) doctorPhones(r protocol.Reader) ([]string, error) {
	doctors, err := villageDoctors(r, e.task)
	if err != nil {
		return nil, err
	}
	phones, err := phonesOf(r, doctors)
	if err != nil {
		return nil, err
	}
	phones = inTurn(phones, e.Doctor.Rounds)
	if e.task.TakenBy == "" {
		return phones, nil
	}
	taker, err := phonesOf(r, []care.ID{e.task.TakenBy})
	if err != nil {
		return nil, err
	}
	return append(slices.DeleteFunc(phones, func(phone string) bool { return slices.Contains(taker, phone) }), taker...), nil
}

// dutyPhones lists the numbers of the duty list. If it has none, or its last messages all failed, the county doctors who
// list the task stand in.
func (e *escalation) dutyPhones(r protocol.Reader, types care.TaskTypes) ([]string, error) {
	duty, err := phonesOf(r, e.settings.Duty)
	if err != nil {
		return nil, err
	}
	if len(duty) > 0 && !e.noDuty {
		return duty, nil
	}
	next := e.Escalation
	next.Duty.Rounds++
	county, err := care.CountyAddressees(r, types, e.task, next)
	if err != nil {
		return nil, err
	}
	others, err := phonesOf(r, slices.DeleteFunc(county, func(id care.ID) bool { return slices.Contains(e.settings.Duty, id) }))
	if err != nil {
		return nil, err
	}
	if len(others) == 0 {
		return duty, nil
	}
	return inTurn(others, e.Duty.Rounds), nil
}

// inTurn keeps a round to maxDuty numbers, so that it fits in one Change. Each round goes on where the last one ended.
func inTurn(phones []string, round int) []string {
	if len(phones) <= maxDuty {
		return phones
	}
	first := round * maxDuty % len(phones)
	return slices.Concat(phones[first:], phones[:first])[:maxDuty]
}

// send writes the notices of a round. They are about no resident, so no wish, consent or quota holds them back.
func (e *escalation) send(d *care.Deed, to step, phones []string) error {
	place, err := placeOf(d, e.task)
	if err != nil {
		return err
	}
	link := "县平台"
	if e.settings.Address != "" {
		link = e.settings.Address + Path
	}
	state := e.state(to)
	state.Rounds, state.At, state.Messages = state.Rounds+1, d.Now(), len(phones)
	e.changed = true
	minutes := int(d.Now().Sub(e.Since).Minutes())
	for n, phone := range phones {
		notice := care.Notice{
			About:  e.ref,
			Reason: e.noticeReason(to, n),
			Phone:  phone,
			Text:   fmt.Sprintf("%s有紧急呼叫，已等待 %d 分钟，还没有人接手。请马上打开 %s 接手。", place, minutes, link),
			Path:   Path,
			Stale:  d.Now().Add(noticeValidity),
		}
		if e.crossing { // a station's crossings share one message an hour, which leaves the provider's quota to alarms
			notice.About.ID = care.ID(fmt.Sprintf("crossing-%s-%d", e.task.Site, d.Now().Truncate(time.Hour).Unix()))
			notice.Reason, notice.Text, notice.Path = fmt.Sprintf("%s-%d", to, n), crossingText, "/conflict"
		}
		if err := care.NotifyNumber(d, notice); err != nil {
			return err
		}
	}
	return nil
}

func placeOf(r protocol.Reader, t care.Task) (string, error) {
	if t.Site == "" || t.Site == protocol.County {
		return "县中心", nil
	}
	return care.PlaceName(r, t.Site)
}

// villageDoctors lists who covers the task's stations today, locums included.
func villageDoctors(r protocol.Reader, t care.Task) ([]care.ID, error) {
	var all []care.ID
	for _, site := range t.Stations() {
		doctors, err := care.DoctorsCovering(r, site)
		if err != nil {
			return nil, err
		}
		all = append(all, doctors...)
	}
	return all, nil
}

// phonesOf lists the distinct numbers of those who can sign in and take an alarm.
func phonesOf(r protocol.Reader, staff []care.ID) ([]string, error) {
	var phones []string
	for _, id := range staff {
		member, err := care.ReadOrNone(r, care.StaffKind, id)
		if err != nil {
			return nil, err
		}
		c, err := care.ReadOrNone(r, contactKind, id)
		if err != nil {
			return nil, err
		}
		if c.Phone != "" && canAnswer(member) && !slices.Contains(phones, c.Phone) {
			phones = append(phones, c.Phone)
		}
	}
	return phones, nil
}

func canAnswer(s care.StaffMember) bool { return !s.Suspended && care.HasClinicianRole(s.Roles) }
