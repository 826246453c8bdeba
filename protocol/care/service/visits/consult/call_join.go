package consult

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// Kinds of calls.
const (
	KindCallConsent protocol.Kind = "consult-call-consent"
	KindCall        protocol.Kind = "consult-call"
	KindCallSegment protocol.Kind = "consult-call-segment"
	KindCallReview  protocol.Kind = "consult-call-review"
)

var CallReviewKind = care.Declare[care.Reason](KindCallReview, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Subject: "person", Decider: care.Supervisor})

// What the media relay and the web hosts use.
const (
	AdmitToCall   protocol.ActionName = "consult.call-admission"
	SaveSegment   protocol.ActionName = "consult.call-segment"
	ShowRecording protocol.ActionName = "consult.call-recording"
)

const (
	callTermsVersion = "1" // of the notice in the template "consult/call"; change both together
	callValidity     = 2 * time.Hour
	callWait         = 5 * time.Minute // for which the first party waits for a second
	maxCallJoins     = 100             // by one participant in one case
)

// CallConsent is one participant's agreement to be recorded. The relay admits nobody without one.
type CallConsent struct {
	Case  care.ID           `json:"case"`
	By    care.ID           `json:"by"`
	Role  care.Role         `json:"role"`
	Mode  consultation.Mode `json:"mode"`
	Terms string            `json:"terms"`
	At    time.Time         `json:"at"`
	Rest  protocol.Rest     `json:",unknown"`
}

