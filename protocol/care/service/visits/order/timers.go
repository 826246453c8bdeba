package order

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
)

// topic is a reason for a task about an order. Each opens once.
type topic struct {
	name  care.ID
	role  care.Role
	words string
}

var (
	taskEmergency   = topic{"emergency", care.Doctor, "居民申请检查时说有急症表现，请马上联系"}
	taskReview      = topic{"review", care.CountyDoctor, "有检查申请须先审核，居民在等答复"}
	taskHold        = topic{"hold", care.CountyDoctor, "居民申请检查后登记了妊娠，请在检查前重新核实"}
	taskUnreviewed  = topic{"unreviewed", care.CountyDoctor, "检查申请到期未审核，已取消，请联系居民"}
	taskUnsigned    = topic{"unsigned", care.Supervisor, "检查申请超过一天未审签，请督促责任医师"}
	taskUnconfirmed = topic{"unconfirmed", care.CountyDoctor, "医院系统未确认接收检查申请，请核实"}
	taskCancelling  = topic{"cancelling", care.CountyDoctor, "检查申请等待取消，请核实是否已采样"}
	taskMissed      = topic{"missed", care.CountyDoctor, "预约时间已过，没有采样记录，请核实"}
	taskNoResult    = topic{"no-result", care.CountyDoctor, "采样七天仍无正式报告，请核实"}
	taskRefused     = topic{"refused", care.CountyDoctor, "医院系统拒绝或取消了检查申请，请联系居民"}
	taskUnexpected  = topic{"unexpected", care.CountyDoctor, "医院发来的执行状态或报告与申请单状态不符，请核实"}

	// Of an order that a doctor placed.
	taskOverdue   = topic{"overdue", care.Doctor, "所开检查采样七天仍无正式报告，请联系医院"}
	taskColleague = topic{"colleague", care.CountyDoctor, "责任医师自己开的检查单，请本院其他医生审签"}
	taskResult    = topic{"result", care.CountyDoctor, "所开检查的报告已出或有更新，请查看"}
	taskCritical  = topic{"result", care.CountyDoctor, "所开检查的报告带危急值，请马上查看"}
	taskDropped   = topic{"dropped", care.CountyDoctor, "所开的检查已取消，请决定是否重开"}
)

const hospitalTimeout = time.Hour

func taskIDOf(s *servicerequest.ServiceRequest, t topic) care.ID {
	return "order-" + t.name + "-" + s.ID
}

func taskOf(s *servicerequest.ServiceRequest, t topic) care.Task {
	task := care.Task{
		Reason: "order",
		For:    t.role,
		About:  servicerequest.RequestKind.Ref(s.ID),
		Person: s.Person,
		Words:  t.words,
		Path:   requestPath(s),
	}
	task.Subject = s.Name
	if t.role == care.CountyDoctor {
		task.Department, task.Organisation = s.Department, s.Org
	}
	if t == taskReview || t == taskColleague {
		task.Except = s.Requester
	}
	switch t {
	case taskMissed, taskNoResult:
		task.Staff = s.Requester
	case taskReview, taskColleague, taskHold:
		if s.By == s.Doctor { // they may be the department's only doctor
			task.Department = ""
		}
	}
	return task
}

func openTask(d *care.Deed, s *servicerequest.ServiceRequest, t topic) error {
	if t == taskOverdue {
		return askStationDoctor(d, s, t)
	}
	return taskOf(s, t).Open(d, taskIDOf(s, t))
}

// raiseUnexpected opens a further task once the earlier ones are closed, since those were about other events.
func raiseUnexpected(d *care.Deed, s *servicerequest.ServiceRequest) error {
	for t, n := taskUnexpected, 2; ; n++ {
		earlier, err := care.ReadOrNone(d, care.TaskKind, taskIDOf(s, t))
		if err != nil {
			return err
		} else if earlier.State != "done" {
			return openTask(d, s, t)
		}
		t.name = taskUnexpected.name + care.ID(strconv.Itoa(n))
	}
}

// timer keeps a task open from a time on, for as long as it applies.
type timer struct {
	topic   topic
	applies bool
	from    time.Time
}

func timersOf(s *servicerequest.ServiceRequest, now time.Time) []timer {
	answerBy := s.Changed
	if s.Interfaced {
		answerBy = answerBy.Add(hospitalTimeout)
	}
	return []timer{
		{taskReview, s.Status == servicerequest.InReview, s.Changed},
		{taskColleague, s.Unsigned && s.By == s.Doctor && s.Status != servicerequest.InReview, s.At},
		{taskHold, s.Held(), now},
		{taskUnsigned, s.Unsigned, s.At.Add(day)},
		{taskUnconfirmed, s.Unconfirmed(), answerBy},
		{taskCancelling, s.Status == servicerequest.Cancelling, answerBy},
		{taskMissed, s.Status == servicerequest.Active, s.Start.Add(day)},
		{taskNoResult, s.Status == servicerequest.Collected, s.Collected.Add(7 * day)},
		{taskOverdue, s.Status == servicerequest.Collected && s.Requester == "" && s.By != s.Person, s.Collected.Add(7 * day)},
	}
}

