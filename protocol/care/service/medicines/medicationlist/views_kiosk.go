package medicationlist

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

type pageInput struct {
	Page int `json:"page,omitzero"`
}

// ListPage is a list to choose from; it says why it asks where it asks what somebody took.
type ListPage struct {
	screen.Pick
	Asks bool
}

func path(id care.ID) string { return "/taking/one/" + string(id) }

// mine is what a resident takes. Before all else it asks whether they took what was due, with one touch for yes.
func mine() care.View {
	return care.Show(sharedView("taking.mine"), func(l *care.Look, in pageInput) (ListPage, error) {
		me := care.Self(l.Actor)
		out := ListPage{Pick: screen.Pick{Label: "用药提醒", Path: "/taking", Page: in.Page, None: screen.Empty{Icon: "pill", Title: "没有正在用的药", Text: "在这里取了药以后，能看到怎么用，也能设提醒"}}}
		own, err := readOwn(l)
		if err != nil {
			return out, err
		}
		asked := own.asked
		out.Asks = len(asked) > 0
		if out.Asks {
			yes := screen.Tile{Label: "到现在的药都吃了", Note: asked[0].since(), Icon: "circle-check", Main: true, Action: "/do/taking.say", Fields: []screen.Hidden{{Name: "taken", Value: "true"}, {Name: "next", Value: "/taking"}}}
			for i := range asked {
				yes.Fields = append(yes.Fields, screen.Hidden{Name: "doses", Value: asked[i].name()})
			}
			out.All = append(out.All, yes, screen.Tile{Label: "有没吃的", Icon: "circle-x", Href: "/taking/missed"})
		}
		for _, u := range takenIn(&own.Summary) {
			tile, err := u.tile(l, own.plans)
			if err != nil {
				return out, err
			}
			out.All = append(out.All, tile)
		}
		out.All = slices.CompactFunc(out.All, func(a, b screen.Tile) bool { return a.Label == b.Label && a.Href == b.Href })
		list := screen.Tile{Label: "用药清单", Note: "大字，可以打印", Icon: "printer", Href: listPath}
		if slices.ContainsFunc(decisionsIn(&own.Summary), func(u use) bool { return u.changedLately(l.Now()) }) {
			list.Note, list.Icon = "用药有变化，请看一看", "triangle-alert"
			out.All = slices.Insert(out.All, 0, list)
		} else if len(out.All)+len(own.Medicines) > 0 || own.delegate || own.Withholds(summary.Medicine) {
			out.All = append(out.All, list)
		}
		l.Saw(me, len(own.Medicines))
		return out, nil
	})
}

// ownMedicines is what a resident's pages show.
type ownMedicines struct {
	summary.Summary
	plans []care.Found[chart.MedicationStatement]
	asked []due // of no disputed medicine

	delegate bool
}

func readOwn(l *care.Look) (own ownMedicines, err error) {
	me := care.Self(l.Actor)
	if own.Summary, err = chart.ShownSummary(l, me, summary.Medicine); err != nil {
		return own, err
	}
	if own.plans, err = currentPlans(l, me, &own.Summary); err != nil {
		return own, err
	}
	if own.delegate, err = care.IsDelegate(l, l.Actor); err != nil {
		return own, err
	}
	if own.delegate {
		return own, nil
	}
	var running []care.Found[chart.MedicationStatement]
	for _, u := range usesIn(&own.Summary) {
		if plan := u.plan(own.plans); plan != nil && u.doubt() == "" && !over(l.Now(), &plan.Value) {
			named := *plan
			named.Value.Name = u.Title()
			running = append(running, named)
		}
	}
	own.asked, err = open(l, me, running)
	return own, err
}

func (u use) tile(r protocol.Reader, plans []care.Found[chart.MedicationStatement]) (screen.Tile, error) {
	plan := u.plan(plans)
	if plan == nil || u.doubt() != "" {
		return screen.Tile{Label: u.Title(), Note: u.doubt(), Icon: "triangle-alert", Href: listPath}, nil
	}
	tile := screen.Tile{Label: u.Title() + " · " + u.Order.Amount, Note: u.often(), Icon: "pill", Href: path(plan.Ref.ID)}
	warning, err := u.warning(r)
	if warning != "" {
		tile.Note, tile.Icon = warning, "triangle-alert"
	}
	if warning == recalledWords {
		tile.Href = "/medicine/leaflet/" + string(u.Order.Medicine)
	}
	return tile, err
}

func oftenOf(t *chart.MedicationStatement) string { return t.FrequencyLabel() }

// since is when the first of what somebody is asked about was due.
func (d *due) since() string { return d.day[len("2006-"):] + " " + d.Time }

// missed lists what was due, to touch what was not taken.
func missed() care.View {
	return care.Show(care.View{Name: "taking.missed", Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Personal: true}, func(l *care.Look, in pageInput) (ListPage, error) {
		me := care.Self(l.Actor)
		out := ListPage{Pick: screen.Pick{Label: "哪一次没吃？", Path: "/taking/missed", Page: in.Page, None: screen.Empty{Icon: "circle-check", Title: "都记下了", Text: "漏吃了不要一次补两份。不舒服请告诉村医"}}}
		own, err := readOwn(l)
		asked := own.asked
		out.Asks = len(asked) > 0
		for i := range asked {
			d := &asked[i]
			out.All = append(out.All, screen.Tile{Label: d.of.Name, Note: d.since(), Icon: "circle-x", Action: "/do/taking.say", Fields: []screen.Hidden{{Name: "doses", Value: d.name()}, {Name: "next", Value: "/taking/missed"}}})
		}
		l.Saw(me, len(asked))
		return out, err
	})
}

