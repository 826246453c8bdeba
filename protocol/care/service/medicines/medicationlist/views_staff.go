package medicationlist

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

// PersonPage is what somebody takes, how they keep to it, and what they took before.
type PersonPage struct {
	Person care.ID
	Now    screen.Table
	Named  screen.Table // see mentionsTable
	Before screen.Table
	Fields []screen.Field // to add something
	Stop   []screen.Option

	Prompts  []screen.Prompt
	Untold   []screen.Prompt // stops that the patient has yet to hear of
	Withheld bool

	Printable  bool
	OnlyUntold bool // the patient has not consented
}

// Frame leads back to the person.
func (p PersonPage) Frame(c *screen.Chrome) { c.Back = "/identity/person/" + string(p.Person) }

// lookBack is over which days doctors see what was taken.
const lookBack = 14

// personView needs the patient's health consent, except to name the stops that the viewer has to tell them of.
func (k checker) personView() care.View {
	v := staffView("taking.person")
	v.Consent = ""
	return care.Show(v, func(l *care.Look, in care.AboutPerson) (PersonPage, error) {
		refused := l.NeedConsent(in.Person, care.ConsentHealth)
		if refused == nil {
			return k.ofPerson(l, in)
		}
		if !care.IsRefusal(refused) {
			return PersonPage{}, refused
		}
		s, err := chart.ShownSummary(l, in.Person, summary.Medicine)
		if err != nil {
			return PersonPage{}, err
		}
		untold, err := tellPrompts(l, in.Person, &s, "/")
		if len(untold) == 0 {
			return PersonPage{}, cmp.Or(err, refused)
		}
		l.Saw(in.Person, len(untold))
		return PersonPage{Person: in.Person, Untold: untold, OnlyUntold: true}, err
	})
}

func (k checker) ofPerson(l *care.Look, in care.AboutPerson) (PersonPage, error) {
	out := PersonPage{Person: in.Person, Fields: fields()}
	all, err := plansOf(l, in.Person)
	if err != nil {
		return out, err
	}
	s, err := chart.ShownSummary(l, in.Person, summary.Medicine)
	if err != nil {
		return out, err
	}
	l.Saw(in.Person, len(all))
	out.Withheld = s.Withholds(summary.Medicine)
	if out.Now, err = k.table(l, in.Person, &s); err != nil {
		return out, err
	}
	if out.Named, _, err = k.mentionsTable(l, in.Person, &s); err != nil {
		return out, err
	}
	if out.Prompts, err = k.questions(l, in.Person, &s, personPath(in.Person)); err != nil {
		return out, err
	}
	if out.Untold, err = tellPrompts(l, in.Person, &s, personPath(in.Person)); err != nil {
		return out, err
	}
	for _, u := range usesIn(&s) {
		if plan := u.plan(all); plan != nil {
			out.Stop = append(out.Stop, screen.Option{Value: string(plan.Ref.ID), Label: u.Title(), Note: u.Order.Amount})
		}
	}
	out.Before, err = history(l, in.Person, &s, all)
	out.Printable = printable(l, in.Person, &s)
	return out, err
}

// table lists the medicines in use. A disputed one has a row for each side, a stop too.
func (k checker) table(l *care.Look, person care.ID, s *summary.Summary) (screen.Table, error) {
	table := screen.Table{
		Caption: "正在用的药",
		Columns: []screen.Column{
			{Label: "药名"}, {Label: "用法用量"}, {Label: "到哪天"}, {Label: "用药提醒"}, {Label: "近 14 天"}, {Label: "记录日期"},
			{Label: "操作", Hidden: true},
		},
		Empty: &screen.Empty{Icon: "pill", Title: "暂无在用药品记录", Text: "请同时登记外院用药，开方时一并审查"},
	}
	if s.Withholds(summary.Medicine) {
		table.Empty = &screen.Empty{Icon: "pill", Title: "另有内容未显示，用药审核仍会核对"}
	}
	alerts, err := k.currentAlerts(l, l.Roster(), person, s)
	if err != nil {
		return table, err
	}
	running, err := chart.Takes(l, person)
	if err != nil {
		return table, err
	}
	days, err := care.All(l, DayKind, DaysByPerson.For(person).Since(care.Today(l).AddDate(0, 0, -lookBack)))
	if err != nil {
		return table, err
	}
	uses := takenIn(s)
	for _, u := range decisionsIn(s) {
		if u.entry.Disputed && !u.Holds() {
			uses = slices.Insert(uses, 1+slices.IndexFunc(uses, func(o use) bool { return o.Key == u.Key }), u)
		}
	}
	for _, u := range uses {
		name, usage := u.nameCell(), screen.Cell{Text: u.Order.Amount, Note: u.often()}
		name.Mark = u.mark(alerts)
		var until, times, adherence screen.Cell
		switch {
		case !u.Holds():
			usage = screen.Cell{Text: "停用||order", Note: chart.StopReason(u.Statement), NoteRecorded: typedReason(u.Detail)}
		case u.Until == "" && (u.OpenEnded || u.Stored && handover.LacksDose(u.Order)):
			until.Text = "疗程不详"
		case u.Order.LongTerm && !u.OpenEnded:
			until.Text = "长期"
		default:
			until.Text = u.Until
		}
		if quote := u.quote(); quote != "" {
			usage.More = []screen.Cell{{Label: "记录原文", Text: quote, Recorded: true}}
		}
		if plan := u.plan(running); plan != nil && u.Holds() {
			times = screen.Cell{Text: strings.Join(plan.Value.Reminders(), " "), Buttons: wishes(person, plan.Ref.ID, &plan.Value)}
			adherence = kept(plan.Ref.ID, days)
		}
		recorded, err := u.recordedCell(l)
		if err != nil {
			return table, err
		}
		cells := []screen.Cell{name, usage, until, times, adherence, recorded, {Buttons: u.buttons(person)}}
		table.Rows = append(table.Rows, screen.Row{Cells: cells})
	}
	return table, nil
}

