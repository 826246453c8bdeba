package identity

import (
	"net/url"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// The addresses that hosts answer themselves, with the calls of door.go.
const (
	EnterPath   = "/identity/enter"   // phone and pin, or login, password and role; back
	VerifyPath  = "/identity/verify"  // code, or what a computer's PIN signed; back
	OutsidePath = "/identity/outside" // GET: leads to the hospital's provider; back. What lies below is the host's, too
	ActForPath  = "/identity/act-for" // ward, or none for oneself; back
	ArrivedPath = "/arrived"          // lets in whose card was read; back
	CodePath    = "/identity/code"    // has a code sent to phone; without one it leads to the form, or says why none can come; back
)

// Return is the input of pages that lead back to where somebody came from.
type Return struct {
	Back string `json:"back,omitzero"`
}

func (r Return) to(path string) string {
	if r.Back == "" {
		return path
	}
	return path + "?back=" + url.QueryEscape(screen.SafeBack(r.Back))
}

// everybody is who may stand at a sign-in page.
var everybody = care.Roles(care.Visitor, care.Resident, care.Staff)

// ownCredentials is the assurance of a resident's card, PIN, finger or face.
const ownCredentials = 2

// Ways is the kiosk's first question: how do you want to be recognised.
type Ways struct{ Tiles screen.Tiles }

func ways() care.View {
	return care.Show(care.View{
		Name: "identity.ways", Reads: 3, Roles: care.Roles(care.Visitor, care.Resident), Purpose: care.ForIdentity,
	}, func(l *care.Look, in Return) (Ways, error) {
		others, err := traitTiles(l, in)
		if err != nil {
			return Ways{}, err
		}
		county, err := offered(l)
		if county.SMS {
			others = append(others, screen.Tile{Label: "短信验证码", Note: "登记过手机号的可以用", Icon: "message-circle", Action: CodePath, Fields: hiddenBack(in.Back)})
		}
		items := append([]screen.Tile{
			{Label: "刷身份证", Note: "把身份证放在读卡区", Icon: "id-card", Href: in.to("/identity/signin/card"), Main: true},
			{Label: "手机号和密码", Note: "设置过密码的可以用", Icon: "smartphone", Href: in.to("/identity/signin/phone")},
		}, others...)
		if l.Actor.Role != care.Resident { // one who is signed in has come for a surer way than the doctor's word
			items = append(items, screen.Tile{
				Label: "请村医帮忙", Note: "没带证件，村医认识您也可以", Icon: "hand-heart", Action: "/do/identity.call",
				Fields: []screen.Hidden{
					{Name: "path", Value: "/identity/signin"},
					{Name: "next", Value: in.to("/identity/calling")}, // the kiosk goes back there once the doctor opens it
				},
			})
		}
		return Ways{screen.Tiles{Label: "登录方式", Items: items}}, err
	})
}

// Reading is the page on which a card is laid on the reader. The host signs in
// and leads on by itself when the reader has read.
type Reading struct {
	Steps  screen.Next
	Reader screen.Notice // what the reader is doing; a host may show another
	Ready  screen.Button // without script nobody else turns the page
	Other  screen.Button
}

func reading() care.View {
	return care.Show(care.View{
		Name: "identity.reading", Roles: care.Roles(care.Visitor, care.Resident), Purpose: care.ForIdentity,
	}, func(l *care.Look, in Return) (Reading, error) {
		return Reading{
			Steps: screen.Next{Title: "请放身份证", Steps: []screen.Step{
				{Text: "把身份证平放在读卡区，有照片的一面朝上"},
				{Text: "不要移动，等屏幕自己翻页"},
				{Text: "办完后请记得拿走身份证"},
			}},
			Reader: screen.Notice{Kind: screen.Calm, Text: "正在等身份证"},
			Ready:  screen.Button{Label: "放好了，继续", Href: in.to(ArrivedPath), Icon: "arrow-right", Look: screen.Primary},
			Other:  screen.Button{Label: "换一种方式登录", Href: in.to("/identity/signin"), Icon: "undo-2"},
		}, nil
	})
}

// Entry is a form that a host's EnterPath answers.
type Entry struct {
	Action string
	Fields []screen.Field
	Hidden []screen.Hidden
	Note   *screen.Notice
	Submit string         // on the button; empty: sign in
	Other  *screen.Button // another way
	Again  *screen.Again  // the second factor of staff
}

func phoneEntry() care.View {
	return care.Show(care.View{
		Name: "identity.phone-entry", Roles: care.Roles(care.Visitor, care.Resident), Purpose: care.ForIdentity,
	}, func(l *care.Look, in Return) (Entry, error) {
		return Entry{Action: EnterPath, Hidden: hiddenBack(in.Back), Fields: []screen.Field{
			{Name: "phone", Label: "手机号", Type: "tel", Numpad: true, Width: 12, MaxLength: 13},
			{Name: "pin", Label: "6 位密码", Type: "password", Numpad: true, Width: 8, MaxLength: 6},
		}}, nil
	})
}

// staffEntry is the sign-in of desk and portal. The role is asked only of those
// who hold several; the first is taken when it is left open.
func staffEntry() care.View {
	return care.Show(care.View{
		Name: "identity.staff-entry", Roles: everybody, Purpose: care.ForIdentity, WithoutFactor: true,
	}, func(l *care.Look, in Return) (Entry, error) {
		out := Entry{Action: EnterPath, Hidden: hiddenBack(in.Back), Fields: append(SignInFields(), asWhat()),
			Again: &screen.Again{For: string(SignInDeed), Now: l.Now().UnixMilli(), Code: codeOfFactor()}}
		out.Again.Code.Optional, out.Again.Code.Hint = true, "在卫生站登录或接手警报时不用填"
		county, err := offered(l)
		if county.Issuer != "" && l.Site() == protocol.County {
			out.Other = &screen.Button{Label: "用医院账号登录", Href: in.to(OutsidePath), Icon: "hospital"}
		}
		return out, err
	})
}

// SignInFields are the login and the password of a staff sign-in.
func SignInFields() []screen.Field {
	return []screen.Field{
		{Name: "login", Label: "登录名", Width: 20, MaxLength: 16, Autocomplete: "username"},
		{Name: "password", Label: "密码", Type: "password", Width: 20, MaxLength: maxSecretBytes, Autocomplete: "current-password"},
	}
}

func codeOfFactor() screen.Field {
	return screen.Field{Name: "code", Label: "动态口令", Hint: "手机上现在显示的 6 位数字", Width: 8, MaxLength: 9, Autocomplete: "one-time-code"}
}

func asWhat() screen.Field {
	return screen.Field{Name: "role", Label: "登录角色", Type: "select", Optional: true, Width: 20,
		Options: append([]screen.Option{{Value: "", Label: "默认角色"}}, roleOptions(nil)...)}
}

// Remainder asks who came in by the hospital's account for what that does not say.
func Remainder() Entry {
	return Entry{Action: OutsidePath + "/more", Fields: []screen.Field{asWhat()},
		Note: &screen.Notice{Kind: screen.Good, Text: "医院账号验证好了，还差一步。"}}
}

func hiddenBack(back string) []screen.Hidden {
	if back == "" {
		return nil
	}
	return []screen.Hidden{{Name: "back", Value: screen.SafeBack(back)}}
}

// passwordForm is one's own new password, at desk and portal.
func passwordForm() care.View {
	return care.Show(care.View{
		Name: "identity.password-form", Reads: 5, Roles: care.Staff, Purpose: care.ForIdentity, WithoutFactor: true,
	}, func(l *care.Look, in Return) (any, error) {
		out := Entry{
			Action: "/do/identity.set-password", Hidden: []screen.Hidden{{Name: "next", Value: screen.SafeBack(in.Back)}},
			Fields: passwordFields("新密码"),
			Note:   &screen.Notice{Kind: screen.Info, Text: "至少 10 位，大写字母、小写字母、数字、符号里要有三种。最近用过的 5 个不能再用，也不要用别处用过的密码。"},
		}
		s, _, err := care.Read(l, care.StaffKind, l.Actor.ID)
		if err != nil {
			return out, err
		}
		_, c, err := account(l, l.Actor.ID)
		if _, refused := protocol.AsRefusal(err); refused {
			return out, nil // the form says so when it is sent
		}
		if c.needsFactorToChange(l.Actor) {
			return factorFirst{}, nil
		}
		out.Hidden = append(out.Hidden, screen.Hidden{Name: "secret.past", Value: earlier(&c)})
		if c.stale(s.Roles, l.Now()) {
			out.Note = &screen.Notice{Kind: screen.Warn, Title: "密码用了 90 天，该换了", Text: "管理员的密码每 90 天要换一次，换好才能继续。" + out.Note.Text}
		}
		return out, err
	})
}

func passwordFields(label string) []screen.Field {
	return []screen.Field{
		{Name: "secret.text", Label: label, Type: "password", Width: 20, MaxLength: maxSecretBytes, Autocomplete: "new-password"},
		{Name: "secret.again", Label: "再输入一次", Type: "password", Width: 20, MaxLength: maxSecretBytes, Autocomplete: "new-password"},
	}
}

// Calling is what the kiosk shows after 呼叫村医.
type Calling struct {
	Notice   screen.Notice
	Next     screen.Next
	InDanger screen.Next // in place of Next while the caller has an open alarm
	Phone    string      // the station's
	Hours    string
}

func calling() care.View {
	return care.Show(care.View{
		Name: "identity.calling", Reads: 4, Roles: care.Roles(care.Visitor, care.Resident), Purpose: care.ForCare,
	}, func(l *care.Look, in Return) (Calling, error) {
		emergency := screen.Step{Text: "胸口痛、喘不上气、半边身子动不了、流血不止：马上打 120"}
		out := Calling{
			Notice: screen.Notice{Kind: screen.Info, Title: "还没有呼叫", Text: "请按“呼叫村医”。"},
			Next: screen.Next{Title: "如果一直没人来", Steps: []screen.Step{
				emergency,
				{Text: "请到村医桌前看看，或给卫生站打电话"},
				{Text: "不急的话，可以先回首页办别的事"},
			}},
			InDanger: screen.Next{Title: "等医生的时候", Steps: []screen.Step{
				{Text: "请坐下，不要走动"},
				{Text: "请身边的人去找村医，或给卫生站打电话"},
				emergency,
			}},
		}
		_, station, err := care.OrganisationAt(l, l.Site())
		if err != nil {
			return out, err
		}
		out.Phone, out.Hours = station.Phone, station.Hours
		if !l.Actor.Terminal.Valid() {
			return out, nil
		}
		b, err := bellAt(l, l.Actor.Terminal)
		if err != nil || !b.pending(l.Now()) {
			return out, err
		}
		out.Notice = bellNotice(b.State)
		return out, nil
	})
}

func bellNotice(s BellState) screen.Notice {
	switch s {
	case BellAnswered:
		return screen.Notice{Kind: screen.Good, Title: "村医看到了，马上就来", Text: "请在这里稍等。"}
	case BellAssisting:
		return screen.Notice{Kind: screen.Good, Title: "村医正在协助您", Text: "请看村医怎么做，有不明白的直接问。"}
	}
	return screen.Notice{Kind: screen.Calm, Title: "正在呼叫村医", Text: "请在这里稍等。"}
}

// roleOptions lists the roles of people who work here.
func roleOptions(have []care.Role) []screen.Option {
	var out []screen.Option
	for _, r := range care.Staff {
		out = append(out, screen.Option{Value: string(r), Label: RoleWord(r), Checked: contains(have, r)})
	}
	return out
}

func contains[T comparable](list []T, x T) bool {
	for _, y := range list {
		if x == y {
			return true
		}
	}
	return false
}

// RoleWord is what a role is called on screens, zh-CN.
func RoleWord(r care.Role) string {
	return care.RoleLabel(r)
}

// aboutMe runs what residents see of themselves, or a guardian of a child.
func aboutMe(l *care.Look) (care.ID, care.Person, protocol.Record, error) {
	me := care.Self(l.Actor)
	p, rec, err := resident(l, me)
	l.Saw(me, 1)
	return me, p, rec, err
}
