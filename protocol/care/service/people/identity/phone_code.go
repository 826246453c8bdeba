package identity

import (
	"context"
	"fmt"
	"io"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/idnumber"
)

// PhoneChallenge is an SMS sign-in in progress on the phone channel.
type PhoneChallenge struct {
	Phone   string  `json:"phone"`
	Browser care.ID `json:"browser"` // random; the code counts only in the browser that asked for it
	Code    string  `json:"code,omitzero"`
	Proof   string  `json:"proof,omitzero"`
}

// read finds the number's code record. It is apart from the kiosks', which stations write offline.
func (in *PhoneChallenge) read(r protocol.Reader) (idnumber.Phone, protocol.Ref, care.PhoneCode, error) {
	phone, err := idnumber.ParsePhone(compact(in.Phone))
	if err != nil {
		return "", protocol.Ref{}, care.PhoneCode{}, protocol.Refuse("phone-form", "手机号应该是 1 开头的 11 位数字").OnField("phone")
	}
	ref := care.PhoneCodeKind.Ref(r.PersonID("mobile", string(phone)))
	c, err := care.ReadOrNone(r, care.PhoneCodeKind, ref.ID)
	return phone, ref, c, err
}

// codeUsableIn reports whether the code still counts in a browser.
func codeUsableIn(c *care.PhoneCode, browser care.ID, now time.Time) bool {
	if c.Code == "" || c.Terminal != browser || c.Wrong >= wrongPerCode {
		return false
	}
	age := now.Sub(c.Sent())
	return age >= 0 && age < codeFor
}

// askPhoneCode answers and limits an unregistered number like any other, but sends it nothing.
func askPhoneCode() care.Action {
	return care.Do(phoneAction("identity.ask-phone-code", "发送登录验证码"), func(d *care.Deed, in PhoneChallenge) error {
		phone, ref, c, err := in.read(d)
		if err != nil {
			return err
		}
		if county, err := offered(d); err != nil || !county.SMS {
			return orElse(err, protocol.Refuse("no-messenger", "本县还没有开通短信验证码，请用密码登录"))
		}
		if codeUsableIn(&c, in.Browser, d.Now()) && d.Now().Sub(c.Sent()) < codePause {
			return nil // a double tap sends one message
		}
		if c.Asked = since(c.Asked, d.Now(), 24*time.Hour); len(c.Asked) >= codesADay {
			return protocol.Refuse("code-many", "这个号码今天要验证码的次数太多了，请用密码登录，或明天再试").OnField("phone")
		}
		if err := mayAsk(d, &c, &CodeScreen{}); err != nil {
			return err
		}
		if c.People, err = answering(d, phone); err != nil {
			return err
		}
		c.Terminal, c.Code, c.Wrong, c.At, c.Asked = in.Browser, in.Code, 0, d.Now(), append(c.Asked, d.Now())
		if err := care.Put(d, care.PhoneCodeKind, ref.ID, &c); err != nil || len(c.People) == 0 {
			return err
		}
		return care.Notify(d, care.Notice{
			Person: c.People[0],
			About:  ref,
			Reason: codeReason(d.Now()),
			Until:  d.Now().Add(codeFor),
			Text:   fmt.Sprintf("登录验证码 %s，5 分钟内有效，只用于在手机上登录。不是您本人操作请不用理会，不要告诉别人。", care.CodeMask),
		})
	})
}

// tryPhoneCode compares and counts in one transaction. Its first write tells the outcome: a sign-in, or the code's
// record with one more wrong try. The proof also selects the person where a family shares the number.
func tryPhoneCode() care.Action {
	return care.Do(phoneAction("identity.try-phone-code", "短信验证码登录"), func(d *care.Deed, in PhoneChallenge) error {
		phone, ref, c, err := in.read(d)
		if err != nil || !codeUsableIn(&c, in.Browser, d.Now()) {
			return orElse(err, protocol.Refuse("code-over", "验证码已经失效，请重新获取").Offer("/identity/signin"))
		}
		people, err := answering(d, phone)
		if err != nil {
			return err
		}
		var proven []care.ID
		for _, id := range people {
			p, _, err := resident(d, id)
			if err != nil {
				return err
			}
			if proves(&p, in.Proof) {
				proven = append(proven, id)
			}
		}
		switch {
		case !equalSecret(c.Code, in.Code) || len(proven) == 0:
			c.Wrong++
		case len(proven) > 1:
			return protocol.Refuse("proof-shared", "用这个号码的家人里，有两位的这 4 位相同。请用密码登录，或在自助机上扫码")
		default:
			if err := signInOnPhone(d, proven[0], care.BySMS); err != nil {
				return err
			}
			c.Code = ""
		}
		c.At = d.Now()
		return care.Put(d, care.PhoneCodeKind, ref.ID, &c)
	})
}

// AskPhoneCode draws a code and has it sent.
func AskPhoneCode(ctx context.Context, door Door, in PhoneChallenge, rand io.Reader) (err error) {
	if in.Code, err = drawCode(rand); err == nil {
		_, err = run(ctx, door, phoneHost, "identity.ask-phone-code", in)
	}
	return err
}

// ByPhoneCode signs in the resident who has both the code and the proof.
func ByPhoneCode(ctx context.Context, door Door, in PhoneChallenge) (Session, error) {
	if in.Code = compact(in.Code); len(in.Code) != 6 {
		return Session{}, protocol.Refuse("code-form", "请填写短信里的 6 位验证码").OnField(CodeField)
	}
	if err := checkProof(in.Proof); err != nil {
		return Session{}, err
	}
	answer, err := run(ctx, door, phoneHost, "identity.try-phone-code", in)
	if err != nil || answer.About.Kind != care.KindSignIn {
		return Session{}, orElse(err, protocol.Refuse("code-wrong", "验证码或身份证号最后 4 位不对，请再输入一次").OnField(CodeField))
	}
	return openPhone(ctx, door, protocol.Actor{ID: answer.About.ID, Method: care.BySMS})
}