// history lists the stops that hold, then the other supplies and doses that have ended.
func history(l *care.Look, person care.ID, s *summary.Summary, all []care.Found[chart.MedicationStatement]) (screen.Table, error) {
	table := screen.Table{
		Caption: "既往用药",
		Columns: []screen.Column{{Label: "药名"}, {Label: "用法用量"}, {Label: "到哪天"}, {Label: "停药原因"}, {Label: "操作", Hidden: true}},
	}
	add := func(cells ...screen.Cell) { table.Rows = append(table.Rows, screen.Row{Cells: cells}) }
	var listed []care.ID
	for _, u := range decisionsIn(s) {
		if u.Holds() && u.entry.Holds() {
			listed = append(listed, u.ID)
		}
		if u.Holds() || u.entry.Disputed {
			continue
		}
		listed = append(listed, u.Replaces...)
		recorded, err := u.recordedCell(l)
		if err != nil {
			return table, err
		}
		add(screen.Cell{Text: u.Title(), Recorded: true}, screen.Cell{Text: u.Order.Amount, Note: u.often()}, recorded,
			screen.Cell{Text: chart.StopReason(u.Statement), Recorded: typedReason(u.Detail)}, screen.Cell{Buttons: u.buttons(person)})
	}
	for _, f := range all {
		t, last := &f.Value, lastDayTaken(&f.Value)
		if undone := t.Statement != "" && t.EndedBy == t.Statement; undone {
			t.Ended = "调整已撤销"
		} else if t.EndedBy != "" && t.Ended == "续开" {
			t.Ended = "调整用法"
		}
		if !over(l.Now(), t) || slices.Contains(listed, orderOf(&f)) {
			continue
		}
		title, err := titleOf(l, t)
		if err != nil {
			return table, err
		}
		add(screen.Cell{Text: title, Recorded: true}, screen.Cell{Text: t.Amount, Note: oftenOf(t)}, screen.Cell{Text: last},
			screen.Cell{Text: t.Ended, Recorded: typedReason(t.Ended)}, screen.Cell{})
	}
	return table, nil
}

// lastDayTaken includes the day of an early end, on which a dose may have been given. Until is then the day before, so
// that reminders end at once. The day of a renewal or a change of dose belongs to the next entry.
func lastDayTaken(t *chart.MedicationStatement) string {
	last := t.Until
	if until, _ := time.Parse(time.DateOnly, t.Until); t.Ended != "" && t.Ended != "续开" {
		last = max(last, min(until.AddDate(0, 0, 1).Format(time.DateOnly), t.LastDay()))
	}
	return max(last, t.At.In(care.Zone).Format(time.DateOnly))
}

func (u use) recordedCell(r protocol.Reader) (screen.Cell, error) {
	cell := screen.Cell{Text: u.At.In(care.Zone).Format(time.DateOnly), Note: chart.ReporterLabel(u.Reporter)}
	if u.By == "" || u.Reported() {
		return cell, nil
	}
	author, err := care.ReadOrNone(r, care.StaffKind, u.By)
	cell.Note = author.Name
	return cell, err
}

// nameCell says of a medicine from outside the catalogue whether prescriptions are checked against it.
func (u use) nameCell() screen.Cell {
	cell := screen.Cell{Text: u.Title(), Recorded: true}
	switch {
	case u.Order.Medicine != "":
	case u.Order.Prescription != "": // a dispensed formula, whose herbs are checked one by one
	case u.Code != "":
		cell.Note = "目录外，按成分核对"
	default:
		cell.Note = "目录外，成分不明，不能核对"
	}
	return cell
}

// wishes has the doctor set reminders for who does not use the kiosk.
func wishes(person, id care.ID, t *chart.MedicationStatement) []screen.Button {
	b := screen.Button{Label: "设提醒", Icon: "bell-ring", Action: "/do/taking.remind", Fields: []screen.Hidden{{Name: "taking", Value: string(id)}, {Name: "shift", Value: shifts[0].name}, {Name: "next", Value: "/taking/person/" + string(person)}}}
	switch {
	case len(t.Times) > 0:
		b.Label, b.Icon, b.Fields[1].Value = "不用再提醒", "x", ""
	case !scheduled(t):
		return nil
	}
	return []screen.Button{b}
}

