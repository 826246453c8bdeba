package staffhome

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/contact"
	"xiangyi/protocol/care/internal/outcome"
	"xiangyi/protocol/care/screen"
)

const crossingsPath = "/conflict"

// crossingsPage lists the tasks that arose from what two sites did apart.
type crossingsPage struct {
	Items []crossing
	Pager screen.Pager
}

type crossing struct {
	task  care.Found[care.Task]
	sides []care.CrossingSide // none: they cannot be read

	Anchor             string
	Name, Label, Taker string
	What, Decision     screen.Cell
	Sides              []sideRow
	Contact            contact.Number
}

// crossings picks at most limit of the tasks. A failure to read the sides must not hide a task, so its row reports it.
func (r taskRows) crossings(tasks []care.Found[care.Task], limit int) (out []crossing) {
	for _, t := range tasks {
		read := r.types.Of(t.Value).Sides
		if read == nil || len(out) == limit {
			continue
		}
		var sides []care.CrossingSide
		if !r.readable(func() (err error) {
			sides, err = read(r.Look, t.Ref.ID, t.Value)
			return err
		}) {
			out = append(out, crossing{task: t})
		} else if len(sides) > 0 {
			out = append(out, crossing{task: t, sides: sides})
		}
	}
	return out
}

func (r taskRows) readable(read func() error) bool {
	damaged, err := r.Section(read)
	return err == nil && !damaged
}

func crossingList(types care.TaskTypes) care.View {
	view := care.View{
		Name: "today.crossings", Reads: 4, Roles: workers, Purpose: care.ForOperations, Personal: true, NeverBulk: true,
		Shared: true,
	}
	pathOf := func(page int) string { return fmt.Sprintf("%s?page=%d", crossingsPath, page) }
	return care.Show(view, func(l *care.Look, in input) (p crossingsPage, _ error) {
		tasks, _, err := new(TaskList).read(l, types, maxRoutine) // urgent ones first
		if err != nil {
			return p, fmt.Errorf("list tasks: %w", err)
		}
		r := taskRows{l, types, pathOf(max(in.Page, 1))}
		p.Items, p.Pager = screen.Window(r.crossings(tasks, len(tasks)), rowsShown, in.Page, pathOf)
		for i := range p.Items {
			if err := p.Items[i].draw(r); err != nil {
				return p, err
			}
		}
		return p, nil
	})
}

func (c *crossing) draw(r taskRows) error {
	top := r
	c.Anchor = "task-" + string(c.task.Ref.ID)
	r.back += "#" + c.Anchor // a press that keeps the entry returns to it
	table, err := r.fullTable([]care.Found[care.Task]{c.task})
	if err != nil {
		return err
	}
	t, cells := c.task.Value, table.Rows[0].Cells
	c.Name, c.Label, c.Taker = cells[nameColumn].Text, r.types.Of(t).Label, cells[takerColumn].Text
	c.What, c.Decision = cells[whatColumn], cells[buttonColumn]
	if slices.ContainsFunc(c.sides, choosable) {
		c.Decision.Buttons = slices.DeleteFunc(c.Decision.Buttons, func(b screen.Button) bool {
			return b.Action == "/do/today.close" || b.Href == outcome.Path(c.task.Ref.ID)
		})
	}
	if c.Name != "" && !r.readable(func() error { return c.addContact(r) }) {
		c.Contact = contact.Number{}
	}
	// One protected side hides all, since the others would give it away.
	if r.mayShowSides(t, c.Name != "") && !slices.ContainsFunc(c.sides, protected) {
		for _, s := range c.sides {
			c.Sides = append(c.Sides, top.sideRow(s))
		}
	}
	return nil
}

func (c *crossing) addContact(r taskRows) error {
	p, err := care.ReadOrNone(r.Look, care.ResidentKind, c.task.Value.Person)
	if err != nil {
		return err
	}
	c.Contact, err = contact.Of(r.Look, c.task.Value.Person, &p, care.ErrandConsult)
	if c.Contact.Person != "" && slices.Contains(care.Roles(care.Clinicians, care.Scheduler), r.Actor.Role) {
		c.Decision.Buttons = slices.Insert(c.Decision.Buttons, 0, screen.Button{
			Label: "显示完整号码", Icon: "phone-call", Action: "/do/identity.reveal", Fields: []screen.Hidden{
				{Name: "person", Value: string(c.Contact.Person)}, {Name: "why", Value: "call"}, {Name: "next", Value: r.back},
			},
		})
	}
	return err
}

// mayShowSides asks for consent and a care relationship even for an urgent task, whose row names the patient without.
func (r taskRows) mayShowSides(t care.Task, named bool) bool {
	if t.Person == "" {
		return r.leads(t)
	}
	if !named || !t.Now || !slices.Contains(care.Signers, r.Actor.Role) {
		return named
	}
	return r.readable(func() error { return r.NeedConsent(t.Person, care.ConsentHealth) })
}

func choosable(s care.CrossingSide) bool { return s.Choose != nil }

// protected holds even after an opening, since the list is left on screen.
func protected(s care.CrossingSide) bool {
	return s.Source.Protected || care.Nameable(s.What) != s.What
}

type sideRow struct {
	Place, By, At, Did string
	What               []screen.Cell // phrases
	Choose             *screen.Button
}

func (r taskRows) sideRow(s care.CrossingSide) sideRow {
	if s.Choose != nil {
		s.Choose.Fields = slices.DeleteFunc(slices.Clone(s.Choose.Fields), func(f screen.Hidden) bool { return f.Name == "next" })
		s.Choose.Fields = append(s.Choose.Fields, screen.Hidden{Name: "next", Value: r.back})
	}
	place, by := care.SiteLabel(r.Look, s.Site), care.StaffLabel(r.Look, s.By)
	return sideRow{place, by, screen.Stamp(s.At), s.Did, phrasesOf(s), s.Choose}
}

func phrasesOf(s care.CrossingSide) (what []screen.Cell) {
	for phrase := range strings.SplitSeq(s.What, " · ") {
		what = append(what, screen.Cell{Text: phrase, Recorded: slices.Contains(strings.Split(s.Typed, " · "), phrase)})
	}
	return what
}
