package identity

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// InvitationPage is an invitation as its resident sees it: first the code, then who answered.
type InvitationPage struct {
	Code    *QRCode
	Name    string // of who answered
	Facts   screen.Summary
	Buttons []screen.Button
}

// scanTime keeps the kiosk signed in while the relative signs in on their phone.
const scanTime = 3 * time.Minute

// Frame implements web.Framed.
func (p InvitationPage) Frame(c *screen.Chrome) { c.Rest, c.Handover = scanTime, false }

func (v *Invitation) facts() screen.Summary {
	return screen.Summary{Rows: []screen.SummaryRow{
		{Key: "代办人", Value: care.CodedLabel(kinship, v.Relation)},
		{Key: "可以代办的事", Value: errandWord(&care.Relation{Errands: v.terms().granted()})},
		{Key: "办多久", Value: care.CodedLabel(lasting, v.Lasts)},
	}}
}

func invitationView() care.View {
	return care.Show(care.View{
		Name: "identity.invitation", Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in invitationInput) (p InvitationPage, err error) {
		v, _, err := care.Read(l, InvitationKind, in.Invitation)
		if err != nil {
			return p, err
		}
		if err := l.Own(v.Person); err != nil {
			return p, err
		}
		l.Saw(v.Person, 1)
		if !v.open(l.Now()) {
			return p, invitationOver().Offer(helpersPath)
		}
		cancel := screen.Button{Label: "不请了", Icon: "x", Action: "/do/identity.decide-invitation",
			Fields: []screen.Hidden{{Name: "invitation", Value: string(in.Invitation)}, {Name: "next", Value: helpersPath}}}
		if v.Relative == "" {
			county, err := offered(l)
			if err != nil {
				return p, err
			}
			p.Buttons = []screen.Button{cancel}
			p.Code, err = qrCode(county.Phone + invitedPath + v.Token)
			return p, err
		}
		confirm := cancel
		confirm.Label, confirm.Icon, confirm.Look = "是我家人，请他代办", "check", screen.Primary
		confirm.Name, confirm.Value, cancel.Label = "confirmed", "true", "不是我家人"
		p.Name, p.Facts, p.Buttons = v.Name, v.facts(), []screen.Button{confirm, cancel}
		p.Facts.Rows = append(p.Facts.Rows, screen.SummaryRow{Key: "身份证", Value: v.Known})
		return p, nil
	})
}

// InvitedPage is an invitation as the holder of its token sees it.
type InvitedPage struct {
	Status *screen.Notice // in place of the question
	Called string         // the resident's masked name
	Facts  screen.Summary
	Answer screen.Button
}

func invitedView() care.View {
	return care.Show(care.View{
		Name: "identity.invited", Roles: []care.Role{care.Resident}, Errand: care.ErrandSelf,
		Purpose: care.ForIdentity, Place: care.InCounty, Personal: true,
	}, func(l *care.Look, in invitationToken) (p InvitedPage, err error) {
		v, _, err := care.Read(l, InvitationKind, invitationID(l, in.Token))
		switch {
		case errors.Is(err, protocol.ErrNotFound):
			p.Status = &screen.Notice{Kind: screen.Calm, Title: "还没有传到县里",
				Text: "刚生成的码要等几秒钟。卫生站没有网络时要等联网，7 天内有效。"}
			return p, nil
		case err != nil:
			return p, err
		case v.Relative == l.Actor.ID && v.open(l.Now()):
			p.Status = &screen.Notice{Kind: screen.Info, Title: "还差本人点一下确认",
				Text: "请本人在自助机或自己的手机上确认是您。确认后就能替家人办事。"}
			return p, nil
		case v.Relative == l.Actor.ID && care.MayActFor(l, l.Actor.ID, v.Person, care.ErrandAny) == nil:
			p.Status = &screen.Notice{Kind: screen.Good, Title: "可以替家人办事了",
				Action: &screen.Button{Label: "替家人办理", Icon: "users", Look: screen.Primary, Href: "/identity/wards"}}
			return p, nil
		}
		if _, err := v.mayAnswer(l, l.Actor.ID); err != nil {
			return p, err
		}
		ward, _, err := resident(l, v.Person)
		l.Saw(v.Person, 1)
		p.Called, p.Facts = mask.Call(ward.Name), v.facts()
		p.Answer = screen.Button{Label: "同意代办", Icon: "check", Look: screen.Primary, Action: "/do/identity.answer-invitation",
			Fields: []screen.Hidden{{Name: "token", Value: in.Token}, {Name: "next", Value: invitedPath + in.Token}}}
		return p, err
	})
}

func openInvitations(r protocol.Reader, person care.ID) (out []care.Found[Invitation], err error) {
	recent, err := care.All(r, InvitationKind, InvitationsByPerson.For(person).Since(r.Now().Add(-invitationValidity)))
	for _, f := range recent {
		if f.Value.open(r.Now()) {
			out = append(out, f)
		}
	}
	return out, err
}

const confirmRelative = "家人扫了码，等您确认"

func invitationToDos(r protocol.Reader, person care.ID) (out []care.ToDo, err error) {
	open, err := openInvitations(r, person)
	for _, f := range open {
		if f.Value.Relative != "" {
			out = append(out, care.ToDo{Label: confirmRelative, Icon: "user-plus", Path: invitationPath + string(f.Ref.ID)})
		}
	}
	return out, err
}

func invitationButtons(r protocol.Reader, person care.ID) (out []screen.Button, err error) {
	open, err := openInvitations(r, person)
	for _, f := range open {
		button := screen.Button{Label: "还没有人扫的二维码", Icon: "qr-code", Href: invitationPath + string(f.Ref.ID)}
		if f.Value.Relative != "" {
			button.Label, button.Icon = confirmRelative, "user-plus"
		}
		out = append(out, button)
	}
	return out, err
}
