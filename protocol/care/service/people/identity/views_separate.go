package identity

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// SeparationPage lists what separating two records cannot restore. It stays available afterwards, for the review.
type SeparationPage struct {
	Note    screen.Notice
	Table   screen.Table
	Written screen.Table
	Form    *Form // separates, or closes the review
	Back    string
}

func separateView() care.View {
	return care.Show(care.View{
		Name: "identity.separation", Roles: []care.Role{care.Doctor}, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in Two) (out SeparationPage, err error) {
		if _, _, err := resident(l, in.Person); err != nil {
			return out, err
		}
		period, err := linkPeriodOf(l, in)
		if err != nil {
			return out, err
		}
		c, err := readCandidates(l, in)
		listed := in
		ownOnly := unavailable(err) && period.until != 0 // a late review can outlast the access to the stranger
		if ownOnly {
			listed.Other = in.Person
			c.records, err = care.StoredRecords(l, in.Person)
		}
		if err != nil {
			return out, err
		}
		if period.from == 0 {
			return out, protocol.Refuse("never-linked", "这两份资料没有直接关联过").Offer(in.path("compare"))
		}
		out.Back = "/identity/person/" + string(in.Person)
		if !ownOnly {
			if out.Table, err = sideBySide(l, &c); err != nil {
				return out, err
			}
		}
		if out.Written, err = writtenTable(l, &period, listed, c.records); err != nil {
			return out, err
		}
		if len(period.links) > 0 {
			out.Note = screen.Notice{Kind: screen.Info, Text: "分开后，两人各自恢复原来的电话、住址、同意书和记录。关联期间写下的记录留在当时打开的那一份里。"}
			out.Form = separationForm(in, c.records, period.deaths(c.records, in))
			return out, nil
		}
		out.Note = screen.Notice{
			Kind:  screen.Warn,
			Title: "两份资料已经分开",
			Text:  "记错了人的记录，请打开后撤销或更正；取消的预约需要重新预约。病历里可能带入了另一位的过敏史和既往史，请一并核对。用错证件号的 HL7 病历会自动重发，直连医保的结算会交给财务；其他途径或升级前上传的，请通知对方更正。",
		}
		open, err := period.openReviews(l, in)
		if len(open) > 0 {
			out.Form = &Form{
				Action: "/do/identity.review-separation", Hidden: append(in.hidden(), screen.Hidden{Name: "next", Value: out.Back}),
				Submit: screen.Button{Label: "已逐条核对", Look: screen.Primary, Icon: "check"},
			}
		}
		return out, err
	})
}

func separationForm(in Two, records, dead []care.Found[care.Person]) *Form {
	f := &Form{
		Action: "/do/identity.apart", Hidden: append(in.hidden(), screen.Hidden{Name: "next", Value: in.path("separate")}),
		Submit: screen.Button{Label: "弄错了，是两个人", Look: screen.Primary, Icon: "users"},
	}
	if len(dead) == 0 {
		return f
	}
	ask := screen.Choices{Name: "deceased", Legend: "去世的是哪一位", Hint: "关联期间登记过死亡。另一位恢复为在世。"}
	for i, each := range records {
		if id := each.Ref.ID; id == in.Person || id == in.Other {
			ask.Options = append(ask.Options, screen.Option{
				Value: string(id), Label: each.Value.Name, Note: columnLabel(i), Checked: len(dead) == 1 && dead[0].Ref.ID == id,
			})
		}
	}
	f.Choices = []screen.Choices{ask}
	return f
}

