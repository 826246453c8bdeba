package stock

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// countedSteps is how many of the latest orders or issues each count reads.
const countedSteps = 100

// transferCounts has only the counts with work, so a station that never orders sees none.
func transferCounts(l *care.Look) ([]care.Count, error) {
	if !slices.Contains(rx.CounterRoles, l.Actor.Role) {
		return nil, nil
	}
	own, err := ownPharmacy(l, l.Actor)
	if err != nil {
		return nil, forms.UnlessRefusal(err)
	}
	return own.TransferWork(l)
}

func (p Pharmacy) TransferWork(r protocol.Reader) (out []care.Count, _ error) {
	for _, work := range []struct {
		label, step string
		index       protocol.Query
		open        func(*transfer) bool // nil for orders
	}{
		{"订货单待出库", stepOrder, transfersByFrom, nil},
		{"待确认收货", stepIssue, transfersByTo, (*transfer).inTransit},
		{"调拨差异待处理", stepIssue, transfersByFrom, (*transfer).unsettled},
	} {
		n, err := countOpen(r, stepQuery(work.step, work.index, p.ID), work.open)
		if err != nil && !errors.Is(err, protocol.ErrNoIndex) {
			return nil, err
		}
		if n > 0 {
			out = append(out, care.Count{Label: work.label, Icon: "inbox", Path: transfersPath, Count: n})
		}
	}
	return out, nil
}

// countOpen counts the open issues, or the stations that have had no issue since they ordered.
func countOpen(r protocol.Reader, q protocol.Query, open func(*transfer) bool) (int, error) {
	waiting, read := map[care.ID]bool{}, 0
	for f, err := range care.Each(r, transferKind, q) {
		if err != nil {
			return 0, err
		}
		if read++; read > countedSteps {
			break
		}
		if s := &f.Value; s.Step == stepOrder {
			issue, _, err := care.One(r, transferKind, stepQuery(stepIssue, transfersByBetween, s.Place, s.Station))
			if err != nil {
				return 0, err
			}
			if len(s.Lines) > 0 && issue.Value.At.Before(s.At) {
				waiting[s.Station] = true
			}
			continue
		}
		t, err := readTransfer(r, f.Ref.ID)
		if err != nil {
			return 0, err
		}
		if open(t) {
			waiting[t.ID] = true
		}
	}
	return len(waiting), nil
}
