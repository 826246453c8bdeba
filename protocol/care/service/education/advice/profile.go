package advice

import (
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/internal/merge"
)

const adultAge, elderlyAge = 18, 65

// Profile holds a resident's corrections to the traits that their record implies. ID: the person.
type Profile struct {
	Off     bool          `json:"off,omitzero"`
	Added   []string      `json:"added,omitempty"`
	Removed []string      `json:"removed,omitempty"`
	Rest    protocol.Rest `json:",unknown"`
}

var ProfileKind = care.Declare[Profile](KindProfile, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Edits: profileEdits, Merge: mergeProfiles, Decider: care.Supervisor, Stands: true})

func union(lists ...[]string) []string {
	return slices.Compact(sorting.Sorted(slices.Values(slices.Concat(lists...))))
}

// join combines concurrent edits. Switching off and removing win.
func (p Profile) join(q Profile) Profile {
	return Profile{Off: p.Off || q.Off, Added: union(p.Added, q.Added), Removed: union(p.Removed, q.Removed), Rest: q.Rest}
}

var mergeProfiles = merge.Decoded(func(p, q *Profile) (*Profile, bool) { return new(p.join(*q)), true })

var profileEdits = care.MergeRules{Finish: merge.Finishing(func(p *Profile) error {
	p.Added, p.Removed = union(p.Added), union(p.Removed)
	return nil
})}

func readProfile(r protocol.Reader, person care.ID) (p Profile, err error) {
	all, err := care.ReadLinked(r, ProfileKind, person)
	for _, f := range all {
		p = p.join(f.Value)
	}
	return p, err
}

// putProfile also replaces the profiles of linked records, which would otherwise be joined with it.
func putProfile(d *care.Deed, person care.ID, p *Profile) error {
	all, err := care.ReadLinked(d, ProfileKind, person)
	if err != nil {
		return err
	}
	put := func(id care.ID) error {
		_, err := care.Write(d, ProfileKind, protocol.Draft{Ref: ProfileKind.Ref(id), Subject: id}, p)
		return err
	}
	err = put(person)
	for i := 0; i < len(all) && err == nil; i++ {
		if id := all[i].Ref.ID; id != person {
			err = put(id)
		}
	}
	return err
}

// origins maps a trait's code to where in the record it comes from (zh-CN).
type origins map[string]string

func (o origins) codes() []string { return sorting.Sorted(maps.Keys(o)) }

// traits are those by which answers are adapted.
func (p Profile) traits(recorded origins) []string {
	if p.Off {
		return nil
	}
	return p.corrected(recorded)
}

// corrected are the record's traits with the resident's corrections.
func (p Profile) corrected(recorded origins) []string {
	return slices.DeleteFunc(union(recorded.codes(), p.Added), func(code string) bool { return slices.Contains(p.Removed, code) })
}

// recorded derives the profile's traits from the record. Specially protected entries are left out.
func (s *service) recorded(r protocol.Reader, person care.ID) (origins, error) {
	r = care.WithoutProtected(r)
	who, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return nil, err
	}
	shown, err := chart.ShownSummary(r, person, summary.Condition, summary.Medicine, summary.Pregnancy)
	if err != nil {
		return nil, err
	}
	allergies, err := chart.KnownAllergies(r, s.others, person)
	if err != nil {
		return nil, err
	}
	out := origins{}
	set := func(holds bool, code, origin string) {
		if holds {
			out[code] = origin
		}
	}
	age, known := clinical.AgeAt(who.Birth, care.Today(r)).Years()
	set(known && age < care.ChildAge, knowledge.Child, "来自出生日期")
	set(known && age >= care.ChildAge && age < adultAge, knowledge.Teen, "来自出生日期")
	set(known && age >= elderlyAge, knowledge.Elderly, "来自出生日期")
	set(shown.Pregnancy.Holds(), knowledge.Pregnant, "来自孕产登记")
	set(shown.Pregnancy.Reporter == summary.ByProse, knowledge.Pregnant, "来自病历")
	set(shown.Pregnancy.Passage != "", knowledge.Pregnant, "来自病历，医生还要核实")
	set(shown.Pregnancy.Status == summary.Breastfeeding, knowledge.Breastfeeding, "来自孕产登记")
	for _, a := range allergies {
		set(!a.None && !a.Unknown, knowledge.Allergy, "来自病历")
	}
	var icd, atc, named []string
	for _, c := range shown.ConditionHistory() {
		if !c.Holds() {
			continue
		}
		codes, _ := clinical.ParseICD10(c.ICD())
		if icd = append(icd, codes...); c.Code == "" {
			named = append(named, knowledge.ReadCues(c.Name).Traits...)
		}
	}
	for _, m := range shown.Medicines {
		for _, substance := range m.Substances() {
			atc = append(atc, substance.ATC...)
		}
	}
	for _, t := range knowledge.Traits() {
		set(anyPrefix(atc, t.ATC), t.Code, "来自在吃的药")
		set(anyPrefix(icd, t.ICD) || len(t.ICD) > 0 && slices.Contains(named, t.Code), t.Code, "来自病历")
	}
	return out, nil
}

func anyPrefix(codes, prefixes []string) bool {
	return slices.ContainsFunc(codes, func(code string) bool {
		return slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(code, p) })
	})
}

// EditProfile is the input of advice.edit-profile: all traits that apply.
type EditProfile struct {
	care.AboutPerson
	Traits []string `json:"traits,omitempty"`
}

func (s *service) editProfile(d *care.Deed, in EditProfile) error {
	for _, code := range in.Traits {
		if code == "" || knowledge.TraitOf(code).Code != code {
			return protocol.Refuse("bad-trait", "没有这个人群").OnField("traits")
		}
	}
	p, err := readProfile(d, in.Person)
	if err != nil {
		return err
	}
	recorded, err := s.recorded(d, in.Person)
	if err != nil {
		return err
	}
	p.Added = slices.DeleteFunc(union(in.Traits), func(code string) bool { return recorded[code] != "" })
	p.Removed = slices.DeleteFunc(recorded.codes(), func(code string) bool { return slices.Contains(in.Traits, code) })
	return putProfile(d, in.Person, &p)
}

// Personalise is the input of advice.personalise.
type Personalise struct {
	care.AboutPerson
	Off bool `json:"off"`
}

func personalise(d *care.Deed, in Personalise) error {
	p, err := readProfile(d, in.Person)
	if err != nil {
		return err
	}
	p.Off = in.Off
	return putProfile(d, in.Person, &p)
}
