package cluster

import (
	"context"

	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/pacs"
	"xiangyi/protocol/care/service/visits/payment"
)

// pollHospital keeps the hospital's open slots current over MLLP, if its profile asks for that.
func (n *Node) pollHospital(ctx context.Context) {
	if h := &n.Hospital; h.Addr != "" && h.Profiles != nil {
		hospital.PollSchedule(ctx, hospital.Config{
			Addr: h.Addr, TLS: h.TLS, Profiles: h.Profiles, Engine: n.local, Store: n.ledger, Now: n.Now, Log: n.Log,
		})
	}
}

func (n *Node) fetchImages(ctx context.Context) {
	(&pacs.Fetcher{PACS: n.Hospital.PACS, Engine: n.local, Store: n.ledger, Blobs: n.uploads(), Log: n.Log}).Run(ctx)
}

func (n *Node) invoices() hospital.Invoices { return payment.BooksOf(n.roster) }
