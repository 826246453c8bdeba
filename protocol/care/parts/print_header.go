package parts

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// PaperHeader identifies the patient and the visit on a printed paper. No signature covers it.
type PaperHeader struct {
	Patient care.Person
	Age     PaperAge // at the visit
	Number  string   // 病历号; empty without a visit that this site holds
	Child   bool     // up to ChildAge inclusive, at the visit
	Urgent  bool     // set by the caller, from its own record
}

// PaperAge is an AgeText, or 不详.
type PaperAge string

// In translates it, for a paper that is a web page.
func (a PaperAge) In(page screen.Page) string {
	if n, unit, known := strings.Cut(string(a), " "); known {
		return page.T("%s "+unit, n)
	}
	return page.T(string(a))
}

// UrgentVisit is the Contribution of a service that records that a visit was an emergency.
type UrgentVisit func(r protocol.Reader, person, note care.ID) (bool, error)

func (UrgentVisit) IsContribution() {}

// ReadPaperHeader builds the header of a visit's papers. A paper without a visit passes no note, and is dated at.
func ReadPaperHeader(r protocol.Reader, person, note care.ID, at time.Time) (h PaperHeader, err error) {
	if h.Patient, err = care.ReadOrNone(r, care.ResidentKind, person); err != nil {
		return h, fmt.Errorf("read the patient: %w", err)
	}
	if note != "" {
		visitAt, err := care.VisitTime(r, note)
		if err != nil {
			return h, fmt.Errorf("read the time of the visit: %w", err)
		}
		if !visitAt.IsZero() {
			at, h.Number = visitAt, care.VisitNumber(note, visitAt)
		}
	}
	h.Age, h.Child = PaperAge(cmp.Or(AgeText(h.Patient.Birth, at), "不详")), h.Patient.NeedsParentNamed(at)
	return h, nil
}

// Marks are 急诊 and 儿科, as far as they apply.
func (h PaperHeader) Marks() (out []string) {
	if h.Urgent {
		out = append(out, "急诊")
	}
	if h.Child {
		out = append(out, "儿科")
	}
	return out
}

// Title appends the marks to a paper's title.
func (h PaperHeader) Title(title string) string {
	for _, mark := range h.Marks() {
		title += "【" + mark + "】"
	}
	return title
}

// Facts is the header followed by a paper's own facts, without those that are empty. It has neither birth date nor
// masked document number, since the two together give away most of an ID card's number.
func (h PaperHeader) Facts(own ...[2]string) [][2]string {
	p := &h.Patient
	return filledFacts(append([][2]string{
		{"姓名", p.Name}, {"性别", care.SexWord(p.Sex)}, {"年龄", string(h.Age)}, {"病历号", h.Number},
	}, own...))
}

// SlipFacts is the header of a slip, which can be left in a public printer.
func (h PaperHeader) SlipFacts() [][2]string {
	marks := strings.Join(h.Marks(), "、")
	return filledFacts([][2]string{PatientFact(h.Patient.Name), {"病历号", h.Number}, {"类别", marks}})
}

func filledFacts(facts [][2]string) [][2]string {
	return slices.DeleteFunc(facts, func(f [2]string) bool { return f[1] == "" })
}

// AgeText is an age as a prescription says it: days in the first month, months up to the third year.
func AgeText(birth string, at time.Time) string {
	born, err := time.ParseInLocation(time.DateOnly, birth, care.Zone)
	at = at.In(care.Zone)
	if err != nil || born.After(at) {
		return ""
	}
	months := (at.Year()-born.Year())*12 + int(at.Month()-born.Month())
	if at.Day() < born.Day() {
		months--
	}
	switch {
	case months < 1:
		return fmt.Sprintf("%d 天", int(at.Sub(born)/(24*time.Hour)))
	case months < 36:
		return fmt.Sprintf("%d 个月", months)
	}
	return fmt.Sprintf("%d 岁", months/12)
}
