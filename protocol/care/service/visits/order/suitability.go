package order

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/clinical"
)

const (
	askEmergency = "emergency"
	askPregnancy = "pregnancy"
	askFasting   = "fasting"
	askBleeding  = "bleeding"
)

// The ATC groups that those questions ask about.
var (
	antidiabetics  = clinical.DrugSet{"A10"}
	anticoagulants = clinical.DrugSet{"B01AA", "B01AB", "B01AE", "B01AF"}
)

// questions are worded so that only "no" needs no doctor. They are recalled general practice, not clinician-reviewed.
var questions = coded(
	askEmergency, "现在有没有胸痛、喘不上气、大出血，或者突然手脚没力、说话不清？",
	askPregnancy, "有没有怀孕、可能怀孕，或者正准备怀孕？",
	askFasting, "有没有在用胰岛素或降糖药，或者一饿就心慌、头晕？",
	askBleeding, "有没有在吃抗凝药，或者出血不容易止住？",
	"implant", "身体里有没有起搏器或其他金属？",
	"contrast", "有没有对造影剂过敏，或者得过肾病？",
)

var replies = coded("no", "没有||reply", "yes", "有||reply", "unknown", "不清楚")

// screening is what the record says about a person's suitability for an offering.
type screening struct {
	*servicerequest.Offering
	age       int
	sex       string
	pregnant  bool
	medicines []clinical.Substance // taken now
	questions []string
	earlier   []care.Found[servicerequest.ServiceRequest] // of the same test, not cancelled
	forms     []care.Found[Application]                   // of the last week, submitted or not
}

// screenFor reads the record, without the order self.
func screenFor(r protocol.Reader, o *servicerequest.Offering, person, self care.ID) (*screening, error) {
	p, personErr := care.ReadOrNone(r, care.ResidentKind, person)
	pregnancy, pregnancyErr := chart.PregnancyOf(r, person)
	all, err := ordersOf(r, person)
	s := &screening{Offering: o, age: p.Age(r.Now()), sex: p.Sex, pregnant: pregnancy.Status == chart.PregnancyYes}
	var formsErr error
	s.forms, formsErr = care.All(r, ApplicationKind, ApplicationsByPerson.For(person).Since(r.Now().Add(-7*day)))
	s.earlier = slices.DeleteFunc(all, func(f care.Found[servicerequest.ServiceRequest]) bool {
		v := &f.Value
		same := v.Name == o.Name || v.Code == o.Code && (v.Org == o.Org || v.LOINC && o.LOINC)
		return !same || v.ID == self || v.Status == servicerequest.Cancelled || v.Status == servicerequest.Cancelling
	})
	for _, q := range questions {
		ask := q.Code == askEmergency || slices.Contains(o.Questions, q.Code)
		if q.Code == askPregnancy {
			ask = (ask || usesRadiation(&o.Test)) && (s.pregnant || p.MayBePregnant(r.Now()))
		}
		if ask {
			s.questions = append(s.questions, q.Code)
		}
	}
	if err := cmp.Or(personErr, pregnancyErr, formsErr, err); err != nil {
		return s, err
	}
	shown, err := chart.ShownSummary(care.WithoutProtected(r), person, summary.Medicine) // a concern names their class
	for _, m := range shown.Medicines {
		s.medicines = append(s.medicines, m.Substances()...)
		s.medicines = append(s.medicines, clinical.Drugs().Mentioned(m.Name)...) // an outside medicine's name is free text
	}
	return s, err
}

// chartAffirms reports whether the medication list answers a question with yes.
func (s *screening) chartAffirms(question string) bool {
	return question == askFasting && antidiabetics.Contains(s.medicines...) ||
		question == askBleeding && anticoagulants.Contains(s.medicines...)
}

func usesRadiation(t *servicerequest.Test) bool {
	return t.Category == servicerequest.Imaging || mentions(radiation, t.Name) || mentions(radiation, t.Items...)
}

func (s *screening) sexKnown() bool { return s.sex == "1" || s.sex == "2" }

func (s *screening) excluded() bool {
	return s.Sex != "" && s.sexKnown() && s.sex != s.Sex ||
		s.age >= 0 && (s.age < s.MinAge || s.MaxAge > 0 && s.age > s.MaxAge)
}

// admit refuses a second open order, and a resident outside the limits. A doctor's order goes to review instead.
func (s *screening) admit(r protocol.Reader, who care.Actor) error {
	for _, f := range s.earlier {
		if !f.Value.Cancellable() {
			continue
		}
		if gone, err := withdrawn(r, f.Ref.ID); err != nil {
			return err
		} else if !gone {
			return protocol.Refuse("already-ordered", causeAdvice[causeDuplicate]).Offer(requestPath(&f.Value))
		}
	}
	if who.Role == care.Resident && s.excluded() {
		return protocol.Refuse("not-eligible", "按年龄或性别，这个项目不能自己申请，请找村医").Offer(s.Category.Home())
	}
	return nil
}

// concerns lists why a doctor must look first. An unanswered question counts. advised says that the doctor who placed
// the order has given the instruction that the advisable answers call for.
func (s *screening) concerns(a *Application, advised bool) (out []string) {
	open := func(q Answer) bool { return q.Reply == "yes" && !(advised && a.advisable(q)) }
	onChart := func(question string) bool {
		return open(Answer{question, a.reply(question)}) && (s.chartAffirms(question) || !a.asked(question))
	}
	add := func(applies bool, concern string) {
		if applies {
			out = append(out, concern)
		}
	}
	add(slices.ContainsFunc(s.questions, func(q string) bool { return a.reply(q) == "" }), "有适用性问题未作答")
	add(slices.ContainsFunc(a.Answers, func(q Answer) bool { return open(q) && a.asked(q.Question) }), "问卷提示可能不适宜")
	add(slices.ContainsFunc(a.Answers, func(q Answer) bool { return q.Reply == "unknown" }), "问卷有不清楚的回答")
	add(slices.ContainsFunc(s.forms, a.retracts), "一周内对同一问题有过不同回答")
	add(a.reply(askFasting) == "no" && s.chartAffirms(askFasting), "档案里在用降糖药，问卷却答没有")
	add(a.reply(askBleeding) == "no" && s.chartAffirms(askBleeding), "档案里在用抗凝药，问卷却答没有")
	add(onChart(askFasting), "档案里在用降糖药")
	add(onChart(askBleeding), "档案里在用抗凝药")
	add(s.pregnant && slices.Contains(s.questions, askPregnancy), concernPregnant)
	add(s.excluded(), "年龄或性别不在适用范围")
	add(s.age < 0 && s.MinAge+s.MaxAge > 0 || s.Sex != "" && !s.sexKnown(), "年龄或性别不详")
	add(slices.ContainsFunc(s.earlier, func(f care.Found[servicerequest.ServiceRequest]) bool {
		return !f.Value.Collected.IsZero() && a.Start.Sub(f.Value.Collected) < time.Duration(s.Interval)*day
	}), "距上次检查不足规定间隔")
	return out
}

// retracts reports whether a says "no" where another form did not, so that starting again cannot skip the review.
func (a *Application) retracts(other care.Found[Application]) bool {
	return slices.ContainsFunc(other.Value.Answers, func(q Answer) bool {
		return q.Reply != "" && q.Reply != "no" && other.Value.asked(q.Question) && a.reply(q.Question) == "no"
	})
}
