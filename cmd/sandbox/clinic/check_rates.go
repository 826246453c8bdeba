package clinic

import (
	"encoding/json"
	"math"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/records/medicationrequest"
)

// countIssue follows whether a prescription is signed. Its writes come in the order in which the action made them.
func countIssue(e *event) {
	for _, w := range e.change.Writes {
		switch w.Ref.Kind {
		case chart.KindPrescription:
			e.visit.prescription(string(w.Ref.ID)).issued = false
		case medicationrequest.KindReview:
			var review struct{ State medicationrequest.State }
			stands := json.Unmarshal(w.Value, &review) == nil
			stands = stands && (review.State == medicationrequest.Sent || review.State == medicationrequest.Good)
			rx := e.visit.prescription(string(w.Ref.ID))
			rx.issued, rx.justMoved = stands, false
		}
	}
}

// prescribing is the model's count for the monthly report. Its shelves hold one antibiotic and no steroid.
type prescribing struct{ visits, antibiotic, injected, prescriptions, medicines int }

// countSignedNotes follows which notes have a signature.
func (r *run) countSignedNotes(e *event) {
	for i := range e.change.Writes {
		if note := disclosure.SignedNote(&e.change.Writes[i]); note != "" {
			if r.signedNotes == nil {
				r.signedNotes = map[string]bool{}
			}
			r.signedNotes[string(note)] = true
		}
	}
}

// countedLines are the lines of a prescription that count in the indicators, by docs/reference/dashboard.md.
func (r *run) countedLines(v *visit, rx *request) []line {
	return slices.DeleteFunc(r.issuedLines(v, rx), line.herb)
}

// issuedLines include herbs.
func (r *run) issuedLines(v *visit, rx *request) (lines []line) {
	handed := slices.ContainsFunc(v.sales, func(s *sale) bool { return s.rx == rx && !s.undone && !s.advance })
	stands := rx.issued && !rx.cancelled
	if !handed && !stands {
		return nil
	}
	positive := false
	for _, test := range r.allergic {
		positive = positive || r.testStops(test, v, rx)
	}
	for _, l := range rx.lines {
		stopped := positive && rx.withPenicillin(l) && v.handed(rx, l.id) == 0
		if !stopped {
			lines = append(lines, l)
		}
	}
	return lines
}

// withPenicillin reports whether a line is penicillin, or in one bag with it.
func (rx *request) withPenicillin(l line) bool {
	inBag := func(o line) bool { return o.id == penicillin && o.group != 0 && o.group == l.group }
	return l.id == penicillin || slices.ContainsFunc(rx.lines, inBag)
}

func (r *run) addPrescribing(p *prescribing, v *visit) {
	var lines []line
	for _, rx := range v.prescriptions {
		counted := r.countedLines(v, rx)
		p.prescriptions += min(len(counted), 1)
		lines = append(lines, counted...)
	}
	p.visits++
	p.medicines += len(lines)
	if slices.ContainsFunc(lines, func(l line) bool { return l.id == penicillin }) {
		p.antibiotic++
	}
	if slices.ContainsFunc(lines, line.injected) {
		p.injected++
	}
}

// checkRates compares each station's prescribing indicators with the model's, month by month.
func (r *run) checkRates() {
	type cell struct{ month, station string }
	counts := map[cell]*prescribing{}
	for _, v := range r.visits {
		if v.note == "" || v.withdrawn {
			continue
		}
		prescribes := slices.ContainsFunc(v.prescriptions, func(rx *request) bool { return len(r.issuedLines(v, rx)) > 0 })
		if !prescribes && !r.signedNotes[v.note] {
			continue
		}
		at := cell{v.at.Format("2006-01"), string(r.doctorOf(v).site.name)}
		if counts[at] == nil {
			counts[at] = new(prescribing)
		}
		r.addPrescribing(counts[at], v)
	}
	for at, p := range counts {
		page := r.open(user{supervisor, r.county()}, "/dashboard?month="+at.month+"&site="+at.station)
		row := page.rows("抗菌药物使用率")[0]
		for column, want := range map[string]float64{
			"诊疗人次":    float64(p.visits),
			"抗菌药物使用率": 100 * float64(p.antibiotic) / float64(p.visits),
			"注射和输液率":  100 * float64(p.injected) / float64(p.visits),
			"全身用激素率":  0,
			"每张处方品种数": float64(p.medicines) / float64(max(p.prescriptions, 1)),
		} {
			const rounding = 0.051
			got, _ := strconv.ParseFloat(strings.TrimSuffix(row[column].text(), "%"), 64) // 无数据 is zero
			if math.Abs(got-want) > rounding {
				r.fail("report/rates", nil, "%s of %v is %v, and the count gives %.2f from %+v", column, at, got, want, *p)
			}
		}
	}
}
