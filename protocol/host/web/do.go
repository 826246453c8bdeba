package web

import (
	"cmp"
	"context"
	"encoding/base32"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/seal"
)

const (
	maxForm      = 64 << 10
	maxStaffForm = 192 << 10 // the longest visit note, at nine bytes for a Chinese character
)

func (h *Host) formLimit() int64 {
	if screen.Channel(h.Channel).Staff() {
		return maxStaffForm
	}
	return maxForm
}

// do runs the action that a form names.
func (h *Host) do(w http.ResponseWriter, r *http.Request) {
	who := h.Sessions.Of(r)
	name := protocol.ActionName(r.PathValue("action"))
	action, _ := h.Engine.Action(name)
	budget := newReservation(r, who, h.filesOf(name))
	defer budget.release()
	defer h.forgetCounts(who)
	files, err := h.readForm(w, r, who, &action, budget)
	if err == nil && action.Batched && screen.Channel(h.Channel).Staff() && r.PostForm.Has(care.BatchField) {
		h.doBatch(w, r, who, &action)
		return
	}
	danger := h.screenForm(who, &action, r.PostForm)
	next := r.PostForm.Get("next")
	returnsToAlarm := h.holdsAlarmAt(who, next)
	var answer care.Answer
	if err == nil {
		ctx := r.Context()
		if danger.flag != "" {
			var cancel context.CancelFunc
			ctx, cancel = context.WithTimeout(ctx, emergencyWait)
			defer cancel()
		}
		answer, err = h.act(ctx, r, who, name, files)
		h.settleDraft(r, err == nil)
	}
	budget.release()
	if err == nil {
		if h.Done != nil {
			h.Done(r.Context(), who.Actor, name, r.PostForm)
		}
		err = h.goOn(w, who, name, answer)
	}
	if danger.flag == "" && answerLost(err) {
		danger = cmp.Or(h.tickedSign(who, &action, r.PostForm), danger)
	}
	switch {
	case err == nil && answer.Untimed:
		http.Redirect(w, r, screening.ConfirmPath(answer.Asks), http.StatusSeeOther)
	case err == nil && answer.Asks != "":
		h.awaitAnswer(w, who, answer.Asks)
		http.Redirect(w, r, screening.ConfirmPath(answer.Asks), http.StatusSeeOther)
	case err == nil && returnsToAlarm && !h.holdsAlarmAt(who, next):
		http.Redirect(w, r, h.alarms.Path, http.StatusSeeOther)
	case err == nil:
		http.Redirect(w, r, h.next(r, answer), http.StatusSeeOther)
	case danger.flag != "":
		h.adviseEmergency(w, r, who, &action, danger, err)
	default:
		if danger.doubt && !who.IsVisitor() {
			h.raiseAlarm(r, who, &action, danger)
		}
		h.formFailed(w, r, who, &action, err)
	}
}

// formFailed answers a form that was refused, or whose action ended in an error.
func (h *Host) formFailed(w http.ResponseWriter, r *http.Request, who Session, action *care.Action, err error) {
	why, refused := protocol.AsRefusal(err)
	if refused {
		h.Tire(r)
	} else {
		h.Log.Error("action failed", "action", r.PathValue("action"), "err", err)
		why = h.troubleOf(err)
	}
	if why.Code == "too-large" || why.Code == "upload-interrupted" {
		clear(r.PostForm) // text that was cut off must not be shown as if it were whole
	}
	if h.describesSymptoms(who, action) {
		why = h.withEmergencyHint(r, why)
	}
	if why.Code == care.CodeOtherName {
		h.holdCritical(r, who)
	}
	var outdated editRefused
	switch {
	case errors.As(err, &outdated):
		h.showContest(w, r, who, outdated)
	case why.Code == "role" && who.IsVisitor() && h.SignIn != "":
		http.Redirect(w, r, h.SignIn+"?back="+url.QueryEscape(screen.SafeBack(r.PostForm.Get(fromField))), http.StatusSeeOther)
	case why.Code == otherPatient: // a redisplayed form would hold one patient's values under the other's name
		h.refuse(w, r, why)
	case refused:
		h.again(w, r, who, why, h.otherErrors(r, who, action, why)...)
	case !h.redisplay(w, r, who, why, http.StatusServiceUnavailable):
		h.Answer(w, r, http.StatusServiceUnavailable, "web/sorry", Sorry{Text: h.say(r, why), Code: why.Code},
			func(c *screen.Chrome) { c.Title, c.Back, c.Unsaved = "请稍等", "/", h.unsavedText(r) })
	}
}

// goOn keeps who did something signed in: what had to be first is done, and who changed how they sign in has a new session, under the
// new way. The one before, and every copy of it, is over with the others.
func (h *Host) goOn(w http.ResponseWriter, who Session, did protocol.ActionName, a care.Answer) error {
	first, anew := who.First.Deed == did && did != "", a.Under != "" && who.Actor.Under != ""
	if first {
		who.First = First{}
	}
	if anew {
		who.ID, who.Actor.Under = h.Sessions.nonce(), a.Under
	}
	if action, _ := h.Engine.Action(did); anew && action.ProvesFactor {
		who.Actor.Assurance = care.TwoFactors
	}
	if first || anew {
		return h.Sessions.set(w, who)
	}
	return nil
}

