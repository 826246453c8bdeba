package referral

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// closedListed is how many referrals of each closed state a work list shows, unless all are asked for.
const closedListed = 10

// ListPage is a work list, or one patient's referrals.
type ListPage struct {
	Table  screen.Table
	New    string
	Search *screen.Field
}

func listOf(l *care.Look, all []*Progress) list.List[listRow] {
	rows := make([]listRow, len(all))
	for i, p := range all {
		rows[i].Progress = p
	}
	return list.List[listRow]{
		Title: "转诊", Empty: "没有转诊记录", Path: "/referral/list", Rows: list.Of(rows),
		Fill: func(p *listRow) error {
			patient, err := care.ReadOrNone(l, care.ResidentKind, p.Person)
			p.name = screen.Cell{Text: cmp.Or(patient.Name, "居民"), Recorded: patient.Name != "", Href: p.Path()}
			if p.Urgent && p.open() {
				p.name.Mark = &screen.Mark{Kind: screen.Bad, Text: urgencies[true]}
			}
			return err
		},
		Columns: []list.Column[listRow]{
			{Label: "居民", Value: func(p *listRow) any { return p.name }},
			{Label: numberLabel, Under: "居民", Value: func(p *listRow) any { return p.Number() }},
			{Label: "接收科室", Value: func(p *listRow) any { return list.Word(l.Listable(p.Recipient)) }},
			{Label: "时间", Value: func(p *listRow) any { return p.At }},
			{Label: "状态", Value: func(p *listRow) any { return p.Status() }},
		},
	}
}

type listRow struct {
	*Progress
	name screen.Cell
}

// work lists the referrals in a state that concern somebody.
func (who party) work(r protocol.Reader, state string, limit int) ([]*Progress, error) {
	switch who.Role {
	case care.Supervisor:
		return find(r, limit, ReferralsByState.Where(state))
	case care.Scheduler:
		return find(r, limit, ReferralsByOrganisation.Where(string(who.organisation), state))
	case care.Doctor:
		return find(r, limit, ReferralsBySite.Where(string(who.site), state))
	}
	incoming, readErr := who.incoming(r, limit, state)
	own, err := find(r, limit, ReferralsByReferrer.Where(string(who.ID), state))
	return append(incoming, slices.DeleteFunc(own, who.receives)...), cmp.Or(readErr, err)
}

const numberLabel, numberDigits = "转诊单号", 8

// Number is the referral's number on paper. Two referrals can share it.
func (p *Progress) Number() string { return care.PaperNumber(p.ID) }

// numbered is work for those with a number, however old. It opens only the records that match.
func (who party) numbered(r protocol.Reader, state State, digits string) (out []*Progress, _ error) {
	q := ReferralsByState.Where(string(state)).Unopened()
	for rec, err := range care.Every(r, q) {
		if err != nil {
			return nil, err
		}
		if care.NumberDigits(care.PaperNumber(rec.Ref.ID)) != digits {
			continue
		}
		p, err := load(r, rec.Ref.ID)
		if _, refused := protocol.AsRefusal(err); refused {
			continue
		}
		if err != nil {
			return nil, err
		}
		if who.refers(p) || who.receives(p) || who.Role == care.Supervisor {
			out = append(out, p)
		}
	}
	return out, nil
}

type listInput struct {
	list.Query
	Number string `json:"number,omitempty"`
	All    bool   `json:"all,omitzero"` // closed referrals, however old
}

func listView() care.View {
	v := view("referral.list", staff)
	v.Shared = true
	return care.Show(v, func(l *care.Look, in listInput) (ListPage, error) {
		who, err := partyOf(l, l.Actor)
		if err != nil {
			return ListPage{}, err
		}
		search := &screen.Field{Name: "number", Label: numberLabel, Type: "search", Value: in.Number, Width: 12, Optional: true}
		digits := care.NumberDigits(in.Number)
		if in.Number != "" && len(digits) != numberDigits {
			search.Error = "转诊单号是 8 位数字"
		}
		all := in.All || in.Search != ""
		closed := screen.Field{Name: "all", Label: "已结束的转诊", Type: "select", Value: strconv.FormatBool(all)}
		closed.Options = []screen.Option{{Value: "false", Label: "只列最近的"}, {Value: "true", Label: "全部列出"}}
		var urgent, others []*Progress
		for _, state := range []State{Sent, Accepted, Returned, Declined, Withdrawn} {
			limit := closedListed
			if all || state == Sent || state == Accepted {
				limit = 0 // all
			}
			var found []*Progress
			if in.Number == "" {
				found, err = who.work(l, string(state), limit)
			} else {
				found, err = who.numbered(l, state, digits)
			}
			if err != nil {
				return ListPage{}, err
			}
			for _, p := range found {
				if p.Urgent && p.open() {
					urgent = append(urgent, p)
				} else {
					others = append(others, p)
				}
			}
		}
		work := listOf(l, append(urgent, others...))
		work.Filters = []screen.Field{*search, closed}
		work.Person = func(p *listRow) care.ID { return p.Person }
		t, err := work.Show(l, in.Query)
		return ListPage{Table: t, Search: search}, err
	})
}

