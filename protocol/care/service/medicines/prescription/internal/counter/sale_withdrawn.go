package counter

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// withdrawnSale is for a place that sold a withdrawn visit's medicines and has no bill of that visit. It opens no chart,
// since that place only dispensed.
var withdrawnSale = care.TaskType{
	Reason:    "sale-withdrawn",
	Label:     "作废就诊退费",
	For:       []care.Role{care.Pharmacist, care.Doctor},
	Paths:     []string{paths.Sale("{id}")},
	OpenWhile: care.TaskRule{Reads: []protocol.Kind{billing.KindSale}, Result: saleReturned},
}

func saleReturned(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	s, err := billing.ReadSale(care.Unmasked(r), t.About.ID)
	if err != nil {
		return "", err
	}
	if len(s.Items()) > 0 {
		return "", nil
	}
	return "returned", nil
}

// AskReturnOfWithdrawn opens withdrawnSale for each sale of a prescription that stands although its visit is withdrawn.
func AskReturnOfWithdrawn(d *care.Deed, c *rx.Case) error {
	withdrawn, err := care.Retracted(d, chart.VisitNoteKind.Ref(c.Note))
	if err != nil {
		return err
	}
	if !withdrawn {
		return nil
	}
	moves, err := visitmove.Of(d, c.Note)
	if err != nil {
		return err
	}
	given, err := rx.StandingHandouts(d, c.Person, c.ID)
	if err != nil {
		return err
	}
	for _, h := range given {
		s, err := billing.ReadSale(d, h.Ref.ID)
		if errors.Is(err, protocol.ErrNotFound) { // a stored hand-out may have no sale
			continue
		}
		if err != nil {
			return err
		}
		onBill := s.Site == c.Site && s.Site != protocol.County // withdrawnBills follows it
		if onBill || len(s.Items()) == 0 || slices.ContainsFunc(moves, hasStepFor(s.ID)) {
			continue
		}
		t := care.Task{Site: s.Site, About: billing.SaleKind.Ref(s.ID), Person: s.Person, Path: paths.Sale(s.ID), Words: withdrawnBillWords}
		if s.Site != protocol.County {
			t.For = care.Doctor
		}
		if err := withdrawnSale.Open(d, "sale-withdrawn-"+s.ID, t); err != nil {
			return err
		}
	}
	return nil
}

// hasStepFor reports a move that reverses a sale by itself, or else opens a task of its own.
func hasStepFor(sale care.ID) func(*visitmove.Move) bool {
	return func(m *visitmove.Move) bool {
		return slices.ContainsFunc(m.Steps, func(s visitmove.Step) bool { return s.About == billing.SaleKind.Ref(sale) })
	}
}
