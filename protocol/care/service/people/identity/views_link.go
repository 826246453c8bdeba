package identity

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// withLinking adds the review of duplicates, of separations and of cards that do not fit their record.
func withLinking(s care.Service) care.Service {
	s.Kinds = append(s.Kinds,
		MatchKind.Kind(),
		CardCheckKind.Kind(),
	)
	s.Actions = append(s.Actions, closeSeparation(), reportMatch(), checkCard(), cardAfterDeath(), fileUnderNumber(), vacate())
	s.Actions = append(s.Actions, reviewLate())
	s.Views = append(s.Views, compareView(), separateView(), cardCheckView())
	s.Reactions = append(s.Reactions, findDuplicates(), followNumbers(), announceVacated(), watchCards(), hearSeparation())
	page := func(path, name, title string) care.Page {
		return care.Page{
			Path: "/identity/person/{person}/" + path, Channels: office, Title: title,
			View: protocol.ActionName("identity." + name), Template: "identity/" + name,
		}
	}
	s.Pages = append(s.Pages, page("compare/{other}", "compare", "核对两份资料"), page("separate/{other}", "separation", "分开两份资料"),
		page("card", "card-check", "核对身份证"))
	return care.WithDerivation(s, movedTasks)
}

// Twin is another record on somebody's page: of the same person, or one that may be.
type Twin struct {
	Name, Note string
	Href       string
	One        bool
	Fields     []screen.Hidden // of the forms that say so, or not

	Compare, Separate string // the pages that link and separate them
	Differs           bool   // they are linked, and nobody has chosen between different details
}

// twins lists them for a person's page.
func twins(l *care.Look, person care.ID, p *care.Person) (out []Twin, err error) {
	add := func(pair Two, shown care.ID, name, birth string) *Twin {
		out = append(out, Twin{
			Name: name, Note: care.Born(birth, l.Now()), Href: "/identity/person/" + string(shown),
			Fields: pair.hidden(), Compare: pair.path("compare"), Separate: pair.path("separate"),
		})
		return &out[len(out)-1]
	}
	records, err := care.StoredRecords(l, person)
	if err != nil {
		return nil, err
	}
	open, err := differences(l, records)
	if err != nil && !unavailable(err) {
		return nil, err
	}
	for _, f := range records {
		if f.Ref.ID == person {
			continue
		}
		pair := Two{records[0].Ref.ID, f.Ref.ID}
		if pair.Person == pair.Other {
			pair.Other = person
		}
		t := add(pair, f.Ref.ID, f.Value.Name, f.Value.Birth)
		t.One, t.Differs = true, len(open) > 0
	}
	found, err := alike(l, person, p)
	if err != nil {
		return nil, err
	}
	matches, err := care.All(l, MatchKind, MatchesByPerson.For(person))
	if err != nil && !unavailable(err) {
		return nil, err
	}
	for _, m := range matches {
		pair := Two{m.Value.Person, m.Value.Other}
		if known, err := decidedOn(l, pair); err != nil {
			return nil, err
		} else if !known {
			add(pair, pair.Other, m.Value.Name, m.Value.Birth).Href = ""
			found = slices.DeleteFunc(found, func(f care.Found[care.Person]) bool { return f.Ref.ID == pair.Other })
		}
	}
	for _, f := range found {
		pair := Two{person, f.Ref.ID}
		if p.Document.Number == "" && f.Value.Document.Number != "" {
			pair = Two{f.Ref.ID, person} // who has a card is found by it
		}
		add(pair, f.Ref.ID, f.Value.Name, f.Value.Birth)
	}
	return out, nil
}

func (in Two) hidden() []screen.Hidden {
	return []screen.Hidden{{Name: "person", Value: string(in.Person)}, {Name: "other", Value: string(in.Other)}}
}

// ComparePage shows two records side by side, and asks about each difference.
type ComparePage struct {
	Notes  []screen.Notice
	Table  screen.Table
	Link   *Form // nil when they are linked and agree, or the doctor cannot read both
	Apart  *Form // nil when they are linked
	Linked bool
	Back   string
}

