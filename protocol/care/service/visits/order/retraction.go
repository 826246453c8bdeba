package order

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
)

var retractable = care.Retractable{
	Kind: servicerequest.KindRequest, Label: "检查申请", Mode: care.RetractWorkflow, Parts: []protocol.Kind{KindApplication},
	DependsOn: "consult-decision", DependsBy: "decision", Cancel: retract,
	ActedOn: func(r protocol.Reader, id care.ID) (bool, error) { // or may yet be: the hospital has it
		s, err := care.ReadOrNone(r, servicerequest.RequestKind, id)
		return s.Delivered() || s.Is(servicerequest.Active, servicerequest.Cancelling), err
	},
}

// retract cancels as the resident would.
func retract(d *care.Deed, w *care.Retracting) error {
	s, err := load(d, w.Record.Ref.ID)
	if err != nil || !s.Cancellable() {
		return err
	}
	return put(d, WithdrawalKind, s.ID, s.Person, d.Site(), &Withdrawal{Person: s.Person})
}

// reopen makes an order wait for its result again when a report that answered it was entered in error.
func (p Ports) reopen(d *care.Deed, t *care.Retraction) error {
	if t.About.Kind != p.ReportKind {
		return nil
	}
	orders, err := ordersOf(d, t.Person)
	if err != nil {
		return err
	}
	for i := range orders {
		s := &orders[i].Value
		if !slices.Contains(s.Reports, t.About.ID) {
			continue
		}
		err := updateRequest(d, s, func() error {
			s.Reports = slices.DeleteFunc(s.Reports, func(id care.ID) bool { return id == t.About.ID })
			for _, id := range s.Reports {
				if result, err := p.Result(d, id, s.Number); result.Final || err != nil {
					return err
				}
			}
			if s.Status == servicerequest.Completed {
				s.Status = servicerequest.Collected
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
