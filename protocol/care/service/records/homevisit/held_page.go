package homevisit

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

type heldInput struct {
	Entry care.ID `json:"entry"`
}

// HeldPage shows a held entry as it arrived, and its form for filing.
type HeldPage struct {
	Held
	ID         care.ID
	Title      string // of the form, zh-CN
	DoctorName string
	Alarming   bool // its alarm is open
	MayDecide  bool
	MayFile    bool
	ToVoid     []screen.Button // leads to each record of an entry in error that still counts
	Shown      []ShownValue
	Groups     []offlineform.Group

	VisitedField, WhyField screen.Field
}

// ShownValue is one value with its label, or with its name if the form has no such control any more.
type ShownValue struct {
	Label, Unit string // zh-CN
	Text        string
	Coded       bool // Text is an option's label
}

func heldPage(l *care.Look, in heldInput) (HeldPage, error) {
	h, _, err := care.Read(l, HeldKind, in.Entry)
	if err != nil {
		return HeldPage{}, err
	}
	page := HeldPage{
		Held:         h,
		ID:           in.Entry,
		Title:        h.Form,
		DoctorName:   care.StaffLabel(l, h.Doctor),
		VisitedField: screen.Field{Name: "visited", Label: "入户时间", Type: "datetime-local", Value: screen.Stamp(h.Visited)},
		WhyField:     screen.Field{Name: "why", Label: "不入档的原因", MaxLength: maxNote},
	}
	if err := page.admit(l); err != nil {
		return HeldPage{}, err
	}
	l.Saw(h.Person, 1)
	if page.ToVoid, err = h.voidLinks(l); err != nil {
		return HeldPage{}, err
	}
	var controls []offlineform.Control
	if form := h.formIn(l.Roster()); form != nil {
		page.Title, page.Groups, controls = form.Title, filled(form, h.typed()), form.Controls()
		page.MayFile = page.MayDecide
	}
	page.Shown = shownValues(controls, h.Values)
	return page, nil
}

func (h *Held) voidLinks(l *care.Look) (links []screen.Button, _ error) {
	left, err := h.counting(care.Unmasked(l), l.Roster())
	for _, ref := range left {
		link := screen.Button{Label: "患者摘要", Href: "/record/summary/" + string(h.Person)}
		if k := retractableOf(l.Roster(), ref.Kind); k != nil {
			link = screen.Button{Label: k.Label, Href: care.RetractionPath(ref)}
		}
		if ref.Kind == care.KindConsent {
			link = screen.Button{Label: "撤回同意", Href: "/identity/person/" + string(h.Person) + "/consent/" + string(purposeOf(h.Form))}
		}
		if !slices.ContainsFunc(links, func(b screen.Button) bool { return b.Href == link.Href }) {
			links = append(links, link)
		}
	}
	return links, err
}

// admit limits the exception from consent to those who have the entry's task or alarm to deal with.
func (p *HeldPage) admit(l *care.Look) error {
	task, err := care.ReadOrNone(l, care.TaskKind, p.taskID(p.ID))
	if err != nil {
		return err
	}
	alarm, err := care.ReadOrNone(l, care.TaskKind, dangerTaskID(p.ID))
	if err != nil {
		return err
	}
	inbox, err := care.NewTaskInbox(l, care.TaskTypesOf(l.Roster()), l.Actor)
	if err != nil {
		return err
	}
	p.Alarming, p.MayDecide = alarm.State == "open", p.Outcome == "" && task.State == "open" && inbox.MayTake(task)
	if p.Alarming || inbox.MayTake(task) {
		return nil
	}
	return l.NeedConsent(p.Person, care.ConsentHealth)
}

func shownValues(controls []offlineform.Control, values []Value) (shown []ShownValue) {
	position := func(v Value) int {
		return slices.IndexFunc(controls, func(c offlineform.Control) bool { return c.Name == v.Name })
	}
	for _, v := range sorting.SortedStableFunc(slices.Values(values), func(a, b Value) int { return position(a) - position(b) }) {
		if strings.HasSuffix(v.Name, screen.ConfirmedSuffix) {
			continue
		}
		field := screen.Field{Label: v.Name}
		if at := position(v); at >= 0 {
			field = controls[at].Field
		}
		for _, field.Value = range v.Texts {
			if field.Value != "" {
				shown = append(shown, ShownValue{field.Label, field.Unit, field.Chosen(), field.Chosen() != field.Value})
			}
		}
	}
	return shown
}

// filled gives the form's groups with an entry's values. A repeating group has the entry's rows and one more.
func filled(form *offlineform.Form, typed url.Values) (groups []offlineform.Group) {
	for _, g := range form.Groups {
		out := offlineform.Group{Title: g.Title, Folded: g.Folded}
		for row := range max(1, min(g.Rows, usedRows(&g, typed)+1)) {
			for _, c := range g.Controls {
				texts := typed[c.Name]
				c.Name, c.Options = fieldName(c.Name), slices.Clone(c.Options)
				if row > 0 {
					c.Apart = "-" + strconv.Itoa(row)
				}
				if row < len(texts) {
					c.Value = texts[row]
				}
				for i := range c.Options {
					c.Options[i].Checked = slices.Contains(texts, c.Options[i].Value)
				}
				out.Folded = out.Folded && c.Value == ""
				out.Controls = append(out.Controls, c)
			}
		}
		groups = append(groups, out)
	}
	return groups
}

func usedRows(g *offlineform.Group, typed url.Values) (rows int) {
	for _, c := range g.Controls {
		for i, text := range typed[c.Name] {
			if text != "" {
				rows = max(rows, i+1)
			}
		}
	}
	return rows
}