// runTimers opens the tasks that are due, sends the guide, and sets Due.
func runTimers(d *care.Deed, s *servicerequest.ServiceRequest) (err error) {
	s.Due = time.Time{}
	reached := func(at time.Time) bool {
		if at.After(d.Now()) && (s.Due.IsZero() || at.Before(s.Due)) {
			s.Due = at
		}
		return !at.After(d.Now())
	}
	if s.Status == servicerequest.Requested {
		s.Due = s.At
	} else if s.Is(servicerequest.InReview, servicerequest.Unpaid) {
		s.Due = s.Start
	}
	for _, w := range timersOf(s, d.Now()) {
		if w.applies && reached(w.from) {
			err = cmp.Or(err, openTask(d, s, w.topic))
		}
	}
	year, month, date := s.Start.In(care.Zone).Date()
	eve := time.Date(year, month, date-1, 10, 0, 0, 0, care.Zone)
	if s.Status == servicerequest.Active && !s.Unconfirmed() && !s.Held() && d.Now().Before(s.Start) && reached(eve) {
		may, readErr := care.MayRemind(d, s.Person)
		if readErr != nil {
			return readErr
		}
		if !may {
			reached(d.Now().Add(guideRetry))
			return err
		}
		err = cmp.Or(err, sendGuide(d, s))
	}
	return err
}

const (
	reasonGuide = "guide"
	guideRetry  = time.Hour // while reminders are paused
)

func sendGuide(d *care.Deed, s *servicerequest.ServiceRequest) error {
	text := "您预约的检查快到了。请带身份证，提前在自助机或手机上看注意事项。"
	if s.Category == servicerequest.Checkup {
		text = "体检指南：前一天清淡饮食、不喝酒，要求空腹的晚10点后不进食；带身份证，穿宽松衣服，不戴首饰。详情请在自助机或手机上查看。"
	}
	return tellPatient(d, s, reasonGuide, text)
}

func tellPatient(d *care.Deed, s *servicerequest.ServiceRequest, reason, text string) error {
	n := care.Notice{
		Person:   s.Person,
		About:    servicerequest.RequestKind.Ref(s.Ids()[0]),
		Reason:   reason,
		Text:     text,
		Path:     requestPath(s),
		Reminder: reason == reasonGuide,
	}
	if s.Cancellable() {
		n.Stale = s.Start
	}
	return care.Notify(d, n)
}

func tellPayable(d *care.Deed, s *servicerequest.ServiceRequest) error {
	v, err := invoiceOf(d, s)
	if err != nil {
		return err
	}
	return tellPatient(d, s, "payable", fmt.Sprintf("您的检查申请已留好时间，还要缴 %s 元，请在自助机或手机上缴费。", v.Due.Yuan()))
}

// notifyPatient sends each status's notice once for a requisition, when all its tests have reached that status.
func notifyPatient(d *care.Deed, s *servicerequest.ServiceRequest) error {
	members, err := membersOf(d, s)
	if err != nil {
		return err
	}
	dropped := s.Status == servicerequest.Cancelled || s.Cause == causeDeclined
	endsAll := slices.Contains([]string{causeNoSlot, causeExpired, causeEnded}, s.Cause)
	switch rest := leading(members); {
	case dropped && !endsAll && !rest.Is(servicerequest.Cancelling, servicerequest.Cancelled):
		return tellPatient(d, s, "dropped-"+string(s.ID), droppedAdvice)
	case s.Held():
		return tellPatient(d, s, "held", heldAdvice)
	case s.Status == servicerequest.Cancelling && s.Cause == causeDeclined: // the hospital may not answer before the slot
		return tellPatient(d, s, "declined", "医生没有同意您约的检查，请不要去做。原因请在自助机或手机上查看。")
	case s.Status == servicerequest.Cancelled:
		return tellPatient(d, s, "order-cancelled", "您的检查申请已取消，已缴的费用会退回。原因请在自助机或手机上查看。")
	case rest.Status == servicerequest.Unpaid:
		return tellPayable(d, s)
	case rest.Status == servicerequest.Active && !rest.Unconfirmed() && !rest.Held():
		return tellPatient(d, s, "ordered", "您的检查已约好，请在自助机或手机上查看时间和注意事项。")
	}
	return nil
}
