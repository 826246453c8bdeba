package order

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

type sheetInput struct {
	ByID
	Day    string `json:"day,omitempty"`
	Slot   int64  `json:"slot,omitzero"` // Unix time
	Page   int    `json:"page,omitzero"`
	Cancel bool   `json:"cancel,omitzero"`
}

// Sheet is the page of an order: the next step of its form, and after submission its progress.
type Sheet struct {
	shownReports []care.ID // the rows of Results

	Question    string
	Asked       int  // questions before it
	Questions   int  // in all
	Emergency   bool // an answer raised an alarm
	Confirming  bool // the last step of the form
	Picture     string
	Clashes     []parts.Pending
	SMS         *care.SMSOffer // while the resident waits for a doctor or the hospital
	Replies     screen.Tiles
	Slots       *SlotChoice
	Notice      *screen.Notice
	Reason      string
	Pay         *billing.PayPrompt
	Facts       screen.Summary
	Preparation string
	Buttons     []screen.Button
	Parts       []screen.Button // each cancels one test of several
	Review      screen.Summary  // for staff
	Results     screen.Table    // for clinicians: the reports of a requisition
	Answers     []care.Line
	Forms       []Form
	Open        []OpenQuestion // a resident gets them on one screen
	Instruction string         // the doctor's
	back        string
	start       time.Time
	change      map[string]string // the target of 改, by the key of a fact
	staff       bool
	insured     bool // a settlement stands
}

// Frame leads one step back.
func (p Sheet) Frame(f *screen.Chrome) { f.Back = p.back }

// Notes are the paragraphs of the preparation.
func (p Sheet) Notes() []string { return splitAt(p.Preparation, "\n") }

// PageTitle says what a step of the form asks. It is empty after submission.
func (p Sheet) PageTitle() string {
	switch {
	case p.staff && (p.Question != "" || p.Confirming || p.Slots != nil):
		return "开检查单"
	case p.Question != "":
		return "先问您几句"
	case p.Confirming:
		return "最后一步：请核对"
	case p.Slots == nil:
		return ""
	case p.Slots.Day == "":
		return "哪天去？"
	}
	return "几点去？"
}

func (ports Ports) sheet(l *care.Look, in sheetInput) (p Sheet, err error) {
	a, err := application(l, in.ID)
	if err != nil {
		return p, err
	}
	if p.back, err = "/order/mine", l.Own(a.Person); l.Actor.Role != care.Resident {
		p.back, err = personPath+string(a.Person), l.NeedConsent(a.Person, care.ConsentHealth)
	}
	if err != nil {
		return p, err
	}
	if !l.MayOpen(p.back) {
		p.back = "/"
	}
	p.Picture, p.staff = a.Category.Picture(), l.Actor.Role != care.Resident
	if l.Saw(a.Person, 1); a.Start.IsZero() {
		err = p.fillForm(l, a, in)
		return p, err
	}
	s, err := load(l, in.ID)
	if err != nil {
		return p, err
	}
	if err := showWithdrawal(l, s); err != nil {
		return p, err
	}
	members, err := membersOf(l, s)
	if err != nil {
		return p, err
	}
	if l.Actor.Role == care.Resident { // staff act on one test, and residents see the whole order
		s = leading(members)
	}
	err = p.fillProgress(l, s, members)
	for _, m := range members {
		if m == s || !p.staff {
			err = cmp.Or(err, ports.linkReports(l, &p, m))
		}
	}
	if mayWithdraw(s, l.Actor) {
		p.offerActions(l, s, members, a, in.Cancel)
	}
	if l.Actor.Role != care.Resident {
		err = cmp.Or(err, ports.fillReview(l, &p, s, members, a), p.returnToConsultation(l, s))
	}
	return p, err
}

// restart has no button for a viewer who may not order.
func (a *Application) restart(l *care.Look) []screen.Button {
	if !slices.Contains(requesters, l.Actor.Role) || mayOrder(l, l.Roster(), l.Actor, a.Person) != nil {
		return nil
	}
	var decision care.ID
	if l.Actor.ID == a.By {
		decision = a.Decision
	}
	return []screen.Button{startButton("重新申请", a.Person, decision, a.tests()...)}
}

