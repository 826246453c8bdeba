package web

import (
	"encoding/base64"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/seal"
	"xiangyi/protocol/triage"
)

// What somebody types to find a person is a name or a number. Addresses stand in the histories of browsers and in the logs of proxies,
// so that it travels in them sealed: a form that looks for people posts it to screen.SeekPath, and links that carry it are written anew.
const (
	sought = "q"      // the field of such a form
	hidden = "sealed" // the query's field in an address
)

// maxSealedQuery leaves room for a request's other headers; see Serve. A text of triage.MaxText characters takes 24 KB.
const maxSealedQuery = 28 << 10

// seek leads back to the form's own page, with what was typed.
func (h *Host) seek(w http.ResponseWriter, r *http.Request) {
	unread := h.readText(w, r)
	page, err := url.Parse(screen.SafeBack(r.PostForm.Get(fromField)))
	if err != nil {
		h.missing(w, r)
		return
	}
	typed := url.Values{}
	for name, v := range r.PostForm {
		if v[0] != "" && !slices.Contains(ownFields, name) {
			typed[name] = v
		}
	}
	h.seekOn(w, r, page.Path, typed, unread)
}

// seekOn leads to a page with a sealed query, unless the form was not read whole or the query is too long.
func (h *Host) seekOn(w http.ResponseWriter, r *http.Request, path string, typed url.Values, unread error) {
	query := h.hide(typed)
	if unread != nil || len(query) > maxSealedQuery || overlong(typed) {
		h.refuseOverlong(w, r, path)
		return
	}
	h.screenQuestion(r)
	http.Redirect(w, r, path+"?"+query, http.StatusSeeOther)
}

// overlong reports a search or question that no view takes. Most have a lower limit of their own.
func overlong(query url.Values) bool {
	return utf8.RuneCountInString(query.Get(sought)) > triage.MaxText
}

// refuseOverlong says that a search is too long. An emergency in a question gets its advice and alarm all the same.
func (h *Host) refuseOverlong(w http.ResponseWriter, r *http.Request, path string) {
	why := formTooLarge().Offer(path)
	if r.PostForm.Has(healthQuestionField) {
		if flag := h.screenOverlong(r); flag != "" {
			h.adviseEmergency(w, r, h.Sessions.Of(r), &care.Action{}, danger{flag: flag}, why)
			return
		}
		why = h.withEmergencyHint(r, why)
	}
	h.Tire(r)
	h.refuse(w, r, why)
}

// queryContext binds a sealed query to one turn at a kiosk, so that the next person cannot go back to it.
func (h *Host) queryContext() []byte {
	turn, _ := h.turn.Load().(string)
	return []byte(hidden + turn)
}

// hide is a query that says nothing to whoever reads the address.
func (h *Host) hide(query url.Values) string {
	sealed, err := seal.Seal(h.Sessions.Key, h.Sessions.Rand, []byte(query.Encode()), h.queryContext())
	if err != nil {
		return "" // the system's source of randomness failed: nothing is looked for
	}
	return url.Values{hidden: {base64.RawURLEncoding.EncodeToString(sealed)}}.Encode()
}

// query is what an address asks for.
func (h *Host) query(r *http.Request) url.Values {
	v := r.URL.Query()
	if !v.Has(hidden) {
		return v
	}
	sealed, err := base64.RawURLEncoding.DecodeString(v.Get(hidden))
	v.Del(hidden)
	if err != nil {
		return v
	}
	text, err := seal.Open(h.Sessions.Key, sealed, h.queryContext())
	if err != nil {
		return v // of an earlier turn or key: the form is there to type it again
	}
	typed, _ := url.ParseQuery(string(text)) // our own
	for name, all := range typed {
		if !v.Has(name) {
			v[name] = all
		}
	}
	return v
}

// hideLinks seals what links of a page carry on of a search, such as those to its next page.
func (h *Host) hideLinks(page *htmlform.Page) {
	for _, link := range page.Links {
		path, rawQuery, _ := strings.Cut(link.Href, "?")
		if !strings.HasPrefix(path, "/") || !strings.Contains(rawQuery, sought+"=") {
			continue
		}
		query, err := url.ParseQuery(rawQuery)
		if err != nil {
			continue
		}
		if query.Get(sought) != "" {
			link.SetHref(path + "?" + h.hide(query))
		}
	}
}
