package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/clinical"
)

// patientOf reads the register; what the hospital said fills its gaps.
func patientOf(rd protocol.Reader, person care.ID, said diagnosticreport.Patient) (diagnosticreport.Patient, error) {
	p, err := care.ReadOrNone(rd, care.ResidentKind, person)
	if err != nil {
		return said, err
	}
	out := diagnosticreport.Patient{Birth: cmp.Or(p.Birth, said.Birth), Sex: cmp.Or(p.Sex, said.Sex)}
	out.Pregnancy, out.WithheldPregnancy, err = chart.PregnancyForGrading(rd, person)
	return out, err
}

// result is an item with its interpretation. It is computed on each read, so stored reports follow today's rules.
type result struct {
	diagnosticreport.Item
	assessment     clinical.Assessment
	susceptibility string // of an organism to the drug that the item names
	at             time.Time
}

func (s *section) labResult(item *diagnosticreport.Item) clinical.LabResult {
	return clinical.LabResult{
		Code: item.Code, Name: item.Name, Value: item.Value, Unit: item.Unit, Range: item.Range,
		Flag: clinical.Assessment(item.Flag), Context: s.Title + " " + s.Specimen,
	}
}

func (s *section) assess(item diagnosticreport.Item, p diagnosticreport.Patient) result {
	out := result{Item: item, at: s.Taken()}
	if item.Status == diagnosticreport.Cancelled || s.Status == diagnosticreport.Cancelled {
		out.Status = diagnosticreport.Cancelled
		return out
	}
	out.assessment = s.labResult(&item).Assess(p.At(out.at))
	if word, rest, _ := strings.Cut(item.Value, " "); word == Susceptible || word == Intermediate || word == Resistant {
		out.susceptibility, out.Value = word, cmp.Or(rest, word)
		if word != Susceptible {
			out.assessment = clinical.Worst(out.assessment, clinical.Abnormal)
		}
	}
	return out
}

// results interprets every item. A panel with nothing in it yet is listed as one, so that it is not overlooked.
func results(c *diagnosticreport.Content, panels []diagnosticreport.Panel, p diagnosticreport.Patient) []result {
	var out []result
	for _, s := range split(c, panels) {
		out = append(out, s.results(p, len(panels) > 1)...)
	}
	return out
}

func (s section) results(p diagnosticreport.Patient, oneOfSeveral bool) (out []result) {
	if len(s.items) == 0 && oneOfSeveral && (s.Conclusion == "" || s.Status == diagnosticreport.Cancelled) {
		s.items = []diagnosticreport.Item{{Code: s.Key, Name: s.Title, Status: s.Status}}
	}
	for _, item := range s.items {
		out = append(out, s.assess(item, p))
	}
	return out
}

// measuredResults leaves out the items that were not measured.
func measuredResults(r *diagnosticreport.Report) []result {
	return slices.DeleteFunc(results(&r.Content, r.Panels, r.Patient), func(x result) bool { return r.LeftBlank(x.Item) })
}

// Tally counts a report's items by what is known of them.
type Tally struct {
	Normal, Abnormal, NotAssessed int
	Missing                       int // pending or cancelled
}

func tally(all []result) (t Tally) {
	for i := range all {
		switch r := &all[i]; {
		case !r.Told():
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
