package cluster

import (
	"context"

	"xiangyi/cloud/connect/hospital"
	"xiangyi/protocol/care/payment"
)

// pollHospital keeps the hospital's open slots current over MLLP, if its profile asks for that.
func (n *Node) pollHospital(ctx context.Context) {
	if h := &n.Hospital; h.Addr != "" && h.Profiles != nil {
		hospital.PollSchedule(ctx, hospital.Config{
			Addr: h.Addr, TLS: h.TLS, Profiles: h.Profiles, Engine: n.local, Store: n.ledger, Now: n.Now, Log: n.Log,
		})
	}
}

func (n *Node) invoices() hospital.Invoices { return payment.BooksOf(n.roster) }
