package cluster

import (
	"cmp"
	"context"

	"xiangyi/cloud/relay"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/call"
)

// openCalls starts this node's relay. Signalling goes to the leader, so all parties of a call meet on one node.
func (n *Node) openCalls() (err error) {
	leader := func(ctx context.Context, request []byte) ([]byte, error) { return n.gate.Ask(ctx, "call", request) }
	call.Mount(n.portal.Host, leader)
	if n.phone != nil {
		call.Mount(n.phone.Host, leader)
	}
	if n.Calls == (relay.Options{}) {
		return nil
	}
	n.relay, err = relay.Open(relay.Config{
		Options: n.Calls,
		TLS:     cmp.Or(n.Phone.TLS, n.Pages, n.Browsers, n.TLS),
		Engine:  n.engine,
		Store:   n.uploads().Put,
		Now:     n.Now,
		Log:     n.Log,
	})
	return err
}

// offerCalls publishes whether this leader has a relay. Residents can request calls only if it has.
func (n *Node) offerCalls(ctx context.Context) {
	in := consult.CallOffer{Relay: n.Calls != (relay.Options{})}
	input, err := protocol.Encode(in)
	for try := 0; err == nil; try++ {
		_, err = n.local.Do(ctx, care.Request{Actor: care.Machine("calls"), Name: consult.OfferCalls, Input: input})
		if _, refused := protocol.AsRefusal(err); err == nil || refused {
			return
		}
		err = backOff(ctx, try)
	}
}

func (n *Node) stationCall(ctx context.Context, site string, request []byte) ([]byte, error) {
	return n.relay.Signal(ctx, protocol.Site(site), request)
}
