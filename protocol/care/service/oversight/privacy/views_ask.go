package privacy

import (
	"iter"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/records/datarequest"
	"xiangyi/protocol/care/screen"
)

func day(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(care.Zone).Format(time.DateOnly)
}

// AskPage is the form of one request.
type AskPage struct {
	Of     string // whose record it is about, where staff ask
	Title  string
	Action string
	Hidden []screen.Hidden
	Words  *screen.Field
	Sure   *screen.Choices // of who wants to leave
	Submit screen.Button
	Kept   int // the year until which the law keeps what care wrote down; 0: it does not matter here
}

// PageTitle implements the host's wish for a better title.
func (p AskPage) PageTitle() string { return p.Title }

type askInput struct {
	Person care.ID           `json:"person,omitempty"` // at the desk
	About  datarequest.About `json:"about"`
}

// Subject implements care.Subjected.
func (in askInput) Subject() protocol.ID { return in.Person }

func (k kept) askForm() care.View {
	return care.Show(care.View{Name: "privacy.ask-form", Roles: care.Roles(care.Resident, care.Doctor), Purpose: care.ForRights, Personal: true, Reads: 5},
		func(l *care.Look, in askInput) (AskPage, error) {
			person, next := care.Self(l.Actor), "/privacy/mine"
			if l.Actor.Role != care.Resident {
				person, next = in.Person, "/privacy/person/"+string(in.Person)
			}
			at := slices.IndexFunc(abouts, func(a topic) bool { return a.Code == in.About })
			if at < 0 {
				return AskPage{}, protocol.Refuse("no-such-request", "请先选择要办什么").Offer(next)
			}
			l.Saw(person, 1)
			a := abouts[at]
			out := AskPage{Title: a.Label, Action: "/do/privacy.ask", Submit: screen.Button{Label: "提交请求", Icon: "send", Look: screen.Primary},
				Hidden: []screen.Hidden{{Name: "person", Value: string(person)}, {Name: "next", Value: next}}}
			if a.Code == datarequest.Erase || a.Code == datarequest.Leave {
				until, err := k.until(l, person)
				if err != nil {
					return out, notHere(err)
				}
				out.Kept = until.Year()
			}
			if a.Code == datarequest.Leave {
				out.Action, out.Submit = "/do/privacy.leave", screen.Button{Label: "现在注销", Icon: "log-out", Look: screen.Danger}
				out.Sure = &screen.Choices{Name: "sure", Legend: "请确认", Many: true, Options: []screen.Option{{Value: "true", Label: "我知道了，要注销"}}}
				return out, nil
			}
			out.Hidden = append(out.Hidden, screen.Hidden{Name: "about", Value: string(a.Code)})
			out.Words = &screen.Field{Name: "words", Label: "请写下来", Hint: a.Hint, Type: "textarea", MaxLength: 500}
			return out, nil
		})
}

// RequestsPage lists what waits for an answer, the most urgent first, and what was
// answered lately.
type RequestsPage struct{ Waiting, Answered screen.Table }

var answerers = care.Roles(care.Doctor, care.Supervisor)

func requests() care.View {
	return care.Show(care.View{Name: "privacy.requests", Roles: answerers, Purpose: care.ForRights, Personal: true},
		func(l *care.Look, in list.Query) (RequestsPage, error) {
			waiting, answered := requestList(l, datarequest.Open), requestList(l, datarequest.Granted, datarequest.Denied)
			waiting.Title, waiting.Empty, waiting.Hint = "等待答复", "没有等待答复的请求", "居民在自助机上提出，或您在居民资料页代为登记"
			answered.Name, answered.Title, answered.Empty, answered.Hint = "done", "已经答复", "尚未答复过", "答复过的请求会列在这里"
			t, err := list.ShowAll(l, in, waiting.Show, answered.Show)
			return RequestsPage{t[0], t[1]}, err
		})
}

func requestList(l *care.Look, states ...datarequest.State) list.List[care.Found[datarequest.Request]] {
	type row = care.Found[datarequest.Request]
	var parts []iter.Seq2[row, error]
	for _, s := range states {
		q := datarequest.RequestsByState.Where(string(s))
		q.Latest = s != datarequest.Open
		parts = append(parts, list.From(l, q, func(r row) (row, bool) { return r, mayAnswer(l, l.Actor, &r.Value) }))
	}
	return list.List[row]{
		Path: "/privacy/requests", Rows: list.Join(parts...), History: true,
		Person: func(r *row) care.ID { return r.Value.Person },
		Columns: []list.Column[row]{
			{Label: "答复期限", Value: func(r *row) any { return day(r.Value.Due) }},
			{Label: "请求类型", Value: func(r *row) any { return list.Word(labelOf(r.Value.About)) }},
			{Label: "站点", Value: func(r *row) any { return list.Word(care.SiteLabel(l, r.Value.Site)) }},
			{Label: "状态", Value: func(r *row) any {
				if r.Value.State == datarequest.Open && r.Value.Due.Before(l.Now()) {
					return screen.Mark{Kind: screen.Bad, Text: "已超过期限"}
				}
				return marks[r.Value.State]
			}},
			{Label: "去处理", PageOnly: true, Value: func(r *row) any {
				return screen.Cell{Buttons: []screen.Button{{Label: "打开", Href: "/privacy/requests/" + string(r.Ref.ID)}}}
			}},
		},
	}
}

// mayAnswer: a doctor answers at their own station, a supervisor for all.
func mayAnswer(r protocol.Reader, a protocol.Actor, q *datarequest.Request) bool {
	return a.Role == care.Supervisor || q.Site == r.Site()
}

// RequestPage is one request, and the form of its answer.
type RequestPage struct {
	ID      care.ID
	Facts   screen.Summary
	Open    bool
	Kept    int
	Person  care.ID
	Answer  screen.Field
	Granted screen.Choices
}

func requestPage() care.View {
	return care.Show(care.View{Name: "privacy.request", Roles: answerers, Purpose: care.ForRights, Personal: true},
		func(l *care.Look, in oneRequest) (RequestPage, error) {
			q, _, err := care.Read(l, datarequest.RequestKind, in.Request)
			if err == nil && !mayAnswer(l, l.Actor, &q) {
				err = protocol.ErrNotFound
			}
			if err != nil {
				return RequestPage{}, notHere(err)
			}
			p, _, err := care.Read(l, care.ResidentKind, q.Person)
			if err != nil {
				return RequestPage{}, notHere(err)
			}
			l.Saw(q.Person, 1)
			mark := marks[q.State]
			out := RequestPage{ID: in.Request, Open: q.State == datarequest.Open, Kept: q.Kept, Person: q.Person,
				Answer: screen.Field{Name: "answer", Label: "答复", Hint: "本人会看到。没有同意的，要写明原因", Type: "textarea", MaxLength: 500},
				Granted: screen.Choices{Name: "granted", Legend: "办理结果", Required: true, Options: []screen.Option{
					{Value: "true", Label: "照办了"}, {Value: "false", Label: "不能照办，原因写在答复里"}}},
				Facts: screen.Summary{Rows: []screen.SummaryRow{{Key: "谁提出的", Value: p.Name}, {Key: "请求类型", Value: labelOf(q.About)},
					{Key: "原话", Value: q.Words, Recorded: true}, {Key: "提出日期", Value: day(q.Asked)}, {Key: "答复期限", Value: day(q.Due)}, {Key: "状态", Mark: &mark}}}}
			if q.Answer != "" {
				out.Facts.Rows = append(out.Facts.Rows, screen.SummaryRow{Key: "答复", Value: q.Answer, Recorded: true})
			}
			return out, nil
		})
}