var (
	CallConsentKind = care.Declare[CallConsent](KindCallConsent, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	CallConsentsByCase = CallConsentKind.Index(protocol.Index{Name: "case", Fields: []string{"case"}, Time: "at"})
)

func callPart() care.Service {
	const channels = "kiosk,desk,portal"
	return care.Service{
		Kinds: []care.Kind{
			CallConsentKind.Kind(),
			CallKind.Kind(), CallSegmentKind.Kind(), CallReviewKind.Kind(), callSettingsKind.Kind(),
		},
		Actions: []care.Action{callJoinAction(), callSegmentAction(), callReviewAction(), callOfferAction(), callDiscloseAction()},
		Views:   []care.View{callNoticeView(), callRoomView(), callAdmissionView(), callRecordingView()},
		Pages: []care.Page{
			{Path: "/consult/call/{case}", Channels: channels, View: "consult.call", Template: "consult/call", Title: "通话前请确认"},
			{Path: "/consult/room/{consent}", Channels: channels, View: "consult.call-room", Template: "consult/room", Title: "问诊通话"},
			{Path: "/consult/recording/{call}", Channels: "portal", View: ShowRecording, Template: "consult/recording", Title: "通话录音录像"},
		},
	}
}

// callModeOf is the richest mode that the case allows: the one paid for, or video among clinicians.
func callModeOf(c *consultation.Case) consultation.Mode {
	if rulesOf(c).StaffOnly {
		return consultation.ByVideo
	}
	return c.Mode
}

func mayCall(r protocol.Reader, c *consultation.Case, who care.Actor, mode consultation.Mode) error {
	if err := cmp.Or(care.NeedConsent(r, who, c.Person, care.ConsentHealth), c.NeedState(consultation.Active)); err != nil {
		return err
	}
	if mode != consultation.ByVoice && mode != consultation.ByVideo || mode != callModeOf(c) && callModeOf(c) != consultation.ByVideo {
		return protocol.Refuse("call-mode", "这次问诊不包含这种通话，请发消息").Offer(c.Path())
	}
	return nil
}

// CallJoin is the input of consult.call-join.
type CallJoin struct {
	Case   care.ID           `json:"case"`
	Mode   consultation.Mode `json:"mode"`
	Agreed bool              `json:"agreed,omitzero"` // to the recording
}

func callJoinAction() care.Action {
	a := careAction("consult.call-join", "同意录制并进入通话", care.Everywhere, participants)
	a.Assured = 1
	return care.Do(a, func(d *care.Deed, in CallJoin) error {
		c, err := joinCase(d, in.Case)
		if err != nil {
			return err
		}
		if err := cmp.Or(mayCall(d, c, d.Actor, in.Mode), checkCallConsent(d, c, in.Agreed)); err != nil {
			return err
		}
		if err := needPatientToSpeak(d, c); err != nil {
			return err
		}
		consent := CallConsent{Case: c.ID, By: d.Actor.ID, Role: d.Actor.Role, Mode: in.Mode, Terms: callTermsVersion, At: d.Now()}
		draft := protocol.Draft{Ref: CallConsentKind.Ref(d.NewID()), Subject: c.Person}
		if _, err := care.Write(d, CallConsentKind, draft, &consent); err != nil {
			return err
		}
		if err := postEntry(d, c, Entry{Event: true, Label: "已同意录制，请求通话"}); err != nil || d.Actor.ID != c.Doctor {
			return err
		}
		period := strconv.FormatInt(d.Now().Truncate(callWait).Unix(), 36)
		return notifyOfCase(d, c, "call-"+period, "医生请您通话，请打开“网上问诊”。")
	})
}

func checkCallConsent(d *care.Deed, c *consultation.Case, agreed bool) error {
	if !agreed {
		return protocol.Refuse("recording-not-agreed", "同意录制以后才能通话，也可以改发消息").Offer(c.Path())
	}
	earlier, err := care.All(d, CallConsentKind, CallConsentsByCase.For(c.ID))
	joins := 0
	for _, e := range earlier {
		if e.Value.By == d.Actor.ID {
			joins++
		}
	}
	if joins >= maxCallJoins {
		return protocol.Refuse("too-many-calls", "这次问诊的通话次数已满，请发消息").Offer(c.Path())
	}
	if err != nil || d.Actor.Role != care.Resident {
		return err
	}
	return checkConsent(d, c)
}

type callPage struct {
	Case    *consultation.Case
	Consent care.ID
	Video   bool
}

// Frame implements web.Framed.
func (p callPage) Frame(c *screen.Chrome) { c.Back = p.Case.Path() }

func callNoticeView() care.View {
	return care.Show(careView("consult.call", care.Everywhere, participants), func(l *care.Look, in ByCase) (callPage, error) {
		c, err := viewCase(l, in.Case)
		if err != nil {
			return callPage{}, err
		}
		return callPage{Case: c, Video: callModeOf(c) == consultation.ByVideo}, mayCall(l, c, l.Actor, consultation.ByVoice)
	})
}

// CallTicket names a CallConsent.
type CallTicket struct {
	Consent care.ID `json:"consent"`
}

// CallAdmission is what the relay needs to know of a participant.
type CallAdmission struct {
	Case  care.ID       // empty: the consent has not arrived from the station yet
	Site  protocol.Site // where it was given
	Name  string        // of a member of staff
	Video bool
}

// callAdmission checks that the viewer's consent still lets them take part.
func callAdmission(l *care.Look, id care.ID) (none CallAdmission, err error) {
	consent, record, err := care.Read(l, CallConsentKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return none, nil
	}
	if err != nil {
		return none, err
	}
	if consent.By != l.Actor.ID || consent.Role != l.Actor.Role {
		return none, protocol.Refuse("not-yours", "这不是您本人的记录")
	}
	c, err := Load(l, consent.Case)
	if err != nil {
		return none, err
	}
	site := record.Head().Rev.Site
	if err := cmp.Or(mayCall(l, c, l.Actor, consent.Mode), admitsFrom(l, c, site)); err != nil {
		return none, err
	}
	if l.Now().Sub(consent.At) > callValidity {
		return none, protocol.Refuse("call-expired", "通话时间已到，请重新进入").Offer(c.Path())
	}
	staff, err := care.ReadOrNone(l, care.StaffKind, consent.By)
	return CallAdmission{Case: c.ID, Site: site, Name: staff.Name, Video: consent.Mode == consultation.ByVideo}, err
}

// admitsFrom is admits for somebody who may be at another site. That station must hold the case.
func admitsFrom(l *care.Look, c *consultation.Case, site protocol.Site) error {
	if site == l.Site() {
		return admitsActor(l, c, l.Actor)
	}
	f, err := care.FollowOf(l, site, c.Person)
	f = f.WithoutTownship()
	follows := f.Site == site && !f.Ended && (f.Until.IsZero() || f.Until.After(l.Now()))
	switch {
	case err != nil:
		return err
	case !follows && site != c.Site:
		return protocol.Refuse("not-participant", "您没有参加这次问诊")
	case l.Actor.Role == care.Doctor:
		return nil
	}
	return admitsActor(l, c, l.Actor)
}

// callAdmissionView runs every few seconds of a call. It shows no patient data, so only its refusals are audited.
func callAdmissionView() care.View {
	v := careView(AdmitToCall, care.InCounty, participants)
	v.Personal = false
	return care.Show(v, func(l *care.Look, in CallTicket) (CallAdmission, error) { return callAdmission(l, in.Consent) })
}

func callRoomView() care.View {
	v := careView("consult.call-room", care.Everywhere, participants)
	return care.Show(v, func(l *care.Look, in CallTicket) (callPage, error) {
		admission, err := callAdmission(l, in.Consent)
		if err != nil {
			return callPage{}, err
		}
		c, err := viewCase(l, admission.Case)
		return callPage{Case: c, Consent: in.Consent, Video: admission.Video}, err
	})
}

func callPanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	path := "/consult/call/" + string(c.ID)
	if c.State != consultation.Active || callModeOf(c) == consultation.ByText || !l.MayOpen(path) {
		return nil, nil
	}
	return &Panel{Title: modeNames[callModeOf(c)], Links: []Link{{Label: "进入通话", Icon: "phone-call", Path: path}}}, nil
}

// markCalling shows that somebody asked for a call in the last minutes, unless the viewer did too.
func (row *CaseRow) markCalling(l *care.Look) error {
	if row.State != consultation.Active || callModeOf(row.Case) == consultation.ByText || !slices.Contains(participants, l.Actor.Role) {
		return nil
	}
	recent, err := care.All(l, CallConsentKind, CallConsentsByCase.For(row.ID).Since(l.Now().Add(-callWait)))
	own := func(f care.Found[CallConsent]) bool { return f.Value.By == l.Actor.ID }
	if len(recent) > 0 && !slices.ContainsFunc(recent, own) {
		row.Status = screen.Mark{Kind: screen.Warn, Text: "对方刚刚请求了通话"}
	}
	return err
}
