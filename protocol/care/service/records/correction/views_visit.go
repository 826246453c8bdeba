package correction

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/screen"
)

// VisitForm moves a whole visit once the right patient is chosen, and otherwise voids it.
type VisitForm struct {
	*Form
	To         care.ID
	Name, Born string

	Fixed  []ItemRow    // what goes with the note in any case
	Groups [2]ItemGroup // what is linked to the note, and what is only of the same day
	Holder *screen.Choices

	Alerts   []visitmove.Alert
	Obstacle *protocol.Refusal // that the press would meet
}

// ItemGroup is a list of tick boxes.
type ItemGroup struct {
	Legend, Hint string
	Rows         []ItemRow
}

// ItemRow is one thing that the visit wrote.
type ItemRow struct {
	Key, Label, Text, Note string
	Ticked                 bool
}

// Say words a sentence in the page's language.
func (*VisitForm) Say(page screen.Page, words string, args []any) string {
	return page.T(words, args...)
}

func (s *service) visitForm(l *care.Look, f *Form, note *protocol.Record, to care.ID) (*VisitForm, error) {
	p := &VisitForm{Form: f, To: to}
	p.Next, p.Search.Autofocus = care.RetractionPath(note.Ref), !p.Searched
	if err := p.addPatient(l, s.kind(note.Ref.Kind), note); err != nil {
		return nil, err
	}
	v, err := visitmove.Read(l, note.Ref.ID, to)
	if err != nil {
		return nil, err
	}
	mayCompare, err := mayReadChart(l, to)
	if err != nil {
		return nil, err
	}
	if !mayCompare { // why an item cannot move tells of her record
		v.To = ""
	}
	items, err := s.items(care.Unmasked(l), v)
	if err != nil {
		return nil, err
	}
	items = decidedBy(l.Actor, items)
	if err := s.addItems(l, p, v.Person, items); err != nil {
		return nil, err
	}
	if supply := supplyOf(items); supply != nil {
		p.Holder = holderChoices(supply, to == "")
	}
	if to == "" {
		return p, nil
	}
	p.rewordQuestions()
	return p, s.preview(l, p, v.Note, mayCompare)
}

// mayReadChart applies the checks that this view is excepted from, so that an author can always void a note.
func mayReadChart(l *care.Look, person care.ID) (bool, error) {
	if person == "" || l.Actor.Role == care.Supervisor {
		return false, nil
	}
	err := l.NeedConsent(person, care.ConsentHealth)
	if err == nil {
		err = care.NeedChart(l, person)
	}
	if _, refused := protocol.AsRefusal(err); refused {
		return false, nil
	}
	return err == nil, err
}

// rewordQuestions tells the two patients apart, since "this resident" could mean either of them here.
func (p *VisitForm) rewordQuestions() {
	for i := range p.Questions {
		q := &p.Questions[i]
		q.Hint = "这一条是谁的？不回答则两人的档案都提示。"
		for j := range q.Options {
			if q.Options[j].Label = "是正确的居民的，转过去"; strings.HasPrefix(q.Options[j].Value, visitmove.Keep+":") {
				q.Options[j].Label = "是原档案本人的，留下"
			}
		}
	}
}

func (p *VisitForm) addPatient(l *care.Look, k *care.Retractable, note *protocol.Record) error {
	if p.To == "" {
		return nil
	}
	if !p.To.Valid() {
		return notFound()
	}
	if err := mayRefile(l, k, note, p.To); err != nil {
		return err
	}
	who, err := care.ReadOrNone(l, care.ResidentKind, p.To)
	if err != nil {
		return err
	}
	l.Offers(p.To)
	p.Name, p.Born = who.Name, care.Born(who.Birth, l.Now())
	if by, _ := note.Head().Value.Text("by"); care.ID(by) == l.Actor.ID {
		p.Next = k.RefilePath + "{about}"
	}
	return nil
}

// addItems shows a supervisor no content, and nobody that of a protected record which they have not opened.
func (s *service) addItems(l *care.Look, p *VisitForm, person care.ID, items []item) error {
	mayRead, err := mayReadChart(l, person)
	if err != nil {
		return err
	}
	linked, sameDay := &p.Groups[0], &p.Groups[1]
	linked.Legend, linked.Hint = "也转给这位居民", "不勾选的随病历作废。"
	sameDay.Legend, sameDay.Hint = "当天的其他记录", "勾选的不是这份档案本人的，一并处理；不勾选的留在原处。"
	if p.To == "" {
		sameDay.Hint = "写错了人的，勾选的一并作废；不勾选的留在原处。原因是重复录入或实际没有发生的，预先勾选的也留在原处。"
	}
	for _, it := range items {
		if it.Link == visitmove.Unlinked && !mayRead && !it.Likely { // it may be somebody else's entry
			continue
		}
		row := ItemRow{Key: it.Ref.String(), Label: s.stepLabel(it.Ref.Kind)}
		shown, err := mayShowText(l, it.Ref)
		if err != nil {
			return err
		}
		if shown {
			row.Label, row.Text = it.Label, it.Text
		}
		if p.To != "" {
			row.Note = it.Blocked
		}
		switch {
		case it.Link == visitmove.Unlinked:
			row.Ticked = it.Likely && shown
			sameDay.Rows = append(sameDay.Rows, row)
		case it.Link == visitmove.Optional && p.To != "" && it.Blocked == "":
			row.Ticked = true
			linked.Rows = append(linked.Rows, row)
		default:
			p.Fixed = append(p.Fixed, row)
		}
	}
	return nil
}