func (ports Ports) incomingCount(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.CountyDoctor {
		return nil, nil
	}
	rows, err := ports.incomingRows(l)
	rows = slices.DeleteFunc(rows, func(t care.Task) bool { return t.Reason == care.AwaitsPatient })
	if len(rows) == 0 {
		return nil, err
	}
	return []care.Count{{Label: "转入本科室的患者", Icon: "hospital", Path: "/referral/list", Count: len(rows)}}, err
}

// incomingRows leaves out the patients who are booked for a later day.
func (ports Ports) incomingRows(l *care.Look) (out []care.Task, _ error) {
	who, err := partyOf(l, l.Actor)
	for _, state := range []State{Sent, Accepted} {
		found, err := who.incoming(l, 0, string(state))
		if err != nil {
			return nil, err
		}
		for _, p := range found {
			b, err := ports.booking(l, p)
			if _, missing := protocol.AsRefusal(err); err != nil && !missing {
				return nil, err
			}
			if b.Stands && !b.Start.Before(care.Midnight(l).AddDate(0, 0, 1)) {
				continue
			}
			row := p.task(care.CountyDoctor, p.Site, "转入本科室的患者")
			row.Subject, row.Opened, row.Reason = p.Status().Text, p.At, ""
			if state == Accepted {
				row.Reason, row.Now = care.AwaitsPatient, false
			}
			if err := p.describe(l, &row); err != nil {
				return nil, err
			}
			out = append(out, row)
		}
	}
	return out, err
}

// describe names the letter's diagnosis in its row, unless it is protected or consent is withdrawn. A letter that
// describes a red flag stands before the other urgent ones.
func (p *Progress) describe(l *care.Look, row *care.Task) error {
	letter, rec, err := care.Read(care.Unmasked(l), LetterKind, p.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	if row.Now && letter.Flag != "" {
		row.Reason = care.DescribesRedFlag
	}
	consented, err := care.Consented(l, p.Person, care.ConsentHealth)
	if consented && !care.Locked(&rec) {
		row.Subject = letter.Diagnosis
	}
	return err
}

// personView includes the viewer's unsigned letters.
func personView() care.View {
	v := view("referral.person", care.Clinicians)
	v.Consent = care.ConsentHealth
	return care.Show(v, func(l *care.Look, in care.AboutPerson) (ListPage, error) {
		var all []*Progress
		letters, readErr := care.All(l, LetterKind, LettersByPerson.For(in.Person).NewestFirst())
		for _, letter := range letters {
			p, err := load(l, letter.Ref.ID)
			if err != nil {
				return ListPage{}, err
			}
			if p.State != Draft || p.By == l.Actor.ID {
				all = append(all, p)
			}
		}
		l.Saw(in.Person, len(all))
		t, err := listOf(l, all).Show(l, list.Query{Print: true}) // every row, on one page
		t.Controls = nil
		return ListPage{Table: t, New: "/referral/new/" + string(in.Person)}, cmp.Or(readErr, err)
	})
}

type pageInput struct {
	Page int `json:"page,omitzero"`
}

// mineView names no department, since bystanders can read the list.
func mineView() care.View {
	return care.Show(view("referral.mine", resident), func(l *care.Look, in pageInput) (screen.Pick, error) {
		out := screen.Pick{Label: "我的转诊", Path: "/referral", Page: in.Page, None: screen.Empty{Icon: "hospital", Title: "没有转诊记录"}}
		me := care.Self(l.Actor)
		all, err := find(l, 0, ReferralsByPerson.For(me))
		l.Saw(me, len(all))
		for _, p := range all {
			out.All = append(out.All, screen.Tile{Label: p.Status().Text, Note: screen.Stamp(p.At), Href: p.residentPath()})
		}
		return out, cmp.Or(err, l.NeedConsent(me, care.ConsentHealth))
	})
}
