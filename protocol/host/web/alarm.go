package web

import (
	"bytes"
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

// A resident is told of an answer only this long, so that it is not mistaken for one to a later emergency.
const (
	answerValidity     = time.Hour
	callAnswerValidity = 5 * time.Minute // a visitor may walk away from the page
)

func (h *Host) mountAlarms() {
	if channels := care.Contributions[care.AlarmChannel](h.Roster); len(channels) > 0 {
		h.alarms = &alarmBoard{AlarmChannel: channels[0]}
		h.mux.HandleFunc("GET "+screen.AlarmFeedPath, h.alarmFeed)
	}
}

// alarmsFor is Chrome.Alarms. It is nil for a viewer who gets none.
func (h *Host) alarmsFor(r *http.Request, who Session) func() screen.Alarms {
	clinician := slices.Contains(care.Clinicians, who.Actor.Role)
	if h.alarms == nil || h.Channel == care.Portal && !clinician {
		return nil
	}
	return func() (out screen.Alarms) {
		items, failed := h.currentAlarms()
		switch {
		case who.Actor.Role == care.Nurse:
			out = forNurse(h.staffAlarms(items, who.Actor.ID, who.First.Page != ""))
		case screen.Channel(h.Channel).Staff():
			out = h.staffAlarms(items, who.Actor.ID, !clinician || who.First.Page != "")
		default:
			out.Own = h.ownAlarm(r, items, h.caller(who))
			out.Bell, out.Earlier = h.kioskBell(items), slices.ContainsFunc(items, h.isUnansweredCall)
		}
		if h.lacksFactor(who) {
			h.stayOnAlarmPage(&out)
		}
		out.Unknown = failed
		return out
	}
}

// stayOnAlarmPage has a doctor without the second factor land where sign, place and the station's number are.
func (h *Host) stayOnAlarmPage(alarms *screen.Alarms) {
	for i := range alarms.Ringing {
		if a := &alarms.Ringing[i]; !a.Mine {
			a.Path = h.alarms.Path
		}
	}
	alarms.Unrated = nil
}

// forNurse leads to her home page, which names the patient: she cannot open the doctor's page of an alarm.
func forNurse(alarms screen.Alarms) screen.Alarms {
	for i := range alarms.Ringing {
		a := &alarms.Ringing[i]
		a.Path, a.Takes, a.Mine = "/", a.Takes && !a.Quiet, false
	}
	alarms.Taken = nil
	return alarms
}

// staffAlarms rings at a desk whoever is signed in there, and also when nobody is.
func (h *Host) staffAlarms(items []care.AlarmItem, viewer care.ID, anonymous bool) screen.Alarms {
	out := screen.Alarms{Anonymous: anonymous}
	for i := range items {
		item, t := &items[i], &items[i].Task
		responsible := h.Channel == care.Desk || t.TakenBy == viewer || slices.Contains(item.Clinicians, viewer)
		state := t.AlarmAt(h.Now())
		a := screen.Alarm{At: t.LastRaised(), Waited: max(0, h.Now().Sub(item.Since)).Truncate(time.Minute)}
		if !anonymous {
			a.Task, a.Label, a.Sign, a.Place, a.Answerer = string(item.ID), item.Label, item.Sign, item.Place, item.Answerer
			a.Attendant, a.Takes, a.Mine = item.Attendant, true, t.TakenBy == viewer
			identify(&a, item)
		}
		if responsible && state.Pages {
			a.Path = cmp.Or(h.servedPath(t.Path), h.alarms.Path)
			a.Again, a.Quiet = state.Again, state.Quiet && h.Channel == care.Desk
			a.NotInCounty = h.Channel == care.Desk && !state.Again && !item.InCounty()
			out.Ringing = append(out.Ringing, a)
		}
		switch {
		case anonymous:
		case responsible && t.State == "open" && t.TakenBy != "":
			a.Path = h.servedPath(t.Path)
			if t.TakenBy == viewer {
				h.offerToTaker(&a, item)
			}
			out.Taken = append(out.Taken, a)
		case item.Unrated && t.By == viewer && out.Unrated == nil:
			out.Unrated = &a
		}
	}
	return out
}

// identify says for whom an alarm rings, without a name.
func identify(a *screen.Alarm, item *care.AlarmItem) {
	a.Number, a.Room, a.Waiting = item.Number, item.Room, item.Waiting
	a.Unqueued, a.Issuer = item.Unqueued, item.Issuer
	a.Unidentified = item.Task.Person == "" && item.Task.Reason != care.CallReason
	for _, id := range item.People {
		a.Patients = append(a.Patients, screen.PatientTag(string(id)))
	}
}

func (h *Host) offerToTaker(a *screen.Alarm, item *care.AlarmItem) {
	a.Closes = item.OutcomePath
	if !item.Task.IsRedFlag() {
		a.Person = string(item.Task.Person)
	}
	if h.Channel == care.Portal {
		a.Phone = item.Phone
	}
}

// holdsAlarmAt reports whether a portal user has taken an open alarm with this page. Closing it may end their access
// to the page, so that the closing form must not lead back there.
func (h *Host) holdsAlarmAt(who Session, path string) bool {
	if h.alarms == nil || h.Channel != care.Portal || !slices.Contains(care.Clinicians, who.Actor.Role) {
		return false
	}
	items, _ := h.currentAlarms() // an outdated list costs only the redirect
	return slices.ContainsFunc(items, func(item care.AlarmItem) bool {
		return item.Task.State == "open" && item.Task.TakenBy == who.Actor.ID && item.Task.Path == path
	})
}

// servedPath is empty for a path that this channel has no page for.
func (h *Host) servedPath(path string) string {
	for _, p := range h.pages {
		if p.Matches(path) {
			return path
		}
	}
	return ""
}

// turnStart is when the viewer came to the kiosk, to the second. A visitor's turn starts at the home page.
func (h *Host) turnStart(who Session) time.Time {
	if who.IsVisitor() {
		return time.Unix(h.homeShown.Load(), 0)
	}
	return who.Since.Truncate(time.Second)
}

// ownItems lists the alarms of the resident, and those that their kiosk raised in their turn, the most pressing first.
func (h *Host) ownItems(r *http.Request, items []care.AlarmItem, who Session) (out []care.AlarmItem) {
	for _, item := range items {
		t := item.Task
		own, validity := slices.Contains(item.People, care.Self(who.Actor)), answerValidity
		if own && care.Self(who.Actor) != who.Actor.ID { // the proxy may have been withdrawn since the switch
			own = slices.ContainsFunc(h.wards(r, who.Actor.ID), func(w care.Ward) bool {
				return slices.Contains(item.People, w.ID)
			})
		}
		switch {
		case h.Channel == care.Phone: // it raises no other, and a hospital's result is the doctor's to tell
			own = own && t.IsAlarm()
		case t.Reason == care.CallReason, t.About.Kind == care.KindTerminal:
			own, validity = t.About.ID == h.Terminal && !t.LastRaised().Before(h.turnStart(who)), callAnswerValidity
		}
		if own && (t.AlarmAt(h.Now()).Pages || h.Now().Sub(cmp.Or(t.Closed, t.Taken)) < validity) {
			out = append(out, item)
		}
	}
	return out
}

// isUnansweredCall reports whether this kiosk raised an alarm that names nobody, and that no doctor has taken.
func (h *Host) isUnansweredCall(item care.AlarmItem) bool {
	t := &item.Task
	namesNobody := t.Reason == care.CallReason || t.About.Kind == care.KindTerminal
	return h.Channel == care.Kiosk && namesNobody && t.About.ID == h.Terminal && t.AlarmAt(h.Now()).Pages
}

// ownAlarm is the one status of the viewer's alarms and calls. Taking their alarm also answers an earlier call, but
// taking their call does not answer an alarm, whose sign the doctor has not seen.
func (h *Host) ownAlarm(r *http.Request, items []care.AlarmItem, who Session) *screen.AlarmProgress {
	own := h.ownItems(r, items, who)
	if len(own) == 0 {
		return nil
	}
	item := &own[0]
	danger := slices.IndexFunc(own, func(item care.AlarmItem) bool {
		return item.Task.State == "open" && item.Task.Reason != care.CallReason
	})
	if danger > 0 && own[danger].Task.Taken.After(item.Task.LastRaised()) {
		item = &own[danger]
	}
	state := item.Task.AlarmAt(h.Now())
	e := &item.Escalation
	p := &screen.AlarmProgress{
		Attendant:     item.Attendant,
		Again:         state.Again,
		Closed:        item.Task.State != "open",
		InCounty:      h.Channel == care.Phone || item.InCounty(),
		Danger:        danger >= 0,
		Phone:         item.Phone,
		DoctorReached: e.Doctor.Delivered,
		DutyCalled:    e.Duty.Rounds > 0,
		DutyReached:   e.Duty.Delivered,
	}
	if !state.Pages {
		p.Answerer = item.Answerer
	}
	if item.Task.Site != protocol.County {
		p.Station = item.Place
	}
	return p
}

// renderAlarms renders the banner or status alone. It asks for no frame: nobody touched the screen. The version is
// empty if the viewer gets no alarms, and the page then says that it is cut off.
func (h *Host) renderAlarms(r *http.Request, who Session) (html []byte, version string, err error) {
	_, lang := lookOf(r)
	c := screen.Chrome{Channel: screen.Channel(h.Channel), Lang: lang, Alarms: h.alarmsFor(r, who)}
	sessionOver := h.Channel == care.Phone && h.Sessions.Stale(r)
	if c.Alarms == nil || sessionOver {
		return nil, "", nil
	}
	template := "screen/resident-alarms"
	if c.Channel.Staff() {
		template = "screen/alarms"
	}
	var part bytes.Buffer
	if err := h.Screens.RenderPart(&part, template, screen.Page{Chrome: c}); err != nil {
		return nil, "", fmt.Errorf("render alarms: %w", err)
	}
	return part.Bytes(), seal.Sum(part.Bytes()).String(), nil
}

// alarmFeed answers a browser that has no working stream, and takes a desk page's report that it has sounded.
func (h *Host) alarmFeed(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Has("sounded") {
		if h.Channel == care.Desk && h.Bell != nil {
			h.Bell.deskSounded(h.Now())
		}
		w.WriteHeader(http.StatusNoContent)
		return
	}
	who := h.Sessions.Of(r)
	h.nameViewer(w, r, who)
	html, version, err := h.renderAlarms(r, who)
	if err != nil {
		h.Log.Error("alarms cannot be rendered", "err", err)
		http.Error(w, broken, http.StatusInternalServerError)
		return
	}
	if version == "" {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	from := "/"
	if page, err := url.Parse(r.Referer()); err == nil {
		from = cmp.Or(h.servedPath(page.RequestURI()), from)
	}
	w.Header().Set("Alarm-Version", version)
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_, _ = w.Write(h.keyed(html, from))
}
