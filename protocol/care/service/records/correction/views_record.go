package correction

import (
	"errors"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// RecordPage is the form that withdraws a record or, afterwards, its marked entry.
type RecordPage struct {
	Target
	Path    string
	Person  care.ID
	Facts   screen.Summary
	Content *screen.Summary // a supervisor sees none
	Crossed *screen.Summary // of a moved note
	Notice  *screen.Notice
	Related []Related
	Form    *Form
	Visit   *VisitForm // in place of Form, for a note
}

// Related is a record that is withdrawn with the page's, or a task that the withdrawal left.
type Related struct {
	Label, Path string
	Mark        screen.Mark
}

// Form is what a withdrawal asks.
type Form struct {
	Search    *screen.Field // for the right patient; nil if the record never moves
	Searched  bool
	People    screen.Choices
	Reason    screen.Choices
	Detail    screen.Field
	Questions []screen.Choices
	Next      string
}

// Frame leads back to the patient's records.
func (p RecordPage) Frame(c *screen.Chrome) {
	if c.Back = personPath + string(p.Person); p.Visit != nil {
		c.Title = "转移或作废就诊"
	}
}

type recordInput struct {
	Target
	Q  string  `json:"q,omitempty"`
	To care.ID `json:"to,omitempty"` // the right patient of a visit
}

const maxPeople = 12

func (s *service) recordPage(l *care.Look, in recordInput) (p RecordPage, err error) {
	k := s.kind(in.Kind)
	if k == nil || !in.ID.Valid() {
		return p, notFound()
	}
	p.Target, p.Path = in.Target, care.RetractionPath(in.ref())
	t, err := care.ReadOrNone(l, care.RetractionKind, care.RetractionRef(in.ref()).ID)
	if err != nil {
		return p, err
	}
	if t.Person != "" {
		err = s.markedEntry(l, &p, &t)
		return p, err
	}
	get := l.Get
	if l.Actor.Role == care.Supervisor {
		get = l.Glance
	}
	rec, err := get(in.ref())
	if errors.Is(err, protocol.ErrNotFound) || err == nil && rec.Head().Subject == "" {
		return p, notFound()
	}
	if err != nil {
		return p, err
	}
	if err := s.describe(l, &p, rec.Head().Subject, authorsOf(&rec)...); err != nil {
		return p, err
	}
	p.row("记录时间", screen.Stamp(care.DateOf(rec.Head())))
	if p.Content, err = s.content(l, &rec); err != nil {
		return p, err
	}
	if gone, err := withdrawn(l, k, &rec); gone || err != nil {
		p.Notice = &screen.Notice{Kind: screen.Warn, Title: "这条记录录入有误，已经作废"}
		return p, err
	}
	err = mayWithdraw(l, l.Actor, k, &rec)
	if no, refused := protocol.AsRefusal(err); refused {
		p.Notice = &screen.Notice{Kind: screen.Info, Title: no.Words}
		return p, nil
	} else if err != nil {
		return p, err
	}
	dependants, err := s.allDependants(l, &rec)
	if err != nil {
		return p, err
	}
	questions, err := s.questions(l, k, &care.Retracting{Record: &rec, Dependants: dependants})
	if err != nil {
		return p, err
	}
	f, err := form(l, k, &rec, in.Q, questions)
	if err != nil {
		return p, err
	}
	if in.Kind == chart.KindVisitNote {
		p.Visit, err = s.visitForm(l, f, &rec, in.To)
		return p, err
	}
	for _, d := range dependants {
		p.Related = append(p.Related, Related{Label: s.label(d.Ref.Kind), Mark: screen.Mark{Kind: screen.Warn, Text: "将一并作废"}})
	}
	p.Form = f
	return p, nil
}

// questions are clinical, so a supervisor gets none.
func (s *service) questions(l *care.Look, k *care.Retractable, w *care.Retracting) (out []care.Question, err error) {
	if l.Actor.Role == care.Supervisor {
		return nil, nil
	}
	if k.Questions != nil {
		if out, err = k.Questions(l, w.Record); err != nil {
			return nil, err
		}
	}
	for _, review := range s.reviews {
		more, err := review.Questions(l, w)
		if err != nil {
			return nil, err
		}
		out = append(out, more...)
	}
	return out, nil
}

func (p *RecordPage) row(key, value string) {
	if value != "" {
		p.Facts.Rows = append(p.Facts.Rows, screen.SummaryRow{Key: key, Value: value})
	}
}

// describe says whose record it is. Its author needs no consent to take it back.
func (s *service) describe(l *care.Look, p *RecordPage, person care.ID, authors ...care.ID) error {
	if l.Actor.Role != care.Supervisor && !slices.Contains(authors, l.Actor.ID) {
		if err := l.NeedConsent(person, care.ConsentHealth); err != nil {
			return err
		}
	}
	l.Saw(person, 1)
	who, err := care.ReadOrNone(l, care.ResidentKind, person)
	p.Person = person
	p.row("居民", who.Name)
	p.row("记录类型", s.label(p.Kind))
	return err
}

func form(l *care.Look, k *care.Retractable, rec *protocol.Record, typed string, questions []care.Question) (*Form, error) {
	f := &Form{
		Reason: screen.Choices{Name: "reason", Legend: "作废原因"},
		Detail: screen.Field{Name: "detail", Label: "其他原因或说明", MaxLength: maxDetail, Optional: true},
		People: screen.Choices{Name: "to", Legend: "正确的居民"},
		Next:   care.RetractionPath(rec.Ref),
	}
	for _, r := range reasons {
		f.Reason.Options = append(f.Reason.Options, screen.Option{Value: r.Code, Label: r.Label})
	}
	for i, q := range questions[:min(len(questions), len(Answers{}.list()))] {
		c := screen.Choices{Name: "answers." + strconv.Itoa(i), Legend: "“" + q.About + "”", Hint: q.Hint}
		for _, o := range q.Options {
			c.Options = append(c.Options, screen.Option{Value: o.Code + ":" + q.About, Label: o.Label})
		}
		f.Questions = append(f.Questions, c)
	}
	if k.RefilePath == "" {
		return f, nil
	}
	f.Searched = typed != ""
	f.Search = &screen.Field{
		Name: "q", Label: "写错了人？查找正确的居民", Hint: "姓名、拼音首字母、手机号或证件末四位", Type: "search", Value: typed,
		MaxLength: 40, Optional: true,
	}
	found, err := care.People(l, typed, maxPeople)
	for _, p := range found {
		if p.ID != rec.Head().Subject {
			f.People.Options = append(f.People.Options, screen.Option{Value: string(p.ID), Label: p.Name, Note: p.Note})
		}
	}
	if len(f.People.Options) > 0 && l.Actor.Role != care.Supervisor {
		f.Next = k.RefilePath + "{about}"
	}
	return f, err
}

// content shows a record to a clinician as it is signed or, failing that, as the timeline does.
func (s *service) content(l *care.Look, rec *protocol.Record) (*screen.Summary, error) {
	if l.Actor.Role == care.Supervisor {
		return nil, nil
	}
	out := &screen.Summary{Title: "记录的内容"}
	for _, k := range care.AllKinds(s.others) {
		if k.Kind != rec.Ref.Kind || len(k.Signs) == 0 {
			continue
		}
		lines, err := k.Signs[0].Lines(rec.Head().Value)
		for _, n := range lines {
			out.Rows = append(out.Rows, screen.SummaryRow{Key: n.Label, Value: n.Display(l), Recorded: true})
		}
		return out, err
	}
	item, err := s.chartItem(l, rec)
	if err != nil || item.Title == "" {
		return nil, err
	}
	out.Rows = []screen.SummaryRow{{Key: item.Title, Value: item.Detail}}
	return out, nil
}

// chartItem is empty if the kind is not on the timeline, or if its item needs something that is hidden or protected.
func (s *service) chartItem(l *care.Look, rec *protocol.Record) (chart.Item, error) {
	for _, t := range care.Contributions[chart.TimelineSource](s.others) {
		if t.Kind != rec.Ref.Kind || t.Roles != nil && !slices.Contains(t.Roles, l.Actor.Role) {
			continue
		}
		item, err := t.Item(l, rec)
		if _, refused := protocol.AsRefusal(err); refused || errors.Is(err, protocol.ErrNotFound) || item.Locked {
			break
		}
		return item, err
	}
	return chart.Item{}, nil
}

func (s *service) markedEntry(l *care.Look, p *RecordPage, t *care.Retraction) error {
	if err := s.describe(l, p, t.Person, t.By); err != nil {
		return err
	}
	p.Notice = &screen.Notice{Kind: screen.Warn, Title: "这条记录录入有误，已经作废", Text: "它不再参与诊疗和统计，原内容留存备查。"}
	if t.Stays {
		p.Notice.Text = staysText
	}
	p.row("记录时间", screen.Stamp(t.Written))
	p.row("作废原因", t.Reason)
	p.row("作废人", care.StaffLabel(l, t.By))
	p.row("作废时间", screen.Stamp(t.At))
	if err := s.addProgress(l, p, t); err != nil {
		return err
	}
	if err := s.addRelated(l, p, t); err != nil || l.Actor.Role == care.Supervisor {
		return err
	}
	history, err := l.History(t.About)
	if no, refused := protocol.AsRefusal(err); refused {
		if p.Notice.Text = no.Words; l.MayOpen(no.Next) {
			p.Notice.Action = &screen.Button{Label: "去处理", Href: no.Next}
		}
		return nil
	}
	if at := slices.IndexFunc(history, func(h protocol.Head) bool { return h.Rev.String() == t.Revision }); at >= 0 {
		p.Content, err = s.content(l, &protocol.Record{Ref: t.About, Heads: history[at : at+1]})
	}
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return err
	}
	return p.addCrossed(t, history)
}

