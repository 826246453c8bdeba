package clinic

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
)

// storedLine is what the model takes from a stored prescription. It has no quantity.
type storedLine struct {
	Medicine string
	Dose     json.Number
	Often    string
	Days     int
	Group    int
	Fen      fen // only tells whether a line that was saved again kept its earlier price
}

// countOrder books the prescriptions that a form wrote, at the prices that its site has.
func (r *run) countOrder(e *event) {
	for _, w := range e.change.Writes {
		if w.Ref.Kind != chart.KindPrescription {
			continue
		}
		var stored struct{ Lines []storedLine }
		r.stop(json.Unmarshal(w.Value, &stored))
		rx := e.visit.prescription(string(w.Ref.ID))
		earlier := rx.lines
		rx.lines, rx.writtenAt, rx.knownAllergies = nil, e.user.site, r.allergiesKnownAt(e.user.site)
		for _, s := range stored.Lines {
			l := line{product: r.prices.at(e.user.site, s.Medicine), days: s.Days, group: s.Group}
			if i := slices.IndexFunc(earlier, func(o line) bool { return o.id == l.id }); i >= 0 && l.price != s.Fen {
				l.listing = earlier[i].listing
			}
			if l.herb() {
				l.grams = number(s.Dose.String())
			} else {
				r.checkStoredAsTyped(e, l, s)
			}
			rx.lines = append(rx.lines, l)
		}
	}
	if rows := e.named("rx.treatment.1.code"); rows != nil {
		e.visit.dressing = rows[0].value == feeDressing
	}
}

// checkStoredAsTyped lets the model go by a product's own dose and frequency, which are what its doctors type.
func (r *run) checkStoredAsTyped(e *event, l line, s storedLine) {
	days := l.days
	for _, c := range e.fields {
		if row, ok := strings.CutSuffix(c.name, "medicine"); ok && c.value == l.name && c.value != c.initial {
			days = number(cmp.Or(e.get(row+"days"), e.get("rx.bag1.days")))
		}
	}
	asTyped := thousandths(s.Dose.String()) == thousandths(l.dose) && s.Often == l.often && s.Days == days
	if !asTyped {
		r.fail("price/typed", e.visit, "%s %s %s for %d days was stored as %v", l.id, l.dose, l.often, days, s)
	}
}

// countSignatures checks each prescription that a form signed. A signature shows in the prescription's review.
func (r *run) countSignatures(e *event) {
	for _, w := range e.change.Writes {
		if w.Ref.Kind == medicationrequest.KindReview {
			rx := e.visit.prescription(string(w.Ref.ID))
			rx.reviewed = e.user.Role == care.Pharmacist
			r.checkSigned(e, rx)
		}
	}
}
