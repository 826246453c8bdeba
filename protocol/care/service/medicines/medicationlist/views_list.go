package medicationlist

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/uncollected"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

const (
	listPath      = "/taking/list"
	recalledWords = "这种药要换，请找村医"
	ranOutWords   = "可能已用完，请找村医再开"
)

// listPage is the medication list in the resident's words, for kiosk, phone and paper.
type listPage struct {
	Header    parts.PaperHeader
	Name, Day string
	Items     []listItem // what has changed comes first
	Notes     []string
	Printed   *screen.Notice
	Buttons   []screen.Button
	Pager     screen.Pager
	Unread    bool // the resident has yet to acknowledge a change

	Instruction string // see latestInstruction

	delegate bool // the viewer is one
}

// On is what one screen shows. A kiosk does not scroll, and an item takes the room of three tiles.
func (p listPage) On(channel screen.Channel, mode screen.Mode) listPage {
	changed := slices.IndexFunc(p.Items, func(item listItem) bool { return !item.Changed })
	if channel == screen.Kiosk {
		size := max(mode.Choices()/3, 1)
		p.Items, p.Pager = screen.Window(p.Items, size, p.Pager.Page, func(n int) string { return listPath + "?page=" + itoa(n) })
		p.Unread = p.Unread && (p.Pager.Next == "" || changed >= 0 && changed <= p.Pager.Page*size)
	}
	if p.Pager.Page > 1 {
		p.Instruction = ""
	}
	if p.Unread {
		b := screen.Button{Label: "我知道了", Look: screen.Primary, Action: "/do/taking.acknowledge", Fields: hidden("next", "/taking")}
		p.Buttons = append(slices.Clip(p.Buttons), b)
	}
	return p
}

type listItem struct {
	Title   string
	Changed bool
	Stopped bool
	Lines   [][]string // each of phrases that are translated one by one
}

func listOf(l *care.Look, person care.ID, s *summary.Summary) (listPage, error) {
	header, err := parts.ReadPaperHeader(l, person, "", l.Now())
	if err != nil {
		return listPage{}, err
	}
	p := listPage{Header: header, Name: header.Patient.Name, Day: s.Today}
	if p.delegate, err = care.IsDelegate(l, l.Actor); err != nil {
		return p, err
	}
	var unchanged []listItem
	for _, u := range decisionsIn(s) {
		if u.Holds() || !u.changedLately(l.Now()) {
			continue
		}
		line := []string{"不要再用了，医生已经停了这种药"}
		if u.entry.Holds() && !u.entry.Reported() {
			line = append([]string{"这个用法停了："}, dosePhrases(u.Order)...)
		}
		p.Items = append(p.Items, listItem{Title: "× " + u.Title(), Changed: true, Stopped: true, Lines: [][]string{line}})
	}
	awaited, err := uncollectedItems(l, person, s)
	if err != nil {
		return p, err
	}
	p.Items = append(p.Items, awaited...)
	for _, u := range takenIn(s) {
		item, err := u.listItem(l)
		if err != nil {
			return p, err
		}
		if item.Changed {
			p.Items = append(p.Items, item)
		} else {
			unchanged = append(unchanged, item)
		}
	}
	p.Items = slices.CompactFunc(append(p.Items, unchanged...), func(a, b listItem) bool {
		return a.Title == b.Title && slices.EqualFunc(a.Lines, b.Lines, slices.Equal)
	})
	switch {
	case p.delegate:
		p.Notes = append(p.Notes, delegateNote)
	case s.Withholds(summary.Medicine):
		p.Notes = append(p.Notes, "还有药没有列在这里，请问村医。")
	case len(mentionsIn(s)) > 0:
		p.Notes = append(p.Notes, "医院的记录还提到别的药，用不用请先问村医。")
	case len(s.Medicines)+len(awaited) == 0:
		p.Notes = append(p.Notes, "没有正在用的药")
	}
	l.Saw(person, len(p.Items))
	p.Instruction, err = latestInstruction(l, s)
	return p, err
}

// uncollectedItems are the prescribed medicines that have yet to be handed out. A refill at the same dose is listed already.
func uncollectedItems(l *care.Look, person care.ID, s *summary.Summary) (out []listItem, _ error) {
	for _, source := range care.Contributions[uncollected.Source](l.Roster()) {
		medicines, err := source.Of(l, person)
		if err != nil {
			return nil, err
		}
		for _, m := range medicines {
			refill := func(u use) bool { return u.Title() == m.Title && u.Order.Equal(m.Order) }
			if slices.ContainsFunc(usesIn(s), refill) {
				continue
			}
			lines := [][]string{{"新开的药，还在等药师审核"}}
			if m.Approved {
				dose := append(dosePhrases(m.Order), care.CodedLabel(chart.Routes, m.Order.Route))
				lines = [][]string{{"新开的药，还没有取。取到后这样用："}, dose}
			}
			out = append(out, listItem{Title: m.Title, Changed: true, Lines: lines})
		}
	}
	return out, nil
}

