package sample

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
)

func checkRefills(t *testing.T, h *history) {
	page := show[prescription.RefillsPage](t, h.county.site, pharmacist, "prescription.refills", form{})
	if len(page.Rows) != waitingRefills {
		t.Errorf("the list has %+v, want %d rows", page.Rows, waitingRefills)
	}
}

func checkImported(t *testing.T, h *history) {
	h.view(h.stations[0].site, func(r protocol.Reader) error {
		person, _, err := care.RecordOfDocument(r, care.Document{Number: importedNumber})
		if err != nil {
			return err
		}
		s, err := chart.SummaryOf(r, person)
		unconfirmed := 0
		for _, e := range slices.Concat(s.Allergies, s.Conditions, s.Medicines) {
			if e.Imported() && !e.Unread {
				unconfirmed++
			}
		}
		if unconfirmed != 4 {
			t.Errorf("%d recognised imported entries in %+v", unconfirmed, s)
		}
		return err
	})
}