func (p *Sheet) fillForm(l *care.Look, a *Application, in sheetInput) error {
	id, path := string(in.ID), sheetPath+string(in.ID)
	if l.Actor.Role == care.Resident {
		p.back = a.Category.Home()
	}
	if !a.editable(l, l.Actor) {
		p.Notice = &screen.Notice{Kind: screen.Info, Title: "这张申请单没有提交"}
		p.Buttons = a.restart(l)
		return nil
	}
	if i := a.unanswered(); i >= 0 {
		p.Question, p.Asked, p.Questions = care.WordOf(questions, a.Answers[i].Question), i, len(a.Answers)
		if !p.staff {
			p.askTogether(a, id)
			return nil
		}
		for _, r := range replies {
			b := post(r.Label, "answer", path, "id", id, "question", a.Answers[i].Question, "reply", r.Code)
			p.Replies.Items = append(p.Replies.Items, screen.Tile{Label: b.Label, Action: b.Action, Fields: b.Fields})
		}
		return nil
	}
	needsReview := func(q Answer) bool { return q.Reply != "no" && !(p.staff && a.advisable(q)) }
	if a.reply(askEmergency) != "no" {
		p.Notice = &screen.Notice{Kind: screen.Warn, Text: "现在不舒服就不要等检查，请马上找村医或打 120。"}
	} else if slices.ContainsFunc(a.Answers, needsReview) {
		p.Notice = &screen.Notice{Kind: screen.Info, Text: "提交后，医生会先看您能不能做这项检查。"}
	}
	if p.staff && p.Notice != nil {
		p.Notice.Text = "问卷有阳性或不确定的回答，须经审签医师核实。有急症表现的请立即处置，不要等待检查。"
	}
	free, err := freeSlots(l, &a.Test)
	if err != nil {
		return err
	}
	start := time.Unix(in.Slot, 0).In(care.Zone)
	if !slices.ContainsFunc(free, start.Equal) {
		if p.Slots, err = a.slotChoice(l, free, in); err != nil {
			return err
		}
		choosing := in.Day != "" || in.Page > 0 || in.Slot != 0
		if choosing {
			p.back = path
		}
		if start = p.Slots.Soonest; choosing || p.staff || start.IsZero() {
			return nil
		}
	} else {
		p.back = path + "?page=1"
	}
	return p.confirm(l, a, in.ID, start)
}

func (p *Sheet) fillProgress(l *care.Look, s *servicerequest.ServiceRequest, members []*servicerequest.ServiceRequest) (err error) {
	notice, err := billedNotice(l, s)
	if err != nil {
		return err
	}
	if p.Notice, p.Reason = &notice, s.Reason; s.Cause == causeEmergency {
		p.Emergency = true
		return nil
	}
	if s.Status == servicerequest.InReview || s.Held() || s.Unconfirmed() {
		if p.SMS, err = l.PromiseSMS(requestPath(s)); err != nil {
			return err
		}
	}
	p.start, p.Instruction = s.Start, instruction(members)
	p.Preparation = care.ToDo{Instruction: p.Instruction}.Answered(preparation(ahead(members)))
	if p.Instruction != "" {
		p.Reason = p.Instruction
	}
	c, err := chargeOf(l, s)
	if err != nil {
		return err
	}
	if p.Facts, err = requestFacts(l, s, members); err != nil {
		return err
	}
	if p.Pay, err = billing.PayPromptFor(l, c); p.Pay == nil && s.Status == servicerequest.Active && c.Total() > 0 {
		p.Facts.Rows = append(p.Facts.Rows, screen.SummaryRow{Key: "缴费", Value: "检查当天到医院窗口交"})
	}
	if p.Pay == nil {
		return err
	}
	return p.noteInsurance(l, c)
}