func mayShowText(l *care.Look, ref protocol.Ref) (bool, error) {
	if l.Actor.Role == care.Supervisor {
		return false, nil
	}
	rec, err := care.Unmasked(l).Get(ref)
	if err != nil {
		return false, err
	}
	err = care.NeedOpening(l, l.Actor, care.StrictestHead(&rec))
	if _, closed := protocol.AsRefusal(err); closed {
		return false, nil
	}
	return err == nil, err
}

// holderChoices has no default, since only the doctor knows.
func holderChoices(supply *visitmove.Supply, void bool) *screen.Choices {
	patient := screen.Option{Value: string(visitmove.HeldByPatient), Label: "正确的居民", Note: "只是档案选错了。药和费用都转过去"}
	chart := screen.Option{Value: string(visitmove.HeldByChart), Label: "原档案的本人", Note: "药仍计入本人的用药核对，并留一条紧急待办"}
	nobody := screen.Option{Value: string(visitmove.HeldByNobody), Label: "没有人拿走，或已全部收回", Note: "药退回库存"}
	if void {
		patient.Label, patient.Note = "别人，还不知道是谁", "药从这份档案里去掉，库存不变，并留一条紧急待办"
	}
	if !supply.Returnable {
		nobody.Note, nobody.Closed = "", notReturnable
	}
	return &screen.Choices{Name: "holder", Legend: "谁拿走了药？", Options: []screen.Option{patient, chart, nobody}, Required: true}
}

// preview rehearses the move with the page's ticks, and runs the right patient's checks on the result.
func (s *service) preview(l *care.Look, p *VisitForm, note care.ID, showsAlerts bool) error {
	in := Input{Target: Target{chart.KindVisitNote, note}, To: p.To, Selection: Selection{Holder: visitmove.HeldByPatient}}
	for _, row := range p.Groups[1].Rows {
		if row.Ticked {
			in.Items = append(in.Items, row.Key)
		}
	}
	input, err := protocol.Encode(&in)
	if err != nil {
		return err
	}
	after, err := l.Rehearse(Withdraw, input)
	if no, refused := protocol.AsRefusal(err); refused {
		p.Obstacle = no
		return nil
	}
	if err != nil {
		return err
	}
	if !showsAlerts {
		return nil
	}
	l.Listed(p.To)
	moves, err := visitmove.Of(after, note)
	if err != nil {
		return err
	}
	for _, m := range moves {
		for _, part := range s.parts {
			if part.Alerts == nil {
				continue
			}
			alerts, err := part.Alerts(after, m)
			if err != nil {
				return err
			}
			p.Alerts = append(p.Alerts, alerts...)
		}
	}
	return nil
}

// addProgress says 已转移 only when every step is done, and lists the others.
func (s *service) addProgress(l *care.Look, p *RecordPage, t *care.Retraction) error {
	moves, err := visitmove.Of(l, t.About.ID)
	if err != nil {
		return err
	}
	moves = slices.DeleteFunc(moves, func(m *visitmove.Move) bool { return t.About.Kind != chart.KindVisitNote || m.Complete() })
	for _, m := range moves {
		for _, step := range m.Steps {
			mark := screen.Mark{Kind: screen.Warn, Text: "等待处理"}
			if step.State == visitmove.ByHand {
				mark = screen.Mark{Kind: screen.Bad, Text: "没有处理成功，请手工处理"}
			}
			if step.State != visitmove.Done {
				p.Related = append(p.Related, Related{Label: s.stepLabel(step.About.Kind), Mark: mark})
			}
		}
	}
	switch {
	case t.Refiled && len(moves) > 0:
		p.row("去向", "转移尚未完成")
	case t.Refiled:
		p.row("去向", "已转移到正确的居民名下")
	}
	return p.addRefund(l, t)
}

// addRefund leads to the money that a withdrawn visit has left to hand back. Its task comes only from the county.
func (p *RecordPage) addRefund(l *care.Look, t *care.Retraction) error {
	if t.About.Kind != chart.KindVisitNote || l.Actor.Role != care.Doctor {
		return nil
	}
	account, err := billing.ReadAccount(l, l.Roster(), t.About.ID)
	if err != nil {
		return err
	}
	owed := account.ByPayer().ToRefund
	if owed == 0 {
		return nil
	}
	p.row("应退（元）", owed.Yuan())
	for _, order := range account.Orders {
		if order.ByPayer().ToRefund > 0 {
			p.Related = append(p.Related, Related{"收费", billing.OrderPath(order.ID), screen.Mark{Kind: screen.Bad, Text: "待退款"}})
		}
	}
	return nil
}

// stepLabel also names the kinds that move, and are not withdrawn by themselves.
func (s *service) stepLabel(kind protocol.Kind) string {
	return cmp.Or(map[protocol.Kind]string{billing.KindSale: "收费", care.KindStatement: "患者摘要"}[kind], s.label(kind))
}
