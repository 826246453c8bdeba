package referral

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

func (ports Ports) booking(r protocol.Reader, p *Progress) (Booking, error) {
	if p.Appointment == "" {
		return Booking{}, nil
	}
	return ports.Booking(r, p.Appointment)
}

// needNoBooking keeps a referral from having two appointments.
func (ports Ports) needNoBooking(r protocol.Reader, p *Progress) error {
	b, err := ports.booking(r, p)
	if b.Stands {
		return protocol.Refuse("booked", "这次转诊已有预约，请先改约或取消").Offer("/appointment/mine/" + string(b.ID))
	}
	return err
}

// needNotArrived keeps a referral whose patient has come from being declined or withdrawn.
func (ports Ports) needNotArrived(r protocol.Reader, p *Progress) error {
	b, err := ports.booking(r, p)
	if b.Arrived {
		return protocol.Refuse("arrived", "患者已到医院报到或就诊，这次转诊须以回转小结结束").Offer(p.Path())
	}
	return err
}

func (ports Ports) release(d *care.Deed, p *Progress, reason string) error {
	if p.Appointment == "" {
		return nil
	}
	return ports.Release(d, p.Appointment, reason)
}

// bookSlot gives the referral a new appointment. Without a slot it has none, and one that needs rebooking is cancelled.
func (ports Ports) bookSlot(d *care.Deed, p *Progress, slot care.ID) (err error) {
	if slot != "" {
		p.Appointment, err = ports.Book(d, p.Person, slot, p.Appointment)
		return err
	}
	if err := ports.release(d, p, "不用预约，请马上到医院急诊"); err != nil {
		return err
	}
	p.Appointment = ""
	return nil
}

type bookInput struct {
	ByReferral
	Slot care.ID `json:"slot,omitempty"` // an urgent referral needs none
}

// book accepts a referral and books its visit in one Change. It also replaces a cancelled, missed or displaced one.
func (ports Ports) book() care.Action {
	return care.Do(action("referral.book", "接收转诊", care.InCounty, receivers...), func(d *care.Deed, in bookInput) error {
		p, err := loadFor(d, d.Actor, in.Referral, party.receives, Sent, Accepted)
		if err != nil {
			return err
		}
		if d.Actor.Role != care.Scheduler {
			if err := needConsent(d, d.Actor, p.Person, p.Urgent); err != nil {
				return err
			}
		}
		if err := cmp.Or(ports.needNoBooking(d, p), care.NeedLiving(d, p.Person)); err != nil {
			return err
		}
		if err := ports.bookSlot(d, p, in.Slot); err != nil {
			return err
		}
		b, err := ports.booking(d, p)
		if err != nil {
			return err
		}
		if direct := p.Urgent && in.Slot == ""; !direct && b.Department != p.Department {
			return protocol.Refuse("slot-needed", "请选择接收科室的号源").OnField("slot")
		}
		return cmp.Or(p.become(d, Accepted, cmp.Or(b.Start, d.Now()).Add(summaryPeriod)), p.tellPatient(d),
			p.tellStation(d, "医院已接收转诊，请确认居民知道就诊时间和地点"))
	})
}

func (ports Ports) decline() care.Action {
	return care.Do(action("referral.decline", "退回转诊", care.InCounty, receivers...), func(d *care.Deed, in Explained) error {
		p, err := loadFor(d, d.Actor, in.Referral, party.receives, Sent, Accepted)
		if err == nil {
			err = ports.needNotArrived(d, p)
		}
		if err != nil {
			return err
		}
		if err := p.become(d, Declined, time.Time{}); err != nil {
			return err
		}
		if err := p.addRemark(d, Remark{RemarkInput: RemarkInput{Explained: in}}); err != nil {
			return err
		}
		if err := ports.release(d, p, stateMarks[Declined].Text); err != nil {
			return err
		}
		if err := p.tellPatient(d); err != nil {
			return err
		}
		return p.tellStation(d, "医院未接收转诊，请查看原因并另作安排")
	})
}

// Findings is the input of referral.summarise.
type Findings struct {
	ByReferral
	Day       string `json:"day" form:"day"` // of the visit
	Diagnosis string `json:"diagnosis"`
	Results   string `json:"results"`
	Treatment string `json:"treatment"`
	Allergies string `json:"allergies,omitempty"`
	Plan      string `json:"plan"`
}

// Summary is the hospital's report back: a draft until the referral is Returned. ID: the letter.
type Summary struct {
	Findings
	Person care.ID         `json:"person"`
	By     care.ID         `json:"by"`
	Sender string          `json:"sender"`
	At     time.Time       `json:"at"`
	Lines  []handover.Line `json:"lines,omitempty"` // which Plan also states

	Mentions []handover.Mention `json:"mentions,omitempty"` // in Treatment and Plan

	Rest protocol.Rest `json:",unknown"`
}

