package order

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

// NoteInput is a doctor's words about an order.
type NoteInput struct {
	ByID
	Text string `json:"text"`
}

// Check implements care.Checked.
func (in NoteInput) Check() error { return needText("text", in.Text, maxText) }

// managed loads an order of the hospital where who works.
func managed(r protocol.Reader, who care.Actor, id care.ID) (*servicerequest.ServiceRequest, error) {
	s, err := load(r, id)
	if err != nil {
		return s, err
	}
	return s, needStaffOf(r, who, s.Org)
}

func (a *Application) answerLines() (out []care.Line) {
	for _, q := range a.Answers {
		reply := care.WordOf(replies, q.Reply)
		if !a.asked(q.Question) {
			reply = "未询问；档案里在用这类药"
		}
		if q.Reply != "" {
			out = append(out, care.Line{Label: care.WordOf(questions, q.Question), Value: reply})
		}
	}
	return out
}

func signedLines(v protocol.Value) ([]care.Line, error) {
	var a Application
	err := protocol.Decode(v, &a)
	var out []care.Line
	for _, t := range a.tests() {
		out = append(out,
			care.Line{Label: "检查项目", Value: t.Name}, care.Line{Label: "预约时间", Value: screen.Stamp(a.Start)},
			care.Line{Label: "金额（元）", Value: t.Fen.Yuan()}, care.Line{Label: "注意事项", Value: t.Preparation})
	}
	for _, item := range a.Items {
		out = append(out, care.Line{Label: "包含项目", Value: item})
	}
	for _, line := range a.answerLines() {
		line.Value, _, _ = strings.Cut(line.Value, "||") // signed values are not translated, so they need no context
		out = append(out, line)
	}
	return out, err
}

func wrongStatus() error {
	return protocol.Refuse("order-status", "申请单状态已变化，请刷新后再处理")
}

// signable lists the unsigned tests of a requisition. It admits any qualified doctor of the hospital but its author,
// so that a colleague can stand in for the responsible one.
func signable(r protocol.Reader, who care.Actor, id care.ID) (ids []care.ID, err error) {
	s, err := managed(r, who, id)
	if err != nil {
		return nil, err
	}
	if err := needSecondDoctor(s, who); err != nil {
		return nil, err
	}
	err = each(r, s.Ids(), func(m *servicerequest.ServiceRequest) error {
		if m.Unsigned {
			ids = append(ids, m.ID)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	if len(ids) == 0 || r.Site() != protocol.County {
		return nil, wrongStatus()
	}
	return ids, care.Qualified(r, who.ID, s.Org, r.Now())
}

func maySign(r protocol.Reader, who care.Actor, head *protocol.Head) error {
	ids, err := signable(r, who, head.Ref.ID)
	if err != nil {
		return err
	}
	return each(r, ids, func(s *servicerequest.ServiceRequest) error {
		switch {
		case s.Ids()[0] != head.Ref.ID: // only the first form lists every test
			return wrongStatus()
		case s.NeedsAssessment():
			return protocol.Refuse("not-assessed", "请先核实适用性提示，写明意见后再签名").Offer(requestPath(s))
		}
		return nil
	})
}

func countersign(d *care.Deed, head *protocol.Head) error {
	ids, err := signable(d, d.Actor, head.Ref.ID)
	if err != nil {
		return err
	}
	return each(d, ids, func(s *servicerequest.ServiceRequest) error {
		return updateRequest(d, s, func() error {
			if s.Unsigned, s.Signer, s.Signed = false, d.Actor.ID, d.Now(); s.Status == servicerequest.InReview {
				s.Status = servicerequest.Unpaid
			}
			return nil
		})
	})
}

func assess(d *care.Deed, in NoteInput) error {
	if s, err := managed(d, d.Actor, in.ID); err == nil && s.Held() {
		return resumeRequest(d, s, in.Text)
	}
	ids, err := signable(d, d.Actor, in.ID)
	if err != nil {
		return err
	}
	return each(d, ids, func(s *servicerequest.ServiceRequest) error {
		return updateRequest(d, s, func() error { s.Assessment = in.Text; return nil })
	})
}

func decline(d *care.Deed, in NoteInput) error {
	s, err := managed(d, d.Actor, in.ID)
	if err != nil {
		return err
	} else if !s.Cancellable() {
		return wrongStatus()
	}
	return updateRequest(d, s, func() error { s.Reason = in.Text; return cancelRequest(d, s, causeDeclined) })
}

// manualEvents lists what staff may record in place of the hospital's system.
func manualEvents(s *servicerequest.ServiceRequest) (out []care.Coded) {
	if s.Unconfirmed() {
		out = coded(string(EventAccepted), "登记医院已接收")
	} else if s.Status == servicerequest.Cancelling {
		out = coded(string(EventCancelled), "确认未采样，取消并退费")
	}
	if s.Is(servicerequest.Active, servicerequest.Cancelling) {
		out = append(out, coded(string(EventCollected), "登记已采样或已检查")...)
	}
	return out
}

func recordEvent(d *care.Deed, in EventInput) error {
	s, err := managed(d, d.Actor, in.ID)
	if err != nil {
		return err
	} else if care.CodedLabel(manualEvents(s), string(in.Event)) == "" {
		return wrongStatus()
	}
	return updateRequest(d, s, func() error { return applyEvent(d, s, in.Event) })
}

// followUps lists the open tasks that who closes with a note. The others close when the order moves on.
func followUps(r protocol.Reader, s *servicerequest.ServiceRequest, who care.Actor) ([]care.Found[care.Task], error) {
	all, err := care.All(r, care.TaskKind, care.TasksByAbout.For(s.ID))
	byRule := []care.ID{taskIDOf(s, taskReview), taskIDOf(s, taskColleague), taskIDOf(s, taskHold), taskIDOf(s, taskCancelling)}
	return slices.DeleteFunc(all, func(f care.Found[care.Task]) bool {
		t := &f.Value
		automatic := slices.Contains(byRule, f.Ref.ID)
		return automatic || t.Reason != "order" || t.State != "open" || t.For != who.Role && !t.Now
	}), err
}
