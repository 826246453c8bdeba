package screening

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/triage"
)

// The session says who the patient is (Self). WhoQuestion only checks a complaint against it: a complaint about a
// relative is entered again as theirs, and one about somebody who is not registered stays out of the asker's care.

// The choices of WhoQuestion besides a triage.Group.
const (
	ChoiceOther = "other" // somebody who is not registered; their group is asked next
	// ChoiceRefiled says that the complaint was entered again under its patient. See Screening.Withdraw.
	ChoiceRefiled = "refiled"

	otherAnswer = WhoQuestion + ":" + ChoiceOther
)

// Unregistered reports whether the asker said that the patient is neither they nor a linked relative.
func (c Complaint) Unregistered() bool {
	return slices.ContainsFunc(c.Answers, func(r Reply) bool { return r.Question == otherAnswer })
}

// AboutAnother reports whether the patient is somebody else than the person under whom the complaint was stored at a
// time. A group chosen without ChoiceOther means that person if it fits their chart.
func (c Complaint) AboutAnother(r protocol.Reader, person care.ID, at time.Time) (bool, error) {
	if c.Unregistered() {
		return true, nil
	}
	if c.who().Value != triage.Yes {
		return false, nil
	}
	p, err := patientAt(r, person, at)
	return !mayBeOneOf(c.Case().Group, p), err
}

func patientAt(r protocol.Reader, person care.ID, at time.Time) (clinical.Patient, error) {
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	return clinical.Patient{Age: clinical.AgeAt(p.Birth, at.In(care.Zone)), Sex: clinical.ParseSex(p.Sex)}, err
}

// OtherPatient gives the screening that says that one of a person's records is about somebody else, or "".
func OtherPatient(r protocol.Reader, person care.ID, about protocol.Ref) (care.ID, error) {
	all, err := care.All(r, ScreeningKind, ScreeningsByPerson.For(person))
	if err != nil {
		return "", err
	}
	at := slices.IndexFunc(all, func(s care.Found[Screening]) bool { return s.Value.About == about })
	if at < 0 {
		return "", nil
	}
	other, err := all[at].Value.Complaint.AboutAnother(r, person, all[at].Value.At)
	if err != nil || !other {
		return "", err
	}
	return all[at].Ref.ID, nil
}

// AboutOthers is OtherPatient for a list: it gives all of a person's records that are about somebody else.
func AboutOthers(r protocol.Reader, person care.ID) (map[protocol.Ref]bool, error) {
	all, err := care.All(r, ScreeningKind, ScreeningsByPerson.For(person))
	if err != nil {
		return nil, err
	}
	out := map[protocol.Ref]bool{}
	for i := range all {
		s := &all[i].Value
		if _, decided := out[s.About]; decided {
			continue
		}
		if out[s.About], err = s.Complaint.AboutAnother(r, person, s.At); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// OtherPatientRefusal refuses to go on from an enquiry about somebody else as if it were the asker's.
func OtherPatientRefusal() error {
	return protocol.Refuse("patient-unregistered", "这次问的是别人，不能用您的名字办。请带上病人的身份证或户口簿，找村医登记并关联到您").
		Offer("/identity/wards")
}

// formNamedPatient reports whether the resident has confirmed the patient in a form, and the text points to nobody else.
func formNamedPatient(d *care.Deed, c Complaint, about protocol.Ref) bool {
	enquiry, _ := (&Screening{About: about}).Enquiry(d.Roster())
	return !enquiry.Unconfirmed && pointsToNobodyElse(d, c)
}

// pointsToNobodyElse reports whether who is ill is still open, and the text fits the session's patient.
func pointsToNobodyElse(d *care.Deed, c Complaint) bool {
	if c.last(WhoQuestion) >= 0 {
		return false
	}
	c = withoutKinTerm(d, c)
	if care.ActsForAnother(d.Actor) && firstPerson.MatchString(c.Text) { // a carer may be writing about themselves
		return false
	}
	if otherPeople.MatchString(c.Text) || statedAge.MatchString(c.Text) {
		return false
	}
	return !slices.ContainsFunc(triage.Default().Facts(c.Case()), namesGroup)
}

// The words that can only mean one person. They capture what follows, since 我爸的朋友 is somebody else.
var (
	myFather = regexp.MustCompile(`[我俺]的?(?:老?爸爸?|父亲|爹)([^的]|$)`)
	myMother = regexp.MustCompile(`[我俺]的?(?:老?妈妈?|母亲|娘)([^的家]|$)`)
	mySpouse = regexp.MustCompile(`[我俺]的?(?:老伴儿?|老公|老婆|爱人|丈夫|妻子)([^的]|$)`)
)

// withoutKinTerm takes out the words that, by the recorded relation, are a carer's name for the session's patient.
// After a failed read it takes out nothing, so the carer is asked who is ill.
func withoutKinTerm(d *care.Deed, c Complaint) Complaint {
	const spouse, son, daughter = "10", "20", "30" // GB/T 4761
	if !care.ActsForAnother(d.Actor) {
		return c
	}
	relation, err := care.ReadOrNone(d, care.RelationKind, care.RelationRef(d.Actor.ID, d.Actor.For).ID)
	if err != nil {
		return c
	}
	patient, err := patientAt(d, d.Actor.For, d.Now())
	if err != nil {
		return c
	}
	isParent := relation.Relation == son || relation.Relation == daughter
	switch {
	case relation.Relation == spouse:
		c.Text = mySpouse.ReplaceAllString(c.Text, "$1")
	case isParent && patient.Sex == clinical.Male:
		c.Text = myFather.ReplaceAllString(c.Text, "$1")
	case isParent && patient.Sex == clinical.Female:
		c.Text = myMother.ReplaceAllString(c.Text, "$1")
	}
	return c
}

// carerConfirmedPatient reports whether a carer has confirmed the patient in a form, and was not asked who is ill.
func carerConfirmedPatient(d *care.Deed, c Complaint, about protocol.Ref) bool {
	enquiry, declared := (&Screening{About: about}).Enquiry(d.Roster())
	return declared && !enquiry.Unconfirmed && care.ActsForAnother(d.Actor) && c.last(WhoQuestion) < 0
}

// mentionsRelative reports whether the text begins with a relative or speaks of a child.
func (c Complaint) mentionsRelative() bool {
	return prose.AboutRelative(c.Text) || slices.Contains(triage.Default().Facts(c.Case()), "says-child")
}

func namesGroup(fact string) bool { return strings.HasPrefix(fact, "says-") }

// statedAge matches an age, which a resident seldom gives for themselves in a form that already names them.
var statedAge = regexp.MustCompile(`(?i)岁|[月天]大|\b(year|month|week)s?[ -]old`)

// firstPerson also matches 我妈. A false match only asks who is ill.
var firstPerson = regexp.MustCompile(`(?i)[我俺]|自己|本人|\b(i|me|my|myself)\b`)
