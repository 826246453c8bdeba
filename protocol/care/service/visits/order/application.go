package order

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/records/servicerequest"
)

// Application is the form behind the ServiceRequest of the same ID. Only the site that began it writes it, and not
// after submission, so the countersignature stays valid.
type Application struct {
	Person care.ID `json:"person"`
	servicerequest.Test
	More     []servicerequest.Test `json:"more,omitempty"` // ordered with it; on submission each gets a copy of the form
	Answers  []Answer              `json:"answers,omitempty"`
	Charted  []string              `json:"charted,omitempty"` // questions that the medication list answered, and nobody was asked
	Start    time.Time             `json:"start,omitzero"`    // set on submission
	Decision care.ID               `json:"decision,omitempty"`
	By       care.ID               `json:"by"`
	Site     protocol.Site         `json:"site"`
	At       time.Time             `json:"at"`
	Rest     protocol.Rest         `json:",unknown"`
}

var (
	ApplicationKind = care.Declare[Application](KindApplication, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	ApplicationsByPerson = ApplicationKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// Answer is a suitability question with its reply, which is empty until it is given.
type Answer struct {
	Question string `json:"question"`
	Reply    string `json:"reply,omitempty"`
}

// ByID names an application or its ServiceRequest.
type ByID struct {
	ID care.ID `json:"id"`
}

// StartInput is the input of order.start.
type StartInput struct {
	care.AboutPerson
	Offering care.ID `json:"offering"`
	Decision care.ID `json:"decision,omitempty"`
}

type startInput struct {
	StartInput
	More []care.ID `json:"more,omitempty"` // further offerings for the same visit, or all of them
}

// AnswerInput is the input of order.answer.
type AnswerInput struct {
	ByID
	Answer
}

// SubmitInput is the input of order.submit.
type SubmitInput struct {
	ByID
	Start time.Time `json:"start"`
}

type submitInput struct {
	SubmitInput
	Advice string `json:"advice,omitempty"` // see ServiceRequest.Advice; a resident's is ignored
}

// NumberPrefix begins every placer order number.
const NumberPrefix = "XY"

const maxApplicationsADay = 30

// asked reports whether a question was put to somebody, and not answered from the chart.
func (a *Application) asked(question string) bool { return !slices.Contains(a.Charted, question) }

func (a *Application) reply(question string) string {
	if i := slices.IndexFunc(a.Answers, func(q Answer) bool { return q.Question == question }); i >= 0 {
		return a.Answers[i].Reply
	}
	return ""
}

// unanswered is the index of the next question, or -1.
func (a *Application) unanswered() int {
	return slices.IndexFunc(a.Answers, func(q Answer) bool { return q.Reply == "" })
}

// put writes a person's record, which also reaches the station where they ordered.
func put[T any](d *care.Deed, c care.Collection[T], id, person care.ID, site protocol.Site, record *T) error {
	draft := protocol.Draft{Ref: c.Ref(id), Subject: person}
	if site != protocol.County {
		draft.Scopes = []protocol.Scope{protocol.SiteScope(site)}
	}
	_, err := care.Write(d, c, draft, record)
	return err
}

func admitted(d *care.Deed, offering, person care.ID) (*screening, error) {
	if err := mayOrder(d, d.Roster(), d.Actor, person); err != nil {
		return nil, err
	}
	o, err := offered(d, offering)
	if err != nil {
		return nil, err
	}
	s, err := screenFor(d, o, person, "")
	return s, cmp.Or(err, care.NeedItem(d, catalogueItem(o.Category)), care.NeedLiving(d, person), s.admit(d, d.Actor))
}

func (p Ports) start(d *care.Deed, in startInput) error {
	if !in.Person.Valid() {
		return notFound()
	}
	chosen, list := in.More, "/order"
	if in.Offering != "" {
		chosen = append([]care.ID{in.Offering}, in.More...)
	}
	if d.Actor.Role != care.Resident {
		list = personPath + string(in.Person)
	}
	if len(chosen) == 0 {
		return protocol.Refuse("not-offered", "请先勾选检查项目")
	}
	if len(chosen) > maxTests {
		return protocol.Refuse("too-many", "一次最多选 %d 项", maxTests).Offer(list)
	}
	var tests []servicerequest.Test
	known := map[string]string{} // the questions that apply, each with the chart's reply or none
	for _, id := range chosen {
		s, err := admitted(d, id, in.Person)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(tests, func(t servicerequest.Test) bool { return t.Code == s.Code || !t.SharesSlot(&s.Test) }) {
			return protocol.Refuse("not-together", "这几项不能一起约，请分开申请").Offer(list)
		}
		tests = append(tests, s.Test)
		for _, q := range s.questions {
			known[q] = ""
			if s.chartAffirms(q) {
				known[q] = "yes"
			}
		}
	}
	if in.Decision != "" {
		if err := p.MayFollow(d, d.Actor, in.Decision, in.Person); err != nil {
			return err
		}
	}
	n, err := care.Tally(d, ApplicationsByPerson.For(in.Person).Since(d.Now().Add(-day)))
	if err != nil {
		return err
	} else if n >= maxApplicationsADay {
		return protocol.Refuse("too-many", "今天申请的次数太多了，请明天再试")
	}
	a := &Application{
		Person: in.Person, Test: tests[0], More: tests[1:], Decision: in.Decision, By: d.Actor.ID, Site: d.Site(), At: d.Now(),
	}
	for _, q := range questions {
		if reply, applies := known[q.Code]; applies {
			a.Answers = append(a.Answers, Answer{Question: q.Code, Reply: reply})
		}
		if known[q.Code] != "" {
			a.Charted = append(a.Charted, q.Code)
		}
	}
	return put(d, ApplicationKind, d.NewID(), a.Person, a.Site, a)
}

func notFound() error { return protocol.Refuse("no-order", "没有找到这张申请单").Offer("/") }

func application(r protocol.Reader, id care.ID) (*Application, error) {
	a, err := care.ReadOrNone(r, ApplicationKind, id)
	if err == nil && a.Person == "" {
		err = notFound()
	}
	return &a, err
}

// editable reports whether who may go on with the form here. Answers and price hold for a day.
func (a *Application) editable(r protocol.Reader, who care.Actor) bool {
	return a.Start.IsZero() && a.Site == r.Site() && a.By == who.ID && r.Now().Sub(a.At) < day
}

func draft(d *care.Deed, id care.ID) (*Application, error) {
	a, err := application(d, id)
	if err == nil {
		err = care.NeedConsent(d, d.Actor, a.Person, care.ConsentHealth)
	}
	if err == nil && !a.editable(d, d.Actor) {
		err = protocol.Refuse("not-editable", "这张申请单已经提交或过期，不能再改").Offer(sheetPath + string(id))
	}
	return a, err
}

type answerInput struct {
	AnswerInput
	Denied []string `json:"denied,omitempty"` // further questions of the screen; an earlier reply to one stays
}

func answer(d *care.Deed, in answerInput) error {
	a, err := draft(d, in.ID)
	if err := cmp.Or(err, needCode("reply", replies, in.Reply)); err != nil {
		return err
	}
	i := slices.IndexFunc(a.Answers, func(q Answer) bool { return q.Question == in.Question })
	if i < 0 {
		return protocol.Refuse("bad-choice", "请从列出的选项里选择")
	}
	if len(in.Denied) > 0 && a.Answers[i].Reply != "" { // 都没有 on a stale page
		in.Answer = a.Answers[i]
	} else {
		a.Charted = slices.DeleteFunc(a.Charted, func(q string) bool { return q == in.Question })
	}
	for n, q := range a.Answers {
		if q.Reply == "" && slices.Contains(in.Denied, q.Question) {
			a.Answers[n].Reply = "no"
		}
	}
	if a.Answers[i] = in.Answer; in.Question != askEmergency || in.Reply != "yes" {
		return put(d, ApplicationKind, in.ID, a.Person, a.Site, a)
	}
	s, err := a.freeze(d, in.ID, d.Now())
	s.Status, s.Cause, s.Due = servicerequest.Cancelled, causeEmergency, time.Time{}
	if err := cmp.Or(err, writeRequest(d, s)); err != nil {
		return err
	}
	return taskOf(s, taskEmergency).RaiseAlarm(d, taskIDOf(s, taskEmergency), "", "")
}

// freeze closes the form and returns its ServiceRequest, not yet written.
func (a *Application) freeze(d *care.Deed, id care.ID, start time.Time) (*servicerequest.ServiceRequest, error) {
	a.Start = start
	return &servicerequest.ServiceRequest{
		ID: id, Person: a.Person, Number: string(billing.PaymentNumber(d, NumberPrefix, id)), Test: a.Test, Start: start,
		By: a.By, Site: a.Site, At: d.Now(), Decision: a.Decision, Status: servicerequest.Requested, Changed: d.Now(), Due: d.Now(),
	}, put(d, ApplicationKind, id, a.Person, a.Site, a)
}

func (p Ports) submit(d *care.Deed, in submitInput) error {
	a, err := draft(d, in.ID)
	if err != nil {
		return err
	}
	advice, err := a.acceptAdvice(d.Actor, in.Advice)
	if err != nil {
		return err
	}
	ids := []care.ID{in.ID}
	for i, t := range a.tests() {
		if _, err := admitted(d, offeringIDOf(&t), a.Person); err != nil {
			return err
		}
		if i > 0 {
			ids = append(ids, d.NewID())
		}
	}
	free, err := freeSlots(d, &a.Test)
	switch {
	case err != nil:
		return err
	case a.unanswered() >= 0:
		return protocol.Refuse("unanswered", "请先回答完问题").Offer(sheetPath + string(in.ID))
	case !slices.ContainsFunc(free, in.Start.Equal):
		return protocol.Refuse("slot-taken", causeAdvice[causeNoSlot]).Offer(sheetPath + string(in.ID))
	}
	for i, t := range a.tests() {
		form := *a
		if i > 0 {
			form.Test, form.More = t, nil
		}
		s, err := form.freeze(d, ids[i], in.Start)
		if err != nil {
			return err
		}
		if s.Advice = advice; d.Actor.Role == care.CountyDoctor {
			s.Requester = d.Actor.ID
		}
		if len(ids) > 1 {
			s.Requisition, s.Share, s.Fen = ids, s.Fen, 0
		}
		if err := writeRequest(d, s); err != nil {
			return err
		}
	}
	if a.Decision != "" {
		if err := p.Link(d, a.Decision, sheetPath+string(in.ID)); err != nil {
			return err
		}
	}
	if d.Site() != protocol.County {
		return nil
	}
	return each(d, ids, func(s *servicerequest.ServiceRequest) error {
		return updateRequest(d, s, func() error { return placeRequest(d, s, a) })
	})
}

// Withdrawal asks the county to cancel the ServiceRequest of the same ID.
type Withdrawal struct {
	Person care.ID       `json:"person"`
	By     care.ID       `json:"by,omitempty"`
	Rest   protocol.Rest `json:",unknown"`
}

var WithdrawalKind = care.Declare[Withdrawal](KindWithdrawal, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Decider: care.Supervisor})

func withdrawn(r protocol.Reader, id care.ID) (bool, error) {
	return care.Exists(r, WithdrawalKind.Ref(id))
}

type cancelInput struct {
	ByID
	Also []care.ID `json:"also,omitempty"` // further tests of the requisition
}

func withdraw(d *care.Deed, in cancelInput) error {
	return each(d, append(in.Also, in.ID), func(s *servicerequest.ServiceRequest) error { return withdrawRequest(d, s) })
}

// withdrawRequest needs no consent: somebody who has revoked it must still get their money back.
func withdrawRequest(d *care.Deed, s *servicerequest.ServiceRequest) error {
	switch err := d.Own(s.Person); {
	case err != nil:
		return err
	case !mayWithdraw(s, d.Actor):
		return protocol.Refuse("not-requester", "只能取消自己开的检查单").Offer(requestPath(s))
	case s.Delivered():
		return protocol.Refuse("already-sampled", noRefund).Offer(requestPath(s))
	case !s.Cancellable():
		return nil
	}
	return put(d, WithdrawalKind, s.ID, s.Person, d.Site(), &Withdrawal{Person: s.Person, By: d.Actor.ID})
}
