package triage

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
	rules "xiangyi/protocol/triage"
)

const maxNotes = 30 // whose diagnoses count as known conditions

// addRecords completes a case from the person's records. Age, sex and pregnancy always count, because danger depends
// on them. The rest needs the person's wish and, since reasons can reveal it, a proxy's right to see results.
// Specially protected records are left out; see weighProtected.
func (s service) addRecords(d *care.Deed, a *Assessment, c *rules.Case) (err error) {
	if c.Patient, err = patient(d, a.Person); err != nil {
		return err
	}
	if a.By != a.Person {
		err := care.MayActFor(d, a.By, a.Person, care.ErrandResults)
		if _, refused := protocol.AsRefusal(err); refused {
			a.NoRecords = true
		} else if err != nil {
			return err
		}
	}
	if a.NoRecords {
		return nil
	}
	c.Vitals = map[string]float64{}
	for _, latest := range care.Contributions[care.LatestVitals](s.others) {
		readings, err := latest(d, a.Person, care.Today(d))
		if err != nil {
			return err
		}
		for name, sign := range rules.VitalNames() {
			if q, ok := readings[sign]; ok {
				c.Vitals[name] = rules.Reading(name, q)
			}
		}
	}
	c.History, err = history(care.WithoutProtected(d), a.Person)
	return err
}

// weighProtected returns the result with the whole history if that is more urgent, or needs one more question about
// danger. It keeps the reasons of the result without protected records, so that it does not say what they hold.
func weighProtected(r protocol.Reader, a *Assessment, c rules.Case, plain rules.Result) (rules.Result, error) {
	if a.NoRecords {
		return plain, nil
	}
	all, err := history(r, a.Person)
	if err != nil || slices.Equal(all, c.History) {
		return plain, err
	}
	c.History = all
	whole := rules.Default().Assess(c)
	if whole.Urgency.Rank() > plain.Urgency.Rank() {
		whole.Reasons = plain.Reasons
		if whole.Urgency != rules.Emergency { // an emergency needs its first aid
			whole.Conditions = plain.Conditions
		}
		return whole, nil
	}
	if plain.Urgency != rules.Emergency && plain.Next == nil && whole.Next != nil && whole.Next.Danger {
		plain.Next = whole.Next
	}
	return plain, nil
}

func patient(r protocol.Reader, person care.ID) (clinical.Patient, error) {
	p, _, err := care.Read[care.Person](r, care.ResidentRef(person))
	if err != nil {
		return clinical.Patient{}, err
	}
	out := clinical.Patient{Age: clinical.AgeAt(p.Birth, r.Now().In(care.Zone)), Sex: clinical.ParseSex(p.Sex)}
	pregnancy, err := care.PregnancyOf(r, person)
	if pregnancy.Status == care.PregnancyYes {
		out.Pregnant = clinical.Yes
	}
	return out, err
}

// history lists diagnoses and current medicines.
func history(r protocol.Reader, person care.ID) (out []string, err error) {
	notes, err := care.Collect[care.Visit](r, protocol.Query{
		Kind: care.KindVisitNote, Index: "person", Match: []string{string(person)}, Latest: true, Limit: maxNotes,
	})
	if err != nil {
		return nil, err
	}
	for i := range notes {
		out = append(out, notes[i].Value.Diagnosis)
	}
	medicines, err := care.Takes(r, person)
	for i := range medicines {
		out = append(out, medicines[i].Value.Name)
	}
	slices.Sort(out)
	return slices.Compact(out), err
}
