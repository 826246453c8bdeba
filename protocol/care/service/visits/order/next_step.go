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
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

// stepsBy lists a person's requisitions that are ahead or done, each as describe gives it.
func stepsBy(describe func(protocol.Reader, []*servicerequest.ServiceRequest) (parts.CareStep, error)) parts.CareSteps {
	return func(r protocol.Reader, person care.ID, since time.Time) (out []parts.CareStep, err error) {
		all, err := care.All(r, servicerequest.RequestKind, servicerequest.RequestsByPerson.For(person).Since(since))
		if err != nil {
			return nil, err
		}
		orders, err := requisitions(r, all)
		for _, members := range orders {
			s := leading(members)
			if s.Is(servicerequest.Cancelled, servicerequest.Cancelling) || !s.Delivered() && dateOf(r.Now()) > dateOf(s.Start) {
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
func bookedStep(_ protocol.Reader, members []*servicerequest.ServiceRequest) (parts.CareStep, error) {
	s, tests := leading(members), ahead(members)
	step := parts.CareStep{
		ToDo:  care.ToDo{Label: "按时去做检查", Icon: "flask-conical", Path: requestPath(s), Due: s.Start},
		Stage: parts.StageImaging, Done: s.Delivered(), At: s.Start, About: servicerequest.RequestKind.Ref(s.ID), Org: s.Org,
	}
	step.Subject, step.Booked = care.Nameable(s.Name), true
	if len(tests) > 1 && step.Subject != "" {
		step.Count = len(tests)
	}
	if s.Category == servicerequest.Laboratory || s.Category == servicerequest.Checkup {
		step.Stage = parts.StageLaboratory
	}
	if s.Is(servicerequest.Requested, servicerequest.InReview, servicerequest.Unpaid) || s.Unconfirmed() || s.Held() {
		step.Label = "检查还没约好"
	}
	return step, nil
}

// nextStep is a requisition's ending: the doctor's instruction, what its status asks for, and the preparation.
func nextStep(r protocol.Reader, members []*servicerequest.ServiceRequest) (parts.CareStep, error) {
	step, err := bookedStep(r, members)
	if err != nil {
		return step, err
	}
	status, err := billedNotice(r, leading(members))
	if err != nil {
		return step, err
	}
	if awaitsPayment := status.Text == statusAdvice[servicerequest.Unpaid]; awaitsPayment {
		c, err := chargeOf(r, leading(members))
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
func instruction(members []*servicerequest.ServiceRequest) string {
	var texts []string
	add := func(text string) {
		if text != "" && !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	for _, m := range members {
		if !m.Cancellable() {
			continue
		}
		add(m.Advice)
		if approved := !m.Signed.IsZero() || slices.Contains(m.Concerns, servicerequest.ConcernPregnantSince); approved {
			add(m.Assessment)
		}
	}
	return strings.Join(texts, "；")
}

// billedNotice is notice, but asks for no money that is not owed.
func billedNotice(r protocol.Reader, s *servicerequest.ServiceRequest) (screen.Notice, error) {
	n := noticeOf(s)
	if s.Held() || !s.Is(servicerequest.Requested, servicerequest.InReview, servicerequest.Unpaid, servicerequest.Active) || s.Unconfirmed() {
		return n, nil
	}
	c, err := chargeOf(r, s)
	if err != nil {
		return n, err
	}
	if c.Total() == 0 {
		n.Text = cmp.Or(freeAdvice[s.Status], n.Text)
	}
	if s.Status != servicerequest.Unpaid {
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
