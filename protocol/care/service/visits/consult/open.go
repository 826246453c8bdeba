package consult

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// termsVersion identifies the text of the templates "consult/terms" and "consult/agree". Change them together.
const termsVersion = "2"

const maxOpenCases = 5 // per patient

var dailyCases = care.Quota{
	Most:  20,
	Words: "24 小时内最多发起 %d 次问诊，请明天再试，或直接找村医",
	Next:  "/consult",
	Used:  care.Daily(consultation.KindCase),
}

// Opening is the part of a request that all types share.
type Opening struct {
	Person care.ID           `json:"person"`
	Doctor care.ID           `json:"doctor"`
	Mode   consultation.Mode `json:"mode,omitempty"`
	Agreed bool              `json:"agreed,omitzero"` // to the terms of online care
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
func (in Opening) draft(t consultation.Type) *consultation.Case {
	c := &consultation.Case{Type: t, Mode: in.Mode, Person: in.Person, Doctor: in.Doctor}
	if in.Agreed {
		c.Terms = termsVersion
	}
	return c
}

// startCase checks and writes a new case with its first entries, leaving out empty ones. It must be the action's first
// write. A red flag, in c.Cause or in a patient's text, skips the checks: the case is then Closed and raises an alarm.
func startCase(d *care.Deed, c *consultation.Case, entries ...Entry) error {
	c.Site, c.By, c.At, c.Mode = d.Site(), d.Actor.ID, d.Now(), cmp.Or(c.Mode, consultation.ByText)
	u, err := assessUrgency(d, c, entries...)
	if err != nil {
		return err
	}
	if c.Cause = cmp.Or(c.Cause, u.Flag); c.Cause != "" {
		c.State, c.Outcome, c.Closed, c.Doctor, c.Mode = consultation.Closed, consultation.RedFlag, d.Now(), "", consultation.ByText
	} else if err := admitCase(d, c); err != nil {
		return err
	}
	c.ID = d.NewID()
	if err := saveCase(d, c); err != nil {
		return err
	}
	for _, e := range entries {
		if err := postEntry(d, c, e); err != nil {
			return err
		}
	}
	if c.Outcome == consultation.RedFlag {
		if u.Flag != "" {
			if err := u.store(d, c); err != nil {
				return err
			}
		}
		return raiseAlarm(d, c, c.Cause, strings.Join(u.alarming, "\n"))
	}
	u.complaint.Screen = d.Actor.Role == care.Resident && (c.Type == consultation.Question || c.Type == consultation.Renewal && c.Urgent)
	u.complaint.Worse = c.Urgent
	return u.store(d, c)
}

// admitCase applies the rules for a new case, and prices it.
func admitCase(d *care.Deed, c *consultation.Case) (err error) {
	if err := cmp.Or(care.NeedItem(d, string(c.Type)), c.CheckPatient(d)); err != nil {
		return err
	}
	if modeNames[c.Mode] == "" {
		return protocol.Refuse("mode-unknown", "请选择问诊方式").OnField("mode")
	}
	if !rulesOf(c).StaffOnly {
		if err := cmp.Or(checkConsent(d, c), needNoAlarm(d, c.Person), checkOpenCases(d, c), checkMode(d, c)); err != nil {
			return err
		}
		if err := dailyCases.Check(d, c.Person); err != nil {
			return err
		}
	}
	if c.Doctor != "" || !rulesOf(c).StaffOnly {
		doctor, err := availableDoctor(d, c.Doctor)
		if err != nil {
			return err
		}
		c.Organisation = doctor.Organisation
	}
	c.Code, c.Fen, err = caseFee(d, c.Organisation, c.Type, c.Mode)
	if c.State = consultation.Unpaid; c.Fen == 0 {
		c.State, c.Queued = consultation.Queued, d.Now()
	}
	return err
}

// checkConsent requires informed consent, which a child cannot give.
func checkConsent(d *care.Deed, c *consultation.Case) error {
	if err := needNamedDelegate(d); err != nil {
		return err
	}
	p, err := care.ReadOrNone(d, care.ResidentKind, c.Person)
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

func checkOpenCases(r protocol.Reader, c *consultation.Case) error {
	cases, err := casesOf(r, c.Person)
	cases = slices.DeleteFunc(cases, func(other *consultation.Case) bool { return other.State == consultation.Closed })
	if other := openWith(cases, c.Type, c.Doctor); other != nil {
		return protocol.Refuse("case-open", "您已经在问这位医生了，请到那次问诊里接着说").Offer(other.Path())
	}
	if len(cases) >= maxOpenCases {
		return protocol.Refuse("too-many-cases", "同时最多有 5 次问诊，请等前面的结束").Offer("/consult")
	}
	return err
}

var modeNames = map[consultation.Mode]string{consultation.ByText: "文字和照片", consultation.ByVoice: "语音通话", consultation.ByVideo: "视频通话"}
