package identity

import (
	"encoding/base64"
	"encoding/hex"
	"html/template"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/otp"
	"xiangyi/protocol/codec/qr"
)

// FactorPage is where a member of staff sets up their second factor.
type FactorPage struct {
	Notice screen.Notice
	Begin  screen.Button
	Setup  *Setup // a secret waits to be confirmed
}

// Setup is what must come into the telephone, and on paper.
type Setup struct {
	QR    template.URL // a picture
	Text  string       // the same, to type
	Paper []string
	Code  screen.Field
	Next  string
}

func factorForm() care.View {
	return care.Show(care.View{
		Name: "identity.factor-form", Reads: 5, Roles: care.Staff, Purpose: care.ForIdentity,
	}, func(l *care.Look, in Return) (FactorPage, error) {
		_, c, err := account(l, l.Actor.ID)
		if err != nil {
			return FactorPage{}, err
		}
		next := in.to("/identity/factor")
		out := FactorPage{
			Notice: screen.Notice{Kind: screen.Info, Title: "尚未开通动态口令",
				Text: "开通后，登录时除了密码，还要输入手机上每 30 秒换一次的 6 位数字。别人知道了密码也进不来。手机不用联网。"},
			Begin: screen.Button{Label: "开通动态口令", Action: "/do/identity.begin-factor", Look: screen.Primary, Icon: "smartphone",
				Fields: []screen.Hidden{{Name: "seed", Value: "-"}, {Name: "next", Value: next}}},
		}
		if c.Factor.on() {
			out.Notice = screen.Notice{Kind: screen.Good, Title: "动态口令已开通", Text: "换手机前，请先在新手机上重新开通。手机和纸上的备用口令都丢了，请找安全管理员。"}
			out.Begin.Label, out.Begin.Look = "换一部手机，重新开通", screen.Secondary
		}
		if c.Factor.Next == "" {
			return out, nil
		}
		out.Setup, err = setUp(l, &c)
		out.Setup.Next = screen.SafeBack(in.Back)
		return out, err
	})
}

func setUp(r protocol.Reader, c *Credential) (*Setup, error) {
	out := &Setup{Code: screen.Field{Name: "code", Label: "手机上显示的 6 位数字", Width: 8, MaxLength: 9, Autocomplete: "one-time-code"}}
	secret, err := hex.DecodeString(c.Factor.Next)
	if err != nil {
		return out, err
	}
	s, _, err := care.Read[care.StaffMember](r, care.StaffRef(c.Holder))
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

// ruleForm is the security officer's: from when on staff need the factor.
func ruleForm(r protocol.Reader) (*Form, error) {
	p, err := signInPolicy(r)
	from := ""
	if !p.Factor.IsZero() {
		from = p.Factor.In(care.Zone).Format(time.DateOnly)
	}
	return &Form{Action: "/do/identity.require-factor", Hidden: []screen.Hidden{{Name: "next", Value: "/identity/staff"}},
		Fields: []screen.Field{{Name: "from", Label: "从哪天起必须用动态口令登录", Type: "date", Value: from, Optional: true, Width: 14,
			Hint: "那天以前，没有开通的人每次登录都会被提醒；从那天起，没有开通的不能登录。空着就是不要求"}},
		Submit: screen.Button{Label: "保存"}}, err
}
