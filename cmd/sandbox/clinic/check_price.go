package clinic

import (
	"cmp"
	"maps"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// checkProposal compares what a checkout's form offered, before the cashier changed it, with the model's own
// quantities and fees. A form that repeats an estimate holds the cashier's earlier changes, and a stale one is old news.
func (r *run) checkProposal(e *event, rx *request) {
	v := e.visit
	if slices.Contains(v.askedInsurer, e.user.site) || e.stale {
		return
	}
	proposed := map[string]int{}
	for i := 0; rx != nil && i < len(rx.lines); i++ {
		l := rx.lines[i]
		if q, listed := e.row(l, initial); listed {
			proposed[l.id] = l.piecesIn(q)
			r.checkProposedQuantity(e, rx, l, proposed[l.id])
		}
	}
	unheard := !r.synced(v) && slices.ContainsFunc(v.sales, func(s *sale) bool { return s.seller != e.user })
	if e.user != r.doctorOf(v) || unheard {
		return
	}
	fees := e.extras(initial)
	for _, code := range slices.Sorted(maps.Keys(feePrices)) {
		least, most := v.feeDue(code, rx, proposed)
		if n := fees[code]; n < least || n > most {
			r.fail("price/fee", v, "the checkout proposes %s %d times, and %d to %d are due", code, n, least, most)
		}
	}
}

// feeDue bounds how often a checkout proposes a fee. The model does not follow which skin tests repeat another, nor
// which ordered treatments a cashier has removed, so after a visit's first sale those two have only a ceiling.
func (v *visit) feeDue(code string, rx *request, proposed map[string]int) (least, most int) {
	switch code {
	case feeSkinTest:
		most = v.skinTests
		if proposed[penicillin] > 0 {
			least = min(most, 1)
		}
	case feeDressing:
		due := v.dressing
		if v.dressed != nil {
			due = v.dressed.get("outcome") == "done"
		}
		if due {
			least, most = 1, 1
		}
	default:
		return v.doseFeeDue(code, rx, proposed)
	}
	if len(v.sales) > 0 {
		least = 0
	}
	return least, most
}

// checkProposedQuantity holds that a first hand-out is the whole line, or one day of a course at the visit's station.
func (r *run) checkProposedQuantity(e *event, rx *request, l line, proposed int) {
	handedBefore := slices.ContainsFunc(e.visit.sales, func(s *sale) bool { return s.rx == rx })
	limited := !rx.reviewed && l.days > r.daysBeforeReview(e.user.site)
	withheld := proposed == 0 && len(r.allergic) > 0
	if handedBefore || limited || withheld {
		return
	}
	want := l.pieces()
	if l.injected() && e.user == r.doctorOf(e.visit) && e.prepaid() == 0 {
		want = l.piecesFor(dosesADay[l.often])
	}
	if proposed != want {
		r.fail("price/quantity", e.visit, "the checkout proposes %d pieces of %s, and %d are due", proposed, l.id, want)
	}
}

// daysBeforeReview is the county's policy as a site has it, since a supervisor may change it during a story.
func (r *run) daysBeforeReview(s *site) int {
	var policy prescription.OfflinePolicy
	r.read(s, protocol.Ref{Kind: prescription.KindOfflinePolicy, ID: "county"}, &policy)
	return policy.Days
}

// initial and current choose between what a page offered and what the form sent.
func initial(c *field) string { return c.initial }
func current(c *field) string { return c.value }

// row reads a line's quantity from a checkout.
func (f *form) row(l line, value func(*field) string) (q quantity, listed bool) {
	if doses := f.named("doses"); l.herb() && doses != nil {
		return quantity{packs: l.grams * number(value(doses[0]))}, true
	}
	packs, loose := f.named("packs"), f.named("pieces")
	i := slices.IndexFunc(packs, func(c *field) bool { return c.medicine() == l.id })
	if i < 0 {
		return q, false
	}
	return quantity{number(value(packs[i])), number(value(loose[i]))}, true
}

// extras counts a checkout's treatments and materials by code.
func (f *form) extras(value func(*field) string) map[string]int {
	out := map[string]int{}
	for i, c := range f.named("extra") {
		out[value(c)] += number(cmp.Or(value(f.named("count")[i]), "1"))
	}
	return out
}

// medicine is that of a field's row.
func (c *field) medicine() string { return c.closest("data-medicine").attr("data-medicine") }

// prepaid is what the page says was paid for the medicines beforehand.
func (f *form) prepaid() fen { return fen(number(f.node.attr("data-prepaid"))) }
