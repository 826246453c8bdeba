package identity

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// Me is a resident's own details, masked as far as they need not be read: the
// screen stands in a waiting room.
type Me struct {
	Facts    screen.Summary
	Links    []screen.Button // to pages that show or manage something, where a row's 改 would be untrue
	Receipt  screen.Receipt
	Children *screen.Button // to act for a child, when one is known
	Myself   *screen.Tile   // back from a child
}

func me() care.View {
	return care.Show(care.View{
		Name: "identity.mine", Reads: 5, Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity, Errand: care.ErrandAny, Personal: true,
	}, func(l *care.Look, _ struct{}) (Me, error) {
		person, p, rec, err := aboutMe(l)
		if err != nil {
			return Me{}, err
		}
		level, err := care.LevelOf(l, &rec)
		if err != nil {
			return Me{}, err
		}
		out := Me{Receipt: screen.Receipt{Level: screen.Level(level) + screen.SavedHere}}
		out.Facts.Rows = []screen.SummaryRow{
			{Key: "姓名", Value: p.Name},
			{Key: "证件号码", Value: documentMasked(&p)},
			{Key: "手机号", Value: orNone(mask.Phone(p.Phone)), Href: "/identity/me/phone"},
			{Key: "接收消息", Value: wishWord(p.Notices), Href: "/identity/me/wishes"},
		}
		out.Links = []screen.Button{
			{Label: "同意书", Icon: "file-text", Href: "/identity/consent"},
			{Label: "谁看过我的资料", Icon: "eye", Href: "/identity/me/looks"},
			{Label: "谁可以替我办事", Icon: "users", Href: "/identity/me/helpers"},
			{Label: "在手机上办事", Icon: "smartphone", Href: myMobilePath},
			{Label: "在外县的就诊", Icon: "hospital", Href: "/away/mine"},
		}
		if l.Actor.For != "" && l.Actor.For != l.Actor.ID {
			decides, err := l.Decides()
			if err != nil {
				return out, err
			}
			if !decides {
				out.Facts.Rows, out.Links = out.Facts.Rows[:1], nil // the rest is not theirs to see
			}
			out.Myself = &screen.Tile{Label: "回到我自己", Icon: "user-round", Action: ActForPath, Fields: hiddenBack("/identity/me")}
			return out, nil
		}
		pin, err := pinState(l, person)
		if err != nil {
			return out, err
		}
		out.Facts.Rows = append(out.Facts.Rows, screen.SummaryRow{Key: "登录密码", Value: pin, Href: "/identity/me/pin"})
		senses, err := sensesAt(l, l.Actor.Terminal)
		if err != nil {
			return out, err
		}
		if len(senses) > 0 {
			out.Links = append(out.Links, screen.Button{Label: "指纹和刷脸登录", Icon: "user-round", Href: "/identity/me/traits"})
		}
		wards, err := standing(l, care.RelationsByGuardian, person)
		if len(wards) > 0 {
			out.Children = &screen.Button{Label: "替家人办理", Icon: "users", Href: "/identity/wards"}
		}
		return out, err
	})
}

func documentMasked(p *care.Person) string {
	if p.Document.Number == "" {
		return "没有登记证件"
	}
	return p.Document.Masked()
}

func orNone(text string) string {
	if text == "" {
		return "没有填写"
	}
	return text
}

func wishWord(w care.NoticeWishes) string {
	switch {
	case w.SMS && w.Lectures:
		return "短信和健康讲座"
	case w.SMS:
		return "短信"
	case w.Lectures:
		return "健康讲座"
	}
	return "只在“我的通知”里显示"
}

func pinState(r protocol.Reader, person care.ID) (string, error) {
	ref, err := pinRef(r, person)
	if err != nil {
		return "", err
	}
	c, _, err := care.Read(r, CredentialKind, ref.ID)
	if errors.Is(err, protocol.ErrNotFound) || err == nil && c.Hash == "" {
		return "没有设置", nil
	}
	return "已设置", err
}

