package mobile

import (
	"net/http"
	"net/url"
	"slices"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web"
)

const (
	passwordPath = signInPath + "/phone"
	codePath     = signInPath + "/code"
)

// form is a page of the sign-in.
type form struct {
	Title, Path    string
	Notes          []screen.Notice
	Action, Submit string
	Back           string
	Fields         []screen.Field
	Others         []screen.Button
}

var (
	phoneField = screen.Field{Name: "phone", Label: "手机号", Hint: "在卫生站登记过的号码", Type: "tel",
		MaxLength: 20, Autocomplete: "tel-national"}
	proofField = screen.Field{Name: identity.ProofField, Label: "身份证号最后 4 位", Hint: "没有登记证件的，填出生年份",
		MaxLength: 8}
)

func withBack(path, back string) string {
	if back = screen.SafeBack(back); back == "/" {
		return path
	}
	return path + "?back=" + url.QueryEscape(back)
}

func validText(form url.Values) bool {
	for _, values := range form {
		if slices.ContainsFunc(values, func(v string) bool { return !utf8.ValidString(v) }) {
			return false
		}
	}
	return true
}

// newForm starts a sign-in page, with WeChat as another way or as the account that is about to be linked.
func (s *Server) newForm(r *http.Request, title, path string) *form {
	f := &form{Title: title, Action: identity.EnterPath, Submit: "登录", Back: screen.SafeBack(r.FormValue("back"))}
	f.Path = withBack(path, f.Back)
	if s.attemptOf(r).WeChat != "" {
		f.Notes = []screen.Notice{{Kind: screen.Info, Title: "这个微信还没有绑定，请先验证身份",
			Text: "登录后会绑定这个微信，以后点一下就能登录，有通知时公众号也可能提醒您。可以在“我的资料”里解除。"}}
	} else if s.config.WeChat != nil && inWeChat(r) { // its authorisation works nowhere else
		f.offer("微信登录", "message-circle", weChatPath)
	}
	return f
}

func (f *form) offer(label, icon, path string) {
	f.Others = append(f.Others, screen.Button{Label: label, Icon: icon, Href: withBack(path, f.Back)})
}

func (s *Server) numberForm(r *http.Request) *form {
	f := s.newForm(r, "用短信验证码登录", signInPath)
	f.Action, f.Submit, f.Fields = identity.CodePath, "发送验证码", []screen.Field{phoneField}
	f.offer("用手机号和密码登录", "key-round", passwordPath)
	return f
}

func (s *Server) codeForm(r *http.Request) *form {
	f := s.newForm(r, "输入短信验证码", codePath)
	f.Fields = []screen.Field{{Name: identity.CodeField, Label: "6 位验证码", Type: "tel", MaxLength: 8,
		Hint: "号码登记过的话，一两分钟内会收到，5 分钟内有效", Autocomplete: "one-time-code"}, proofField}
	f.offer("没有收到，重新获取", "refresh-cw", signInPath)
	return f
}

func (s *Server) passwordForm(r *http.Request) *form {
	f := s.newForm(r, "用手机号和密码登录", passwordPath)
	f.Fields = []screen.Field{phoneField,
		{Name: "pin", Label: "6 位密码", Type: "password", Numpad: true, MaxLength: 6, Autocomplete: "current-password"}}
	if s.sendsCodes(r) {
		f.offer("用短信验证码登录", "smartphone", signInPath)
	}
	return f
}

func (s *Server) sendsCodes(r *http.Request) bool {
	county, err := identity.Offered(r.Context(), s.Engine)
	return err == nil && county.SMS
}

// show renders a form. A refusal appears on it, with the number kept and the secrets not; another error is returned.
func (s *Server) show(w http.ResponseWriter, r *http.Request, f *form, cause error) error {
	status, errs := http.StatusOK, []screen.FieldError(nil)
	if refusal, ok := protocol.AsRefusal(cause); ok {
		status = http.StatusUnprocessableEntity
		errs = []screen.FieldError{{Field: refusal.Field, Text: s.Words.Text(s.Lang(r), refusal.Words, refusal.Args...)}}
	} else if cause != nil {
		return cause
	}
	for i := range f.Fields {
		if f.Fields[i].Name == phoneField.Name {
			f.Fields[i].Value = r.PostFormValue(phoneField.Name)
		}
	}
	s.Answer(w, r, status, "mobile/signin", f, func(c *screen.Chrome) { c.Title, c.Path, c.Errors = f.Title, f.Path, errs })
	return nil
}