// writtenTable lists what was written during the link, newest first, with the record that keeps it.
func writtenTable(l *care.Look, period *linkPeriod, in Two, records []care.Found[care.Person]) (screen.Table, error) {
	t := screen.Table{
		Caption: "关联期间写下、不会自动改回的内容",
		Columns: []screen.Column{{Label: "时间"}, {Label: "类别||record"}, {Label: "内容||record"}, {Label: "记在谁名下"}},
		Empty:   &screen.Empty{Icon: "circle-check", Title: "关联期间没有写下新的记录"},
	}
	written, err := period.written(l, in)
	if err != nil {
		return t, err
	}
	sorting.SortStableFunc(written, func(a, b protocol.Head) int { return cmp.Compare(b.HLC, a.HLC) })
	others := map[care.ID]bool{}
	for _, h := range written {
		label, cells, err := describe(l, period, &h)
		if unavailable(err) {
			cells = []screen.Cell{{Text: "没有授权，看不到内容"}}
		} else if err != nil {
			return t, err
		}
		if label == "" { // part of something that is listed, such as a payment
			others[h.Subject] = true
			continue
		}
		for _, cell := range cells {
			t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{
				{Text: screen.Stamp(care.DateOf(&h))}, {Text: label}, cell, keeper(records, h.Subject),
			}})
		}
	}
	t.Rows, t.Capped = screen.QueueHead(t.Rows)
	for _, id := range slices.Compact([]care.ID{in.Person, in.Other}) {
		if others[id] {
			cell := screen.Cell{Text: "请在居民资料里查看", Href: "/identity/person/" + string(id)}
			t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{{}, {Text: "其他记录||several"}, cell, keeper(records, id)}})
		}
	}
	return t, nil
}

func keeper(records []care.Found[care.Person], id care.ID) screen.Cell {
	at := slices.Index(idsOf(records), id)
	if at < 0 {
		return screen.Cell{Text: columnLabel(1)}
	}
	return screen.Cell{Text: records[at].Value.Name, Note: columnLabel(at)}
}

// describe words a record for that list. Services' records are worded as in the chart's timeline.
func describe(l *care.Look, period *linkPeriod, h *protocol.Head) (label string, cells []screen.Cell, err error) {
	page := "/identity/person/" + string(h.Subject)
	switch h.Ref.Kind {
	case care.KindResident:
		labels, err := changedDuring(l, period, h.Ref)
		for _, text := range labels {
			cells = append(cells, screen.Cell{Text: text, Href: page})
		}
		return "居民资料", cells, err
	case care.KindConsent:
		c, _, err := care.Read(l, care.ConsentKind, h.Ref.ID)
		mark := Standing{Asked: true, Given: c.Given}.mark("")
		return "同意书", []screen.Cell{{Text: purposeWord(c.Purpose), Href: page + "/consent/" + string(c.Purpose), Mark: mark}}, err
	case care.KindRelation:
		return "居民资料", []screen.Cell{{Text: "谁可以替本人办理", Href: page}}, nil
	}
	sources := care.Contributions[chart.TimelineSource](l.Roster())
	at := slices.IndexFunc(sources, func(s chart.TimelineSource) bool { return s.Kind == h.Ref.Kind })
	if at < 0 {
		return "", nil, nil
	}
	rec, err := l.Glance(h.Ref)
	if errors.Is(err, protocol.ErrNotFound) { // entered in error
		return sources[at].Label, nil, nil
	}
	if err != nil {
		return sources[at].Label, nil, err
	}
	item, err := timelineItem(l, &sources[at], &rec)
	item = visible(l, item)
	cell := screen.Cell{Text: cmp.Or(item.Title, sources[at].Label), Note: item.Detail, Href: item.Path, Recorded: item.Recorded}
	if item.Status != "" {
		cell.Mark = &screen.Mark{Kind: screen.Calm, Text: item.Status}
	}
	return sources[at].Label, []screen.Cell{cell}, err
}

// changedDuring names the details of a record that differ between the link's start and its end.
func changedDuring(r protocol.Reader, period *linkPeriod, ref protocol.Ref) (labels []string, err error) {
	history, err := r.History(ref)
	if err != nil {
		return nil, err
	}
	var before, after care.Person
	for i := range history {
		var p care.Person
		if err := history[i].Decode(&p); err != nil {
			return nil, err
		}
		if !period.began(&history[i]) {
			before = p
		} else if period.covers(&history[i]) {
			after = p
		}
	}
	for _, d := range care.Details {
		if d.Value(&before) != d.Value(&after) {
			labels = append(labels, d.Label)
		}
	}
	if before.Document != after.Document {
		labels = append(labels, "证件号码")
	}
	if before.Died != after.Died {
		labels = append(labels, "死亡登记")
	}
	return labels, nil
}

func columnLabel(i int) string { return []string{"第一份", "第二份", "另一份"}[min(i, 2)] }
