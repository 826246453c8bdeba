package consult

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// A relative whom the patient has entrusted opens cases for them, and takes part in those cases only. What the patient
// tells a doctor in a case of their own stays between the two: photos, voice and hints cannot be screened.

// entrustable opens all that residents can do in the service to a delegate with the errand.
func entrustable(s *care.Service) {
	for i := range s.Actions {
		if a := &s.Actions[i]; slices.Contains(a.Roles, care.Resident) {
			a.Errand = care.ErrandConsult
		}
	}
	for i := range s.Views {
		if v := &s.Views[i]; slices.Contains(v.Roles, care.Resident) {
			v.Errand = care.ErrandConsult
		}
	}
}

func delegation() care.Service {
	return care.Service{
		Actions:   []care.Action{presenceAction(), announceAction()},
		Reactions: []care.Reaction{{Name: "consult-announce", Place: care.InCounty, Unread: true, Do: followDelegatedCases}},
	}
}

// privateFile reports whether an entry has a photo or voice message that who must not get as a delegate. Files cannot be
// screened, so a delegate gets only their own.
func (e *Entry) privateFile(r protocol.Reader, who care.Actor) (bool, error) {
	if e.Media == "" {
		return false, nil
	}
	delegate, err := care.IsDelegate(r, who)
	if err != nil {
		return false, err
	}
	if !delegate {
		return false, nil
	}
	own, err := care.SamePerson(r, e.By, who.ID)
	return !own, err
}

// needsWrittenReply reports whether who is a county doctor whose voice message would not reach the delegate who asked.
func needsWrittenReply(r protocol.Reader, c *consultation.Case, who care.Actor) (bool, error) {
	if who.Role != care.CountyDoctor {
		return false, nil
	}
	return isDelegated(r, c)
}

func mayPostVoice(d *care.Deed, c *consultation.Case, voice care.Blob) error {
	if voice.Ref == "" {
		return nil
	}
	written, err := needsWrittenReply(d, c, d.Actor)
	if err != nil {
		return err
	}
	if written {
		return protocol.Refuse("reply-in-writing", "代办的家属听不到录音，请用文字回复").OnField("text")
	}
	return nil
}

func withoutPrivate(r protocol.Reader, cases []*consultation.Case) (out []*consultation.Case, err error) {
	var who care.Actor
	switch r := r.(type) {
	case *care.Look:
		who = r.Actor
	case *care.Deed:
		who = r.Actor
	}
	for _, c := range cases {
		private, err := c.PrivateFrom(r, who)
		if err != nil {
			return nil, err
		}
		if !private {
			out = append(out, c)
		}
	}
	return out, nil
}

// needNamedDelegate requires a delegate to be registered under an identity document.
func needNamedDelegate(d *care.Deed) error {
	if delegate, err := care.IsDelegate(d, d.Actor); !delegate || err != nil {
		return err
	}
	p, err := care.ReadOrNone(d, care.ResidentKind, d.Actor.ID)
	if err == nil && p.Document.Number == "" {
		return protocol.Refuse("not-identified", "代办人要先实名登记证件，请找村医办理")
	}
	return err
}

// Whether the patient must be present is read from the timeline, so that every station shows it.
const (
	labelPresenceAsked = "医生要求本人在场"
	labelPresenceSeen  = "医生已确认本人在场"
)

// presence is whether the patient takes part in a case that somebody else opened.
type presence int

const (
	presenceNotAsked  presence = iota
	presenceAwaited            // the doctor asked for them
	presenceConfirmed          // they have since written or joined a call under their own sign-in, or the doctor has seen them
)

func presenceOf(r protocol.Reader, c *consultation.Case) (presence, error) {
	if c.By == c.Person {
		return presenceConfirmed, nil
	}
	entries, err := entriesOf(r, c)
	if err != nil {
		return presenceNotAsked, err
	}
	names, err := care.Names(r, c.Person)
	for _, f := range slices.Backward(entries) {
		switch e := &f.Value; {
		case e.Event && e.Label == labelPresenceAsked:
			return presenceAwaited, err
		case e.Event && e.Label == labelPresenceSeen, e.Role == care.Resident && slices.Contains(names, e.By):
			return presenceConfirmed, err
		}
	}
	return presenceNotAsked, err
}

func awaitsPatient(r protocol.Reader, c *consultation.Case) (bool, error) {
	p, err := presenceOf(r, c)
	return p == presenceAwaited, err
}

// speaksPastPatient reports whether a county doctor's words would reach only the delegate of a patient who has
// specially protected records. Hints and speech cannot be screened.
func speaksPastPatient(r protocol.Reader, c *consultation.Case, who care.Actor) (bool, error) {
	delegated, err := needsWrittenReply(r, c, who)
	if !delegated || err != nil {
		return false, err
	}
	p, err := presenceOf(r, c)
	if p == presenceConfirmed || err != nil {
		return false, err
	}
	return hasProtectedRecords(r, c.Person)
}

// needPatientToSpeak guards a doctor's message, call or advice.
func needPatientToSpeak(d *care.Deed, c *consultation.Case) error {
	past, err := speaksPastPatient(d, c, d.Actor)
	if err != nil {
		return err
	}
	if past {
		return protocol.Refuse("patient-needed", "患者有特别保护的资料。本人在场以后，才能发消息、通话或写意见").Offer(c.Path())
	}
	return nil
}

// needPresence keeps the doctor from writing the note, and so from prescribing, and from completing the case.
func needPresence(d *care.Deed, c *consultation.Case) error {
	awaits, err := awaitsPatient(d, c)
	if err != nil {
		return err
	}
	if awaits {
		return protocol.Refuse("patient-absent", "已要求患者本人在场，尚未确认。请先确认本人在场，或终止并转线下").Offer(c.Path())
	}
	return needPatientToSpeak(d, c)
}

