package summary

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol/clinical"
)

// Sample is the content of a result. Adapters set it, with the time of sampling as the statement's At. A proposal has
// its note's time instead, so that a misread date cannot hide it. Only the answers to proposals are stored.
type Sample struct {
	Value      float64 // in the analyte's standard unit; zero with the status Unknown, if it could not be read
	Text, Unit string  // as written
	Day        string  // yyyy-mm-dd, of sampling
	DayOnly    bool    // from paper: At is the start of that day
	Estimated  bool    // an eGFR from creatinine

	Patient clinical.Patient    // at sampling
	Graded  clinical.Assessment // by its report; read it through Statement.Assessment
	Origin  string              // zh-CN: how its report came in, unless a hospital sent it
	Issuer  string              // of its report; empty for a result from paper
}

// NewResult returns the statement of a sample.
func NewResult(analyte string, s Sample) Statement {
	if s.Value == 0 {
		return Statement{Fact: Result, Key: analyte, Status: Unknown, Sample: s}
	}
	return Statement{Fact: Result, Key: analyte, Status: Active, Sample: s}
}

func (s Sample) String() string { return strings.TrimSpace(s.Text + " " + s.Unit) }

// Assessment grades a result as its report does. An estimate or a proposal has no report of its own, and is graded as
// one without a reference range would be.
func (s *Statement) Assessment() clinical.Assessment {
	if hasReport := !s.Sample.Estimated && !s.Reported(); hasReport || s.Held && ofOtherAnalyte(s) {
		return s.Sample.Graded
	}
	a := clinical.FindAnalyte(s.Key)
	if !a.IsMeasure { // its value is not converted
		return clinical.LabResult{Code: a.LOINC, Value: s.Sample.Text, Unit: s.Sample.Unit}.Assess(s.Sample.Patient)
	}
	value := strconv.FormatFloat(s.Sample.Value, 'f', -1, 64)
	return clinical.LabResult{Code: a.LOINC, Value: value, Unit: a.Units[0]}.Assess(s.Sample.Patient)
}

// quotedWithin is how long after a sample a note with the same value is taken to quote it.
const quotedWithin = 30 * 24 * time.Hour

// addResults takes the current statements of all analytes, since a creatinine also gives an eGFR.
func (s *Summary) addResults(all []*Statement) {
	others := filter(all, ofOtherAnalyte)
	all = filter(all, func(r *Statement) bool { return !ofOtherAnalyte(r) && (r.Status == Active || r.Status == Unknown) })
	measured := withEstimates(filter(all, confirmed))
	for _, a := range Analytes() {
		s.addLatest(&a, filter(measured, func(r *Statement) bool { return r.Key == a.Key }))
	}
	proposed := filter(withEstimates(filter(all, s.isNews)), s.isNews)
	for _, p := range proposed {
		s.ProposedResults = append(s.ProposedResults, resultEntry(clinical.FindAnalyte(p.Key), p))
	}
	s.addCritical(others)
	s.proposeCritical(others)
}

// addLatest lets no older value stand in for one that cannot be read. Samples whose order is unknown all stay current.
func (s *Summary) addLatest(a *Analyte, samples []*Statement) {
	if len(samples) == 0 || samples[0].Status == None {
		return
	}
	latest := filter(samples, func(r *Statement) bool {
		sameDay := r.Sample.DayOnly && r.Sample.Day == samples[0].Sample.Day
		return sameDay || r.At.Equal(samples[0].At)
	})
	s.Results = append(s.Results, resultEntry(a, prefer(latest, (*Statement).Holds)...))
}

func resultEntry(a *Analyte, samples ...*Statement) Entry {
	e := Entry{Current: samples}
	for _, r := range samples {
		r.Name, e.seen = a.Label, append(e.seen, r.ID)
	}
	e.Statement = *slices.MaxFunc(samples, func(x, y *Statement) int {
		return cmp.Compare(math.Abs(x.Sample.Value-a.Best), math.Abs(y.Sample.Value-a.Best))
	})
	return e
}

// isNews reports whether a statement is a proposal that neither precedes nor quotes the latest result.
func (s *Summary) isNews(p *Statement) bool {
	if !p.Reported() || p.Status == None {
		return false
	}
	latest := s.Result(p.Key)
	return !slices.ContainsFunc(latest.Holding(), func(r *Statement) bool {
		equal := p.Sample.Value == r.Sample.Value || r.Sample.Estimated && p.Sample.Text == r.Sample.Text
		return r.At.After(p.At) || equal && p.At.Sub(r.At) < quotedWithin
	})
}

// withEstimates adds an eGFR to each creatinine that has none beside it, and sorts all newest first. Where the equation
// does not apply, as to a child, the estimate has the status None, and only outdates an earlier eGFR.
func withEstimates(samples []*Statement) []*Statement {
	out := slices.Clone(samples)
	for _, c := range samples {
		if c.Key != Creatinine {
			continue
		}
		e := *c
		e.ID, e.Key, e.Sample.Estimated = DerivedID(c.ID, EGFR), EGFR, true
		if value, applies := clinical.EstimateGFR(c.Sample.Value, c.Sample.Patient); applies {
			e.Sample.Value, e.Sample.Text, e.Sample.Unit = value, strconv.Itoa(int(value)), "mL/min/1.73m²"
		} else if c.Holds() {
			e.Status = None
		}
		if !slices.ContainsFunc(samples, e.givesWayTo) {
			out = append(out, &e)
		}
	}
	slices.SortFunc(out, newestFirst)
	return out
}

// givesWayTo reports whether an estimate has a stated eGFR from its own sample. A note may name several samples, so
// there the two must agree within a quarter.
func (s *Statement) givesWayTo(r *Statement) bool {
	switch {
	case r.Key != EGFR || !r.Holds() || !r.At.Equal(s.At):
		return false
	case s.Reported():
		return r.Source == s.Source && s.Sample.Value > 0.75*r.Sample.Value
	}
	return r.Source == s.Source || !s.Sample.DayOnly
}

// Result is the latest result of an analyte. Its Status is empty if there is none.
func (s *Summary) Result(analyte string) Entry {
	for i := range s.Results {
		if s.Results[i].Key == analyte {
			return s.Results[i]
		}
	}
	return Entry{}
}

// Samples lists all that a check must consider of an analyte: the latest samples, then the unanswered proposals.
func (s *Summary) Samples(analyte string) []*Statement {
	all := slices.Clone(s.Result(analyte).Current)
	for i := range s.ProposedResults {
		if p := &s.ProposedResults[i]; p.Key == analyte {
			all = append(all, &p.Statement)
		}
	}
	return all
}