// kept says how often somebody took a medicine, by their own word.
func kept(id care.ID, days []care.Found[Day]) screen.Cell {
	taken, not := 0, 0
	for i := range days {
		for _, dose := range days[i].Value.Doses {
			switch {
			case dose.Taking != id:
			case dose.Taken:
				taken++
			default:
				not++
			}
		}
	}
	switch {
	case not > 0:
		return screen.Cell{Text: itoa(taken) + "/" + itoa(taken+not), Mark: &screen.Mark{Kind: screen.Warn, Text: "有漏服"}}
	case taken > 0:
		return screen.Cell{Text: itoa(taken) + "/" + itoa(taken), Mark: &screen.Mark{Kind: screen.Good, Text: "都吃了"}}
	}
	return screen.Cell{Text: "无服药记录"}
}

func dosageFields() (dose, often, days screen.Field) {
	dose = screen.Field{Name: "dose", Label: "每次用多少", Type: "number", Width: 8, MaxLength: 8}
	days = screen.Field{Name: "days", Label: "剩余疗程（天）", Hint: "长期用药请留空", Type: "number", Width: 4, MaxLength: 3, Optional: true}
	often = screen.Field{Name: "often", Label: "频次", Type: "select", Value: "qd", Width: 12}
	for _, f := range chart.FrequencyChoices() {
		often.Options = append(often.Options, screen.Option{Value: f.Code, Label: f.Label})
	}
	return dose, often, days
}

func fields() []screen.Field {
	dose, often, days := dosageFields()
	unit := screen.Field{Name: "unit", Label: "剂量单位", Type: "select", Value: handover.DoseUnits[0], Width: 8}
	unit.Options = append(unitOptions(), screen.Option{Label: "按目录里的剂量单位"})
	return []screen.Field{
		{Name: "name", Label: "药名", Hint: "目录药名或拼音；目录里没有的写通用名，例如 华法林", MaxLength: maxName},
		dose, unit, often, days,
	}
}

// Outside lets a name be recorded as written.
func (PersonPage) Outside() screen.Choices {
	return screen.Choices{Name: "outside", Legend: "目录外药品", Many: true, Options: []screen.Option{
		{Value: "true", Label: "按所写名称登记，成分不明时不能自动核对"},
	}}
}

// LatePage is who said lately that they had not taken something.
type LatePage struct{ Table screen.Table }

// asksAfter is over which days a doctor sees that.
const asksAfter = 3

func late() care.View {
	v := care.View{Name: "taking.late", Roles: []care.Role{care.Doctor}, Purpose: care.ForCare, Place: care.AtStation, Personal: true}
	return care.Show(v, func(l *care.Look, in list.Query) (out LatePage, _ error) {
		found, err := care.All(l, DayKind, lately(l))
		if err != nil {
			return out, err
		}
		var latest []Day // of each person
		for _, f := range found {
			if !slices.ContainsFunc(latest, func(d Day) bool { return d.Person == f.Value.Person }) {
				latest = append(latest, f.Value)
			}
		}
		out.Table, err = list.List[list.Values]{
			Title:   "漏服药患者",
			Empty:   "这几天没有人说漏吃了药",
			Path:    "/taking/late",
			Columns: list.Positional([]string{"居民", "哪天"}),
			Rows:    list.Mapped(list.Of(latest), func(d Day) (list.Values, error) { return lateRow(l, &d) }),
			Person:  (*list.Values).Patient,
		}.Show(l, in)
		return out, err
	})
}

// lateRow is empty for a patient whom the viewer may not see.
func lateRow(l *care.Look, d *Day) (list.Values, error) {
	may, err := l.MayShow(d.Person, care.ConsentHealth)
	if err != nil {
		return list.Values{}, err
	}
	if !may {
		return list.Values{}, nil
	}
	p, err := care.ReadOrNone(l, care.ResidentKind, d.Person)
	return list.Row(d.Person, []screen.Cell{{Text: p.Name, Href: "/taking/person/" + string(d.Person)}, {Text: d.Day}}), err
}

func lately(r protocol.Reader) protocol.Query {
	return DaysByMissed.Where("true").Since(care.Today(r).Add(-asksAfter * 24 * time.Hour)).NewestFirst()
}

// waits counts them, for the village doctor's first page.
func waits(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Doctor || l.Site() == protocol.County {
		return nil, nil
	}
	n, err := care.Tally(l, lately(l))
	return []care.Count{{Label: "漏服药患者", Icon: "pill", Path: "/taking/late", Count: n}}, err
}

// Stops asks which medicine is over.
func (p PersonPage) Stops() screen.Choices {
	return screen.Choices{Name: "taking", Legend: "哪一种不用了？", Options: p.Stop}
}

// Why asks for the reason.
func (PersonPage) Why() screen.Field {
	return screen.Field{Name: "why", Label: "停药原因", MaxLength: maxReason}
}

// typedReason tells what somebody wrote from the reasons that the program gives.
func typedReason(why string) bool {
	return why != "有严重用药警示" && why != "调整用法" && why != notTaken
}
