package care

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/triage"
)

// The session says who the patient is (Self). WhoQuestion only checks a complaint against it: a complaint about a
// relative is entered again as theirs, and one about somebody who is not registered stays out of the asker's care.

// The choices of WhoQuestion besides a triage.Group.
const (
	choiceOther = "other" // somebody who is not registered; their group is asked next
	// ChoiceRefiled says that the complaint was entered again under its patient. See Screening.Withdraw.
	ChoiceRefiled = "refiled"

	otherAnswer = WhoQuestion + ":" + choiceOther
)

// unregistered reports whether the asker said that the patient is neither they nor a linked relative.
func (c Complaint) unregistered() bool {
	return slices.ContainsFunc(c.Answers, func(r Reply) bool { return r.Question == otherAnswer })
}

// AboutAnother reports whether the patient is somebody else than the person under whom the complaint was stored at a
// time. A group chosen without choiceOther, as in release 0.4, means that person if it fits their chart.
func (c Complaint) AboutAnother(r protocol.Reader, person ID, at time.Time) (bool, error) {
	if c.unregistered() {
		return true, nil
	}
	if c.who().Value != triage.Yes {
		return false, nil
	}
	p, err := patientAt(r, person, at)
	return !mayBeOneOf(c.Case().Group, p), err
}

func patientAt(r protocol.Reader, person ID, at time.Time) (clinical.Patient, error) {
	p, err := ReadOrNone[Person](r, ResidentRef(person))
	return clinical.Patient{Age: clinical.AgeAt(p.Birth, at.In(Zone)), Sex: clinical.ParseSex(p.Sex)}, err
}

// furtherPeople completes otherPeople with children, ages and asking on somebody's behalf. A false match only asks.
var furtherPeople = regexp.MustCompile(`(?i)[孩娃宝婴儿仔崽囡妞爹娘姥婆婶甥嫲岁孕]|细[路佬]|丫头|闺女|小子|学生|外公|阿公|对象|亲[戚人属]|家属|` +
	`老[人头太汉]|[病别有]人|患者|[替帮代给].{0,4}(问|咨询)|[月天周]大|满月|出生|尿布|` +
	`\b(bb|baby|child|kid|boy|girl|toddler|grand\w+|partner|his|her|old)\b`)

// notPeople removes the common words in which 他 is no pronoun.
var notPeople = strings.NewReplacer("他汀", "", "其他", "")

// AssumePatient answers WhoQuestion for a resident who has sent a form that named them as its patient. It leaves the
// question open if the form's text may speak of another person, or if the resident has lately asked about somebody else.
// For a woman of fertile age it stays open as a question about pregnancy.
func (d *Deed) AssumePatient(person ID, c *Complaint, formText string) error {
	text := notPeople.Replace(formText)
	mentionsAnother := otherPeople.MatchString(text) || furtherPeople.MatchString(text)
	if mentionsAnother || d.Actor.ID != person {
		return nil
	}
	patient, err := patientAt(d, person, d.Now())
	if err != nil {
		return err
	}
	recent, err := RecentScreenings(d, person)
	if err != nil {
		return err
	}
	aboutAnother := func(s Found[Screening]) bool { return s.Value.Complaint.who().Value == triage.Yes }
	switch {
	case slices.ContainsFunc(recent, aboutAnother):
	case mayBeOneOf(triage.Maternal, patient):
		c.Own = true
	default:
		c.Answers = append(c.Answers, Reply{Question: WhoQuestion, Value: triage.No, Wording: assumedWording})
	}
	return nil
}

// OtherPatient gives the screening that says that one of a person's records is about somebody else, or "".
func OtherPatient(r protocol.Reader, person ID, about protocol.Ref) (ID, error) {
	all, err := All[Screening](r, protocol.Query{Kind: KindScreening, Index: "person", Match: []string{string(person)}})
	if err != nil {
		return "", err
	}
	at := slices.IndexFunc(all, func(s Found[Screening]) bool { return s.Value.About == about })
	if at < 0 {
		return "", nil
	}
	other, err := all[at].Value.Complaint.AboutAnother(r, person, all[at].Value.At)
	if err != nil || !other {
		return "", err
	}
	return all[at].Ref.ID, nil
}

// OtherPatientRefusal refuses to go on from an enquiry about somebody else as if it were the asker's.
func OtherPatientRefusal() error {
	return protocol.Refuse("patient-unregistered", "这次问的是别人，不能用您的名字办。请带上病人的身份证或户口簿，找村医登记并关联到您").
		Offer("/identity/wards")
}
