package web

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/host/drafts"
	"xiangyi/protocol/seal"
)

// draftField carries a draftTicket in a form. In a query it names the draft to restore.
const draftField = "_draft"

// draftTicket travels sealed in a form and says where its draft is stored. Only fields that differ from Baseline are
// saved, so restoring a draft does not undo what a colleague has since changed in the others.
type draftTicket struct {
	drafts.Draft
	Baseline map[string]string `json:"baseline"` // field name: digest of the values that the view supplied
	Choices  []string          `json:"choices"`  // the fields whose values are codes, not typed text
}

var errNoTicket = errors.New("no draft ticket of this user")

func (h *Host) mountDrafts() {
	if h.DraftDir == "" || !screen.Channel(h.Channel).Staff() {
		return
	}
	key := seal.Derive(h.Sessions.Key[:], "drafts")
	h.drafts = &drafts.Store{Dir: h.DraftDir, Key: key, Rand: h.Rand, Now: h.Now, Erased: h.erasedAt}
	h.mux.HandleFunc("POST "+screen.DraftPath, h.autosave)
	h.mux.HandleFunc("POST "+screen.DiscardDraftPath, h.discardDraft)
	h.sweepDrafts()
}

// sweepDrafts erases expired drafts now and periodically, until the host is closed.
func (h *Host) sweepDrafts() {
	select {
	case <-h.stop:
	default:
		h.drafts.Sweep()
		time.AfterFunc(drafts.SweepInterval, h.sweepDrafts)
	}
}

// patientOf is whom a form is about: the patient that it names, or the one in the page's banner.
func patientOf(form *htmlform.Form, c *screen.Chrome) string {
	if person := form.Fixed().Get("person"); person != "" || c.Person == nil || c.Person.Href == "" {
		return person
	}
	return path.Base(c.Person.Href)
}

func draftOwner(who Session) string { return string(who.Actor.ID) + "/" + string(who.Actor.Role) }

func digestOf(values ...string) string {
	return seal.Sum([]byte(strings.ReplaceAll(strings.Join(values, "\x00"), "\r\n", "\n"))).String()[:16]
}

// attachDrafts gives each form with typed fields a ticket, and restores or offers its draft. It runs after the view, so
// only somebody who may still open the page sees the draft. A form that is being redisplayed keeps its ticket, and is
// skipped.
func (h *Host) attachDrafts(r *http.Request, who Session, s sheet, skip *htmlform.Form) {
	if h.drafts == nil || who.IsVisitor() {
		return
	}
	c := s.frame
	for _, form := range s.page.Forms {
		if form == skip || !keepsDraft(form) {
			continue
		}
		ticket := h.newTicket(r, who, form, &c)
		form.InsertBefore(h.otherNameNotice(&ticket, c))
		form.Append(h.fragment("web/draft-status", c, h.sealTicket(ticket)))
		saved, ok := h.drafts.Get(ticket.Owner, ticket.Form)
		if !ok {
			continue
		}
		// Short forms are only offered: yesterday's reading must not reappear as if it had just been typed.
		notice := draftLink(saved)
		if notice.Restored = ticket.Prose || h.query(r).Get(draftField) == ticket.Form; notice.Restored {
			form.Set(saved.Values)
			restoreStamp(form, saved)
		}
		form.InsertBefore(h.fragment("web/draft-notice", c, notice))
	}
}

// offerDrafts is attachDrafts for a live region. Only the browser knows which forms are new to the page, so each gets
// inert templates for forms.js, and no value is restored. They are the same while a form stays, and a patch omits them.
func (s *stream) offerDrafts(who Session, page *htmlform.Page, c screen.Chrome) {
	h, previous := s.host, s.draftParts
	if h.drafts == nil || who.IsVisitor() {
		return
	}
	s.draftParts = map[string]string{}
	for _, form := range page.Forms {
		if !keepsDraft(form) {
			continue
		}
		ticket := h.newTicket(s.request, who, form, &c)
		key := digestOf(ticket.Form, ticket.Patient)
		parts, stayed := previous[key]
		if !stayed {
			notices := h.otherNameNotice(&ticket, c)
			if saved, ok := h.drafts.Get(ticket.Owner, ticket.Form); ok {
				notices += h.fragment("web/draft-notice", c, draftLink(saved))
			}
			parts = "<template data-draft-notices>" + notices + "</template><template data-draft-ticket>" +
				h.fragment("web/draft-status", c, h.sealTicket(ticket)) + "</template>"
		}
		s.draftParts[key] = parts
		form.Append(parts)
	}
}