const staysText = "已经发出的药、已经开始的检查和未处理完的事项仍然保留，请联系居民。"

// addRelated lists what was withdrawn with the record, and the work that is left.
func (s *service) addRelated(l *care.Look, p *RecordPage, t *care.Retraction) error {
	person := string(t.Person)
	all, err := care.All(l, care.RetractionKind, care.RetractionsByPerson.Where(person))
	if err != nil {
		return err
	}
	for _, f := range all {
		d := &f.Value
		if d.Cause == t.About {
			p.Related = append(p.Related, Related{s.label(d.About.Kind), care.RetractionPath(d.About), markOf(d)})
		}
		if d.Cause != t.About && d.About != t.About || l.Actor.Role == care.Supervisor {
			continue
		}
		answers, err := pregnancyAnswers(l, d)
		if err != nil {
			return err
		}
		for _, a := range answers {
			check := screen.Mark{Kind: screen.Bad, Text: "当时一并登记，仍然有效，请核对"}
			p.Related = append(p.Related, Related{s.label(a.Ref.Kind), care.RetractionPath(a.Ref), check})
		}
	}
	tasks, err := care.All(l, care.TaskKind, care.TasksByPerson.Where(person, "open"))
	for _, f := range tasks {
		if task := &f.Value; task.Opened.Equal(t.At) {
			r := Related{Label: task.Words, Mark: screen.Mark{Kind: screen.Bad, Text: "待医生处理"}}
			if l.MayOpen(task.Path) {
				r.Path = task.Path
			}
			p.Related = append(p.Related, r)
		}
	}
	return err
}

func markOf(t *care.Retraction) screen.Mark {
	if t.Stays {
		return screen.Mark{Kind: screen.Bad, Text: "已作废，作废前已执行"}
	}
	return screen.Mark{Kind: screen.Warn, Text: "已作废"}
}
