package consult

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// referPeriod is how long a doctor who ended a case without accepting it can still write its referral.
const referPeriod = 24 * time.Hour

func mayStillRefer(r protocol.Reader, who care.Actor, person care.ID) (bool, error) {
	cases, err := casesOf(r, person)
	return slices.ContainsFunc(cases, func(c *consultation.Case) bool {
		return c.Outcome == consultation.Referred && c.Doctor == who.ID && r.Now().Sub(c.Closed) < referPeriod
	}), err
}

func mayRefer(r protocol.Reader, c *consultation.Case, who care.Actor) error {
	switch err := admitsActor(r, c, who); {
	case err != nil:
		return err
	case c.State != consultation.Closed:
		return protocol.Refuse("case-open", "请先结束问诊或会诊，再开转诊单").Offer(c.Path())
	case c.Type == consultation.Teleconsult:
		return needInviter(r, c, who)
	}
	return nil
}

// ReferralDraft is what a case already says for a referral letter.
type ReferralDraft struct {
	Person                                care.ID
	Diagnosis, Illness, Treatment, Reason string
	Urgent                                bool
}

// DraftReferral refuses a doctor who may not refer from a case. The caller checks the patient's consent.
func DraftReferral(r protocol.Reader, who care.Actor, id care.ID) (out ReferralDraft, err error) {
	c, err := Load(r, id)
	if err == nil {
		err = mayRefer(r, c, who)
	}
	if err != nil {
		return out, err
	}
	v, readErr := care.ReadOrNone(r, InvitationKind, c.ID)
	out = ReferralDraft{
		Person: c.Person, Diagnosis: v.Diagnosis, Illness: v.Illness, Treatment: v.Treatment,
		Urgent: c.Urgent || c.Outcome == consultation.RedFlag || c.Cause == causeEmergency,
	}
	if c.Type == consultation.Teleconsult && !c.Signed.IsZero() {
		o, _, err := care.Read(r, OpinionKind, c.ID)
		out.Diagnosis, out.Reason = o.Diagnosis, o.Plan
		return out, cmp.Or(readErr, err)
	}
	entries, err := entriesOf(r, c)
	for _, e := range entries {
		switch {
		case care.NeedOpening(r, who, e.Head()) != nil:
		case e.Value.Label == labelComplaint, out.Urgent && e.Value.Role == care.Resident && e.Value.Label == "":
			out.Illness = strings.TrimSpace(out.Illness + "\n" + e.Value.Text)
		case e.Value.Label == outcomes[consultation.Referred].label:
			out.Reason = e.Value.Text
		}
	}
	return out, cmp.Or(readErr, err)
}

const labelReferred = "已开转诊单"

// LinkReferral adds a signed referral's page to the case's timeline.
func LinkReferral(d *care.Deed, id care.ID, path string) error {
	c, err := Load(d, id)
	if err != nil {
		return err
	}
	return followedUp(d, c, Entry{Label: labelReferred, Path: path})
}

// referPanel offers a referral on a closed case. A signed opinion has its own button.
func referPanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	if !l.MayOpen(c.ReferPath()) || mayRefer(l, c, l.Actor) != nil || c.Type == consultation.Teleconsult && c.Outcome == consultation.Completed {
		return nil, nil
	}
	return &Panel{
		Title: "转诊", Hint: "签名后发给接收医院，由对方预约并通知居民。", Links: []Link{{"开转诊单", "hospital", c.ReferPath()}},
	}, nil
}
