package identity

import (
	"cmp"
	"encoding/base64"
	"encoding/hex"
	"html/template"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/otp"
	"xiangyi/protocol/codec/qr"
)

// FactorPath is the address of FactorPage.
const FactorPath = "/identity/factor"

// FactorPage is where a member of staff sets up their second factor, or gives it.
type FactorPage struct {
	Notice screen.Notice
	Begin  string // the label of the form that makes a secret
	Hidden []screen.Hidden
	Code   *screen.Field // the enrolment code, which Begin then needs
	Setup  *Setup        // a secret waits to be confirmed
	Ask    *screen.Again // the account has a factor, and the session has not given it
	Back   string
}

// Setup is what must come into the telephone, and on paper.
type Setup struct {
	QR    template.URL // a picture
	Text  string       // the same, to type
	Paper []string
	Code  screen.Field
}

func factorForm() care.View {
	return care.Show(care.View{
		Name: "identity.factor-form", Reads: 5, Roles: care.Staff, Purpose: care.ForIdentity, WithoutFactor: true,
	}, func(l *care.Look, in Return) (FactorPage, error) {
		_, c, err := account(l, l.Actor.ID)
		if err != nil {
			return FactorPage{}, err
		}
		if needFactor(l.Actor, &c) != nil {
			return FactorPage{
				Notice: screen.Notice{Kind: screen.Info, Text: "还差一步：请输入动态口令或本机口令。"},
				Ask:    &screen.Again{Holder: string(l.Actor.ID), For: string(SignInDeed), Now: l.Now().UnixMilli(), Code: codeOfFactor()},
				Back:   screen.SafeBack(cmp.Or(in.Back, FactorPath)),
			}, nil
		}
		next := in.to(FactorPath)
		out := FactorPage{
			Back: screen.SafeBack(in.Back),
			Notice: screen.Notice{Kind: screen.Info, Title: "尚未开通动态口令",
				Text: "登录县平台除了密码，还要输入手机上每 30 秒换一次的 6 位数字。别人知道了密码也进不来。手机不用联网。"},
			Begin:  "开通动态口令",
			Hidden: []screen.Hidden{{Name: "seed", Value: "-"}, {Name: "next", Value: next}},
		}
		if c.Factor.on() {
			out.Notice = screen.Notice{Kind: screen.Good, Title: "动态口令已开通", Text: "换手机前，请先在新手机上重新开通。手机和纸上的备用口令都丢了，请找安全管理员。"}
			out.Begin = "换一部手机，重新开通"
		} else {
			out.Code = &screen.Field{
				Name:         "enrolment",
				Label:        "开通码",
				Hint:         "12 位数字，向安全管理员索取，7 天内有效",
				Width:        16,
				MaxLength:    20,
				Autocomplete: "one-time-code", // so that no draft keeps it
			}
		}
		if c.Factor.Next == "" {
			return out, nil
		}
		out.Setup, err = setUp(l, &c)
		return out, err
	})
}

func setUp(r protocol.Reader, c *Credential) (*Setup, error) {
	out := &Setup{Code: screen.Field{Name: "code", Label: "手机上显示的 6 位数字", Width: 8, MaxLength: 9, Autocomplete: "one-time-code",
		Hint: "没有智能手机的，输入一个备用口令，再到“本机口令”里给这台电脑设口令"}}
	secret, err := hex.DecodeString(c.Factor.Next)
	if err != nil {
		return out, err
	}
	s, _, err := care.Read(r, care.StaffKind, c.Holder)
	if err != nil {
		return out, err
	}
	out.Text = otp.Text(secret)
	for n := 1; n <= paperCodes; n++ {
		code := paperCode(secret, n)
		out.Paper = append(out.Paper, code[:4]+" "+code[4:])
	}
	picture, err := qr.PNG(otp.URI("乡医", s.Login, secret), 5)
	out.QR = template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(picture))
	return out, err
}
