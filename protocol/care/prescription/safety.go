package prescription

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// findings are all alerts and gaps of a prescription, the gravest first.
func (k *desk) findings(r protocol.Reader, c *Case) ([]care.Finding, error) {
	others, err := c.pending(care.Unmasked(r))
	if err != nil {
		return nil, err
	}
	return k.check(care.Unmasked(r), c, others)
}

// ownFindings leaves out prescriptions that were signed later with a reason. Those answer for their interactions
// with this one, whose doctor could not have known of them.
func (k *desk) ownFindings(r protocol.Reader, c *Case) ([]care.Finding, error) {
	others, err := c.pending(care.Unmasked(r))
	if err != nil {
		return nil, err
	}
	others = slices.DeleteFunc(others, func(o Case) bool {
		return c.awaitsHandout() && o.Why != "" && !o.Review.Signed.Before(c.Review.Signed)
	})
	return k.check(care.Unmasked(r), c, others)
}

func (c *Case) awaitsHandout() bool { return c.State == Second || c.State == Sent || c.State == Good }

// pending lists the person's other signed, unexpired prescriptions that have not been handed out.
func (c *Case) pending(r protocol.Reader) (out []Case, err error) {
	found, err := care.Collect[Prescription](r, protocol.Query{
		Kind: Kind, Index: "person", Match: []string{string(c.Person)}, From: r.Now().AddDate(0, 0, -mostValid),
	})
	for i := 0; i < len(found) && err == nil; i++ {
		other := Case{Prescription: found[i].Value, ID: found[i].Ref.ID, Rec: found[i].Record}
		if err = other.gather(r); other.ID != c.ID && other.awaitsHandout() {
			out = append(out, other)
		}
	}
	return out, err
}

func (k *desk) check(r protocol.Reader, c *Case, others []Case) ([]care.Finding, error) {
	course, err := k.course(r, c)
	if err != nil {
		return nil, err
	}
	allergies, err := care.UnmaskedAllergies(r, k.roster, c.Person)
	if err != nil {
		return nil, err
	}
	for _, a := range allergies {
		if !a.None {
			course.Allergies = append(course.Allergies, a.Words)
			course.Allergens = append(course.Allergens, strings.Fields(a.Codes)...)
		}
	}
	protected, err := protectedMedicines(r, c.Person) // checked, but not named
	if err != nil {
		return nil, err
	}
	for i := range others {
		locked, err := care.LockedRef(r, others[i].Rec.Ref)
		if err != nil {
			return nil, err
		}
		for _, l := range others[i].Lines {
			course.Taking = append(course.Taking, l.Medicine)
			if locked {
				protected = append(protected, l.Medicine)
			}
		}
	}
	found, err := k.judge(r, course)
	for i := range found {
		if f := &found[i]; slices.ContainsFunc(f.With, func(id care.ID) bool { return slices.Contains(protected, id) }) {
			f.With, f.Args, f.Words = nil, nil, "与受特别保护的处方上的药可能有冲突，请打开那张处方核对"
		}
	}
	for i := range c.Lines {
		if slices.Contains(course.Taking, c.Lines[i].Medicine) {
			found = append(found, care.Finding{
				Code: "prescribed-twice", Grade: care.Mentioned, Lines: []int{i}, Words: "另一张还没有取药的处方上也有这种药",
			})
		}
	}
	if ageOn(course.Birth, r.Now()) == "" {
		found = append(found, care.Finding{
			Code: "age-unchecked", Grade: care.Mentioned, Unchecked: true, Words: "年龄不详，年龄禁忌和儿童剂量未核对",
		})
	}
	if len(allergies) == 0 || allergies[0].Unknown {
		found = append(found, care.Finding{
			Code: "allergy-unknown", Grade: care.Mentioned, Unchecked: true, Words: "过敏史不详，不能排除药物过敏",
		})
	}
	return found, err
}

// protectedMedicines are the person's current medicines that come from specially protected prescriptions.
func protectedMedicines(r protocol.Reader, person care.ID) (out []care.ID, err error) {
	takes, err := care.Takes(r, person)
	if err != nil {
		return nil, err
	}
	for i := range takes {
		protected, err := care.IsProtected(r, takes[i].Head())
		if err != nil {
			return nil, err
		}
		if protected {
			out = append(out, takes[i].Value.Medicine)
		}
	}
	return out, nil
}

// How many days a measured weight counts for dosing.
const (
	infantWeightDays = 30
	weightDays       = 180
)

// course is the lines with the patient's age, weight and pregnancy status.
func (k *desk) course(r protocol.Reader, c *Case) (care.Course, error) {
	who, err := care.ReadOrNone[care.Person](r, care.ResidentRef(c.Person))
	if err != nil {
		return care.Course{}, err
	}
	fact, err := care.PregnancyOf(r, c.Person)
	answer := pregnancyAnswers[c.Expects]
	course := care.Course{
		Person:           c.Person,
		Birth:            who.Birth,
		Sex:              who.Sex,
		Pregnant:         answer == care.PregnancyYes || fact.Status == care.PregnancyYes,
		Nursing:          answer == care.PregnancyBreastfeeding || fact.Status == care.PregnancyBreastfeeding,
		PregnancyUnknown: answer == care.PregnancyUnknown && fact.Status == care.PregnancyUnknown,
		Online:           c.Where == Online,
	}
	for i := range c.Lines {
		course.Lines = append(course.Lines, c.Lines[i].Dosage)
	}
	days := weightDays
	if who.Age(r.Now()) < 1 {
		days = infantWeightDays
	}
	course.WeightKg, _ = c.Weight.Float()
	for _, measured := range care.Contributions[care.BodyWeight](k.roster) {
		if course.WeightKg == 0 && err == nil {
			course.WeightKg, err = measured(r, c.Person, r.Now().AddDate(0, 0, -days))
		}
	}
	return course, err
}

// alertKeys identify the findings that need a reason.
func alertKeys(found []care.Finding) (keys []string) {
	for _, f := range found {
		if f.Grade == care.Reasoned {
			keys = append(keys, fmt.Sprintf("%s%v", f.Code, f.Lines))
		}
	}
	return keys
}
