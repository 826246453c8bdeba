package referral

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// RemarkInput is the input of referral.remark.
type RemarkInput struct {
	Explained
	Withdraw bool `json:"withdraw,omitzero"` // asks the county to withdraw the referral
}

// Remark is a follow-up note, or the reason for declining or withdrawing. It is never changed.
type Remark struct {
	RemarkInput
	By   care.ID       `json:"by"`
	At   time.Time     `json:"at"`
	Note care.ID       `json:"note,omitempty"` // the visit that adopted the summary
	Rest protocol.Rest `json:",unknown"`
}

var (
	RemarkKind = care.Declare[Remark](KindRemark, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	RemarksByReferral = RemarkKind.Index(protocol.Index{Name: "referral", Fields: []string{"referral"}, Time: "at"})
)

const maxRemarks = 100

func (p *Progress) remarks() protocol.Query {
	return RemarksByReferral.For(p.ID)
}

func (p *Progress) addRemark(d *care.Deed, r Remark) error {
	r.By, r.At = d.Actor.ID, d.Now()
	draft := protocol.Draft{Ref: RemarkKind.Ref(d.NewID()), Subject: p.Person}
	_, err := care.Write(d, RemarkKind, draft, &r)
	return err
}

func (ports Ports) remark() care.Action {
	a := action("referral.remark", "记录转诊随访", care.Everywhere, care.Clinicians...)
	return care.Do(a, func(d *care.Deed, in RemarkInput) error {
		p, err := loadFor(d, d.Actor, in.Referral, party.refers, Sent, Accepted, Returned, Declined, Withdrawn)
		if err == nil && in.Withdraw {
			err = ports.mayWithdraw(d, p)
		}
		if err != nil {
			return err
		}
		n, err := care.Tally(d, p.remarks())
		if n >= maxRemarks {
			return protocol.Refuse("too-many-remarks", "一张转诊单最多 100 条记录，请改写在病历里")
		}
		if err := cmp.Or(err, p.addRemark(d, Remark{RemarkInput: in})); err != nil {
			return err
		}
		if err := p.closeFollowedUp(d); err != nil {
			return err
		}
		if !in.Withdraw {
			return nil
		}
		return p.followUpAlarms(d)
	})
}

// closeFollowedUp leaves the task of a 回转小结 open while one of its medicines awaits a decision.
func (p *Progress) closeFollowedUp(d *care.Deed) error {
	tasks, err := care.All(d, care.TaskKind, care.TasksByAbout.For(p.ID))
	if err != nil {
		return err
	}
	undecided, err := p.undecided(d)
	if err != nil {
		return err
	}
	for _, f := range tasks {
		own := f.Value.About == ProgressKind.Ref(p.ID) && f.Value.Reason == "referral" && f.Value.For == d.Actor.Role
		if !own || undecided && f.Value.Words == wordsSummary {
			continue
		}
		if err := care.DecideTask(d, f.Ref.ID, "followed-up"); err != nil {
			return err
		}
	}
	return nil
}

func (ports Ports) mayWithdraw(r protocol.Reader, p *Progress) error {
	if err := p.needState(Sent, Accepted); err != nil {
		return err
	}
	return ports.needNotArrived(r, p)
}

func systemRequest(name protocol.ActionName, id care.ID) (care.Request, error) {
	raw, err := protocol.Encode(ByReferral{id})
	return care.Request{Actor: care.Machine("referral"), Name: name, Input: raw}, err
}

func followRemarks(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	if len(c.Writes) == 0 || c.Writes[0].Ref.Kind != KindRemark {
		return nil, nil
	}
	remark, err := care.ReadOrNone(r, RemarkKind, c.Writes[0].Ref.ID)
	if !remark.Withdraw {
		return nil, err
	}
	q, err := systemRequest("referral.withdraw", remark.Referral)
	return []care.Request{q}, err
}

// applyWithdrawal tells the station if the patient came to the hospital while the withdrawal was on its way.
func (ports Ports) applyWithdrawal() care.Action {
	return care.Do(action("referral.withdraw", "撤回转诊", care.InCounty, care.System), ports.withdraw)
}

func (ports Ports) withdraw(d *care.Deed, in ByReferral) error {
	p, err := load(d, in.Referral)
	if err != nil || !p.open() {
		return err
	}
	b, err := ports.booking(d, p)
	switch {
	case err != nil:
		return err
	case b.Arrived:
		return p.tellStation(d, "转诊未能撤回：患者已到医院报到或就诊")
	}
	if err := p.become(d, Withdrawn, time.Time{}); err != nil {
		return err
	}
	if err := ports.release(d, p, stateMarks[Withdrawn].Text); err != nil {
		return err
	}
	return p.tellPatient(d)
}

func overdue(r protocol.Reader) (out []care.Request, err error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	for rec, err := range care.Every(r, ReferralsByDue.Before(r.Now()).Unopened()) {
		if err != nil {
			return nil, err
		}
		q, err := systemRequest("referral.remind", rec.Ref.ID)
		if err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, nil
}

func remind() care.Action {
	return care.Do(action("referral.remind", "转诊逾期提醒", care.InCounty, care.System), func(d *care.Deed, in ByReferral) error {
		p, err := load(d, in.Referral)
		if err != nil || p.Due.IsZero() || d.Now().Before(p.Due) {
			return err
		}
		words := wordsUnanswered
		if p.Due = (time.Time{}); p.State == Accepted {
			words = "尚未收到回转小结，请确认居民是否已就诊"
		}
		return cmp.Or(p.save(d), p.tellStation(d, words))
	})
}
