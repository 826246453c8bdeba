package locked

import (
	"bytes"
	"cmp"
	"net/http"
	"time"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

const quietPath = "/quiet"

// alarms gives the bell in the form of an open station's alarms, so that the same banner and script sound it, also in
// a tab from before the power cut.
func (r *room) alarms() screen.Alarms {
	r.bell.mu.Lock()
	defer r.bell.mu.Unlock()
	out := screen.Alarms{Anonymous: true}
	if !r.bell.Called.IsZero() {
		out.Own = &screen.AlarmProgress{Station: cmp.Or(r.Address.Name, "本站")}
	}
	at := r.bell.Called
	if r.bell.Critical.After(at) {
		at = r.bell.Critical
	}
	if at.IsZero() {
		return out
	}
	now := r.Now()
	a := screen.Alarm{
		At:          at,
		Waited:      max(0, now.Sub(at)).Truncate(time.Minute),
		Quiet:       now.Before(r.bell.quietUntil),
		NotInCounty: true,
	}
	out.Ringing = []screen.Alarm{a}
	if !a.Quiet {
		out.Bell = &a
	}
	return out
}

// mountAlarms serves what alarm.js polls.
func (r *room) mountAlarms(host *web.Host) {
	template := "screen/resident-alarms"
	if screen.Channel(host.Channel).Staff() {
		template = "shut/alarms"
		host.Handle("POST "+quietPath, http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			r.quiet()
			http.Redirect(w, req, "/", http.StatusSeeOther)
		}))
	}
	host.Handle("GET "+screen.AlarmFeedPath, http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		page := screen.Page{Chrome: screen.Chrome{Channel: screen.Channel(host.Channel), Lang: web.Language(req), Alarms: r.alarms}}
		var part bytes.Buffer
		if err := host.Screens.RenderPart(&part, template, page); err != nil {
			r.Log.Error("alarms cannot be rendered", "err", err)
			w.WriteHeader(http.StatusInternalServerError)
			return
		}
		w.Header().Set("Alarm-Version", seal.Sum(part.Bytes()).String())
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, _ = w.Write(part.Bytes()) // the browser may have gone
	}))
}
