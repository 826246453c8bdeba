package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// Patient is what limits depend on, as it was known when a report arrived.
type Patient struct {
	Birth     string                `json:"birth,omitempty"` // yyyy-mm-dd
	Sex       string                `json:"sex,omitempty"`
	Pregnancy chart.PregnancyStatus `json:"pregnancy,omitempty"`

	withheldPregnancy bool // see chart.PregnancyForGrading. It decides the alerts, and is not stored
}

func (p Patient) at(t time.Time) clinical.Patient {
	out := clinical.Patient{Age: clinical.AgeAt(p.Birth, t.In(care.Zone)), Sex: clinical.ParseSex(p.Sex)}
	switch p.Pregnancy {
	case chart.PregnancyYes:
		out.Pregnant = clinical.Yes
	case chart.PregnancyNo, chart.PregnancyBreastfeeding:
		out.Pregnant = clinical.No
	}
	if p.withheldPregnancy {
		out.Pregnant = clinical.Yes
	}
	return out
}

// patientOf reads the register; what the hospital said fills its gaps.
func patientOf(rd protocol.Reader, person care.ID, said Patient) (Patient, error) {
	p, err := care.ReadOrNone[care.Person](rd, care.ResidentRef(person))
	if err != nil {
		return said, err
	}
	out := Patient{Birth: cmp.Or(p.Birth, said.Birth), Sex: cmp.Or(p.Sex, said.Sex)}
	out.Pregnancy, out.withheldPregnancy, err = chart.PregnancyForGrading(rd, person)
	return out, err
}

// loadPatient supplies age and sex to a report that was stored without them.
func (r *Report) loadPatient(rd protocol.Reader) error {
	if r.Patient != (Patient{}) {
		return nil
	}
	p, err := care.ReadOrNone[care.Person](rd, care.ResidentRef(r.Person))
	r.Patient = Patient{Birth: p.Birth, Sex: p.Sex}
	return err
}

// result is an item with its interpretation. It is computed on each read, so stored reports follow today's rules.
type result struct {
	Item
	assessment     clinical.Assessment
	susceptibility string // of an organism to the drug that the item names
	at             time.Time
}

// taken is when the specimen was collected, or else when it was reported.
func (p *Panel) taken() time.Time {
	if p.Collected.IsZero() {
		return p.Issued
	}
	return p.Collected
}

func (s *section) labResult(item *Item) clinical.LabResult {
	return clinical.LabResult{
		Code: item.Code, Name: item.Name, Value: item.Value, Unit: item.Unit, Range: item.Range,
		Flag: clinical.Assessment(item.Flag), Context: s.Title + " " + s.Specimen,
	}
}

func (s *section) assess(item Item, p Patient) result {
	out := result{Item: item, at: s.taken()}
	if item.Status == Cancelled || s.Status == Cancelled {
		out.Status = Cancelled
		return out
	}
	out.assessment = s.labResult(&item).Assess(p.at(out.at))
	if word, rest, _ := strings.Cut(item.Value, " "); word == Susceptible || word == Intermediate || word == Resistant {
		out.susceptibility, out.Value = word, cmp.Or(rest, word)
		if word != Susceptible {
			out.assessment = clinical.Worst(out.assessment, clinical.Abnormal)
		}
	}
	return out
}

// results interprets every item. A panel with nothing in it yet is listed as one, so that it is not overlooked.
func results(c *Content, panels []Panel, p Patient) []result {
	var out []result
	for _, s := range split(c, panels) {
		out = append(out, s.results(p, len(panels) > 1)...)
	}
	return out
}

func (s section) results(p Patient, oneOfSeveral bool) (out []result) {
	if len(s.items) == 0 && oneOfSeveral && (s.Conclusion == "" || s.Status == Cancelled) {
		s.items = []Item{{Code: s.Key, Name: s.Title, Status: s.Status}}
	}
	for _, item := range s.items {
		out = append(out, s.assess(item, p))
	}
	return out
}

// results leaves out the items that were not measured.
func (r *Report) results() []result {
	return slices.DeleteFunc(results(&r.Content, r.Panels, r.Patient), func(x result) bool { return r.leftBlank(x.Item) })
}

// leftBlank reports an item of the result form that staff did not fill in.
func (r *Report) leftBlank(i Item) bool { return r.entered() && i.Value == "" }

// unmeasured names the blank items. Whatever shows the other results must mention these, or a part of a panel would read
// as a normal whole.
func (r *Report) unmeasured() (names []string) {
	for _, item := range r.Items {
		if r.leftBlank(item) {
			names = append(names, item.Name)
		}
	}
	return names
}

// unmeasuredText is in zh-CN, and empty for a complete report.
func (r *Report) unmeasuredText() string {
	names := r.unmeasured()
	if len(names) == 0 {
		return ""
	}
	return "本报告不含：" + strings.Join(names, "、") + "。"
}

// Tally counts a report's items by what is known of them.
type Tally struct {
	Normal, Abnormal, NotAssessed int
	Missing                       int // pending or cancelled
}

func tally(all []result) (t Tally) {
	for i := range all {
		switch r := &all[i]; {
		case !r.told():
			t.Missing++
		case r.assessment.IsAbnormal():
			t.Abnormal++
		case r.assessment == clinical.Normal:
			t.Normal++
		case r.susceptibility == "":
			t.NotAssessed++
		}
	}
	return t
}
