package consult

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// termsVersion identifies the text of the templates "consult/terms" and "consult/agree". Change them together.
const termsVersion = "2"

const maxOpenCases = 5 // per patient

var dailyCases = care.Quota{
	Most:  20,
	Words: "24 小时内最多发起 %d 次问诊，请明天再试，或直接找村医",
	Next:  "/consult",
	Used:  care.Daily(KindCase),
}

// Opening is the part of a request that all types share.
type Opening struct {
	Person care.ID `json:"person"`
	Doctor care.ID `json:"doctor"`
	Mode   Mode    `json:"mode,omitempty"`
	Agreed bool    `json:"agreed,omitzero"` // to the terms of online care
}

// Subject implements care.Subjected.
func (in Opening) Subject() care.ID { return in.Person }

// requestAction declares the action with which a resident opens a case.
func requestAction(name protocol.ActionName, title string) care.Action {
	a := careAction(name, title, care.Everywhere, resident)
	a.Consent, a.Asks, a.Assured, a.Triaged = care.ConsentHealth, care.AsksHealth, 1, true
	return a
}

// draft begins a case for open.
func (in Opening) draft(t Type) *Case {
	c := &Case{Type: t, Mode: in.Mode, Person: in.Person, Doctor: in.Doctor}
	if in.Agreed {
		c.Terms = termsVersion
	}
	return c
}

// open checks and writes a new case with its first entries, leaving out empty ones. It must be the action's first
// write. A red flag, in c.Cause or in a patient's text, skips the checks: the case is then Closed and raises an alarm.
func (c *Case) open(d *care.Deed, entries ...Entry) error {
	c.Site, c.By, c.At, c.Mode = d.Site(), d.Actor.ID, d.Now(), cmp.Or(c.Mode, ByText)
	u, err := c.assess(d, entries...)
	if err != nil {
		return err
	}
	if c.Cause = cmp.Or(c.Cause, u.Flag); c.Cause != "" {
		c.State, c.Outcome, c.Closed, c.Doctor, c.Mode = Closed, RedFlag, d.Now(), "", ByText
	} else if err := c.admit(d); err != nil {
		return err
	}
	c.ID = d.NewID()
	if err := c.save(d); err != nil {
		return err
	}
	for _, e := range entries {
		if err := c.post(d, e); err != nil {
			return err
		}
	}
	if c.Outcome == RedFlag {
		if u.Flag != "" {
			if err := u.store(d, c); err != nil {
				return err
			}
		}
		return c.raiseAlarm(d, c.Cause, strings.Join(u.alarming, "\n"))
	}
	u.complaint.Screen = d.Actor.Role == care.Resident && (c.Type == Question || c.Type == Renewal && c.Urgent)
	u.complaint.Worse = c.Urgent
	return u.store(d, c)
}

// admit applies the rules for a new case, and prices it.
func (c *Case) admit(d *care.Deed) (err error) {
	if err := cmp.Or(care.NeedItem(d, string(c.Type)), c.checkPatient(d)); err != nil {
		return err
	}
	if modeNames[c.Mode] == "" {
		return protocol.Refuse("mode-unknown", "请选择问诊方式").OnField("mode")
	}
	if !c.rules().StaffOnly {
		if err := cmp.Or(c.checkConsent(d), needNoAlarm(d, c.Person), c.checkOpenCases(d), c.checkMode(d)); err != nil {
			return err
		}
		if err := dailyCases.Check(d, c.Person); err != nil {
			return err
		}
	}
	if c.Doctor != "" || !c.rules().StaffOnly {
		doctor, err := availableDoctor(d, c.Doctor)
		if err != nil {
			return err
		}
		c.Organisation = doctor.Organisation
	}
	c.Code, c.Fen, err = caseFee(d, c.Organisation, c.Type, c.Mode)
	if c.State = Unpaid; c.Fen == 0 {
		c.State, c.Queued = Queued, d.Now()
	}
	return err
}

// checkPatient requires a living person identified by a document or by a doctor.
func (c *Case) checkPatient(r protocol.Reader) error {
	p, err := care.ReadOrNone[care.Person](r, care.ResidentRef(c.Person))
	if err == nil && p.Document.Number == "" && p.Vouched == "" {
		return protocol.Refuse("not-identified", "网上问诊要先实名登记，请找村医办理")
	}
	return cmp.Or(err, care.NeedLiving(r, c.Person))
}

// checkConsent requires informed consent, which a child cannot give.
func (c *Case) checkConsent(d *care.Deed) error {
	if err := needNamedDelegate(d); err != nil {
		return err
	}
	p, err := care.ReadOrNone[care.Person](d, care.ResidentRef(c.Person))
	switch {
	case err != nil:
		return err
	case p.Child(d.Now()) && d.Actor.ID == c.Person:
		return protocol.Refuse("guardian-needed", "孩子问诊要由监护人登录后代办")
	case c.Terms == "":
		return protocol.Refuse("terms-not-agreed", "请先阅读并同意网上问诊须知").OnField("agreed")
	}
	return nil
}

func (c *Case) checkOpenCases(r protocol.Reader) error {
	cases, err := casesOf(r, c.Person)
	cases = slices.DeleteFunc(cases, func(other *Case) bool { return other.State == Closed })
	if other := openWith(cases, c.Type, c.Doctor); other != nil {
		return protocol.Refuse("case-open", "您已经在问这位医生了，请到那次问诊里接着说").Offer(other.Path())
	}
	if len(cases) >= maxOpenCases {
		return protocol.Refuse("too-many-cases", "同时最多有 5 次问诊，请等前面的结束").Offer("/consult")
	}
	return err
}

var modeNames = map[Mode]string{ByText: "文字和照片", ByVoice: "语音通话", ByVideo: "视频通话"}
