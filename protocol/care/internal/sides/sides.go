// Package sides judges whether sites worked apart, and describes statements of the patient summary as the sides of a crossing.
package sides

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/stationlevel"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// AssumedOutage is how long before a late Change its station may have heard nothing.
const AssumedOutage = 7 * 24 * time.Hour

// Late reports whether a record took too long to reach the county for its station to count as online.
func Late(county protocol.Reader, written time.Time) bool {
	return county.Now().Sub(written) > time.Minute
}

// WorkedApart reports whether a site may have written a record without knowing what the county held. A station that is
// behind always may have, since its program cannot show everything that it receives.
func WorkedApart(county protocol.Reader, site protocol.Site, written time.Time) (bool, error) {
	if Late(county, written) {
		return true, nil
	}
	return stationlevel.Behind(county, site)
}

// Of tells who made a statement, where, and what it says. The caller checks that its viewer may read the chart.
func Of(r protocol.Reader, s *summary.Statement) (care.CrossingSide, error) {
	side := care.CrossingSide{Site: s.Site, By: s.By, At: s.At, Source: chart.StatementSource(s)}
	var value string
	side.Did, value = describe(s)
	side.What = strings.Join(slices.DeleteFunc([]string{s.Title(), value, s.Detail}, func(p string) bool { return p == "" }), " · ")
	side.Typed = s.Name + " · " + s.Detail
	if s.Site != "" {
		return side, nil
	}
	history, err := care.Unmasked(r).History(s.Source)
	if err != nil {
		return side, fmt.Errorf("read the source of a statement: %w", err)
	}
	side.Site = history[len(history)-1].Site
	if s.Fact == summary.Medicine && s.Holds() { // a supply's later revisions only set reminders or end it
		side.Site = history[0].Site
	} else if at := slices.IndexFunc(history, recordsStop); at >= 0 { // a later revision may be the county's merge
		side.Site = history[at].Site
	}
	return side, nil
}

// recordsStop reports whether a revision is an entry of the medication list that was stopped without a statement.
func recordsStop(h protocol.Head) bool {
	var t chart.MedicationStatement
	return h.Ref.Kind == chart.KindMedicationStatement && h.Decode(&t) == nil && t.Stopped()
}

// Dose is how much an order gives, and how often.
func Dose(o summary.Order) string { return o.Amount + " · " + chart.DosageOf(o).FrequencyLabel() }

func describe(s *summary.Statement) (did, value string) {
	dose := Dose(s.Order)
	switch {
	case s.Fact == summary.Allergy:
		return "记录过敏", ""
	case s.Fact == summary.Result:
		return "检验结果", s.Sample.String()
	case s.Fact == summary.Pregnancy:
		return "怀孕或哺乳", ""
	case s.Fact != summary.Medicine:
		return "诊断", ""
	case !s.Holds():
		return "停用||order", ""
	case s.Stored:
		return "调整用法", dose
	case s.Order.Prescription == "":
		return "登记外院用药", dose
	}
	return "发药", dose
}

// Against lists the statements on which a finding against an order rests, except for other orders.
func Against(s *summary.Summary, f *chart.Finding, order *summary.Statement) (out []*summary.Statement) {
	var substances []clinical.Substance
	for code := range strings.FieldsSeq(order.Code) {
		substances = append(substances, clinical.Drugs().Substance(code))
	}
	for _, e := range s.Entries() {
		rests := slices.ContainsFunc(f.Basis, func(b care.FactSource) bool { return b.Ref == chart.StatementSource(&e.Statement).Ref })
		if e.Fact == summary.Allergy { // its finding names no source, and one without codes may have matched by name
			match := clinical.Drugs().MatchAllergy(strings.Fields(e.Code), substances)
			matches := match == clinical.AllergyDirect || match == clinical.AllergyRelated || e.Code == ""
			rests = strings.HasPrefix(string(f.Code), "allergy") && e.Holds() && matches
		}
		if rests {
			out = append(out, &e.Statement)
		}
	}
	return out
}

// Add appends the statements that are not among the sides yet.
func Add(r protocol.Reader, to []care.CrossingSide, statements ...*summary.Statement) ([]care.CrossingSide, error) {
	for _, s := range statements {
		side, err := Of(r, s)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(to, side) {
			to = append(to, side)
		}
	}
	return to, nil
}

// Apart reports whether more than one site took part.
func Apart(all []care.CrossingSide) bool {
	return slices.ContainsFunc(all, func(s care.CrossingSide) bool { return s.Site != all[0].Site })
}
