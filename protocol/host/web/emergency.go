package web

import (
	"cmp"
	"context"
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
	"xiangyi/protocol/triage"
)

const (
	// emergencyWait bounds each of the two steps before the advice is shown: the form's action, then the alarm.
	emergencyWait = 4 * time.Second
	// alarmRetry is for how long an alarm that could not be stored is tried again. It waits in memory.
	alarmRetry      = time.Hour
	alarmRetryPause = 2 * time.Second

	// These count only alarms from failed forms. Whoever reaches one has a task open, or an alarm on its way.
	alarmsPerDay           = 200
	pendingAlarmsPerPerson = 8

	// Forms that are read for an emergency although the host is overloaded, at once.
	screenedPerPerson = 4
	maxScreened       = 256
)

// danger is an emergency that a form describes. The zero value is none.
type danger struct {
	flag, text string
	doubt      bool // without a flag: leaving its question would have opened a task
}

// describesSymptoms reports whether a resident, or somebody whose session ran out, writes about health in a form.
func (h *Host) describesSymptoms(who Session, action *care.Action) bool {
	role := h.Actor(who).Role
	return action.Asks == care.AsksHealth && slices.Contains(action.Roles, care.Resident) &&
		(role == care.Resident || role == care.Visitor)
}

func (h *Host) screenForm(who Session, action *care.Action, form url.Values) danger {
	if action.RedFlag != "" && h.forResidents() {
		return danger{flag: action.RedFlag}
	}
	if !h.describesSymptoms(who, action) {
		return danger{}
	}
	var said []string
	for _, field := range screening.SymptomFields {
		if action.Takes(field) {
			said = append(said, form[field]...)
		}
	}
	text := strings.ToValidUTF8(strings.TrimSpace(strings.Join(said, "\n")), "")
	if text == "" {
		return danger{}
	}
	if !action.Triaged || utf8.RuneCountInString(text) > triage.MaxText {
		return danger{flag: screening.RedFlag(text), text: text}
	}
	r := triage.Default().Assess(triage.Case{Text: text})
	return danger{r.UnaskedFlag(), text, r.Confirm && !r.Pressing && r.Task != ""}
}

// tickedSign is the danger in an answer on the danger screen: a tick, or anything but no to the question that follows.
// It has the general flag, since a tile's own depends on the stored screening.
func (h *Host) tickedSign(who Session, action *care.Action, form url.Values) danger {
	question, answer := form.Get("question"), triage.Answer(form.Get("value"))
	aboutSign := question == screening.SignsQuestion || question == triage.NowQuestion || strings.HasPrefix(question, "now:")
	stands := answer == triage.Yes || answer == triage.Unsure && question == triage.NowQuestion
	if !aboutSign || !stands || !h.describesSymptoms(who, action) {
		return danger{}
	}
	return danger{flag: "RF00"}
}

// answerLost reports whether an answer failed for another reason than being repeated or not on offer.
func answerLost(err error) bool {
	if refusal, refused := protocol.AsRefusal(err); refused {
		return refusal.Code != "red-flag" && refusal.Code != "choice-unknown"
	}
	return err != nil
}

// emergencyPage is the body of web/emergency.
type emergencyPage struct {
	Flag, Text string
	Stored     bool   // the alarm is on record
	Why        string // the form itself failed
}

// adviseEmergency answers a failed form that describes an emergency, whatever it failed for. The page needs no record.
func (h *Host) adviseEmergency(w http.ResponseWriter, r *http.Request, who Session, action *care.Action, d danger, err error) {
	refusal, refused := protocol.AsRefusal(err)
	status := http.StatusServiceUnavailable
	if refused {
		status = StatusOf(refusal)
	} else {
		h.Log.Error("action failed", "action", string(action.Name), "err", err)
		refusal = h.troubleOf(err)
	}
	page := emergencyPage{Flag: d.flag, Text: d.text, Why: h.say(r, refusal)}
	switch {
	case who.IsVisitor():
		h.Tire(r)
		page.Stored = h.alarmAtKiosk(d.flag)
	case endsSession(refusal):
		page.Stored = h.alarmAtKiosk(d.flag) // first: once the session ends, the open page waits only briefly for this one
		h.SignOut(w, r)
	default:
		page.Stored = h.raiseAlarm(r, who, action, d)
	}
	h.Answer(w, r, status, "web/emergency", page, func(c *screen.Chrome) {
		c.Title, c.Back = "急症提示", "/"
		if h.checkPatient(r, who) != nil { // the session's address and alarms are another person's
			c.Address, c.Alarms = nil, nil
		}
	})
}