// requestFacts says how each test stands where they differ. A cancelled one costs nothing while others go ahead.
func requestFacts(r protocol.Reader, s *servicerequest.ServiceRequest, members []*servicerequest.ServiceRequest) (screen.Summary, error) {
	var tests []servicerequest.Test
	for _, m := range members {
		t := m.Test
		if t.Fen = m.Price(); m.Status == servicerequest.Cancelled && leading(members).Status != servicerequest.Cancelled {
			t.Fen = 0
		}
		tests = append(tests, t)
	}
	out, err := facts(r, tests, s.Start)
	differ := slices.ContainsFunc(members, func(m *servicerequest.ServiceRequest) bool { return m.Mark() != s.Mark() })
	for i, m := range members {
		if differ && m.Name != "" {
			out.Rows[i].Mark = new(m.Mark())
		}
		if m != s && m.Reason != "" {
			out.Rows = append(out.Rows, screen.SummaryRow{Key: "医生的意见", Value: m.Reason, Recorded: true})
		}
	}
	out.Rows = append(out.Rows, screen.SummaryRow{Key: "申请单号", Value: s.Number})
	return out, err
}

func (ports Ports) linkReports(l *care.Look, p *Sheet, s *servicerequest.ServiceRequest) error {
	for _, id := range s.Reports {
		path := "/report/staff/" + string(id)
		if l.Actor.Role == care.Resident {
			result, err := ports.Result(l, id, "")
			if _, protected := protocol.AsRefusal(err); err != nil && !protected {
				return err
			} else if !result.Released {
				continue
			}
			if path = "/report/" + string(id); s.Status == servicerequest.Completed {
				p.Notice.Text = ""
			}
		}
		label := "看报告"
		if len(s.Requisition) > 0 {
			label = cmp.Or(s.Name, label)
		}
		if l.MayOpen(path) {
			p.Buttons = append(p.Buttons, screen.Button{Label: label, Icon: "file-text", Href: path, Look: screen.Primary})
		}
	}
	return nil
}

func (p *Sheet) offerActions(l *care.Look, s *servicerequest.ServiceRequest, members []*servicerequest.ServiceRequest, a *Application, confirming bool) {
	switch {
	case s.Cancellable() && confirming:
		cancel := post("取消检查申请", "cancel", requestPath(s), "id", string(s.ID))
		cancel.Look = screen.Danger
		for _, m := range members {
			if m.Cancellable() && m != s {
				cancel.Fields = append(cancel.Fields, screen.Hidden{Name: "also", Value: string(m.ID)})
			}
			if m.Cancellable() && len(ahead(members)) > 1 {
				cancel.Label = "全部取消"
				p.Parts = append(p.Parts, post(m.Name, "cancel", requestPath(s), "id", string(m.ID)))
			}
		}
		p.Notice = &screen.Notice{Kind: screen.Warn, Title: "确定不做这项检查了？", Text: statusAdvice[servicerequest.Cancelling]}
		if p.insured && len(p.Parts) > 0 {
			p.Notice.Text = insuredCancelAdvice
		}
		p.Buttons, p.Pay, p.Preparation = []screen.Button{cancel, {Label: "先不取消", Href: requestPath(s)}}, nil, ""
	case s.Cancellable():
		if l.Site() != protocol.County && slices.Contains(stationUsers, l.Actor.Role) {
			p.Buttons = append(p.Buttons, printButtons(l.Actor, s.ID)...)
		}
		p.Buttons = append(p.Buttons, screen.Button{Label: "取消检查申请", Href: requestPath(s) + "?cancel=true"})
	case s.Status == servicerequest.Cancelled && slices.Contains([]string{causeWithdrawn, causeNoSlot, causeExpired}, s.Cause):
		p.Buttons = append(p.Buttons, a.restart(l)...)
	}
}

