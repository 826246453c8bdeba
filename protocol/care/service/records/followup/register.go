package followup

import (
	"cmp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/codec/normal"
)

// EnrolInput is the input of followup.enrol, which also corrects or resumes an enrolment.
type EnrolInput struct {
	care.AboutPerson
	Condition string   `json:"condition"`
	Since     string   `json:"since,omitempty" form:"day"` // empty: unchanged, or today
	Diagnosed string   `json:"diagnosed,omitempty" form:"date"`
	Risks     []string `json:"risks,omitempty"`
}

// Check implements care.Checked.
func (in EnrolInput) Check() error {
	return cmp.Or(checkCodes("condition", in.Condition), checkCodes("risks", in.Risks...))
}

func enrolmentID(person care.ID, condition string) care.ID {
	return person + "." + care.ID(condition)
}

func enrolledPerson(id care.ID) care.ID { return id[:max(strings.LastIndexByte(string(id), '.'), 0)] }

func checkDay(field, day, earliest, latest string) error {
	if parseDay(day).IsZero() || day < earliest || day > latest {
		return protocol.Refuse("bad-date", "日期应在 %s 至 %s 之间", earliest, latest).OnField(field)
	}
	return nil
}

func enrol(d *care.Deed, in EnrolInput) error {
	who, _, err := care.Read(d, care.ResidentKind, in.Person)
	if err := cmp.Or(err, care.NeedLiving(d, in.Person)); err != nil {
		return err
	}
	if age := who.Age(d.Now()); age >= 0 && age < rules.MinAge {
		return protocol.Refuse("too-young", "慢病随访管理的对象是 %d 岁及以上居民，更年轻的患者请记在病历里", rules.MinAge)
	}
	today, born := dayOf(d.Now()), cmp.Or(who.Birth, "1900-01-01")
	if in.Diagnosed != "" {
		date, err := normal.Date(in.Diagnosed)
		if in.Diagnosed = date.String(); err != nil || in.Diagnosed < born || in.Diagnosed > today {
			return checkDay("diagnosed", "", born, today)
		}
	}
	p, err := loadPatient(d, in.Person, today)
	e := cmp.Or(p.enrolment(in.Condition),
		&Enrolment{Person: in.Person, Condition: in.Condition, Since: today, By: d.Actor.ID, At: d.Now()})
	e.Since, e.Diagnosed, e.Risks = cmp.Or(in.Since, e.Since), in.Diagnosed, in.Risks
	if err := cmp.Or(err, checkDay("since", e.Since, born, today)); err != nil {
		return err
	}
	return care.Put(d, EnrolmentKind, enrolmentID(e.Person, e.Condition), e)
}

// EndInput is the input of followup.end. Deaths and moves within the county are recorded by the identity service.
type EndInput struct {
	care.AboutPerson
	Condition string `json:"condition"`
	Reason    string `json:"endReason"` // "moved" ends every register
}

// Check implements care.Checked.
func (in EndInput) Check() error {
	return cmp.Or(checkCodes("condition", in.Condition), checkCodes("endReason", in.Reason))
}

func notEnrolled(person care.ID) error {
	return protocol.Refuse("not-enrolled", "这位居民未纳入慢病管理").Offer(personPath + string(person))
}

func end(d *care.Deed, in EndInput) error {
	found, err := care.All(d, EnrolmentKind, EnrolmentsByPerson.For(in.Person).NewestFirst())
	refusal := notEnrolled(in.Person)
	for _, f := range found {
		if e := &f.Value; err == nil && e.Ended == "" && (e.Condition == in.Condition || in.Reason == "moved") {
			e.Ended, e.EndReason, refusal = dayOf(d.Now()), in.Reason, nil
			_, err = care.Write(d, EnrolmentKind, protocol.Draft{Ref: f.Ref}, e)
		}
	}
	return cmp.Or(err, refusal)
}

// needPatient is loadPatient of somebody who must be alive and on a register.
func needPatient(r protocol.Reader, person care.ID, day string) (*patient, error) {
	beforeEnding, err := offlineform.PrecedesEnding(r, person)
	if err != nil {
		return nil, err
	}
	p, err := loadRegistered(r, person, day, beforeEnding)
	if err == nil && len(p.enrolments) == 0 {
		err = cmp.Or(care.NeedLiving(r, person), notEnrolled(person))
	}
	return p, err
}

// CallInput is the input of followup.contact.
type CallInput struct {
	care.AboutPerson
	Result string `json:"result"`
}

// Check implements care.Checked.
func (in CallInput) Check() error { return checkCodes("result", in.Result) }

func recordCall(d *care.Deed, in CallInput) error {
	if _, err := needPatient(d, in.Person, dayOf(d.Now())); err != nil {
		return err
	}
	return care.Put(d, CallKind, d.NewID(), &Call{Person: in.Person, Result: in.Result, By: d.Actor.ID, At: d.Now()})
}
