package identity

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/idnumber"
	"xiangyi/protocol/internal/merge"
)

// CodeScreen says for whose code a screen waits. ID: the terminal, which waits for one at a time.
type CodeScreen struct {
	Phone care.ID       `json:"phone"` // the PhoneCode
	Asked []time.Time   `json:"asked"` // of the last hour
	At    time.Time     `json:"at"`
	Rest  protocol.Rest `json:",unknown"`
}

var CodeScreenKind = care.Declare[CodeScreen](KindCodeScreen, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Merge: merge.Latest("at")})

// Limits of codes: six digits are guessed at one in 200,000 a message.
const (
	codeFor      = 5 * time.Minute
	codePause    = time.Minute // between two messages to one telephone
	codesADay    = 6           // to one telephone
	codesAnHour  = 20          // from one screen
	wrongPerCode = 5
)

// codeReason distinguishes the notices of one PhoneCode.
func codeReason(sent time.Time) string { return "code-" + strconv.FormatInt(sent.Unix(), 36) }

func codeRef(r protocol.Reader, phone idnumber.Phone) protocol.Ref {
	return care.PhoneCodeKind.Ref(r.PersonID("phone", string(phone)))
}

// CodeWish is somebody at a screen who wants to come in by a code. Code is what the host drew.
type CodeWish struct {
	Phone string `json:"phone"`
	Code  string `json:"code"`
}

// askCode has a code sent. It is urgent: after days without a line it must not stand behind a week's records. For the same
// reason no other action writes these two kinds, see tryCode.
func askCode() care.Action {
	return care.Do(care.Action{
		Name: "identity.ask-code", Title: "发送登录验证码", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Urgent, Place: care.AtStation,
	}, func(d *care.Deed, in CodeWish) error {
		phone, err := idnumber.ParsePhone(in.Phone)
		if err != nil {
			return protocol.Refuse("phone-form", "手机号应该是 1 开头的 11 位数字").OnField("phone")
		}
		if county, err := offered(d); err != nil {
			return err
		} else if !county.SMS {
			return protocol.Refuse("no-messenger", "本县还没有开通短信验证码。请换一种方式登录，或请村医帮忙").Offer("/identity/signin")
		}
		ref := codeRef(d, phone)
		if same, was, err := codeAt(d, d.Actor.Terminal); err == nil && same == ref && d.Now().Sub(was.Sent()) < codePause {
			return nil // pressed twice: one message, which is on its way
		}
		c, err := care.ReadOrNone(d, care.PhoneCodeKind, ref.ID)
		if err != nil {
			return err
		}
		s, err := care.ReadOrNone(d, CodeScreenKind, d.Actor.Terminal)
		if err != nil {
			return err
		}
		c.Asked, s.Asked = since(c.Asked, d.Now(), 24*time.Hour), since(s.Asked, d.Now(), time.Hour)
		if err := mayAsk(d, &c, &s); err != nil {
			return err
		}
		if c.People, err = answering(d, phone); err != nil {
			return err
		}
		c.Terminal, c.Code, c.Wrong, c.At, c.Asked = d.Actor.Terminal, in.Code, 0, d.Now(), append(c.Asked, d.Now())
		s.Phone, s.At, s.Asked = ref.ID, d.Now(), append(s.Asked, d.Now())
		here := []protocol.Scope{protocol.SiteScope(d.Site())}
		if _, err := care.Write(d, care.PhoneCodeKind, protocol.Draft{Ref: ref, Scopes: here}, &c); err != nil {
			return err
		}
		draft := protocol.Draft{Ref: CodeScreenKind.Ref(d.Actor.Terminal), Scopes: here}
		if _, err := care.Write(d, CodeScreenKind, draft, &s); err != nil || len(c.People) == 0 {
			return err
		}
		return care.Notify(d, care.Notice{Person: c.People[0], About: ref, Reason: codeReason(d.Now()), Until: d.Now().Add(codeFor),
			Text: fmt.Sprintf("登录验证码 %s，5 分钟内有效，只用于在卫生站自助机上登录。不是您本人操作请不用理会，不要告诉别人。", care.CodeMask)})
	})
}

// since keeps the times of a span that ends now. What lies ahead was written by a clock that was set back since.
func since(all []time.Time, now time.Time, span time.Duration) []time.Time {
	return slices.DeleteFunc(slices.Clone(all), func(t time.Time) bool { return t.After(now) || now.Sub(t) >= span })
}

// mayAsk holds the limits, which are those of numbers that nobody has, too.
func mayAsk(d *care.Deed, c *care.PhoneCode, s *CodeScreen) error {
	if len(c.Asked) > 0 {
		if left := codePause - d.Now().Sub(c.Sent()); left > 0 {
			return protocol.Refuse("code-wait", "刚给这个号码发过验证码，请 %d 秒后再试", int(left.Seconds())+1).OnField("phone")
		}
	}
	if len(c.Asked) >= codesADay {
		return protocol.Refuse("code-many", "这个号码今天要验证码的次数太多了。请换一种方式登录，或请村医帮忙").Offer("/identity/signin")
	}
	if len(s.Asked) >= codesAnHour {
		return protocol.Refuse("code-busy", "这台机器发出的验证码太多，请过一会儿再试。可以先换一种方式登录，或请村医帮忙").Offer("/identity/signin")
	}
	return nil
}

// answering lists who may come in by a telephone. A child's guardian comes in for themself, and then turns to the child.
func answering(d protocol.Reader, phone idnumber.Phone) ([]care.ID, error) {
	// A number that more people share does not identify them.
	found, _, err := care.First(d, care.ResidentKind, care.ResidentsByPhone.Where(string(phone)), mostAtOnePhone)
	var out []care.ID
	for _, f := range found {
		who, err := care.Main(d, f.Ref.ID)
		if err != nil {
			return nil, err
		}
		dead, err := care.Deceased(d, who)
		if err != nil {
			return nil, err
		}
		if !dead && !f.Value.Child(d.Now()) && !slices.Contains(out, who) {
			out = append(out, who)
		}
	}
	return out, err
}
