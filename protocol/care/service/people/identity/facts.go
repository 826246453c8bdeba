package identity

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// factPages are the forms for death, a move and pregnancy.
func factPages() []care.Page {
	page := func(name, title string) care.Page {
		return care.Page{
			Path: "/identity/person/{person}/" + name, Channels: office, Title: title,
			View: protocol.ActionName("identity." + name + "-form"), Template: "identity/person-form",
		}
	}
	return []care.Page{page("death", "死亡登记"), page("move", "登记迁居"), page("pregnancy", "登记孕产状态")}
}

// factForm is the view of a form that leads back to a tab of the person's page.
func factForm(tab string, v care.View, fill func(*care.Look, care.ID, *care.Person, *Form) error) care.View {
	v.Personal = true
	return care.Show(v, func(l *care.Look, in care.AboutPerson) (EditPage, error) {
		p, _, err := resident(l, in.Person)
		if err != nil {
			return EditPage{}, err
		}
		l.Saw(in.Person, 1)
		out := EditPage{Head: HeadOf(in.Person, &p, l), back: chartPath(in.Person) + tab}
		out.Form.Hidden = []screen.Hidden{{Name: "person", Value: string(in.Person)}, {Name: "next", Value: out.Head.Href + tab}}
		out.Form.Submit = screen.Button{Label: "保存", Look: screen.Primary, Icon: "check"}
		err = fill(l, in.Person, &p, &out.Form)
		return out, err
	})
}

// conflictOpen refuses a write during a conflict, which it would end unseen.
func conflictOpen() error {
	return protocol.Refuse("conflict-open", "两处登记的资料有出入，请先在“待核对”里选定")
}

// stampAfter is now, but later than the stamp that it replaces: merges compare stamps from different clocks.
func stampAfter(d *care.Deed, previous time.Time) time.Time {
	if d.Now().After(previous) {
		return d.Now().UTC()
	}
	return previous.Add(time.Millisecond)
}
