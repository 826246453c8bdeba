package notifiable

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// CardPage is one report card. It prints as it stands.
type CardPage struct {
	Note, Person care.ID
	Mark         screen.Mark
	Notice       *screen.Notice
	Facts        screen.Summary // what prints
	Fields       []screen.Field // of the card; none if the viewer has nothing to report
	Saved        bool           // as the note stands
	MayDismiss   bool
	KeepsCard    bool           // dismissing answers only the new suggestion
	Filing       []screen.Field // for the township
	Version      string
	Reason       *screen.Field // by which a filer opens the card. Until then a protected one shows nothing else
}

func (p *report) mark(now time.Time) screen.Mark {
	switch {
	case p.amends():
		return screen.Mark{Kind: screen.Warn, Text: "待订正"}
	case !p.exists():
		return screen.Mark{Kind: screen.Calm, Text: "暂无报告卡"}
	case p.leftover:
		return screen.Mark{Kind: screen.Warn, Text: "诊断不再提示传染病，请核实后排除"}
	case len(p.diseases) == 0 && p.card.Certainty == notACase:
		return screen.Mark{Kind: screen.Info, Text: "医生已排除"}
	case len(p.diseases) == 0:
		return screen.Mark{Kind: screen.Info, Text: "诊断已更正或病历已作废"}
	case p.filed() && p.filing.Outcome == reported:
		return screen.Mark{Kind: screen.Good, Text: "卫生院已报出"}
	case p.filed():
		return screen.Mark{Kind: screen.Info, Text: "不需报告"}
	case p.dismissed():
		return screen.Mark{Kind: screen.Info, Text: "医生已排除"}
	case now.After(p.diagnosed.Add(p.deadline())):
		return screen.Mark{Kind: screen.Bad, Text: "已超过报告时限"}
	case p.completed():
		return screen.Mark{Kind: screen.Warn, Text: "待卫生院报出"}
	}
	return screen.Mark{Kind: screen.Warn, Text: "待填报告卡"}
}

// Notice is what a visit's page says of its report card; nil if it needs none.
func Notice(r protocol.Reader, note care.ID) (*screen.Notice, error) {
	p, _, err := load(care.Unmasked(r), note) // the notice names no disease
	if err != nil || len(p.diseases) == 0 {
		return nil, err
	}
	n := &screen.Notice{Title: "法定传染病", Action: &screen.Button{Label: "传染病报告卡", Href: cardPath + string(note)}}
	mark := p.mark(r.Now())
	if n.Kind, n.Text = mark.Kind, mark.Text; p.awaitsDoctor() {
		n.Title, n.Text, n.Action.Label = "诊断提示传染病", p.doctorsWords(), "确认或排除"
	}
	return n, nil
}

// diseaseNames have their subtypes. A report that has no disease left shows those of its card.
func (p *report) diseaseNames() (names []string) {
	if len(p.diseases) == 0 {
		return p.card.Diseases
	}
	for _, d := range p.diseases {
		names = append(names, p.card.choiceOf(&d))
	}
	return names
}

func cardView(l *care.Look, in noteInput) (out CardPage, _ error) {
	p, err := locate(l, l.Actor, in.Note)
	if err != nil {
		return out, err
	}
	out = CardPage{Note: p.id, Mark: p.mark(l.Now())}
	if p.isFiler(l.Actor) && !p.opened {
		out.Reason = &screen.Field{
			Name: "reason", Label: "调阅原因", Hint: "只打开这一张报告卡和完整证件号，一小时有效。居民本人能看到您写的话", MaxLength: maxText,
		}
		if p.protected != nil {
			return out, nil
		}
	}
	if err := p.needOpening(l, l.Actor); err != nil {
		return out, err
	}
	who, err := care.ReadOrNone(l, care.ResidentKind, p.person)
	if err != nil {
		return out, err
	}
	l.Offers(p.person) // no patient banner: the card is all that its reader needs
	if !p.isFiler(l.Actor) {
		out.Person = p.person // whose chart has the full ID number
	}
	if out.Facts, err = p.facts(l, &who); err != nil {
		return out, err
	}
	if out.Notice, err = p.advice(l); err != nil {
		return out, err
	}
	out.Saved, out.MayDismiss = p.completed(), len(p.diseases) > 0 || p.leftover
	out.KeepsCard = len(p.confirmedBesideSuggestion()) > 0
	if p.mayComplete(l.Actor) {
		if out.Fields, err = p.fields(l, &who); err != nil {
			return out, err
		}
	}
	if l.Actor.Role == care.CountyDoctor && l.Site() == protocol.County && p.awaitsTownship() {
		outcome := screen.Field{Name: "outcome", Label: "处理结果", Type: "select", Options: []screen.Option{{}}}
		for _, o := range outcomes {
			outcome.Options = append(outcome.Options, screen.Option{Value: o.Code, Label: o.Label})
		}
		out.Version = p.version()
		out.Filing = []screen.Field{
			outcome,
			{Name: "number", Label: "直报系统的卡片编号", Hint: "报出或订正时必填", Value: p.filing.Number, MaxLength: maxText},
			{Name: "why", Label: "说明", Hint: "不需报告时必填", MaxLength: maxText},
		}
	}
	return out, nil
}

