package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// ConsentsPage lists what somebody agreed to, and who may act for them.
type ConsentsPage struct {
	personHeader
	Consents screen.Table
	Actors   screen.Table // who may act for them
	Wards    screen.Table // for whom they may
	Child    bool
}

func personConsentsView() care.View {
	return care.Show(care.View{
		Name: "identity.person-consents", Roles: atDesks, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in care.AboutPerson) (out ConsentsPage, _ error) {
		p, _, err := resident(l, in.Person)
		if err != nil {
			return out, err
		}
		out.Child = p.Child(l.Now())
		if out.personHeader, err = headerOf(l, in.Person, &p, consentsTab); err != nil {
			return out, err
		}
		if out.Consents, err = consentTable(l, in.Person, contains(registrars, l.Actor.Role)); err != nil {
			return out, err
		}
		if out.Actors, err = actorsTable(l, in.Person, out.Child, out.Doctor); err != nil {
			return out, err
		}
		out.Wards, err = wardsTable(l, in.Person)
		return out, err
	})
}

func consentTable(r protocol.Reader, person care.ID, doctor bool) (screen.Table, error) {
	t := screen.Table{Caption: "同意书", Columns: []screen.Column{{Label: "事项"}, {Label: "状态"}, {Label: "时间"}, {Label: "操作", Hidden: true}}}
	for _, p := range purposes {
		form, err := currentForm(r, p)
		if err != nil {
			return t, err
		}
		s, err := standingConsent(r, person, p)
		if err != nil {
			return t, err
		}
		row := screen.Row{Cells: []screen.Cell{{Text: purposeWord(p)}, {Mark: s.mark(form.Version)}, {}, {}}}
		if s.Asked {
			row.Cells[2].Text = screen.Stamp(s.At)
		}
		if doctor {
			href := chartPath(person) + "/consent/" + string(p) + "?back=" + chartPath(person) + consentsTab
			row.Cells[3].Buttons = []screen.Button{{Label: "查看和登记", Href: href, Look: screen.Quiet}}
			if c, asked, err := care.ConsentOf(r, person, p); err != nil {
				return t, err
			} else if asked {
				row.Cells[3].Buttons = append(row.Cells[3].Buttons, screen.Button{Label: "见证签名", Href: "/signature/of/consent/" + string(care.ConsentRef(c.Person, p).ID), Look: screen.Quiet})
			}
		}
		t.Rows = append(t.Rows, row)
	}
	return t, nil
}

func (s Standing) mark(current string) *screen.Mark {
	kind := screen.Calm
	if s.Given {
		kind = screen.Good
	}
	return &screen.Mark{Kind: kind, Text: s.word(current)}
}