func (ports Ports) fillReview(l *care.Look, p *Sheet, s *servicerequest.ServiceRequest, members []*servicerequest.ServiceRequest, a *Application) error {
	doctor, doctorErr := staffMember(l, s.Doctor)
	signer, signerErr := staffMember(l, cmp.Or(s.Signer, s.Doctor))
	tasks, err := ports.fillResults(l, p, s, members)
	rows := s.TaskRows(tasks)
	for _, m := range members {
		label := "适用性提示"
		if m != s {
			label = cmp.Or(m.Name, "检查申请")
			p.Buttons = append(p.Buttons, screen.Button{Label: label, Icon: "flask-conical", Href: requestPath(m)})
		}
		for _, concern := range m.Concerns {
			rows = append(rows, label, concern)
		}
	}
	if len(members) > 1 {
		p.Review.Title = s.Name
	}
	p.Answers = a.answerLines()
	rows = append(rows, "核实意见", s.Assessment, "责任医师", doctor.Name, "医院单号", s.Filler, "采样登记时间", screen.Stamp(s.Collected))
	if s.Requester != "" {
		requester, err := staffMember(l, s.Requester)
		if err != nil {
			return err
		}
		rows = append(rows, "开单医生", requester.Name)
	}
	if s.Signer != "" {
		rows = append(rows, "审签医师", signer.Name+" "+screen.Stamp(s.Signed))
	}
	p.Review.Rows = summaryOf(rows...).Rows
	if l.Actor.Role != care.Doctor && l.Actor.ID != s.Requester { // these pass the advice on to the patient
		p.Preparation = ""
		if s.Status != servicerequest.Cancelled {
			p.Notice.Text = ""
		}
	}
	if path := "/consult/decision/" + string(s.Decision); s.Decision != "" && l.Actor.Role == care.Doctor {
		p.Buttons = append(p.Buttons, screen.Button{Label: "会诊后处理", Href: path})
	}
	if len(tasks) > 0 && l.Actor.Role != care.Supervisor {
		p.offerFollowUp(s, tasks, l.Actor.ID == s.By)
	}
	if l.Actor.Role == care.CountyDoctor && l.Site() == protocol.County && needStaffOf(l, l.Actor, s.Org) == nil {
		p.offerReview(s, members, l.Actor.ID == s.By)
	}
	return cmp.Or(doctorErr, signerErr, err)
}

func (p *Sheet) addNoteForm(s *servicerequest.ServiceRequest, action, label, submit, next string) {
	p.Forms = append(p.Forms, Form{
		Submit: post(submit, action, next, "id", string(s.ID)),
		Fields: []screen.Field{{Name: "text", Apart: action, Label: label, MaxLength: maxText}},
	})
}

func signPathOf(s *servicerequest.ServiceRequest) string {
	return "/signature/of/" + string(KindApplication) + "/" + string(s.Ids()[0])
}

func (p *Sheet) offerReview(s *servicerequest.ServiceRequest, members []*servicerequest.ServiceRequest, own bool) {
	var events []screen.Button
	for _, e := range manualEvents(s) {
		events = append(events, post(e.Label, "record", requestPath(s), "id", string(s.ID), "event", e.Code))
	}
	if s.TakesEntry() {
		events = append(events, screen.Button{Label: "录入检查结果", Href: bedside.EntryPath + "?order=" + string(s.ID)})
	}
	if own { // a colleague approves or declines it
		p.Buttons = append(p.Buttons, events...)
		return
	}
	p.back = workPath
	unassessed := func(m *servicerequest.ServiceRequest) bool { return m.Unsigned && m.NeedsAssessment() }
	if s.Unsigned && slices.ContainsFunc(members, unassessed) {
		p.addNoteForm(s, "assess", "核实意见和嘱咐（居民会看到）", "同意，去签名", signPathOf(s))
	} else if s.Held() {
		p.addNoteForm(s, "assess", "核实意见和嘱咐（居民会看到）", "同意继续检查", requestPath(s))
	} else if s.Unsigned {
		p.Buttons = append(p.Buttons, screen.Button{Label: "同意，去签名", Href: signPathOf(s), Look: screen.Primary})
	}
	p.Buttons = append(p.Buttons, events...)
	if s.Cancellable() && len(ahead(members)) > 1 {
		p.addNoteForm(s, "decline", "退回原因和建议（居民会看到）", "只退回这一项", requestPath(s))
	} else if s.Cancellable() {
		p.addNoteForm(s, "decline", "退回原因和建议（居民会看到）", "退回检查申请", workPath)
	}
}