var SummaryKind = care.Declare[Summary](KindSummary, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Decider: care.Supervisor})

func (in Findings) fields() []screen.Field {
	return []screen.Field{
		{Name: "day", Label: "实际就诊日期", Value: in.Day, Type: "date"},
		{Name: "diagnosis", Label: "诊断", Value: in.Diagnosis},
		{Name: "results", Label: "主要检查结果", Value: in.Results, Type: "textarea"},
		{Name: "treatment", Label: "治疗经过", Value: in.Treatment, Type: "textarea"},
		{Name: "allergies", Label: labelNewAllergies, Value: in.Allergies, Optional: true},
		{Name: "plan", Label: "后续用药和随访建议", Value: in.Plan, Type: "textarea", Hint: "居民也会看到。药品请填在下面"},
	}
}

// Check implements care.Checked.
func (in Findings) Check() error { return checkFields(in.fields()...) }

func (s Summary) lines() []care.Line {
	return append(linesOf(s.fields()), care.Line{Label: "医生", Value: s.Sender})
}

type summariseInput[Order any] struct {
	Findings
	Recheck chart.RecheckInput `json:"recheck,omitzero"`
	Order   Order              `json:"rx,omitzero"`
}

func summarise[Order any]() care.Action {
	a := action("referral.summarise", "写回转小结", care.InCounty, care.CountyDoctor)
	a.ListsErrors = true
	return care.Do(a, func(d *care.Deed, in summariseInput[Order]) error {
		p, err := loadFor(d, d.Actor, in.Referral, party.receives, Accepted)
		if err != nil {
			return err
		}
		letter, rec, readErr := care.Read(d, LetterKind, p.ID)
		name, err := author(d, d.Actor.ID)
		if err := cmp.Or(readErr, err); err != nil {
			return err
		}
		day, err := time.ParseInLocation(time.DateOnly, in.Day, care.Zone)
		if err != nil || day.After(d.Now()) || !day.AddDate(0, 0, 1).After(letter.At) {
			return protocol.Refuse("day-wrong", "就诊日期须在转诊当天到今天之间").OnField("day")
		}
		typedPlan := in.Plan
		lines, err := handover.Read(d, p.Person, in.Order, &in.Plan)
		if err != nil {
			return err
		}
		if err := in.Recheck.AddTo(&in.Plan, d); err != nil {
			return err
		}
		draft := protocol.Draft{Ref: SummaryKind.Ref(p.ID), Subject: p.Person}
		if care.Locked(&rec) {
			draft.Class = protocol.ClassSensitive
		}
		s := Summary{Findings: in.Findings, Person: p.Person, By: d.Actor.ID, Sender: name, At: d.Now(), Lines: lines}
		s.Mentions = handover.Mentions(lines, in.Treatment, typedPlan)
		_, err = care.Write(d, SummaryKind, draft, &s)
		return err
	})
}

func maySignSummary(r protocol.Reader, who care.Actor, head *protocol.Head) error {
	var s Summary
	_, err := loadFor(r, who, head.Ref.ID, party.receives, Accepted)
	if err := cmp.Or(err, head.Decode(&s)); err != nil {
		return err
	}
	if s.By != who.ID || r.Site() != protocol.County {
		return protocol.Refuse("not-author", "须由书写的医生在书写的站点签名")
	}
	_, err = author(r, who.ID)
	return err
}

func (ports Ports) returnPatient(d *care.Deed, head *protocol.Head) error {
	p, err := load(d, head.Ref.ID)
	if err != nil {
		return err
	}
	var s Summary
	if err := head.Decode(&s); err != nil {
		return err
	}
	reports, err := handover.Reports(d, s.Person, s.Diagnosis, s.Lines)
	if err != nil {
		return err
	}
	reports = append(reports, prose.StatedAllergies(s.Allergies)...)
	if err := report(d, s.Person, head.Ref, summary.ByHospital, reports); err != nil {
		return err
	}
	if p.Appointment != "" && ports.Attended != nil {
		if err := ports.Attended(d, p.Appointment, s.Day); err != nil {
			return err
		}
	}
	if err := chart.RecordRecheck(d, p.Person, head.Ref, s.Plan); err != nil {
		return err
	}
	if err := p.become(d, Returned, time.Time{}); err != nil {
		return err
	}
	if err := p.tellPatient(d); err != nil {
		return err
	}
	return p.tellStation(d, wordsSummary)
}