// latestInstruction is that of the county's prescription which last changed the list, with its date. Any later order or
// stop may contradict it.
func latestInstruction(r protocol.Reader, s *summary.Summary) (string, error) {
	all := append(decisionsIn(s), usesIn(s)...)
	if len(all) == 0 {
		return "", nil
	}
	last := slices.MaxFunc(all, func(a, b use) int { return a.At.Compare(b.At) })
	if !last.Holds() || last.Order.Prescription == "" {
		return "", nil
	}
	p, err := care.ReadOrNone(r, chart.PrescriptionKind, last.Order.Prescription)
	if _, refused := protocol.AsRefusal(err); err != nil && !refused {
		return "", err
	}
	later := func(u use) bool {
		return u.At.After(p.At) && (u.Stored || u.Order.Prescription != last.Order.Prescription)
	}
	if slices.ContainsFunc(all, later) {
		return "", nil
	}
	text, err := parts.CountyInstruction(r, p.Site, p.Note)
	if text == "" {
		return "", err
	}
	return text + " (" + p.At.In(care.Zone).Format(time.DateOnly) + ")", err
}

func dosePhrases(o summary.Order) []string {
	return []string{"每次用", o.Amount, chart.DosageOf(o).FrequencyLabel()}
}

func (u use) listItem(r protocol.Reader) (listItem, error) {
	item := listItem{Title: u.Title(), Changed: u.entry.Disputed || u.changedLately(r.Now())}
	say := func(phrases ...string) { item.Lines = append(item.Lines, phrases) }
	if u.doubt() != "" {
		say(u.doubt())
		return item, nil
	}
	say(append(dosePhrases(u.Order), care.CodedLabel(chart.Routes, u.Order.Route))...)
	if before := u.entry.Before(u.entry.Began(u.Statement)); item.Changed {
		// A count of tablets means nothing across strengths.
		if comparable := before.Holds() && before.Title() == u.Title() && before.Protected == u.Protected; comparable {
			say("医生改了用法，请照上面的用。原来是", before.Order.Amount, chart.DosageOf(before.Order).FrequencyLabel())
		} else {
			say("医生改了用法，请照上面的用。")
		}
	}
	if !u.Order.LongTerm && u.Until != "" {
		say("最后一天是", u.Until)
	}
	// A few days at another dose, as of a steroid, need not be meant to go on.
	brief := u.Order.LongTerm && !u.Stored && u.Until != "" && u.Order.Days < longCourseDays
	if u.TopUp || brief && u.entry.Changes(u.Statement) {
		say("这个用量开到", u.Until, "以后怎么用请问村医")
	}
	warning, err := u.warning(r)
	if warning != "" {
		say(warning)
	}
	return item, err
}

// warning tells a resident of a recall, or of a supply that has ended.
func (u use) warning(r protocol.Reader) (string, error) {
	m, _, err := chart.FindMedicine(r, u.Order.Medicine)
	switch {
	case m.Withdrawn != nil && m.Withdrawn.Recall:
		return recalledWords, err
	case u.RanOut(u.today):
		return ranOutWords, err
	}
	return "", err
}

func shownList(l *care.Look, in care.AboutPerson) (listPage, error) {
	if err := care.NeedChart(l, in.Person); err != nil { // a part would pass for the whole list
		return listPage{}, err
	}
	s, err := chart.ShownSummary(l, in.Person, summary.Medicine)
	if err != nil {
		return listPage{}, err
	}
	p, err := listOf(l, in.Person, &s)
	if err != nil {
		return p, err
	}
	if p.delegate { // the paper says whether a medicine is withheld
		return p, nil
	}
	if l.Site() != protocol.County && (l.Actor.Role == care.Resident || l.Actor.Role == care.Doctor) {
		b := screen.Button{Label: "打印大字清单", Icon: "printer", Action: "/do/" + string(ActPrint)}
		b.Fields = hidden("person", string(in.Person), "next", "/printing/"+string(KindPrint)+"/"+string(printRef(l, in.Person).ID))
		if l.Actor.Role != care.Resident {
			b.Label, b.Fields[1].Value = "用卫生站打印机打印", sheetPath(in.Person)
		}
		p.Buttons = append(p.Buttons, b)
	}
	p.Printed, err = parts.PrintStatusOf(l, printRef(l, in.Person))
	return p, err
}

func ownList(l *care.Look, in pageInput) (listPage, error) {
	p, err := shownList(l, care.AboutPerson{Person: care.Self(l.Actor)})
	if err != nil {
		return p, err
	}
	unread, err := unreadChanges(l, care.Self(l.Actor))
	p.Unread, p.Pager.Page = len(unread) > 0 && !p.delegate, in.Page
	return p, err
}
