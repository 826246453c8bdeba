package screening

import (
	"regexp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/triage"
)

// Sitting is for how long denied danger signs hold for the same complaint in another service.
const Sitting = 15 * time.Minute

// changingFacts make a complaint a new one although it names the same symptoms. They are facts of triage's tables.
var changingFacts = []string{
	"worse", "crescendo", "sudden", "severe", "partly-understood",
	"says-newborn", "says-infant", "says-child", "says-old", "says-pregnant",
}

// otherPeople matches words for somebody besides the writer. A false match only shows the screen again.
var otherPeople = regexp.MustCompile(`(?i)[爸妈爷奶哥姐弟妹叔伯姑姨舅嫂孙媳婿他她佢]|父亲|母亲|丈夫|妻|爱人|老[公婆伴豆]|公公|婆婆|岳[父母]|` +
	`[儿侄][子女]|女儿|个[仔女]|老[大二三]|[大二]宝|家[里人]|邻居|朋友|同[事学]|另一个|` +
	`\b(husband|wife|mother|father|mum|mom|dad|son|daughter|brother|sister|friend|neighbou?r|he|she)\b`)

// Recall takes over the answers that the actor gave at this site for the same complaint, so that the screen is not
// repeated. In a consultation they hold for a day, since its replies keep naming the complaint. The result may
// change, so the caller assesses c afterwards.
func Recall(d *care.Deed, person care.ID, c *Complaint, about protocol.Ref) error {
	all, err := Recent(d, person)
	if err != nil {
		return err
	}
	named, anotherAppeared := formNamedPatient(d, *c, about), false
	confirmed, plain := carerConfirmedPatient(d, *c, about), withoutKinTerm(d, *c)
	for i := range all {
		s := &all[i].Value
		sameConversation := c.Reply && s.About == about
		if s.By != d.Actor.ID || !sameConversation && !s.inSitting(d) {
			continue
		}
		if s.Urgency == triage.Emergency || !s.Alerted.IsZero() {
			return nil
		}
		anotherAppeared = anotherAppeared || s.Complaint.who().Value == triage.Yes
		repeats := confirmed && s.Complaint.sameWords(*c)          // who these words are about has been answered
		goesOn := (named || repeats) && s.About.Kind != about.Kind // a second request of one kind may be for a second patient
		patientKnown := goesOn && !anotherAppeared
		samePatient := s.About == about || patientKnown || s.samePatient(*c)
		if unfinished := s.Question != ""; unfinished || !samePatient {
			continue
		}
		if s.Complaint.covers(*c) || plain.Text != c.Text && s.Complaint.covers(plain) {
			c.takeAnswers(s.Complaint)
			return nil
		}
	}
	return nil
}

func (s *Screening) inSitting(d *care.Deed) bool {
	return s.By == d.Actor.ID && s.Site == d.Site() && d.Now().Sub(s.At).Abs() < Sitting
}

// isPlainlyOwn reports whether the danger signs can come without the question who is ill: the writer has typed their
// first complaint of a sitting, and it points to nobody else. A woman who may be pregnant has another screen, so she is asked.
func (s *Screening) isPlainlyOwn(d *care.Deed) (bool, error) {
	if s.Complaint.Text == "" || care.ActsForAnother(d.Actor) || !pointsToNobodyElse(d, s.Complaint) {
		return false, nil
	}
	patient, err := patientAt(d, s.Person, d.Now())
	if err != nil {
		return false, err
	}
	all, err := Recent(d, s.Person)
	if err != nil {
		return false, err
	}
	answeredBefore := slices.ContainsFunc(all, func(earlier care.Found[Screening]) bool {
		return earlier.Value.inSitting(d) && len(earlier.Value.Complaint.Answers) > 0
	})
	return !answeredBefore && !mayBeOneOf(triage.Maternal, patient), nil
}

// samePatient reports whether a complaint in another record can be taken for the same patient's. A family shares its
// symptoms and its words for them, so the writer must say who is ill. An age group does not tell two children apart, so
// its answers hold only for a question that names no symptom.
func (s *Screening) samePatient(later Complaint) bool {
	if later.who().Question == "" {
		return false
	}
	if s.Complaint.who().Value != triage.Yes {
		return true
	}
	return triage.Default().Asks(later.Text) && len(triage.Default().Assess(later.Case()).Symptoms) == 0
}

// covers reports whether a later complaint adds nothing to c. Recalled answers cover none, or a sitting would not end.
func (c Complaint) covers(later Complaint) bool {
	sameAnswer := later.who().Question == c.who().Question && later.Unregistered() == c.Unregistered()
	otherPerson := later.who().Question != "" && !sameAnswer
	denied := slices.ContainsFunc(c.Answers, func(r Reply) bool { return r.Question == SignsQuestion && r.Value == triage.No })
	if otherPerson || !denied || c.Text == "" && len(c.Symptoms) == 0 {
		return false
	}
	if later.Worse && !c.Worse || later.AskDose {
		return false
	}
	if c.sameWords(later) {
		return true
	}
	engine := triage.Default()
	before, after := triage.Case{Text: c.Text, Chosen: c.Symptoms}, triage.Case{Text: later.Text, Chosen: later.Symptoms}
	was, is := engine.Assess(before), engine.Assess(after)
	asks := engine.Asks(later.Text) // any other text may tell of a complaint in words that no table has
	if is.Unclear && !asks || is.Confirm || is.WrongDose || is.Urgency.Rank() > max(was.Urgency.Rank(), triage.Routine.Rank()) {
		return false
	}
	if asks && later.who().Question != "" && len(is.Symptoms) == 0 {
		return true
	}
	if !allAmong(otherPeople.FindAllString(later.Text, -1), otherPeople.FindAllString(c.Text, -1)) {
		return false
	}
	changes := slices.DeleteFunc(engine.Facts(after), func(fact string) bool {
		return !slices.Contains(changingFacts, fact) || asks && fact == "partly-understood"
	})
	return allAmong(is.Symptoms, was.Symptoms) && allAmong(is.Tiles, was.Tiles) && allAmong(changes, engine.Facts(before))
}

func allAmong[T comparable](some, all []T) bool {
	return !slices.ContainsFunc(some, func(v T) bool { return !slices.Contains(all, v) })
}

func (c Complaint) sameWords(other Complaint) bool {
	return c.Text == other.Text && slices.Equal(c.Symptoms, other.Symptoms)
}

func (c *Complaint) takeAnswers(earlier Complaint) {
	if c.last(WhoQuestion) < 0 {
		for _, r := range earlier.Answers {
			if r.Step() == WhoQuestion {
				c.Answers = append(c.Answers, r)
			}
		}
	}
	for _, r := range earlier.Answers {
		if r.isTick() || r.Question == triage.NowQuestion { // an old sign still rules out self-care
			c.Answers = append(c.Answers, r)
		}
	}
	c.Answers = append(c.Answers, Reply{Question: recalledSigns, Value: triage.No, Wording: recalledWording})
	for _, r := range earlier.Answers {
		if r.answersNamedQuestion() && c.sameWords(earlier) {
			c.Answers = append(c.Answers, r)
		}
	}
}