func keepsDraft(form *htmlform.Form) bool {
	return strings.HasPrefix(form.Action, "/do/") && slices.ContainsFunc([]string{"text", "tel", "textarea"}, form.Has)
}

func (h *Host) newTicket(r *http.Request, who Session, form *htmlform.Form, c *screen.Chrome) draftTicket {
	query := h.query(r)
	query.Del(draftField)
	query.Del("back")
	ticket := draftTicket{Baseline: map[string]string{}, Draft: drafts.Draft{
		Owner:  draftOwner(who),
		Form:   digestOf(r.URL.Path, query.Encode(), form.Action, userFields(form.Fixed()).Encode()),
		Load:   h.Sessions.nonce(),
		Page:   r.URL.RequestURI(),
		Title:  c.Title,
		Person: patientOf(form, c),
		Action: strings.TrimPrefix(form.Action, "/do/"),
		Prose:  form.Has("textarea"),
	}}
	if c.Person != nil {
		ticket.Patient = c.Person.Name
	}
	for name, values := range userFields(form.Values()) {
		ticket.Baseline[name] = digestOf(values...)
		if form.IsChoice(name) {
			ticket.Choices = append(ticket.Choices, name)
		}
	}
	return ticket
}

// otherNameNotice shows the draft that setApart finds, or is empty.
func (h *Host) otherNameNotice(t *draftTicket, c screen.Chrome) string {
	other, ok := h.setApart(t)
	if !ok {
		return ""
	}
	return h.fragment("web/draft-other-name", c, otherNameDraft{draftLink(other), draftText(other)})
}

// otherNameDraft is shown for copying, and never restored.
type otherNameDraft struct {
	screen.Draft
	Text string
}

// setApart returns the form's draft if it was typed while the record bore another name, as one registered under a
// stranger's number does until it syncs. The ticket then gets a draft of its own, so that typing overwrites nothing.
func (h *Host) setApart(t *draftTicket) (other drafts.Draft, found bool) {
	if t.Patient == "" {
		return other, false
	}
	other, found = h.drafts.Get(t.Owner, t.Form)
	found = found && other.Patient != "" && other.Patient != t.Patient
	own := digestOf(t.Form, t.Patient)
	if _, begun := h.drafts.Get(t.Owner, own); found || begun {
		t.Form = own
	}
	return other, found
}

func draftText(d drafts.Draft) string {
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(d.Values)) {
		lines = append(lines, d.Values[name]...)
	}
	return strings.TrimSpace(strings.Join(lines, "\n"))
}

// refusedText is what the user typed into a form that cannot be shown. A contested name keeps the form closed for
// good if the number was wrong, so the link to its draft gives the text.
func (h *Host) refusedText(r *http.Request, why *protocol.Refusal) string {
	if r.Method != http.MethodGet || why.Code != care.CodeOtherName || h.drafts == nil {
		return h.unsavedText(r)
	}
	saved, _ := h.drafts.Get(draftOwner(h.Sessions.Of(r)), h.query(r).Get(draftField))
	return draftText(saved)
}

// restoreStamp lets a draft's fields rest on the values that they were typed over, so that a later change is contested.
func restoreStamp(form *htmlform.Form, saved drafts.Draft) {
	if saved.Stamp == "" {
		return
	}
	then, _ := url.ParseQuery(saved.Stamp) // a damaged one makes the fields contested
	now, _ := url.ParseQuery(form.Fixed().Get(stampField))
	for name := range saved.Values {
		now[name] = then[name]
	}
	form.SetHidden(stampField, now.Encode())
}

