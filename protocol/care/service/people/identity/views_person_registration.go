package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// RegistrationPage says who somebody is and how they sign in.
type RegistrationPage struct {
	personHeader
	Facts    screen.Summary
	Receipt  screen.Receipt
	Reveal   *Form          // asks for whole numbers
	Revealed *screen.Notice // they stand on this page
	Account  []screen.Button
}

// Registration lets one template draw this page and PersonPage.Registration.
func (p RegistrationPage) Registration() RegistrationPage { return p }

func registrationView() care.View {
	return care.Show(care.View{
		Name: "identity.person-registration", Reads: 5, Roles: atDesks, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in care.AboutPerson) (out RegistrationPage, _ error) {
		p, rec, err := resident(l, in.Person)
		if err != nil {
			return out, err
		}
		if out.personHeader, err = headerOf(l, in.Person, &p, registrationTab); err != nil {
			return out, err
		}
		err = out.fill(l, &p, &rec)
		return out, err
	})
}

func (p *RegistrationPage) fill(l *care.Look, who *care.Person, rec *protocol.Record) error {
	level, err := care.LevelOf(l, rec)
	if err != nil {
		return err
	}
	p.Receipt = screen.Receipt{Level: screen.Level(level) + screen.SavedHere}
	if p.Facts, err = personFacts(l, p.ID, who); err != nil {
		return err
	}
	if err := p.numbers(l, who); err != nil {
		return err
	}
	if !p.Doctor {
		return nil
	}
	return p.addAccount(l)
}

func personFacts(r protocol.Reader, id care.ID, p *care.Person) (screen.Summary, error) {
	home, err := care.PlaceName(r, p.Home)
	if err != nil {
		return screen.Summary{}, err
	}
	rows := []screen.SummaryRow{
		{Key: "出生日期", Value: care.Born(p.Birth, r.Now())}, {Key: "证件号码", Value: documentMasked(p)},
		{Key: "手机号", Value: orNone(mask.Phone(p.Phone))}, {Key: "户号", Value: orNone(p.Household)},
		{Key: "村民小组", Value: orNone(p.Group)}, {Key: "住址", Value: addressMasked(p.Address)},
		{Key: "所属站点", Value: orNone(home)}, {Key: "接收消息", Value: wishWord(p.Notices)},
		{Key: "职业", Value: orNone(p.Occupation)},
	}
	if p.BirthEstimated() {
		rows[0].Value = min(rows[0].Value, p.BirthEstimate) // one is a prefix of the other
		rows[0].Mark = &screen.Mark{Kind: screen.Calm, Text: "估计日期"}
	}
	if p.CardAddress != "" && p.CardAddress != p.Address {
		rows = append(rows, screen.SummaryRow{Key: "户籍地址", Value: addressMasked(p.CardAddress)})
	}
	rows = append(rows, listedFacts(p)...)
	if p.Died != "" {
		rows = append(rows, screen.SummaryRow{Key: "死亡日期", Value: p.Died})
	}
	rows = append(rows, screen.SummaryRow{Key: "认证", Mark: knownMark(p, false)})
	signIns, err := care.ReadLinked(r, care.SignInKind, id)
	if err != nil {
		return screen.Summary{}, err
	}
	if len(signIns) > 0 {
		s := slices.MaxFunc(signIns, func(a, b care.Found[care.SignIn]) int { return a.Value.At.Compare(b.Value.At) }).Value
		rows = append(rows, screen.SummaryRow{Key: "最近登录", Value: screen.Stamp(s.At)},
			screen.SummaryRow{Key: "登录方式", Value: methodWord(s.Method)})
	}
	return screen.Summary{Rows: rows}, nil
}

func addressMasked(address string) string {
	if address == "" {
		return orNone("")
	}
	return mask.Address(address)
}

func methodWord(m protocol.Method) string {
	switch m {
	case care.ByCard:
		return "身份证"
	case care.ByPassword:
		return "密码"
	case care.ByFinger:
		return "指纹"
	case care.ByFace:
		return "刷脸"
	case care.ByAccount:
		return "医院账号"
	case care.BySMS:
		return "短信验证码"
	case MethodWeChat:
		return "微信登录"
	case MethodHostApp:
		return "从其他应用登录"
	case MethodHandover:
		return "扫码登录"
	case care.ByDoctor:
		return "村医担保"
	}
	return "系统"
}

// addAccount offers the village doctor to free a locked PIN and to sign a lost phone out.
func (p *RegistrationPage) addAccount(l *care.Look) error {
	pin, err := pinRef(l, p.ID)
	if err != nil {
		return err
	}
	c, wait, err := usable(l, pin)
	if err != nil {
		return err
	}
	fields := []screen.Hidden{{Name: "person", Value: string(p.ID)}, {Name: "next", Value: p.Head.Href + registrationTab}}
	if wait > 0 {
		p.Account = append(p.Account, screen.Button{Label: "解除登录锁定", Action: "/do/identity.unlock", Icon: "key-round", Fields: fields})
	}
	if c.Hash != "" {
		p.Account = append(p.Account, screen.Button{Label: "取消登录密码", Action: "/do/identity.drop-pin", Icon: "trash-2", Look: screen.Quiet, Fields: fields})
	}
	p.Account = append(p.Account, screen.Button{Label: "退出本人的所有手机", Action: "/do/identity.revoke-phones",
		Icon: "log-out", Look: screen.Quiet, Fields: fields})
	there, err := care.Exists(l, PortraitKind.Ref(p.ID))
	if err != nil {
		return err
	}
	if there {
		p.Account = append(p.Account, screen.Button{Label: "保存证件照片", Icon: "id-card", Look: screen.Quiet, Href: "/identity/portrait/" + string(p.ID)})
	}
	return nil
}