// advice says who still has to act, and never that anything was uploaded.
func (p *report) advice(l *care.Look) (*screen.Notice, error) {
	if !p.awaitsTownship() || p.leftover {
		return nil, nil
	}
	n := &screen.Notice{Kind: screen.Warn, Title: "本系统不向疾控上传", Text: "请乡镇卫生院在报告时限内录入国家传染病直报系统，再回到本页登记。"}
	ruledOut := p.completed() && p.card.Certainty == notACase
	switch {
	case p.amends() && p.withdrawn:
		n.Text = "这份病历录入有误，已经作废。请乡镇卫生院在直报系统删除这张卡，再回到本页登记。"
		return n, nil
	case p.amends() && (ruledOut || len(p.diseases) == 0):
		n.Text = "医生已排除这种病。请乡镇卫生院核实后在直报系统删除这张卡，再回到本页登记。"
		return n, nil
	case p.urgent():
		n.Kind, n.Text = screen.Bad, "这种病须在 2 小时内报出。请马上电话报告乡镇卫生院和县疾控中心。"
	}
	ref := chart.VisitNoteKind.Ref(p.id)
	if !p.card.At.IsZero() {
		ref.Kind = KindCard
	}
	rec, err := l.Get(ref)
	if err != nil || l.Site() == protocol.County {
		return n, err
	}
	level, err := care.LevelOf(l, &rec)
	switch {
	case level != protocol.SavedHere:
	case p.urgent():
		n.Text = "这张卡尚未传到县里。这种病须在 2 小时内报出，请马上电话报告乡镇卫生院和县疾控中心。"
	default:
		n.Text = "这张卡尚未传到县里。断网时请在报告时限内电话报告乡镇卫生院，或打印后送去。"
	}
	return n, err
}

// ListPage is the register: all that waits, and then the other cards, newest first.
type ListPage struct{ Table screen.Table }

func listView(l *care.Look, in struct{ list.Query }) (out ListPage, _ error) {
	tasks, err := cardTask.List(l, "")
	if err != nil {
		return out, err
	}
	notes := func(yield func(care.ID, error) bool) {
		waiting := map[care.ID]bool{}
		for i := range tasks {
			id := tasks[i].Value.About.ID
			if !waiting[id] && !yield(id, nil) {
				return
			}
			waiting[id] = true
		}
		for card, err := range care.Every(l, AllCards.NewestFirst()) {
			if !waiting[card.Ref.ID] && !yield(card.Ref.ID, err) {
				return
			}
		}
	}
	out.Table, err = list.List[list.Values]{
		Title: "传染病登记", Empty: "没有传染病报告卡", Hint: "在接诊页按“报传染病”；诊断提示传染病时也会列在这里",
		Path: listPath, History: true, Person: (*list.Values).Patient,
		Columns: list.Positional([]string{"居民", "疾病名称", "报告单位", "报告时限", "状态"}),
		Rows:    list.Mapped(notes, func(note care.ID) (list.Values, error) { return listRow(l, note) }),
	}.Show(l, in.Query)
	return out, err
}

func listRow(l *care.Look, note care.ID) (none list.Values, _ error) {
	p, err := locate(l, l.Actor, note)
	if _, hidden := protocol.AsRefusal(err); hidden {
		return none, nil
	}
	if err != nil {
		return none, err
	}
	if !p.exists() {
		return none, nil
	}
	name, mark, due := screen.Cell{Text: "传染病报告卡", Href: cardPath + string(note)}, p.mark(l.Now()), p.diagnosed.Add(p.deadline())
	if p.protected != nil { // in this list a name alone would tell; so would the minute, beside the outpatient register
		return list.Values{Cells: []any{name, nil, nil, due.In(care.Zone).Format(time.DateOnly), mark}}, nil
	}
	who, err := care.ReadOrNone(l, care.ResidentKind, p.person)
	if err != nil {
		return none, err
	}
	name.Text, name.Recorded = who.Name, true
	place, err := care.PlaceName(l, p.site)
	return list.Values{Person: p.person, Cells: []any{name, list.Word(strings.Join(p.diseaseNames(), "、")), place, due, mark}}, err
}