func draftLink(d drafts.Draft) screen.Draft {
	page, rawQuery, _ := strings.Cut(d.Page, "?")
	query, _ := url.ParseQuery(rawQuery) // the page itself ignored malformed pairs too
	query.Set(draftField, d.Form)
	return screen.Draft{ID: d.Form, Title: d.Title, Patient: d.Patient, Saved: d.Saved, Href: page + "?" + query.Encode()}
}

// unfinished lists a user's written drafts for the home page.
func (h *Host) unfinished(r *http.Request, who Session) (out []screen.Draft) {
	if h.drafts == nil || who.IsVisitor() || r.URL.Path != "/" {
		return nil
	}
	for _, d := range h.drafts.List(draftOwner(who)) {
		if d.Prose {
			out = append(out, draftLink(d))
		}
	}
	return out
}

func (h *Host) fragment(template string, c screen.Chrome, body any) string {
	var b bytes.Buffer
	if err := h.Screens.RenderPart(&b, template, screen.Page{Chrome: c, Body: body}); err != nil {
		h.Log.Error("fragment cannot be rendered", "template", template, "err", err)
		return ""
	}
	return string(h.keyed(b.Bytes(), c.Path))
}

// sealTicket returns "" on failure; the page then reports that its draft is not saved.
func (h *Host) sealTicket(t draftTicket) string {
	raw, err := json.Marshal(t)
	if err == nil {
		raw, err = seal.Seal(h.drafts.Key, h.Rand, raw, []byte(draftField))
	}
	if err != nil {
		h.Log.Error("draft ticket cannot be sealed", "err", err)
		return ""
	}
	return base64.RawURLEncoding.EncodeToString(raw)
}

func (h *Host) openTicket(r *http.Request) (t draftTicket, ok bool) {
	raw, err := base64.RawURLEncoding.DecodeString(r.PostForm.Get(draftField))
	if err != nil || len(raw) == 0 || h.drafts == nil {
		return t, false
	}
	raw, err = seal.Open(h.drafts.Key, raw, []byte(draftField))
	ok = err == nil && json.Unmarshal(raw, &t) == nil && t.Owner == draftOwner(h.Sessions.lastHolder(r))
	return t, ok
}

func (h *Host) saveDraft(r *http.Request) error {
	t, ok := h.openTicket(r)
	if !ok {
		return errNoTicket
	}
	t.Values, t.Stamp = url.Values{}, r.PostForm.Get(stampField)
	for name, before := range t.Baseline {
		if digestOf(r.PostForm[name]...) != before {
			t.Values[name] = r.PostForm[name]
		}
	}
	return h.drafts.Save(t.Draft)
}

// settleDraft deletes the draft of a form that was accepted, and updates that of one that was not.
func (h *Host) settleDraft(r *http.Request, accepted bool) {
	t, ok := h.openTicket(r)
	var err error
	switch {
	case ok && accepted:
		err = h.drafts.Delete(t.Draft)
	case ok:
		err = h.saveDraft(r)
	}
	if err != nil && !errors.Is(err, drafts.ErrClosed) {
		h.Log.Warn("draft not updated", "err", err)
	}
}

// autosave answers 204 once the draft is on disk.
func (h *Host) autosave(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, h.formLimit())
	if r.ParseForm() != nil {
		w.WriteHeader(http.StatusRequestEntityTooLarge)
		return
	}
	switch err := h.saveDraft(r); {
	case err == nil:
		w.WriteHeader(http.StatusNoContent)
	case errors.Is(err, errNoTicket):
		w.WriteHeader(http.StatusForbidden)
	case errors.Is(err, drafts.ErrClosed):
		w.WriteHeader(http.StatusConflict)
	default:
		h.Log.Warn("draft not saved", "err", err)
		w.WriteHeader(http.StatusInsufficientStorage)
	}
}

func (h *Host) discardDraft(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	if d, ok := h.drafts.Get(draftOwner(h.Sessions.Of(r)), r.PostFormValue("form")); ok {
		if err := h.drafts.Delete(d); err != nil {
			h.Refuse(w, r, err)
			return
		}
	}
	http.Redirect(w, r, screen.SafeBack(r.PostFormValue(fromField)), http.StatusSeeOther)
}
