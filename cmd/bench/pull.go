package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication"
	"xiangyi/replication/store"
)

// pullReads counts the store reads of one pull at both ends, for 1,500 residents against 30.
func pullReads(r *run) error {
	small, err := countPulls(r.ctx, 30)
	if err != nil {
		return err
	}
	large, err := countPulls(r.ctx, 1500)
	if err != nil {
		return err
	}
	for _, metric := range []string{"node_idle", "station_idle", "node_news", "station_news"} {
		r.emit(Figure{Bench: "sync.pull_reads", Metric: metric, Value: large[metric], Unit: "reads",
			Ratio: large[metric] / small[metric], RatioTo: "30 residents"})
	}
	r.emit(Figure{Bench: "sync.pull_reads", Metric: "node_return", Value: small["return_40"], Unit: "reads",
		Ratio: small["return_40"] / small["return_4"], RatioTo: "a tenth of the other stations"})
	return nil
}

// pullRig is a county's records and a station on disks in memory, which count reads. It is the station's Puller.
type pullRig struct {
	replication.Steady
	county *store.Core
	node   replication.Answering
	down   *replication.Downlink
	seq    protocol.Seq
}

func (p *pullRig) Pull(ctx context.Context, request []byte) ([]byte, error) {
	answer, _, err := p.node.AtOnce(ctx, site, request)
	return answer, err
}

// countPulls gives the mean reads over an hour of pulls, so that periodic work would count. Before each pull the county
// stores one Change: about a stranger (idle), or about a resident (news).
func countPulls(ctx context.Context, residents int) (map[string]float64, error) {
	const interval, pulls = 10 * time.Second, 360
	now := time.Now()
	clock := func() time.Time { return now }
	keys := seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}})
	kinds := append(protocol.BaseKinds(), protocol.KindSpec{Kind: "note"})
	nodeDisk, stationDisk := store.NewDisk(), store.NewDisk()
	core := store.CoreOptions{Disk: nodeDisk, Site: protocol.County, Keys: keys, Rand: rand.Reader, Kinds: kinds, Authority: true}
	county, err := store.OpenCore(core)
	if err != nil {
		return nil, err
	}
	defer county.Close()
	core.Disk, core.Site, core.Authority = stationDisk, site, false
	db, err := store.Open(store.Options{CoreOptions: core, Now: clock, Ballast: -1, Inline: true})
	if err != nil {
		return nil, err
	}
	defer db.Close()
	look := func(_ context.Context, f func(*store.Snapshot) error) error {
		return county.View(now, protocol.ClockState{}, f)
	}
	p := &pullRig{county: county}
	p.node = replication.Answering{Look: look, Ledger: ledger.Sites, Keys: keys, Rand: rand.Reader, Now: clock}
	p.down = &replication.Downlink{Site: site, Shelf: db, Line: p, Keys: keys, Rand: rand.Reader, Log: quiet, Budget: 64 << 10, Now: clock}
	for i := range residents {
		follow := protocol.Follow{Site: site, Scope: protocol.PersonScope(protocol.ID(fmt.Sprint("p", i)))}
		if err := p.write(protocol.KindFollow, protocol.SiteScope(site), follow); err != nil {
			return nil, err
		}
	}
	if err := p.level(ctx, residents); err != nil {
		return nil, err
	}
	reads := map[string]float64{}
	for name, prefix := range map[string]string{"idle": "stranger", "news": "p"} {
		for i := range pulls {
			now = now.Add(interval)
			if err := p.write("note", protocol.PersonScope(protocol.ID(fmt.Sprint(prefix, i%residents))), struct{}{}); err != nil {
				return nil, err
			}
			node, station := nodeDisk.Reads(), stationDisk.Reads()
			if err := p.level(ctx, 1); err != nil {
				return nil, err
			}
			reads["node_"+name] += float64(nodeDisk.Reads()-node) / pulls
			reads["station_"+name] += float64(stationDisk.Reads()-station) / pulls
		}
	}
	for _, others := range []int{4, 40} {
		if err := p.writeDuringOutage(others); err != nil {
			return nil, err
		}
		node := nodeDisk.Reads()
		if err := p.level(ctx, pulls); err != nil {
			return nil, err
		}
		reads[fmt.Sprint("return_", others)] = float64(nodeDisk.Reads() - node)
	}
	return reads, nil
}

// writeDuringOutage stores 100 Changes for the station and as many for each of the others. Large values then push those
// out of the feed's cache, as a week would.
func (p *pullRig) writeDuringOutage(others int) error {
	for n := range 100 * (others + 1) {
		scope := protocol.SiteScope(site)
		if other := n % (others + 1); other > 0 {
			scope = protocol.SiteScope(protocol.Site(fmt.Sprint("o", other)))
		}
		if err := p.write("note", scope, struct{}{}); err != nil {
			return err
		}
	}
	for range 300 {
		if err := p.write("note", protocol.SiteScope("o1"), map[string]string{"text": strings.Repeat("x", 32<<10)}); err != nil {
			return err
		}
	}
	return nil
}

// write stores a new record in the county.
func (p *pullRig) write(kind protocol.Kind, scope protocol.Scope, v any) error {
	value, err := protocol.Encode(v)
	if err != nil {
		return err
	}
	p.seq++
	ref := protocol.Ref{Kind: kind, ID: protocol.ID(fmt.Sprint("r", p.seq))}
	c := protocol.Change{
		Position: protocol.Position{Site: protocol.County, Incarnation: 1, Lane: protocol.Clinical, Seq: p.seq},
		HLC:      protocol.HLC(p.seq),
		Action:   "bench.fill",
		Outcome:  protocol.Done,
		Writes:   []protocol.Write{{Ref: ref, Scopes: []protocol.Scope{scope}, Value: value}},
	}
	protocol.CommitAll(p.node.Keys, &c)
	return p.county.Update(func(b *store.Batch) error { return b.Apply(&c, protocol.Cursor(p.seq), true) })
}

// level pulls until the digests are equal at the county's newest Change, and fails after so many pulls.
func (p *pullRig) level(ctx context.Context, pulls int) error {
	for range pulls {
		if _, err := p.down.Step(ctx); err != nil {
			return err
		}
		if f := p.down.Fresh(); f.Compared && f.Equal && f.Position == protocol.Cursor(p.seq) {
			return nil
		}
	}
	return errors.New("the station is not level with the county")
}