// raiseAlarm reports whether the alarm, or the doubt, was stored within emergencyWait. If not, attempts go on in the background.
func (h *Host) raiseAlarm(r *http.Request, who Session, action *care.Action, d danger) bool {
	if h.Channel == care.Kiosk && h.checkPatient(r, who) != nil { // it may be about whoever stood here before
		if d.doubt { // nobody is left to answer its question, and a doubt alone never rings
			return false
		}
		return h.alarmAtKiosk(d.flag)
	}
	report := care.AlarmReport{Person: h.formPatient(r, who), Flag: d.flag}
	if action.Purpose != care.ForOperations { // clinicians do not read complaints and ratings
		report.Text = care.AlarmText(d.text)
	}
	input, err := protocol.Encode(report)
	if err != nil {
		h.Log.Error("alarm not stored", "err", err)
		return false
	}
	nonce := cmp.Or(r.PostForm.Get("key"), h.Sessions.nonce())
	name := care.RaiseAlarmAction
	if d.doubt {
		name = screening.DoubtAction
	}
	q := care.Request{Actor: care.Machine("alarm"), Name: name, Input: input, Key: FormKey(nonce, name, input)}
	pending := sharesOf(r, who, pendingAlarmsPerPerson, 0, 0)
	if !h.usages.pendingAlarms.take(1, pending) {
		return false
	}
	if !h.usages.alarms.today(h.Now()).take(1, sharesOf(r, who, alarmsPerDay, 0, 0)) {
		h.usages.pendingAlarms.release(1, pending)
		return false
	}
	done := make(chan error, 1)
	go func() {
		err := h.storeAlarm(q, d.flag)
		h.usages.pendingAlarms.release(1, pending)
		if err != nil {
			h.Log.Error("alarm not stored", "err", err)
		}
		done <- err
	}()
	select {
	case err := <-done:
		return err == nil
	case <-time.After(emergencyWait):
		return false
	}
}

// storeAlarm outlives its request: the resident may close the page to make the call. Under a contested name the
// alarm rings for the kiosk, as a visitor's does.
func (h *Host) storeAlarm(q care.Request, flag string) error {
	ctx, cancel := context.WithTimeout(context.Background(), alarmRetry)
	defer cancel()
	for {
		_, err := h.Do(ctx, q)
		refusal, refused := protocol.AsRefusal(err)
		contested := refused && refusal.Code == care.CodeOtherName
		if contested && h.alarmAtKiosk(flag) {
			return nil
		}
		if refused || err == nil {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-h.stop:
			return err
		case <-time.After(alarmRetryPause):
		}
	}
}

// loadRefusals are the codes that say nothing about the form's content.
var loadRefusals = []protocol.Code{
	"too-large", "too-many", "too-many-messages", "file-too-large", "uploads-busy", "upload-interrupted", "upload-quota",
	"no-space", "disk-full", "trouble",
}

// withEmergencyHint adds the emergency number to a refusal for load or a limit: a recording, a photo or text that was
// not read cannot be screened.
func (h *Host) withEmergencyHint(r *http.Request, why *protocol.Refusal) *protocol.Refusal {
	if why.Words == "" || !slices.Contains(loadRefusals, why.Code) {
		return why
	}
	hinted := *why
	hinted.Words, hinted.Args = "%s。急症请马上打 120。", []any{strings.TrimRight(h.say(r, why), "。.")}
	return &hinted
}

const tooManyRequests = "操作太频繁，请过一分钟再试。急症请马上打 120。 / " +
	"Too many requests. Please try again in a minute. In an emergency call 120."

// Overloaded answers a request that a rate limit refused, with 429. A resident's form that describes an emergency gets
// the advice and raises the alarm all the same.
func (h *Host) Overloaded(w http.ResponseWriter, r *http.Request) {
	who := h.Sessions.Of(r)
	name, isAction := strings.CutPrefix(r.URL.Path, "/do/")
	action, _ := h.Engine.Action(protocol.ActionName(name))
	shares := sharesOf(r, who, screenedPerPerson, 0, maxScreened)
	if r.Method != http.MethodPost || !isAction || who.IsVisitor() || !h.describesSymptoms(who, &action) ||
		!h.usages.overloaded.take(1, shares) {
		http.Error(w, tooManyRequests, http.StatusTooManyRequests)
		return
	}
	defer h.usages.overloaded.release(1, shares)
	h.guard(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_ = h.readText(w, r) // whatever part of it arrived is screened
		if d := cmp.Or(h.tickedSign(who, &action, r.PostForm), h.screenForm(who, &action, r.PostForm)); d.flag != "" {
			h.adviseEmergency(w, r, who, &action, d, protocol.Refuse("too-many", "操作太频繁，请过一分钟再试"))
			return
		} else if d.doubt {
			h.raiseAlarm(r, who, &action, d)
		}
		http.Error(w, tooManyRequests, http.StatusTooManyRequests)
	})).ServeHTTP(w, r)
}