func (s *Server) signInPage(w http.ResponseWriter, r *http.Request) error {
	if !s.sendsCodes(r) {
		return s.passwordPage(w, r)
	}
	a := s.attemptOf(r) // the nonce is set here, so that both halves of a double tap carry the same one
	if err := s.saveAttempt(w, &a); err != nil {
		return err
	}
	return s.show(w, r, s.numberForm(r), nil)
}

func (s *Server) passwordPage(w http.ResponseWriter, r *http.Request) error {
	return s.show(w, r, s.passwordForm(r), nil)
}

func (s *Server) codePage(w http.ResponseWriter, r *http.Request) error {
	if s.attemptOf(r).Phone == "" {
		return s.signInPage(w, r)
	}
	return s.show(w, r, s.codeForm(r), nil)
}

func (s *Server) sendCode(w http.ResponseWriter, r *http.Request) error {
	a := s.attemptOf(r)
	a.Phone = r.PostFormValue(phoneField.Name)
	if err := s.saveAttempt(w, &a); err != nil {
		return err
	}
	challenge := identity.PhoneChallenge{Phone: a.Phone, Browser: care.ID(a.Nonce)}
	if err := identity.AskPhoneCode(r.Context(), s.Engine, challenge, s.Rand); err != nil {
		return s.show(w, r, s.numberForm(r), err)
	}
	http.Redirect(w, r, withBack(codePath, r.FormValue("back")), http.StatusSeeOther)
	return nil
}

// enter checks a code or a password, and links the WeChat account that led here.
func (s *Server) enter(w http.ResponseWriter, r *http.Request) (err error) {
	var session identity.Session
	a, retry := s.attemptOf(r), s.codeForm
	switch {
	case !r.PostForm.Has(identity.CodeField):
		retry = s.passwordForm
		session, err = identity.ByPhonePIN(r.Context(), s.Engine, r.PostFormValue(phoneField.Name), r.PostFormValue("pin"))
	case a.Phone == "":
		retry, err = s.numberForm, protocol.Refuse("code-over", "验证码已经失效，请重新获取")
	default:
		session, err = identity.ByPhoneCode(r.Context(), s.Engine, identity.PhoneChallenge{
			Phone:   a.Phone,
			Browser: care.ID(a.Nonce),
			Code:    r.PostFormValue(identity.CodeField),
			Proof:   r.PostFormValue(identity.ProofField),
		})
	}
	if err == nil && a.WeChat != "" {
		err = identity.LinkWeChat(r.Context(), s.Engine, a.WeChat, session.Actor.ID)
	}
	if err != nil {
		return s.show(w, r, retry(r), err)
	}
	s.admit(w, r, session, r.FormValue("back"))
	return nil
}

func (s *Server) actFor(w http.ResponseWriter, r *http.Request) error {
	return s.switchTo(w, r, care.ID(r.PostFormValue("ward")), r.PostFormValue("back"))
}

// switchTo makes the session act for a ward, or with none for the resident themself.
func (s *Server) switchTo(w http.ResponseWriter, r *http.Request, ward care.ID, back string) error {
	who := s.Sessions.Of(r)
	if who.IsVisitor() {
		http.Redirect(w, r, withBack(signInPath, "/identity/wards"), http.StatusSeeOther)
		return nil
	}
	session, err := identity.ActFor(r.Context(), s.Engine, s.Actor(who), ward)
	if err != nil {
		return err
	}
	// The phone stays in the same hands, and switching is no new proof of whose they are.
	session.Elder, session.Policy = who.Elder, identity.PhonePolicy
	session.Policy.Lifetime = who.Most - s.Now().Sub(who.Since)
	s.door.From(who.App).Switch(w, r, session, back)
	return nil
}

func (s *Server) admit(w http.ResponseWriter, r *http.Request, session identity.Session, back string) {
	s.admitFrom(w, r, web.HostApp{}, session, back)
}

func (s *Server) admitFrom(w http.ResponseWriter, r *http.Request, app web.HostApp, session identity.Session, back string) {
	s.setAttemptCookie(w, "", -1)
	session.Policy = identity.PhonePolicy
	if session.Actor.Method == identity.MethodHandover {
		session.Policy.Lifetime = identity.HandoverLifetime
	}
	s.door.From(app).Admit(w, r, session, back)
}
