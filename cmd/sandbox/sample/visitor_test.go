package sample

import (
	"net/http"
	"testing"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
)

// checkVisitors treats residents with a history at the other village, which knows only their number. That station may
// read little of what it then holds, and none of it may stop the visit.
func checkVisitors(t *testing.T, h *history) {
	host := h.stations[1]
	desk := h.signIn(t, host.site, care.Desk, host.doctor)
	open := func(paths ...string) {
		t.Helper()
		check(t, h.err)
		for _, path := range paths {
			page, err := desk.Open(t.Context(), path)
			check(t, err)
			if page.Status != http.StatusOK {
				t.Errorf("%s answers %d: %s", path, page.Status, page.Text)
			}
		}
	}
	for _, card := range county.CardsOf(h.sandbox.Plan.Stations[0]) {
		p := *h.named(t, card.Name)
		h.do(host.site, host.doctor, "identity.register", identity.Registration{Name: card.Name, Number: card.Number})
		h.consent(host, host.doctor, p.ID)
		h.sync(host)
		id := string(p.ID)
		open("/", "/identity/person/"+id, "/visit/new/"+id, "/visit/renew/"+id)

		p.home = host
		rx := h.visit(&p, acuteCases[3])
		note := "/visit/note/" + string(p.lastNote)
		open("/", note, "/prescription/sheet/"+string(rx))
		h.sync(host)
		h.sign(h.county.site, pharmacist, signed{chart.KindPrescription, rx, prescription.AsReviewer})
		h.sync(host)
		open("/", note)
		h.checkout(&p, p.lastNote)
		open("/", note, "/visit/new/"+id, "/referral/new/"+id)
	}
}