// OnePage is one medicine as its person reads it.
type OnePage struct {
	Name  string
	Facts screen.Summary
	Tiles screen.Tiles
	Texts bool // reminders go to their telephone
	On    bool // there are reminders
	SMS   *care.SMSOffer
}

// PageTitle names the medicine.
func (p OnePage) PageTitle() string { return p.Name }

// Named is the input of what is about one medicine of somebody.
type Named struct {
	Taking care.ID `json:"taking"`
}

func one() care.View {
	return care.Show(sharedView("taking.one"), func(l *care.Look, in Named) (OnePage, error) {
		t, err := find(l, in.Taking)
		if err == nil {
			err = l.Own(t.Person)
		}
		if err != nil {
			return OnePage{}, err
		}
		if err := needOpeningFor(l, l.Actor, in.Taking); err != nil {
			return OnePage{}, err
		}
		l.Saw(t.Person, 1)
		out := OnePage{On: len(t.Times) > 0, Tiles: screen.Tiles{Label: "用药提醒"}}
		if out.Name, err = titleOf(l, &t); err != nil {
			return out, err
		}
		if out.Facts, err = facts(l, in.Taking, &t); err != nil {
			return out, err
		}
		p, err := care.ReadOrNone(l, care.ResidentKind, t.Person)
		if err != nil {
			return out, err
		}
		out.Texts = texted(&p)
		wish := func(label, note, icon, shift string) screen.Tile {
			return screen.Tile{Label: label, Note: note, Icon: icon, Action: "/do/taking.remind", Fields: []screen.Hidden{{Name: "taking", Value: string(in.Taking)}, {Name: "shift", Value: shift}, {Name: "next", Value: path(in.Taking)}}}
		}
		if t.Medicine != "" {
			leaflet := "/medicine/leaflet/" + string(t.Medicine) + "?back=" + url.QueryEscape(path(in.Taking))
			out.Tiles.Items = append(out.Tiles.Items, screen.Tile{Label: "用药说明", Icon: "book-open", Href: leaflet})
		}
		switch {
		case out.On:
			out.Tiles.Items = append(out.Tiles.Items, wish("不用再提醒", "", "x", ""))
			if !over(l.Now(), &t) {
				out.SMS, err = l.OfferSMS(t.Person, path(in.Taking))
			}
		case scheduled(&t) && !over(l.Now(), &t):
			for _, s := range shifts {
				out.Tiles.Items = append(out.Tiles.Items, wish(s.label, strings.Join(t.DoseTimes(s.by), " "), s.icon, s.name))
			}
		}
		return out, err
	})
}

func over(now time.Time, t *chart.MedicationStatement) bool {
	return now.In(care.Zone).Format(time.DateOnly) > t.Until
}

// facts gives a dose only for a current order, since an old link or tab can lead here.
func facts(l *care.Look, id care.ID, t *chart.MedicationStatement) (out screen.Summary, _ error) {
	s, err := chart.ShownSummary(l, t.Person, summary.Medicine)
	if err != nil {
		return out, err
	}
	row := func(key, value string) {
		if value != "" {
			out.Rows = append(out.Rows, screen.SummaryRow{Key: key, Value: value})
		}
	}
	all := decisionsIn(&s)
	at := slices.IndexFunc(all, func(u use) bool { return u.ID == cmp.Or(t.Statement, id) && u.entry.Holds() })
	if at < 0 {
		row("请注意", "现在怎么用，请看用药清单")
		row("停药的原因", t.Ended)
		return out, nil
	}
	u := all[at]
	if u.doubt() != "" {
		row("请注意", u.doubt())
		return out, nil
	}
	row("每次用", t.Amount)
	row("多久一次", oftenOf(t))
	if !over(l.Now(), t) {
		row("提醒时间", strings.Join(t.Reminders(), " "))
	}
	if u.Order.LongTerm {
		row("药够用到", u.Until)
	} else {
		row("用到哪天", u.Until)
	}
	warning, err := u.warning(l)
	row("请注意", warning)
	return out, err
}

func itoa(n int) string { return strconv.Itoa(n) }

// outward is what a doctor of another county reads: what somebody takes now.
func outward(r protocol.Reader, person care.ID) ([]care.Told, error) {
	s, err := chart.ShownSummary(care.WithoutProtected(r), person, summary.Medicine)
	if len(s.Medicines) == 0 {
		return nil, err
	}
	out := care.Told{At: r.Now(), Title: "正在用的药"}
	for _, u := range usesIn(&s) {
		line := care.ToldLine{Name: u.Title(), Value: u.Order.Amount, Note: u.often()}
		if mark := u.mark(nil); mark != nil {
			line.Note += " " + mark.Text
		}
		out.Lines = append(out.Lines, line)
	}
	return []care.Told{out}, nil
}
