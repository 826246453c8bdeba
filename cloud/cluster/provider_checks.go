package cluster

import (
	"context"
	"encoding/json"
	"net/http"
	"sync"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment"
)

const checkTimeout = 20 * time.Second

// checkProviders asks every configured provider at once, with the settings that this node runs with.
func (n *Node) checkProviders(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), checkTimeout)
	defer cancel()
	var asks []func() connect.Check
	for _, p := range n.Payment.Providers {
		asks = append(asks, func() connect.Check { return payment.Check(ctx, p, time.Now()) })
	}
	if n.Payment.National != nil {
		asks = append(asks, func() connect.Check { return payment.CheckNational(ctx, n.Payment.National) })
	}
	if n.SMS != nil {
		asks = append(asks, func() connect.Check { return n.SMS.Check(ctx, time.Now()) })
	}
	if n.LLM.URL != "" {
		asks = append(asks, func() connect.Check { return n.LLM.Probe(ctx) })
	}
	checks := make([]connect.Check, len(asks))
	var work sync.WaitGroup
	for i, ask := range asks {
		work.Go(func() { checks[i] = ask() })
	}
	work.Wait()
	w.Header().Set("Content-Type", "application/json")
	if err := json.NewEncoder(w).Encode(checks); err != nil {
		n.Log.Debug("provider checks not sent", "err", err)
	}
}