// Refuse answers a post of the host's own that failed, as do answers others.
func (h *Host) Refuse(w http.ResponseWriter, r *http.Request, err error) {
	if refusal, refused := protocol.AsRefusal(err); refused {
		h.Tire(r)
		h.again(w, r, h.Sessions.Of(r), refusal)
		return
	}
	h.Log.Error("request failed", "path", r.URL.Path, "err", err)
	h.trouble(w, r, err)
}

// act decodes and runs. An outcome that nobody knows is asked for again with
// the same key until the request's time is up.
func (h *Host) act(ctx context.Context, r *http.Request, who Session, name protocol.ActionName, files []stagedFile) (care.Answer, error) {
	action, ok := h.Engine.Action(name)
	if !ok {
		return care.Answer{}, protocol.Refuse("no-such-action", "这里不能办理这项业务")
	}
	if err := h.checkPatient(r, who); err != nil {
		return care.Answer{}, err
	}
	for field, values := range r.PostForm {
		if !utf8.ValidString(strings.Join(values, " ")) {
			return care.Answer{}, protocol.Refuse("bad-input", "有显示不出来的字符，请删掉后重新输入").OnField(field)
		}
	}
	h.salt(r.PostForm)
	input, err := action.FromForm(r.PostForm)
	if err != nil {
		return care.Answer{}, err
	}
	q := care.Request{Actor: h.Actor(who), Name: name, Input: input, Key: FormKey(r.PostForm.Get("key"), name, input)}
	edit, err := h.mergeEdit(r, who, name)
	if err != nil {
		return care.Answer{}, err
	}
	if edit != nil {
		q.Basis = &edit.basis
		if q.Input, err = action.FromForm(edit.values); err != nil {
			return care.Answer{}, err
		}
	}
	if action.Assured >= care.Anew && h.Again != nil && !who.IsVisitor() {
		if q.Actor, err = h.Again(ctx, q.Actor, r.PostForm, name, q.Key); err != nil {
			return care.Answer{}, err
		}
	}
	answer, err := h.doWithFiles(ctx, r, who, q, files)
	return answer, edit.explain(err)
}

// salt puts the host's randomness into a form that sets a password or begins a
// second factor, over whatever the browser sent. It comes from the form's own key,
// so that a double click hashes to the same and is one deed.
func (h *Host) salt(form url.Values) {
	if !form.Has("secret.text") && !form.Has("seed") {
		return
	}
	nonce := form.Get("key")
	if nonce == "" {
		nonce = h.Sessions.nonce()
	}
	d := seal.Sum([]byte("salt"), []byte(nonce))
	form.Set("secret.salt", d.String()[:32])
	if form.Has("seed") {
		seed := seal.Sum([]byte("seed"), []byte(nonce))
		form.Set("seed", seed.String())
	}
}

// Do runs a request, and repeats it while its outcome is unknown or the leader
// is being chosen. Its key makes that harmless.
func (h *Host) Do(ctx context.Context, q care.Request) (care.Answer, error) {
	defer ops.ObserveAction(time.Now())
	ctx, cancel := context.WithTimeout(ctx, h.Wait)
	defer cancel()
	for {
		a, err := h.Engine.Do(ctx, q)
		if q.Key == "" || !errors.Is(err, protocol.ErrUnknown) && !errors.Is(err, protocol.ErrNotLeader) {
			return a, err
		}
		if protocol.Pause(ctx, retryPause) != nil {
			return a, err
		}
	}
}

// FormKey is the same for the same button pressed twice, and another one when
// what was filled in changed.
func FormKey(nonce string, name protocol.ActionName, input []byte) string {
	if nonce == "" {
		return ""
	}
	d := seal.Sum([]byte(nonce), []byte{0}, []byte(name), []byte{0}, input)
	return strings.ToLower(base32.StdEncoding.EncodeToString(d[:10])) // it travels with every Change
}

// next is where a form leads: its own "next", in which {about} stands for the
// record that the action made, else the page it came from.
func (h *Host) next(r *http.Request, a care.Answer) string {
	next := r.PostForm.Get("next")
	if next == "" {
		next = r.PostForm.Get(fromField)
	}
	next = strings.ReplaceAll(next, "{about}", url.PathEscape(string(a.About.ID)))
	return screen.SafeBack(strings.ReplaceAll(next, "{change}", url.PathEscape(a.Change.String())))
}

// endsSession reports whether a refusal says that who comes is not let in any more, whatever they ask for.
func endsSession(r *protocol.Refusal) bool { return slices.Contains(care.SignedOut, r.Code) }

// SignOut ends the request's session, and tells the channel.
func (h *Host) SignOut(w http.ResponseWriter, r *http.Request) {
	h.noticeLeaving(w, r)
	who := h.Sessions.Of(r)
	h.Sessions.End(w, r)
	if h.Left != nil && !who.IsVisitor() {
		h.Left(who)
	}
}

// leave ends the session, by the person or by the idle timer, and leaves
// nothing of it on the screen: mode and language go back too.
func (h *Host) leave(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	h.SignOut(w, r)
	h.forgetLook(w, r)
	if h.Channel == care.Kiosk { // a desk's browser keeps what belongs to the computer, such as its half of a PIN's key
		w.Header().Set("Clear-Site-Data", `"cache", "storage"`)
	}
	next := "/"
	if r.PostFormValue(screen.FieldIdle) != "" {
		next = h.AfterTurn(next)
	}
	http.Redirect(w, r, next, http.StatusSeeOther)
}
