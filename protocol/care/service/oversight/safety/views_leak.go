package safety

import (
	"cmp"
	"errors"
	"iter"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// LeakPage is where a security officer works off a leak: what is told, whom it reached, and who knows.
type LeakPage struct {
	ID       care.ID
	Said     screen.Summary
	Counts   screen.Summary
	People   screen.Table
	Describe []screen.Field // of who may
	Add      []screen.Field
	Spare    *screen.Field
	Begin    bool // people can be told now
	Letter   string
}

type leakInput struct {
	Matter care.ID `json:"matter"`
	list.Query
	Facts
	Staff  string `json:"staff,omitempty"`
	From   string `json:"from,omitempty"`
	To     string `json:"to,omitempty"`
	Site   string `json:"site,omitempty"`
	People string `json:"people,omitempty"`
	Spared string `json:"spared,omitempty"`
}

// factWords are the items of the law, as all pages and the letter name them.
var factWords = []struct{ name, label, hint string }{
	{"data", "泄露了什么", "例如：姓名、手机号和预约记录。不写谁的"}, {"cause", "为什么会泄露", ""}, {"harm", "可能有什么危害", "例如：可能接到诈骗电话"},
	{"done", "我们做了什么", "例如：停用了账号，改了密码"}, {"advice", "您可以做什么", "例如：不告诉别人验证码，接到可疑电话就挂断"},
}

func (f *Facts) of(name string) string {
	return map[string]string{"data": f.Data, "cause": f.Cause, "harm": f.Harm, "done": f.Done, "advice": f.Advice}[name]
}

func (f *Facts) summary(title string) screen.Summary {
	out := screen.Summary{Title: title}
	for _, w := range factWords {
		out.Rows = append(out.Rows, screen.SummaryRow{Key: w.label, Value: f.of(w.name)})
	}
	return out
}

var toldMarks = map[Told]screen.Mark{Listed: {Kind: screen.Calm, Text: "尚未通知"}, Sent: {Kind: screen.Good, Text: "发了短信"},
	Waiting: {Kind: screen.Warn, Text: "等村医当面告知"}, Knows: {Kind: screen.Good, Text: "本人知道了"}}

func leakPage() care.View {
	return care.Show(care.View{Name: "safety.leak", Reads: 4, Roles: care.Roles(care.Security, care.Supervisor), Purpose: care.ForOperations, Personal: true, Place: care.InCounty},
		func(l *care.Look, in leakInput) (LeakPage, error) {
			page := LeakPage{ID: in.Matter}
			m, err := read(l, in.Matter)
			if err != nil {
				return page, err
			}
			if m.Sort != Breach {
				return page, protocol.Refuse("no-leak", "这件事不是个人信息泄露").Offer("/safety/matter/" + string(in.Matter))
			}
			k, err := readLeak(l, in.Matter)
			_, fresh := protocol.AsRefusal(err)
			if err != nil && !fresh {
				return page, err
			}
			if !fresh {
				page.Said, page.Letter = k.summary("告诉主管部门和居民的内容"), "/safety/letter/"+string(in.Matter)
				if err := page.reached(l, &in, &k); err != nil {
					return page, err
				}
			}
			if l.Actor.Role == care.Security {
				page.forms(&in, &k, fresh)
			}
			return page, nil
		})
}

func (p *LeakPage) reached(l *care.Look, in *leakInput, k *Leak) (err error) {
	p.Counts.Title = "通知了几个人"
	var byState []iter.Seq2[care.Found[Reached], error]
	people := 0
	for _, state := range []Told{Waiting, Listed, Sent, Knows} {
		q := reachedBy(in.Matter, state)
		n, err := care.Tally(l, q)
		if err != nil {
			return err
		}
		p.Counts.Rows = append(p.Counts.Rows, screen.SummaryRow{Key: toldMarks[state].Text, Value: strconv.Itoa(n)})
		byState, people = append(byState, care.Each(l, ReachedKind, q)), people+n
	}
	for i := range k.Reach {
		if !k.Reach[i].Over {
			p.Counts.Rows = append(p.Counts.Rows, screen.SummaryRow{Key: "名单", Value: "还在查找", Mark: &screen.Mark{Kind: screen.Calm, Text: "请稍等"}})
			break
		}
	}
	if k.Spared != "" {
		p.Counts.Rows = append(p.Counts.Rows, screen.SummaryRow{Key: "为什么不用通知居民", Value: k.Spared})
	}
	p.Begin = k.Telling.IsZero() && k.Spared == "" && people > 0 && l.Actor.Role == care.Security
	p.People, err = list.List[list.Values]{
		Title:   "受影响的人",
		Empty:   "尚未列出受影响的人",
		Path:    "/safety/leak/" + string(in.Matter),
		History: true,
		Columns: list.Positional([]string{"姓名", "站点", "告知", "时间"}),
		Rows:    list.Mapped(list.Join(byState...), func(f care.Found[Reached]) (list.Values, error) { return reachedRow(l, &f.Value) }),
		Person:  (*list.Values).Patient,
	}.Show(l, in.Query)
	return err
}

func reachedRow(r protocol.Reader, w *Reached) (list.Values, error) {
	p, err := care.ReadOrNone(r, care.ResidentKind, w.Person)
	cells := []any{mask.Name(p.Name), list.Word(care.SiteLabel(r, w.Home)), toldMarks[w.State], w.Told}
	return list.Values{Person: w.Person, Cells: cells}, err
}

func (p *LeakPage) forms(in *leakInput, k *Leak, fresh bool) {
	for _, w := range factWords {
		f := screen.Field{Name: w.name, Label: w.label, Hint: w.hint, Type: "textarea", MaxLength: mostFact, Value: k.of(w.name)}
		if typed := in.of(w.name); typed != "" {
			f.Value = typed
		}
		p.Describe = append(p.Describe, f)
	}
	if fresh {
		return
	}
	p.Add = []screen.Field{{Name: "staff", Label: "涉事账号", Hint: "填写编号。这个账号看过的人都会列进来", MaxLength: 60, Optional: true, Value: in.Staff},
		{Name: "from", Label: "从哪天", Type: "date", Optional: true, Value: in.From}, {Name: "to", Label: "到哪天", Type: "date", Optional: true, Value: in.To},
		{Name: "site", Label: "涉及站点（全部居民）", Hint: "填写站点编号，例如整台机器丢失时", MaxLength: 20, Optional: true, Value: in.Site},
		{Name: "people", Label: "或者逐个写上", Hint: "居民编号或身份证号，一行一个", Type: "textarea", MaxLength: mostWords, Optional: true, Value: in.People}}
	p.Spare = &screen.Field{Name: "spared", Label: "无危害的判定依据", Type: "textarea", MaxLength: mostFact, Value: in.Spared}
}

// Letter is the report to the authority, as it is printed and signed.
type Letter struct {
	Head, Said screen.Summary
	People     int
}

func letter() care.View {
	return care.Show(care.View{Name: "safety.letter", Reads: 4, Roles: care.Roles(care.Security, care.Supervisor), Purpose: care.ForOperations, Place: care.InCounty},
		func(l *care.Look, in matterInput) (Letter, error) {
			var out Letter
			m, err := read(l, in.Matter)
			if err != nil {
				return out, err
			}
			k, err := readLeak(l, in.Matter)
			if err != nil {
				return out, err
			}
			contact, err := care.OfficerContact(l)
			if err != nil {
				return out, err
			}
			place, err := placeOf(l, m.Site)
			if err != nil {
				return out, err
			}
			for _, state := range []Told{Waiting, Listed, Sent, Knows} {
				n, err := care.Tally(l, reachedBy(in.Matter, state))
				if err != nil {
					return out, err
				}
				out.People += n
			}
			out.Head = screen.Summary{Rows: []screen.SummaryRow{{Key: "编号", Value: string(in.Matter)}, {Key: "严重程度", Value: severityLabel(m.Severity)}, {Key: "发生日期", Value: cmp.Or(m.Happened, "还在查")},
				{Key: "发现时间", Value: screen.Stamp(m.At)}, {Key: "站点", Value: place}, {Key: "涉及人数", Value: strconv.Itoa(max(out.People, m.People))}, {Key: "联系人", Value: contact}}}
			out.Said = k.summary("")
			out.Said.Rows[len(out.Said.Rows)-1].Key = "告诉居民可以做什么"
			return out, nil
		})
}

// ToldPage is what a person reads whom a leak reached.
type ToldPage struct {
	Leak, Person care.ID
	Said         screen.Summary
	Known        bool // they said so, or were told
}

type toldInput struct {
	Leak care.ID `json:"leak"`
}

func toldPage() care.View {
	return care.Show(care.View{Name: "safety.told-page", Roles: []care.Role{care.Resident}, Purpose: care.ForOperations, Personal: true}, func(l *care.Look, in toldInput) (ToldPage, error) {
		me := care.Self(l.Actor)
		w, _, err := care.Read(l, ReachedKind, reachedRef(in.Leak, me).ID)
		if errors.Is(err, protocol.ErrNotFound) {
			err = protocol.Refuse("not-reached", "这件事没有影响到您的信息").Offer("/")
		}
		if err != nil {
			return ToldPage{}, err
		}
		l.Saw(me, 1)
		k, err := readLeak(l, in.Leak)
		if err != nil {
			return ToldPage{}, err
		}
		contact, err := care.OfficerContact(l)
		out := ToldPage{Leak: in.Leak, Person: me, Said: k.summary(""), Known: w.State == Knows}
		last := len(out.Said.Rows) - 1 // what they can do comes first: not everybody reads to the end
		out.Said.Rows = append(out.Said.Rows[last:last+1:last+1], out.Said.Rows[:last]...)
		out.Said.Rows = append(out.Said.Rows, screen.SummaryRow{Key: "有问题找谁", Value: contact})
		return out, err
	})
}

// VisitsPage is whom the village doctor has to tell, by what they have to say.
type VisitsPage struct {
	Leaks []Visits
	None  screen.Empty
}

// Visits are the people of one leak.
type Visits struct {
	Said  screen.Summary
	Table screen.Table
}

func visits() care.View {
	return care.Show(care.View{Name: "safety.visits", Roles: []care.Role{care.Doctor}, Purpose: care.ForOperations, Personal: true, Place: care.AtStation}, func(l *care.Look, in list.Query) (VisitsPage, error) {
		page := VisitsPage{None: screen.Empty{Icon: "circle-check", Title: "没有要当面告知的人"}}
		all, err := care.All(l, ReachedKind, ReachedByHome.Where(string(l.Site()), string(Waiting)))
		if err != nil {
			return page, err
		}
		var leaks []care.ID
		people := map[care.ID][]Reached{}
		for _, f := range all {
			if people[f.Value.Leak] == nil {
				leaks = append(leaks, f.Value.Leak)
			}
			people[f.Value.Leak] = append(people[f.Value.Leak], f.Value)
		}
		for _, id := range leaks {
			k, err := readLeak(l, id)
			if err != nil {
				return page, err
			}
			t, err := list.List[list.Values]{
				Name:    string(id),
				Title:   "要当面告知的人",
				Path:    "/safety/visits",
				Columns: list.Headed([]screen.Column{{Label: "姓名"}, {Label: "电话"}, {Label: "操作", Hidden: true}}),
				Rows:    list.Mapped(list.Of(people[id]), func(w Reached) (list.Values, error) { return visitRow(l, &w) }),
				Person:  (*list.Values).Patient,
			}.Show(l, in)
			if err != nil {
				return page, err
			}
			page.Leaks = append(page.Leaks, Visits{k.summary("请把这些告诉本人"), t})
		}
		return page, nil
	})
}

func visitRow(l *care.Look, w *Reached) (list.Values, error) {
	p, err := care.ReadOrNone(l, care.ResidentKind, w.Person)
	done := screen.Button{Label: "已当面告知", Icon: "check", Action: "/do/safety.told", Fields: []screen.Hidden{
		{Name: "leak", Value: string(w.Leak)}, {Name: "person", Value: string(w.Person)}, {Name: "next", Value: "/safety/visits"}}}
	name := screen.Cell{Text: p.Name, Href: "/identity/person/" + string(w.Person)}
	return list.Row(w.Person, []screen.Cell{name, {Text: mask.Phone(p.Phone)}, {Buttons: []screen.Button{done}}}), err
}
