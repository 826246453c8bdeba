package desk

import (
	"net/http"
	"net/url"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/codec/normal"
)

// Clock is the part of clock.Watch with which staff confirm the date.
type Clock interface {
	Unconfirmed() time.Time
	Confirm(now time.Time) bool
}

func (d *Desk) asksDate() bool {
	return d.config.Clock != nil && !d.config.Clock.Unconfirmed().IsZero()
}

// confirmDate answers identity.DatePage. A form without a time confirms the station's own.
func (d *Desk) confirmDate(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	back, who := screen.SafeBack(r.PostFormValue("back")), d.Actor(d.Sessions.Of(r))
	// The page's view checks the role and the session.
	if _, err := d.Engine.Show(r.Context(), care.Request{Actor: who, Name: "identity.date-form", Input: []byte("{}")}); err != nil {
		d.Refuse(w, r, err)
		return
	}
	if !d.asksDate() {
		http.Redirect(w, r, back, http.StatusSeeOther)
		return
	}
	again := identity.DatePath + "?back=" + url.QueryEscape(back)
	shown := d.Now()
	now, err := statedTime(r.PostForm, shown)
	if err != nil {
		d.Refuse(w, r, identity.UnreadableDate().Offer(again))
		return
	}
	if !d.config.Clock.Confirm(now) {
		d.Refuse(w, r, identity.ImpossibleDate().Offer(again))
		return
	}
	d.Log.Info("staff confirmed the date", "staff", string(who.ID), "correction", now.Sub(shown))
	http.Redirect(w, r, back, http.StatusSeeOther)
}

func statedTime(form url.Values, shown time.Time) (time.Time, error) {
	if !form.Has("time") {
		return shown, nil
	}
	if _, err := normal.Day(form.Get("time")); err == nil {
		return time.Time{}, normal.ErrAmbiguous // a date alone would set the clock to midnight
	}
	return normal.Time(form.Get("time"), care.Zone)
}
