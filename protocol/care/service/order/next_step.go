package order

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// stepsBy lists a person's requisitions that are ahead or done, each as describe gives it.
func stepsBy(describe func(protocol.Reader, []*ServiceRequest) (parts.CareStep, error)) parts.CareSteps {
	return func(r protocol.Reader, person care.ID, since time.Time) (out []parts.CareStep, err error) {
		all, err := care.All[ServiceRequest](r, personSince(KindRequest, person, since))
		if err != nil {
			return nil, err
		}
		orders, err := requisitions(r, all)
		for _, members := range orders {
			s := leading(members)
			if s.is(Cancelled, Cancelling) || !s.delivered() && dateOf(r.Now()) > dateOf(s.Start) {
				continue
			}
			step, err := describe(r, members)
			if err != nil {
				return nil, err
			}
			out = append(out, step)
		}
		return out, err
	}
}

// bookedStep says what, where and when. It reads no payment, so that any booking page can look for clashes.
func bookedStep(_ protocol.Reader, members []*ServiceRequest) (parts.CareStep, error) {
	s, tests := leading(members), ahead(members)
	step := parts.CareStep{
		ToDo:  care.ToDo{Label: "按时去做检查", Icon: "flask-conical", Path: s.path(), Due: s.Start},
		Stage: parts.StageImaging, Done: s.delivered(), At: s.Start, About: Ref(s.ID), Org: s.Org,
	}
	step.Subject, step.Booked = care.Nameable(s.Name), true
	if len(tests) > 1 && step.Subject != "" {
		step.Count = len(tests)
	}
	if s.Category == Laboratory || s.Category == Checkup {
		step.Stage = parts.StageLaboratory
	}
	if s.is(Requested, InReview, Unpaid) || s.unconfirmed() || s.held() {
		step.Label = "检查还没约好"
	}
	return step, nil
}

// nextStep is a requisition's ending: the doctor's instruction, what its status asks for, and the preparation.
func nextStep(r protocol.Reader, members []*ServiceRequest) (parts.CareStep, error) {
	step, err := bookedStep(r, members)
	if err != nil {
		return step, err
	}
	status, err := leading(members).billedNotice(r)
	if err != nil {
		return step, err
	}
	if awaitsPayment := status.Text == statusAdvice[Unpaid]; awaitsPayment {
		c, err := leading(members).charge(r)
		if err != nil {
			return step, err
		}
		invoice, err := billing.ReadInvoice(r, c)
		if err != nil {
			return step, err
		}
		// This step asks for the fee, so it names no record for which parts.StepsOf would ask again.
		step.Label, step.Fen, step.About = "缴费后再去做检查", invoice.Due, protocol.Ref{}
	}
	step.Instruction = instruction(members)
	step.Note = status.Text + "\n" + step.Answered(preparation(ahead(members)))
	return step, nil
}

// instruction joins what doctors wrote on ordering or approving the tests that are ahead. An unsigned draft is left out.
func instruction(members []*ServiceRequest) string {
	var texts []string
	add := func(text string) {
		if text != "" && !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	for _, m := range members {
		if !m.cancellable() {
			continue
		}
		add(m.Advice)
		if approved := !m.Signed.IsZero() || slices.Contains(m.Concerns, concernPregnantSince); approved {
			add(m.Assessment)
		}
	}
	return strings.Join(texts, "；")
}

// billedNotice is notice, but asks for no money that is not owed.
func (s *ServiceRequest) billedNotice(r protocol.Reader) (screen.Notice, error) {
	n := s.notice()
	if s.held() || !s.is(Requested, InReview, Unpaid, Active) || s.unconfirmed() {
		return n, nil
	}
	c, err := s.charge(r)
	if err != nil {
		return n, err
	}
	if c.Total() == 0 {
		n.Text = cmp.Or(freeAdvice[s.Status], n.Text)
	}
	if s.Status != Unpaid {
		return n, nil
	}
	invoice, err := billing.ReadInvoice(r, c)
	if err != nil {
		return n, err
	}
	if invoice.State() == billing.OrderPaid { // the county has not heard of it yet
		n = screen.Notice{Kind: screen.Calm, Title: "等医院接收", Text: awaitHospital}
	}
	return n, nil
}