type presenceInput struct {
	Case care.ID `json:"case"`
	Seen bool    `json:"seen,omitzero"` // the doctor has verified it, as in a call; otherwise they ask for it
}

func presenceAction() care.Action {
	a := careAction("consult.presence", "要求或确认本人在场", care.InCounty, countyDoctor)
	return care.Do(a, func(d *care.Deed, in presenceInput) error {
		c, err := doctorsCase(d, d.Actor, in.Case, consultation.Active)
		if err != nil {
			return err
		}
		if c.By == c.Person || rulesOf(c).StaffOnly {
			return protocol.Refuse("not-delegated", "这次问诊不是家人代办的").Offer(c.Path())
		}
		if awaits, err := awaitsPatient(d, c); awaits != in.Seen || err != nil {
			return err // a second press, or the patient answered meanwhile
		}
		if in.Seen {
			return postEntry(d, c, Entry{Event: true, Label: labelPresenceSeen})
		}
		if err := postEntry(d, c, Entry{Event: true, Label: labelPresenceAsked}); err != nil {
			return err
		}
		if err := notifyOfCase(d, c, "presence-"+d.Now().In(care.Zone).Format("021504"), "医生请您本人参加问诊，请在自助机或手机上查看。"); err != nil {
			return err
		}
		if !c.Answered.IsZero() {
			return nil
		}
		c.Due = deadlineOf(c, d.Now()) // asking is no answer, but the patient needs time to come
		return saveCase(d, c)
	})
}

// markAwaited shows that the doctor waits for the patient.
func (row *CaseRow) markAwaited(l *care.Look) error {
	if row.State != consultation.Active || rulesOf(row.Case).StaffOnly {
		return nil
	}
	awaits, err := awaitsPatient(l, row.Case)
	if isRefusal(err) { // a worklist keeps the case of somebody who withdrew consent
		return nil
	}
	if awaits {
		row.Status = screen.Mark{Kind: screen.Warn, Text: labelPresenceAsked}
	}
	return err
}

type announceInput struct {
	Case   care.ID `json:"case"`
	Notice care.ID `json:"notice,omitempty"` // of the emergency, which the patient got; empty: the case is new
}

// isDelegated reports whether a relative opened the case who may still run errands for the patient. A guardian counts
// only in an emergency.
func isDelegated(r protocol.Reader, c *consultation.Case) (bool, error) {
	if c.By == c.Person || rulesOf(c).StaffOnly {
		return false, nil
	}
	if err := care.MayActFor(r, c.By, c.Person, care.ErrandConsult); err != nil {
		if isRefusal(err) {
			err = nil
		}
		return false, err
	}
	if c.Cause == causeEmergency {
		return true, nil
	}
	return care.IsDelegate(r, care.Actor{ID: c.By, Role: care.Resident, For: c.Person})
}

// followDelegatedCases tells the patient of each case that a delegate opens, and alerts the relative who opened one
// that ends in an emergency. The county does, since a station need not hold the relative's record.
func followDelegatedCases(r protocol.Reader, change protocol.Change) ([]care.Request, error) {
	for _, w := range change.Writes {
		var in announceInput
		switch {
		case len(w.Parents) > 0 || change.Action == "consult.announce":
		case w.Ref.Kind == consultation.KindCase && change.Actor.For != "":
			in.Case = w.Ref.ID
		case w.Ref.Kind == care.KindNotice:
			n, err := care.ReadOrNone(r, care.NoticeKind, w.Ref.ID)
			if err != nil {
				return nil, err
			}
			if n.About.Kind == consultation.KindCase && n.Reason == "closed" {
				in = announceInput{n.About.ID, w.Ref.ID}
			}
		}
		if in.Case == "" {
			continue
		}
		c, err := care.ReadOrNone(r, consultation.CaseKind, in.Case)
		if err != nil {
			return nil, err
		}
		delegated, err := isDelegated(r, &c)
		if err != nil {
			return nil, err
		}
		if delegated && (in.Notice == "" || c.Cause == causeEmergency) {
			raw, err := protocol.Encode(in)
			if err != nil {
				return nil, err
			}
			return []care.Request{{Actor: care.Machine("consult"), Name: "consult.announce", Input: raw}}, nil // one a Change
		}
	}
	return nil, nil
}

func announceAction() care.Action {
	return care.Do(careAction("consult.announce", "通知本人和代办人", care.InCounty, system), func(d *care.Deed, in announceInput) error {
		c, err := Load(d, in.Case)
		if err != nil {
			return err
		}
		if in.Notice != "" {
			return alertRelative(d, c, in.Notice)
		}
		return care.Notify(d, care.Notice{
			Person: c.Person,
			About:  consultation.CaseKind.Ref(c.ID),
			Reason: "by-relative",
			Text:   "有家人替您发起了问诊或续药。不是您本人的意思，请到村卫生站或自助机取消代办。",
			Path:   c.Path(),
			Errand: care.ErrandWhole, // it is no news to the delegate
		})
	})
}

// alertRelative goes out like an alarm: ahead of other messages, and also to somebody who wants no routine SMS.
func alertRelative(d *care.Deed, c *consultation.Case, notice care.ID) error {
	relative, err := care.PersonOf(d, c.By)
	if err != nil {
		return err
	}
	return care.NotifyNumber(d, care.Notice{
		Person: c.By,
		Phone:  relative.Phone,
		About:  care.NoticeKind.Ref(notice),
		Reason: "relative",
		Text:   "医生请您的家人马上去医院，请立即联系本人，必要时打 120。",
		Path:   "/",
		Stale:  c.Closed.Add(alarmPeriod),
	})
}
