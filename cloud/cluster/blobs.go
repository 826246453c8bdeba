package cluster

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"xiangyi/cloud/gateway"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/records/media"
	reports "xiangyi/protocol/care/service/records/report"
	"xiangyi/replication/blobs"
)

// openBlobs opens this node's large bytes. The county has no budget but its
// disks: what it said it holds it keeps.
func (n *Node) openBlobs() (err error) {
	dir := filepath.Join(n.Dir, "blobs")
	n.blobs, err = blobs.Open(blobs.Options{Dir: dir, Keys: n.keys, Rand: n.Rand, Now: n.Now, Log: n.Log, Keeps: true,
		Free: func() (uint64, uint64, error) { return n.Disk.Room(n.Dir) }})
	if err != nil {
		return err
	}
	n.copies = n.copiesOf()
	n.carry = n.couriers()
	n.openBlobChecks()
	return nil
}

// peers are the lines to the other nodes that vote: what a majority of them holds is
// held by the county.
func (n *Node) peers() []blobs.Line {
	var out []blobs.Line
	for _, p := range n.ledger.Members() {
		if p.ID != n.Node() && p.Votes {
			out = append(out, within{gateway.Peer{Gateway: n.gate, Node: p.ID}, peerTime})
		}
	}
	return out
}

const peerTime = 5 * time.Second

// within bounds each request of a line.
type within struct {
	blobs.Line
	most time.Duration
}

func (w within) Ask(ctx context.Context, request []byte) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, w.most)
	defer cancel()
	return w.Line.Ask(ctx, request)
}

// peerBlobs answers another node: one node's word is for itself alone.
func (n *Node) peerBlobs(ctx context.Context, request []byte) []byte {
	return (&blobs.Keeper{Store: n.blobs}).AnswerNode(ctx, request)
}

// stationBlobs answers a station while this node leads. A station carries only
// what a photo's record or a request for diagnostics lets it; the record may still be on its way, and then the
// station asks again. That a majority holds the blob is a Change before it is an
// answer.
func (n *Node) stationBlobs(ctx context.Context, site string, request []byte) ([]byte, error) {
	ref, reads, err := blobs.RefOf(request)
	if err != nil {
		return nil, fmt.Errorf("blobs: %w", err)
	}
	var about []care.ID
	hold := n.hold
	offered := false
	err = n.ledger.View(ctx, func(r protocol.Reader) error {
		if offered, err = publicBlob(r, ref.String()); err != nil || offered {
			return err
		}
		about, err = media.Carries(r, protocol.Site(site), ref.String(), reads)
		if err == nil && reads && len(about) == 0 {
			offered, err = reports.StationMayFetch(r, protocol.Site(site), ref.String())
		}
		if err == nil && !reads && len(about) == 0 {
			hold = n.holdDiagnostics
			about, err = diagnosticsOf(r, protocol.Site(site), ref.String())
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	if offered && reads {
		return (&blobs.Keeper{Store: n.blobs, Peers: n.peers()}).Answer(ctx, request), nil
	}
	if len(about) == 0 {
		return blobs.Refused, nil
	}
	reply := (&blobs.Keeper{Store: n.blobs, Peers: n.peers()}).Answer(ctx, request)
	if !blobs.SaysHeld(reply) {
		return reply, nil
	}
	for _, id := range about {
		if err := hold(ctx, id); err != nil {
			n.Log.Warn("a blob is held, but not on record", "err", err)
			return blobs.Trouble, nil
		}
	}
	return reply, nil
}

func (n *Node) hold(ctx context.Context, id care.ID) error {
	input, err := protocol.Encode(media.Which{Media: id})
	if err != nil {
		return err
	}
	_, err = n.local.Do(ctx, care.Request{Actor: care.Machine("blobs"), Name: media.Hold, Input: input, Key: "held:" + string(id)})
	return err
}

// diagnosticsOf finds the request that a station answers with a blob, if there is one.
func diagnosticsOf(r protocol.Reader, site protocol.Site, ref string) ([]care.ID, error) {
	id, request, err := stations.CurrentDiagnostics(r, site)
	if request.Ref() != ref {
		return nil, err
	}
	return []care.ID{id}, err
}

func (n *Node) holdDiagnostics(ctx context.Context, id care.ID) error {
	input, err := protocol.Encode(stations.DiagnosticsStep{ID: id})
	if err != nil {
		return err
	}
	hold := care.Request{Actor: care.Machine("blobs"), Name: stations.HoldDiagnostics, Input: input, Key: "diagnostics:" + string(id)}
	_, err = n.local.Do(ctx, hold)
	return err
}
