package consult

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// Schedule is the consultation centre's arrangement. The lead expert is Case.Doctor. ID: the case.
type Schedule struct {
	Start   time.Time     `json:"start"`
	Experts []care.ID     `json:"experts,omitempty"` // also invited; each becomes a member by consult.attend
	Version int           `json:"version"`
	Rest    protocol.Rest `json:",unknown"`
}

var ScheduleKind = care.Declare[Schedule](KindSchedule, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Decider: care.Supervisor})

const (
	maxExperts    = 4 // besides the lead
	scheduleSlack = 15 * time.Minute
)

// centreCase loads a teleconsultation for staff of the invited hospital.
func centreCase(r protocol.Reader, who care.Actor, id care.ID) (c *consultation.Case, s Schedule, err error) {
	if c, err = Load(r, id); err != nil {
		return nil, s, err
	}
	employer, err := care.WorkplaceOf(r, who.ID)
	if err := cmp.Or(err, c.NeedType(consultation.Teleconsult)); err != nil {
		return nil, s, err
	}
	if employer != c.Organisation {
		return nil, s, protocol.Refuse("other-hospital", "这次会诊邀请的是另一家医院")
	}
	s, err = care.ReadOrNone(r, ScheduleKind, c.ID)
	return c, s, cmp.Or(err, c.NeedState(consultation.Queued, consultation.Active))
}

type scheduleInput struct {
	Case    care.ID           `json:"case"`
	Doctor  care.ID           `json:"doctor"`
	Experts []care.ID         `json:"experts,omitempty"`
	Start   time.Time         `json:"start"`
	Mode    consultation.Mode `json:"mode,omitempty"`
	Text    string            `json:"text,omitempty"` // why an arrangement changes
}

// check returns the experts' names.
func (in *scheduleInput) check(r protocol.Reader, c *consultation.Case, before *Schedule) (names []string, err error) {
	unchanged := before.Version > 0 && in.Start.Equal(before.Start)
	switch wait := in.Start.Sub(r.Now()); {
	case !unchanged && (wait < -scheduleSlack || wait > scheduleHorizon):
		return nil, protocol.Refuse("time-wrong", "会诊时间须在今后 7 天内").OnField("start")
	case modeNames[in.Mode] == "":
		return nil, protocol.Refuse("mode-unknown", "请选择问诊方式").OnField("mode")
	case len(in.Experts) > maxExperts:
		return nil, protocol.Refuse("too-many-experts", "最多再邀请 4 位专家").OnField("experts")
	}
	for _, id := range append([]care.ID{in.Doctor}, in.Experts...) {
		p, err := eligibleDoctor(r, id)
		if err != nil {
			return nil, err
		}
		if p.Organisation != c.Organisation { // the consent names one hospital
			return nil, protocol.Refuse("other-hospital", "这次会诊邀请的是另一家医院").OnField("doctor")
		}
		names = append(names, p.Name)
	}
	if before.Version > 0 {
		return names, needText("text", in.Text)
	}
	return names, limitText("text", in.Text)
}

func scheduleAction() care.Action {
	return care.Do(careAction("consult.schedule", "安排会诊", care.InCounty, centreStaff), func(d *care.Deed, in scheduleInput) error {
		c, s, err := centreCase(d, d.Actor, in.Case)
		if err != nil {
			return err
		}
		sorting.Sort(in.Experts)
		in.Experts = slices.DeleteFunc(slices.Compact(in.Experts), func(id care.ID) bool { return id == in.Doctor })
		in.Mode = cmp.Or(in.Mode, c.Mode)
		names, err := in.check(d, c, &s)
		if err == nil && in.Doctor != c.Doctor {
			err = assignDoctor(d, c, in.Doctor)
		}
		if err := cmp.Or(err, needCaseAgreement(d, c), care.NeedLiving(d, c.Person),
			care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth)); err != nil {
			return err
		}
		c.Members = slices.DeleteFunc(c.Members, func(id care.ID) bool { return id != c.By && !slices.Contains(in.Experts, id) })
		if c.Mode = in.Mode; c.Answered.IsZero() {
			c.Due = deadlineOf(c, d.Now())
		}
		if err := recordEvent(d, c, "会诊中心已安排", screen.Stamp(in.Start)+" "+strings.Join(names, " ")+"\n"+in.Text); err != nil {
			return err
		}
		s.Start, s.Experts, s.Version = in.Start, in.Experts, s.Version+1
		_, err = care.Write(d, ScheduleKind, protocol.Draft{Ref: c.PartRef(KindSchedule), Subject: c.Person}, &s)
		return cmp.Or(err, tellStation(d, c, c.ScheduleTask(s.Version), c.Path(), "会诊已安排，请查看时间并通知居民"))
	})
}

func rejectAction() care.Action {
	return care.Do(careAction("consult.reject", "退回会诊申请", care.InCounty, centreStaff), func(d *care.Deed, in Explained) error {
		c, _, err := centreCase(d, d.Actor, in.Case)
		if err == nil {
			err = c.NeedState(consultation.Queued)
		}
		if err != nil {
			return err
		}
		return finishCase(d, c, consultation.Declined, in.Text)
	})
}

func invitedCase(r protocol.Reader, who care.Actor, id care.ID) (*consultation.Case, Schedule, error) {
	c, s, err := centreCase(r, who, id)
	if err == nil && !slices.Contains(s.Experts, who.ID) {
		err = protocol.Refuse("not-participant", "您没有参加这次问诊")
	}
	return c, s, err
}

func attendAction() care.Action {
	a := careAction("consult.attend", "参加会诊", care.InCounty, countyDoctor)
	a.Assured = care.Anew
	return care.Do(a, func(d *care.Deed, in ByCase) error {
		c, _, err := invitedCase(d, d.Actor, in.Case)
		if err != nil || c.Includes(d.Actor.ID) {
			return err
		}
		if _, err := eligibleDoctor(d, d.Actor.ID); err != nil {
			return err
		}
		c.Members = append(c.Members, d.Actor.ID)
		return recordEvent(d, c, "专家已实名认证并参加会诊", "")
	})
}
