package door

import (
	"net/http"
	"net/url"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
)

// sendCode has a code sent, or leads to the form for a telephone's number: while there is no line nobody types one in vain.
// The number stands in no address.
func (d *Door) sendCode(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	phone, back := r.PostFormValue("phone"), r.PostFormValue("back")
	switch {
	case d.Line == nil || !d.Line():
		d.Host.Refuse(w, r, identity.NoLine())
		return
	case !r.PostForm.Has("phone"):
		http.Redirect(w, r, withBack("/identity/signin/sms", back), http.StatusSeeOther)
		return
	}
	if err := identity.AskCode(r.Context(), d.Host.Engine, d.Host.Terminal, phone, d.Host.Rand); err != nil {
		d.Host.Refuse(w, r, err)
		return
	}
	http.Redirect(w, r, withBack("/identity/signin/code", back), http.StatusSeeOther)
}

// byCode lets in who typed the right code, or asks which of a family they are.
func (d *Door) byCode(w http.ResponseWriter, r *http.Request, code string) {
	back := r.PostFormValue("back")
	s, kin, err := identity.ByCode(r.Context(), d.Host.Engine, d.Host.Terminal, code, care.ID(r.PostFormValue("person")))
	switch {
	case err != nil:
		d.Host.Refuse(w, r, err)
	case len(kin) > 0:
		d.Host.Answer(w, r, http.StatusOK, "identity/choose", identity.Choose(kin, code, back), func(c *screen.Chrome) {
			c.Title, c.Back = "您是哪一位", "/identity/signin"
			c.Path = withBack("/identity/signin/code", back) // where a change of language leads
		})
	default:
		d.Admit(w, r, s, back)
	}
}

func withBack(path, back string) string {
	if back == "" {
		return path
	}
	return path + "?back=" + url.QueryEscape(screen.SafeBack(back))
}