func compareView() care.View {
	return care.Show(care.View{
		Name: "identity.compare", Roles: []care.Role{care.Doctor}, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in Two) (out ComparePage, err error) {
		c, err := readCandidates(l, in)
		if err != nil {
			return out, err
		}
		out.Linked, out.Back = c.linked, "/identity/person/"+string(in.Person)
		if out.Table, err = sideBySide(l, &c); err != nil {
			return out, err
		}
		hidden := append(in.hidden(), screen.Hidden{Name: "next", Value: out.Back})
		link := Form{
			Action: "/do/identity.same", Hidden: append(slices.Clip(hidden), screen.Hidden{Name: "compared", Value: "true"}),
			Submit: screen.Button{Label: "是同一个人", Look: screen.Primary, Icon: "check"},
		}
		open, err := differences(l, c.records)
		if err != nil {
			return out, err
		}
		for _, each := range open {
			ask := screen.Choices{Name: "keep_" + each.Name, Legend: each.Label, Hint: "两份不同，请问清本人后选一个"}
			for _, f := range each.records {
				ask.Options = append(ask.Options, screen.Option{Value: string(f.Ref.ID), Label: detailWord(l, &each.Detail, &f.Value)})
			}
			link.Choices = append(link.Choices, ask)
		}
		if c.linked {
			if link.Submit.Label = "保存"; len(open) > 0 {
				out.Link = &link
			}
			return out, err
		}
		out.Link, out.Apart = &link, &Form{Action: "/do/identity.apart", Hidden: hidden, Submit: screen.Button{Label: "是两个人"}}
		authority, err := care.AuthorityOver(l, l.Site(), l.Actor, idsOf(c.records)...)
		if err != nil {
			return out, err
		}
		if authority == care.AuthorityOutside {
			link.Choices, link.Hidden = nil, hidden
			out.Notes = append(out.Notes, screen.Notice{Kind: screen.Info, Text: "其中有外站居民的档案。提交后由对方卫生站核实并选定不同的资料，关联才生效。"})
		}
		if c.remote != nil {
			note := screen.Notice{Kind: screen.Info, Text: otherUnread}
			if l.Site() == protocol.County {
				note.Action = &screen.Button{Label: "写明原因调阅另一份", Href: "/privacy/tie/" + string(in.Other)}
			}
			out.Link, out.Notes = nil, append(out.Notes, note)
		}
		if slices.ContainsFunc(c.records, isDead) || c.remote != nil && c.remote.Died != "" {
			out.Notes = append(out.Notes, screen.Notice{Kind: screen.Warn, Title: "其中一份已登记死亡", Text: "关联后两份都按已故处理，未就诊的预约会取消。"})
		}
		return out, err
	})
}

func detailWord(r protocol.Reader, d *care.Detail, p *care.Person) string {
	switch d.Name {
	case "sex":
		return care.SexWord(p.Sex)
	case "address":
		return orNone(p.Address)
	case "home":
		return orNone(care.SiteLabel(r, p.Home))
	case care.DetailWishes:
		return wishWord(p.Notices)
	}
	return orNone(d.Value(p))
}

// sideBySide has a column for each record, as it is stored.
func sideBySide(l *care.Look, c *candidatePair) (screen.Table, error) {
	t := screen.Table{Caption: "两份资料对照", Columns: []screen.Column{{Label: "项目"}}}
	var columns []map[string]string
	for _, f := range c.records {
		column, err := recordColumn(l, &f, c.linked)
		if err != nil {
			return t, err
		}
		columns = append(columns, column)
		l.Offers(f.Ref.ID)
	}
	if m := c.remote; m != nil {
		columns = append(columns, map[string]string{
			"姓名": m.Name, "性别": care.SexWord(m.Sex), "出生日期": m.Birth, "手机号": orNone(m.Phone), "证件号码": m.Document,
			"所属站点": care.SiteLabel(l, m.Home), "死亡日期": m.Died,
		})
	}
	for i := range columns {
		t.Columns = append(t.Columns, screen.Column{Label: columnLabel(i)})
	}
	labels := []string{"姓名", "性别", "出生日期", "证件号码", "手机号", "住址", "户号", "村民小组", "所属站点", "认证", "登记时间||resident", "死亡日期", "过敏史", "接收消息"}
	for _, p := range purposes {
		labels = append(labels, purposeWord(p))
	}
	for _, label := range labels {
		row, values := screen.Row{Cells: []screen.Cell{{Text: label}}}, map[string]bool{}
		for _, column := range columns {
			row.Cells = append(row.Cells, screen.Cell{Text: cmp.Or(column[label], "—")})
			values[column[label]] = true
		}
		if len(values) == 1 && values[""] {
			continue
		}
		delete(values, "")
		delete(values, orNone(""))
		delete(values, documentMasked(&care.Person{}))
		masked := c.remote != nil && label == "手机号" && c.remote.Phone == maskedPhone(c.records)
		if len(values) > 1 && !masked && slices.Contains(labels[:9], label) {
			row.Cells[0].Mark = &screen.Mark{Kind: screen.Warn, Text: "不一致||record"}
		}
		t.Rows = append(t.Rows, row)
	}
	return t, nil
}

func maskedPhone(records []care.Found[care.Person]) string { return mask.Phone(records[0].Value.Phone) }

func recordColumn(l *care.Look, f *care.Found[care.Person], linked bool) (map[string]string, error) {
	p := &f.Value
	out := map[string]string{
		"证件号码": documentMasked(p), "认证": knownMark(p, f.Conflicted()).Text, "登记时间||resident": screen.Stamp(p.Registered), "死亡日期": p.Died,
	}
	for _, d := range care.Details {
		out[d.Label] = detailWord(l, &d, p)
	}
	for _, purpose := range purposes {
		c, _, err := care.Read(l, care.ConsentKind, care.ConsentRef(f.Ref.ID, purpose).ID)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return nil, err
		}
		out[purposeWord(purpose)] = Standing{Asked: err == nil, Given: c.Given}.word("")
	}
	if linked { // the allergies are the person's by now
		return out, nil
	}
	out["过敏史"] = "未授权，看不到"
	if may, err := l.MayShow(f.Ref.ID, care.ConsentHealth); !may {
		return out, err
	}
	allergies, err := chart.KnownAllergies(l, l.Roster(), f.Ref.ID)
	var words []string
	for _, a := range allergies {
		words = append(words, a.Words)
	}
	out["过敏史"] = cmp.Or(strings.Join(words, "；"), "未采集")
	return out, err
}
