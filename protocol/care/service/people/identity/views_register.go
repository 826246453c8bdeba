package identity

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// RegisterPage is the form for somebody without a card, with the residents who may be the same person.
type RegisterPage struct {
	Form  Form
	Ask   *screen.Choices // shown when somebody may be the same person
	Alike screen.Table

	Guardian Form // for a child
	Consents ConsentChoices
	Visit    bool // the visit page follows
}

// Frame leads back to where a walk-in's registration began.
func (p RegisterPage) Frame(c *screen.Chrome) {
	if p.Visit {
		c.Title, c.Back = "新患者", "/"
	}
}

// Sexes shows the field of that name as radio buttons.
func (RegisterPage) Sexes() screen.Choices {
	return screen.Choices{Name: "sex", Legend: "性别", Options: optionsOf(care.Sexes)}
}

// Ticks is one check box for each consent, none of them ticked. A walk-in's basic consent is the button instead.
func (p RegisterPage) Ticks(lang screen.Lang) screen.Choices {
	c := p.Consents.Choices(lang)
	c.Legend, c.Hint = "当面同意的项目", "请逐项念给本人听，未满 14 岁的念给监护人听，同意的才勾选。您是见证人。"
	if p.Visit {
		c.Options = c.Options[1:]
	}
	return c
}

// Basic is the consent to the use of basic details.
func (p RegisterPage) Basic(lang screen.Lang) screen.Option {
	return p.Consents.Choices(lang).Options[0]
}

// registerInput has the action's fields, so that the page can show whom they resemble after a refusal. It checks nothing.
type registerInput struct {
	admission
	Visit bool `json:"visit,omitzero"`
}

func registerForm() care.View {
	return care.Show(care.View{
		Name: "identity.register-form", Roles: registrars, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in registerInput) (out RegisterPage, err error) {
		next, submit := "/identity/person/{about}", "登记"
		if out.Visit = in.Visit; in.Visit {
			next, submit = "/visit/new/{about}", "已同意，登记并接诊"
		}
		if in.Visit && l.Actor.Role != care.Doctor {
			next, submit = "/visit/ticket/{about}", "已同意，登记并取号"
		}
		out.Form = Form{
			Action: "/do/identity.register", Hidden: []screen.Hidden{{Name: "next", Value: next}},
			Submit: screen.Button{Label: submit, Look: screen.Primary, Icon: "user-plus", Key: "F2"},
			Fields: in.fields(),
		}
		if l.Site() == protocol.County {
			home, err := stationField(l, in.Home)
			if err != nil {
				return out, err
			}
			out.Form.Fields = append(out.Form.Fields, home)
		}
		for _, purpose := range purposes {
			form, err := currentForm(l, purpose)
			if err != nil {
				return out, err
			}
			out.Consents.Forms = append(out.Consents.Forms, form)
		}
		if in.Visit {
			out.Form.Submit.Name, out.Form.Submit.Value = "chosen", out.Basic(screen.Chinese).Value
		}
		if out.Guardian, err = in.guardianForm(l); err != nil || in.Name == "" {
			return out, err
		}
		_, p, _ := in.person(l, l.Actor.ID) // the action reports what is wrong with it
		alike, err := duplicates(l, &p)
		if len(alike) > 0 {
			out.Alike = residentTable(l, alike)
			out.Alike.Caption = "资料相近的居民"
			out.Ask = &screen.Choices{Name: "another", Legend: "重复档案确认", Many: true, Options: []screen.Option{
				{Value: "true", Label: "我核对过，是另一个人", Checked: in.Another}}}
		}
		return out, err
	})
}

func (in *admission) guardianForm(l *care.Look) (Form, error) {
	f := Form{
		Fields: []screen.Field{
			{Name: guardianField + "name", Label: "监护人姓名", MaxLength: 50},
			{Name: guardianField + "number", Label: "监护人的身份证号", MaxLength: 30, Optional: true},
			{Name: guardianField + "birth", Label: "监护人出生日期", Hint: "没有身份证号时填，可以只填年份"},
		},
		Choices: []screen.Choices{
			{Name: guardianField + "relation", Legend: "监护关系", Options: optionsOf(relations)},
			{Name: guardianField + "basis", Legend: "证明材料", Options: optionsOf(bases)},
		},
	}
	which, err := in.Guardian.similar(l, in.Home, guardianField+"is")
	f.Choices = append(which, f.Choices...)
	return f, err
}

// similar asks, in the named field, which of the residents with like details the guardian is. It is empty without any.
func (in *guardianEntry) similar(l *care.Look, home protocol.Site, field string) ([]screen.Choices, error) {
	if in.blank() {
		return nil, nil
	}
	m, err := in.match(l, l.Actor.ID, home)
	if _, refused := protocol.AsRefusal(err); refused {
		err = nil // the action reports it
	}
	if len(m.alike) == 0 {
		return nil, err
	}
	which := screen.Choices{Name: field, Legend: "监护人是哪一位"}
	for i := range m.alike {
		l.Offers(m.alike[i].Ref.ID)
		which.Options = append(which.Options, screen.Option{Value: string(m.alike[i].Ref.ID), Label: inOneLine(l, &m.alike[i].Value)})
	}
	which.Options = append(which.Options, screen.Option{Value: newGuardian, Label: "都不是，另建档案"})
	return []screen.Choices{which}, err
}

// inOneLine tells namesakes apart.
func inOneLine(r protocol.Reader, p *care.Person) string {
	return strings.Join(strings.Fields(fmt.Sprintln(
		p.Name, care.SexWord(p.Sex), age(p, r), p.Group, p.Household, documentMasked(p), mask.Phone(p.Phone),
	)), " · ")
}

const maxSuggested = 12

// SuggestPatients answers a search-as-you-type field with living residents. The value "person" is the ID. A last result
// without values says that there are more.
func SuggestPatients(l *care.Look, text string) (out []care.Suggestion, _ error) {
	s := Search{Q: text}
	if s.tooShort() {
		return nil, nil
	}
	found, many, err := find(l, s)
	sharedNumber := len(found) > 1 && len(care.NumberDigits(text)) == care.VisitNumberDigits
	found = slices.DeleteFunc(found, func(f care.Found[care.Person]) bool { return f.Value.Died != "" })
	for i := range found[:min(len(found), maxSuggested)] {
		l.Offers(found[i].Ref.ID)
		out = append(out, care.Suggestion{Label: inOneLine(l, &found[i].Value), Values: map[string]string{"person": string(found[i].Ref.ID)}})
		if sharedNumber {
			out[i].Values["doubtful"] = "true" // Enter does not take the first
		}
	}
	if many || len(found) > maxSuggested {
		out = append(out, care.Suggestion{Label: "…"})
	}
	return out, err
}
