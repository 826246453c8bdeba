package identity

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// HelperPage asks somebody who shall act for them, one thing after another: each answer is a touch, and only the last page has a form.
// The answers so far stand in the address, which names nobody.
type HelperPage struct {
	Form
	Chosen screen.Summary
	Invite *screen.Button // shows a QR code in place of asking for a number
	title  string
	back   string
	all    []screen.Tile
	here   url.Values
	page   int
}

// Frame says what is asked, and leads back to the question before.
func (p HelperPage) Frame(c *screen.Chrome) { c.Title, c.Back = p.title, p.back }

// Shown cuts the answers to what one page of the reader's mode holds.
func (p HelperPage) Shown(choices int) screen.Tiles {
	out := screen.Tiles{Label: p.title}
	out.Items, out.Pager = screen.Window(p.all, choices, p.page, func(n int) string {
		p.here.Set("page", fmt.Sprint(n))
		return helperPath + "?" + p.here.Encode()
	})
	return out
}

const (
	helperPath  = "/identity/me/helper"
	helpersPath = "/identity/me/helpers"
)

type helperInput struct {
	Relation string `json:"relation,omitempty"`
	Errands  string `json:"errands,omitempty"` // with commas between
	Lasts    string `json:"lasts,omitempty"`
	Page     int    `json:"page,omitzero"`
}

// allErrands is all that a grown person can ask somebody to see to.
var allErrands = care.Coded{Code: "booking,results,consult", Label: "这些都办"}

// bookingAndResults is no longer offered, but its address still works.
var bookingAndResults = care.Coded{Code: "booking,results", Label: "预约、取号，看报告和测量结果"}

func helperForm() care.View {
	return care.Show(care.View{
		Name: "identity.helper-form", Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity,
	}, func(l *care.Look, in helperInput) (HelperPage, error) {
		atKiosk := l.Actor.Terminal != care.PhoneTerminal
		if atKiosk && l.Actor.Assurance < ownCredentials { // said now, and not after the last question
			const words = "请家人代办，要先用本人的密码登录；这里有读卡器的，也可以刷身份证。都不行的，请村医在电脑上登记"
			return HelperPage{}, protocol.Refuse("assurance", words).Offer(Return{Back: helperPath}.to("/identity/signin"))
		}
		if care.WeakSession(l.Actor) {
			const words = "请家人代办，要先确认是您本人。请用密码登录，或到村卫生站办"
			return HelperPage{}, protocol.Refuse("assurance", words).Offer(Return{Back: helperPath}.to("/identity/signin"))
		}
		out := HelperPage{here: url.Values{}, page: in.Page, back: helpersPath}
		scopes := slices.Concat(errands, []care.Coded{consulting, allErrands})
		if in.Errands == bookingAndResults.Code {
			scopes = append(scopes, bookingAndResults)
		}
		for _, q := range []struct {
			name, asks, key, given string
			answers                []care.Coded
		}{
			{"relation", "请谁替您办事？", "代办人", in.Relation, kinship},
			{"errands", "可以替您办哪些事？", "可以代办的事", in.Errands, scopes},
			{"lasts", "可以替您办多久？", "办多久", in.Lasts, lasting},
		} {
			label := care.CodedLabel(q.answers, q.given)
			if label == "" {
				out.ask(q.name, q.asks, q.answers)
				return out, nil
			}
			out.Chosen.Rows = append(out.Chosen.Rows, screen.SummaryRow{Key: q.key, Value: label, Href: out.path()})
			out.back = out.path()
			out.here.Set(q.name, q.given)
		}
		out.title = "代办人的身份证号是多少？"
		out.Form = Form{Action: "/do/identity.entrust",
			Hidden: []screen.Hidden{{Name: "person", Value: string(care.Self(l.Actor))}, {Name: "relation", Value: in.Relation}, {Name: "lasts", Value: in.Lasts}, {Name: "next", Value: "/identity/me/helpers"}},
			Fields: []screen.Field{
				{Name: "number", Label: "代办人的身份证号", Numpad: true, EndsInX: true, Width: 20, MaxLength: 18},
				{Name: "named", Label: "怎么称呼", Optional: true, Width: 12, MaxLength: maxNamed},
			},
			Submit: screen.Button{Label: "登记代办人", Look: screen.Primary, Icon: "check"}}
		for _, e := range strings.Split(in.Errands, ",") {
			out.Hidden = append(out.Hidden, screen.Hidden{Name: "errands", Value: e})
		}
		county, err := offered(l)
		if err != nil || county.Phone == "" {
			return out, err
		}
		out.title = "请家人用手机扫个码"
		terms := slices.DeleteFunc(slices.Clone(out.Hidden), func(h screen.Hidden) bool { return h.Name == "next" })
		out.Invite = &screen.Button{Label: "显示二维码", Icon: "qr-code", Look: screen.Primary, Action: "/do/identity.invite",
			Fields: append(terms, screen.Hidden{Name: "seed"}, screen.Hidden{Name: "next", Value: invitationPath + "{about}"})}
		return out, nil
	})
}

// ask offers the answers to one question.
func (p *HelperPage) ask(name, title string, answers []care.Coded) {
	p.title = title
	for _, a := range answers {
		to := url.Values{name: {a.Code}}
		for k, v := range p.here {
			to[k] = v
		}
		p.all = append(p.all, screen.Tile{Label: a.Label, Href: helperPath + "?" + to.Encode()})
	}
}

// path is where the question stands that comes after the answers so far.
func (p *HelperPage) path() string {
	if len(p.here) == 0 {
		return helperPath
	}
	return helperPath + "?" + p.here.Encode()
}
