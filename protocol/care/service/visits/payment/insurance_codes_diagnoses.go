package payment

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/clinical/diagnosis"
)

// maxCategoryCodes keeps a DiagnosisCategory within protocol.MaxValueBytes, whatever the length of its codes.
const maxCategoryCodes = 1000

var (
	icdCategory = regexp.MustCompile(`^[A-Z]\d\d$`)
	// editionCode begins every code of the insurance edition: E11.900, I10.x09, B37.300+N77.1*.
	editionCode = regexp.MustCompile(`^[A-Z]\d\d\.[\dx]\d\d`)
)

// DiagnosisCategory is what the county knows of one ICD-10 category, such as I10, in the insurance edition.
// Stations have it, and so tell offline whether a diagnosis can be claimed. ID: the category in lower case.
type DiagnosisCategory struct {
	Category string             `json:"category"`
	Codes    []string           `json:"codes,omitempty"`  // that the bureau's lists hold; sorted
	Ended    []string           `json:"ended,omitempty"`  // that they have ended; sorted
	Mapped   []DiagnosisMapping `json:"mapped,omitempty"` // sorted by Own
	Rest     protocol.Rest      `json:",unknown"`
}

var (
	DiagnosesKind = care.Declare[DiagnosisCategory](KindDiagnoses, protocol.ClassPublic, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	AllDiagnoses = DiagnosesKind.Index(protocol.Index{Name: "all"})
)

// DiagnosisMapping gives a code that doctors write its code in the insurance edition.
type DiagnosisMapping struct {
	Own  string `json:"own"`
	Code string `json:"code"` // empty in an update: remove the mapping
}

func categoryOf(code string) string { return code[:min(len(code), len("I10"))] }

func categoryID(category string) care.ID {
	return care.ID(strings.ToLower(category))
}

// tidyDiagnosis spells one code as a note does. The second result is false if a note could not hold it.
func tidyDiagnosis(text string) (string, bool) {
	if codes, _ := clinical.ParseICD10(tidyCode(text)); len(codes) == 1 {
		return codes[0], true
	}
	return tidyCode(text), false
}

// updated leaves what the update does not name, because most of a bureau's files hold only changes.
func (c DiagnosisCategory) updated(u DiagnosisCategory) DiagnosisCategory {
	merge := func(old, add, remove []string) []string {
		all := slices.DeleteFunc(slices.Concat(old, add), func(code string) bool { return slices.Contains(remove, code) })
		sorting.Sort(all)
		return slices.Compact(all)
	}
	c.Category, c.Codes, c.Ended = u.Category, merge(c.Codes, u.Codes, u.Ended), merge(c.Ended, u.Ended, u.Codes)
	c.Mapped = slices.Clone(c.Mapped)
	for _, m := range u.Mapped {
		c.Mapped = slices.DeleteFunc(c.Mapped, func(old DiagnosisMapping) bool { return old.Own == m.Own })
		if m.Code != "" {
			c.Mapped = append(c.Mapped, m)
		}
	}
	sorting.SortFunc(c.Mapped, func(a, b DiagnosisMapping) int { return strings.Compare(a.Own, b.Own) })
	return c
}

func (c DiagnosisCategory) equal(o DiagnosisCategory) bool {
	return slices.Equal(c.Codes, o.Codes) && slices.Equal(c.Ended, o.Ended) && slices.Equal(c.Mapped, o.Mapped)
}

func (c DiagnosisCategory) checkSize() error {
	if len(c.Codes)+len(c.Ended)+len(c.Mapped) > maxCategoryCodes {
		return protocol.Refuse("too-many", "一个诊断类目最多有 %d 个编码，%s 超过了", maxCategoryCodes, c.Category)
	}
	return nil
}

func updateCategory(d *care.Deed, u DiagnosisCategory) error {
	foreign := func(code string) bool { return categoryOf(code) != u.Category || !wellFormed(code) }
	faulty := func(m DiagnosisMapping) bool {
		return foreign(m.Own) || m.Code != "" && (!wellFormed(m.Code) || !icdCategory.MatchString(categoryOf(m.Code)))
	}
	if !icdCategory.MatchString(u.Category) || slices.ContainsFunc(slices.Concat(u.Codes, u.Ended), foreign) {
		return badCode(CodeDiagnosis)
	}
	if slices.ContainsFunc(u.Mapped, faulty) {
		return badCode(CodeDiagnosis).OnField("code")
	}
	old, err := care.ReadOrNone(d, DiagnosesKind, categoryID(u.Category))
	if err != nil {
		return err
	}
	next := old.updated(u)
	if next.equal(old) {
		return nil
	}
	if err := next.checkSize(); err != nil {
		return err
	}
	return put(d, DiagnosesKind, categoryID(u.Category), "", &next, protocol.CatalogueScope)
}

// mapDiagnosis takes a typed code that the bureau's list lacks only when it is confirmed.
func mapDiagnosis(d *care.Deed, own, code string, confirmed bool) error {
	own, ok := tidyDiagnosis(own)
	if !ok {
		return protocol.Refuse("bad-code", "请填写一个 ICD-10 编码，例如 K29.7").OnField("own")
	}
	code, _ = tidyDiagnosis(code)
	list := DiagnosisList{}
	if err := list.load(d, code); err != nil {
		return err
	}
	switch {
	case code == "":
	case list.ended(code):
		return protocol.Refuse("code-ended", "医保目录已停用这个诊断编码").OnField("code")
	case confirmed:
	case !editionCode.MatchString(code):
		return badCode(CodeDiagnosis).OnField("code")
	case !list.allows(code):
		return protocol.Refuse("code-unlisted", "已导入的医保目录里没有这个诊断编码").OnField("code")
	}
	return updateCategory(d, DiagnosisCategory{Category: categoryOf(own), Mapped: []DiagnosisMapping{{own, code}}})
}

// DiagnosisList holds categories by their code.
type DiagnosisList map[string]DiagnosisCategory

func (l DiagnosisList) load(r protocol.Reader, code string) (err error) {
	if category := categoryOf(code); icdCategory.MatchString(category) {
		l[category], err = care.ReadOrNone(r, DiagnosesKind, categoryID(category))
	}
	return err
}

func (l DiagnosisList) holds(code string) bool {
	return slices.Contains(l[categoryOf(code)].Codes, code)
}
func (l DiagnosisList) ended(code string) bool {
	return slices.Contains(l[categoryOf(code)].Ended, code)
}

// allows goes by the bureau's list where that has the code's category, and elsewhere by the code's form.
func (l DiagnosisList) allows(code string) bool {
	if len(l[categoryOf(code)].Codes) > 0 {
		return l.holds(code)
	}
	return editionCode.MatchString(code) && !l.ended(code)
}

func (l DiagnosisList) mapped(own string) string {
	for _, m := range l[categoryOf(own)].Mapped {
		if m.Own == own {
			return m.Code
		}
	}
	return ""
}

// resolve gives the code that a claim carries, or "".
func (l DiagnosisList) resolve(own string) string {
	if code := l.mapped(own); code != "" && !l.ended(code) {
		return code
	}
	for _, code := range []string{own, diagnosis.InsuranceCode(own)} {
		if l.allows(code) {
			return code
		}
	}
	// The edition writes WHO's K29.7 as K29.700, and I10 as I10.x00. Not every such code exists.
	for _, code := range []string{own + "00", own + ".x00"} {
		if len(code) == len("K29.700") && l.holds(code) {
			return code
		}
	}
	return ""
}

// DiagnosisCode gives the insurance edition's code for one ICD-10 code of a note, or "" if it is unmapped.
func DiagnosisCode(r protocol.Reader, own string) (string, error) {
	list := DiagnosisList{}
	if err := list.load(r, own); err != nil {
		return "", err
	}
	if err := list.load(r, list.mapped(own)); err != nil {
		return "", err
	}
	return list.resolve(own), nil
}

func unmappedDiagnoses(r protocol.Reader, codes []string) (out []string, err error) {
	for _, own := range codes {
		code, err := DiagnosisCode(r, own)
		if err != nil {
			return nil, err
		}
		if code == "" {
			out = append(out, own)
		}
	}
	return out, nil
}

// nameableCodes words ICD-10 codes for a counter, where those of specially protected conditions are not shown.
func nameableCodes(codes []string) (out []string) {
	for _, code := range codes {
		if len(clinical.ProtectedTerms(code, true)) == 0 {
			out = append(out, "ICD-10 "+code)
		}
	}
	return out
}