// Form is a page with one form.
type Form struct {
	Action  string
	Hidden  []screen.Hidden
	Fields  []screen.Field
	Choices []screen.Choices
	Note    *screen.Notice
	SMS     *care.SMSOffer
	Submit  screen.Button
	Other   *screen.Button // another way, with a form of its own
}

func hintNow(masked string) string {
	if masked == "" {
		return "挂号、停诊时用它找您"
	}
	return masked
}

func wishForm() care.View {
	return care.Show(care.View{
		Name: "identity.my-wishes", Roles: []care.Role{care.Resident}, Purpose: care.ForNotice, Personal: true,
	}, func(l *care.Look, _ struct{}) (Form, error) {
		const back = "/identity/me"
		person, p, _, err := aboutMe(l)
		if err != nil {
			return Form{}, err
		}
		sms := screen.Choices{Name: "sms", Legend: "短信", Many: true, Options: []screen.Option{
			{Value: "true", Label: "发短信告诉我预约和报告的消息", Icon: "smartphone", Checked: p.Notices.SMS}}}
		lectures := screen.Choices{Name: "lectures", Legend: "健康讲座", Many: true, Options: []screen.Option{
			{Value: "true", Label: "有新的健康讲座告诉我", Icon: "book-open", Checked: p.Notices.Lectures}}}
		out := Form{
			Action:  "/do/identity.wishes",
			Hidden:  []screen.Hidden{{Name: "person", Value: string(person)}, {Name: "next", Value: back}},
			Choices: []screen.Choices{sms, lectures},
			Submit:  screen.Button{Label: "保存", Look: screen.Primary, Icon: "check"},
		}
		if p.Notices.SMS {
			return out, nil
		}
		out.SMS, err = missingForSMS(l, person, back)
		if err != nil {
			return Form{}, err
		}
		if out.SMS == nil {
			return out, nil
		}
		out.Choices = []screen.Choices{lectures} // a tick for SMS would be refused
		if out.SMS.NoNumber {
			out.Other = &out.SMS.Button
		}
		if out.SMS.Consent != nil {
			out.SMS.Button.Look, out.Submit.Look = screen.Primary, screen.Secondary
		}
		return out, nil
	})
}

// missingForSMS describes what a person lacks for SMS: a provider, a number or the consent. It is nil if nothing.
func missingForSMS(l *care.Look, person care.ID, back string) (*care.SMSOffer, error) {
	offer, err := offerSMS(l, person, back)
	if err != nil {
		return nil, err
	}
	if offer.NoRoute || offer.NoNumber {
		return offer, nil
	}
	if offer.Consent == nil {
		return nil, nil
	}
	if person != l.Actor.ID { // identity.turn-on-sms would be about the guardian
		offer.Button.Action = "/do/identity.consent"
		offer.Button.Fields = append(offer.Button.Fields,
			screen.Hidden{Name: "person", Value: string(person)},
			screen.Hidden{Name: "purpose", Value: string(care.ConsentNotice)})
	}
	return offer, nil
}

func pinForm() care.View {
	return care.Show(care.View{
		Name: "identity.my-pin", Reads: 5, Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, _ struct{}) (Form, error) {
		me := l.Actor.ID
		l.Saw(me, 1)
		state, err := pinState(l, me)
		out := Form{
			Action: "/do/identity.set-pin",
			Hidden: []screen.Hidden{{Name: "person", Value: string(me)}, {Name: "next", Value: "/identity/me"}},
			Fields: []screen.Field{
				{Name: "secret.text", Label: "新的 6 位密码", Hint: "不要用生日、电话、连号或重复的数字", Type: "password", Numpad: true, Width: 8, MaxLength: 6},
				{Name: "secret.again", Label: "再输入一次", Type: "password", Numpad: true, Width: 8, MaxLength: 6},
			},
			Submit: screen.Button{Label: "保存", Look: screen.Primary, Icon: "check"},
		}
		if state == "已设置" {
			out.Other = &screen.Button{Label: "不再用密码登录", Action: "/do/identity.drop-pin", Icon: "trash-2", Look: screen.Quiet,
				Fields: []screen.Hidden{{Name: "person", Value: string(me)}, {Name: "next", Value: "/identity/me"}}}
		}
		return out, err
	})
}
