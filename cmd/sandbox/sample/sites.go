package sample

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/sololedger"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/internal/province"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
	"xiangyi/replication"
	"xiangyi/replication/store"
)

var quiet = slog.New(slog.DiscardHandler)

// site is the county or a station, without goroutines.
type site struct {
	name      protocol.Site
	secrets   seal.Secrets
	keys      seal.Keyring
	disk      *store.Disk
	store     protocol.Store
	engine    *care.Engine
	reactions []care.Reaction
	reacted   protocol.Cursor
}

type countySite struct {
	*site
	replica *ledger.Replica
}

// station is also its own replication.Puller.
type station struct {
	*site
	replication.Steady
	title  string
	doctor care.Actor
	db     *store.DB
	county replication.Answering
	up     *replication.Sender
	down   *replication.Downlink

	offline bool // it neither sends nor fetches
}

func (s *station) Pull(ctx context.Context, request []byte) ([]byte, error) {
	node := s.county
	answer, _, err := node.AtOnce(ctx, s.name, request)
	return answer, err
}

func (h *history) clock() time.Time { return h.now }

func (h *history) openSite(name protocol.Site, place care.Place, open func(*site) (protocol.Store, error)) (*site, error) {
	key, err := h.sandbox.KeyOf(county.Name(name))
	if err != nil {
		return nil, err
	}
	secrets, err := boot.Secrets(filepath.Join(h.sandbox.Dir, "trust", string(name)+".json"), key)
	if err != nil {
		return nil, err
	}
	s := &site{name: name, secrets: secrets, keys: seal.Derived(secrets), disk: store.NewDisk()}
	if s.store, err = open(s); err != nil {
		return nil, err
	}
	s.reactions = care.Reactions(h.services, place)
	s.engine, err = care.NewEngine(s.store, place, nil, h.services)
	return s, err
}

func (h *history) open() (err error) {
	c := &countySite{}
	h.county = c
	c.site, err = h.openSite(protocol.County, care.InCounty, func(s *site) (_ protocol.Store, err error) {
		o := ledger.Options{Keys: s.keys, Kinds: care.Kinds(h.services), Rand: rand.Reader, Now: h.clock, Log: quiet}
		if c.replica, err = sololedger.Open(h.ctx, o, s.disk); err != nil {
			return nil, err
		}
		return c.replica.Store(), c.replica.Raise(h.ctx, protocol.SupportedLevel())
	})
	for i := 0; i < len(h.sandbox.Plan.Stations) && err == nil; i++ {
		err = h.openStation(&h.sandbox.Plan.Stations[i])
	}
	return err
}

func (h *history) openStation(plan *county.Station) (err error) {
	v, c := &station{title: plan.Title}, h.county
	v.site, err = h.openSite(protocol.Site(plan.Site), care.AtStation, func(s *site) (_ protocol.Store, err error) {
		core := store.CoreOptions{
			Disk: s.disk, Site: s.name, Keys: s.keys, Rand: rand.Reader, Kinds: care.Kinds(h.services), Own: true, Log: quiet,
		}
		v.db, err = store.Open(store.Options{CoreOptions: core, Now: h.clock, Ballast: -1, Inline: true})
		return v.db, err
	})
	if err != nil {
		return err
	}
	for _, a := range h.sandbox.Plan.Accounts {
		if a.Where == string(plan.Site) && v.doctor.ID == "" {
			v.doctor = staff(a.Login)
		}
	}
	v.county = replication.Answering{
		Look: c.replica.Snapshot, Mend: c.replica.Mend, Disown: c.replica.Disown, Ledger: c.replica.Sites(),
		Keys: c.keys, Rand: rand.Reader, Now: h.clock,
	}
	v.up = &replication.Sender{
		Journal: v.db, Lanes: []protocol.Lane{protocol.Urgent, protocol.Clinical, protocol.Administrative, protocol.Media},
		Keys: v.keys, County: c.secrets.Key.Public(), Rand: rand.Reader, Log: quiet,
	}
	v.down = &replication.Downlink{
		Site: v.name, Shelf: v.db, Line: v, Keys: v.keys, Rand: rand.Reader, Log: quiet, Budget: 512 << 10,
	}
	v.up.Begin()
	v.down.Begin()
	if plan.Site == demo.TownshipID {
		h.node = v
		return nil
	}
	h.stations = append(h.stations, v)
	return nil
}

// react is care.Reactor, run to the end of the feed.
func (s *site) react(ctx context.Context) error {
	for s.reacted < s.store.Last() {
		items, err := s.store.Next(ctx, s.reacted, 256, protocol.AllValues)
		if err != nil {
			return err
		}
		for _, it := range items {
			for _, re := range s.reactions {
				if err := s.answer(ctx, &re, &it.Change); err != nil {
					return fmt.Errorf("reaction %s: %w", re.Name, err)
				}
			}
			s.reacted = it.Cursor
		}
	}
	return nil
}

func (s *site) answer(ctx context.Context, re *care.Reaction, c *protocol.Change) error {
	if !re.Answers(c) {
		return nil
	}
	var requests []care.Request
	err := s.store.View(ctx, func(r protocol.Reader) (err error) {
		requests, err = re.Do(s.engine.Linked(r), *c)
		return err
	})
	for _, q := range requests {
		_, failed := s.engine.Do(ctx, q)
		if _, refused := protocol.AsRefusal(failed); !refused {
			err = errors.Join(err, failed)
		}
	}
	return err
}

// sync replicates until each station has nothing left to send or fetch.
func (h *history) sync(stations ...*station) {
	for _, s := range stations {
		for more := true; more && h.err == nil; {
			more, h.err = s.exchange(h.ctx, h.county)
		}
	}
}

func (s *station) upload(ctx context.Context, c *countySite) error {
	if s.offline {
		return nil
	}
	if err := s.send(ctx, c); err != nil {
		return err
	}
	return c.react(ctx)
}

// send has the county apply the station's new Changes.
func (s *station) send(ctx context.Context, c *countySite) error {
	var frames []replication.Departure
	if err := s.up.Fill(func(d replication.Departure) { frames = append(frames, d) }); err != nil {
		return err
	}
	for _, d := range frames {
		receipt, err := c.replica.Submit(ctx, d.Frame)
		if err := errors.Join(err, s.up.Land(d, receipt, err)); err != nil {
			return err
		}
	}
	return nil
}

func (s *station) exchange(ctx context.Context, c *countySite) (more bool, err error) {
	if s.offline {
		return false, s.react(ctx)
	}
	if err := s.upload(ctx, c); err != nil {
		return false, err
	}
	if more, err = s.down.Step(ctx); err != nil {
		return false, err
	}
	if err := s.react(ctx); err != nil {
		return false, err
	}
	waiting, err := s.db.Waiting()
	return more || waiting.Count != [protocol.Lanes]uint64{}, errors.Join(err, ctx.Err())
}

// skipFeed makes a follower of the running site start behind what has happened so far.
func (s *site) skipFeed(ctx context.Context, follower string) error {
	order := protocol.Order{
		Actor: care.Machine("setup"), Action: "engine.progress", Purpose: care.ForOperations, Lane: protocol.Administrative,
	}
	_, err := s.store.Do(ctx, order, func(tx protocol.Tx) error {
		draft := protocol.Draft{Ref: care.CursorKind.Ref(care.ID(follower))}
		_, err := care.Write(tx, care.CursorKind, draft, &care.Progress{Follower: follower, Cursor: s.reacted, At: tx.Now()})
		return err
	})
	return err
}

// save writes the data directories. The hospital connectors start from the beginning, and so get real receipts.
func (h *history) save() error {
	err := errors.Join(h.county.skipFeed(h.ctx, "county.reactions"), h.county.skipFeed(h.ctx, "connect.sms"))
	// The platform starts today, so that the start page's visit does not wait behind the year.
	err = errors.Join(err, h.county.skipFeed(h.ctx, "connect.platform."+province.PlatformName))
	for _, s := range h.stations {
		err = errors.Join(err, s.skipFeed(h.ctx, string(s.name)+".reactions"),
			s.disk.Save(filepath.Join(h.sandbox.Dir, string(s.name), "store"), s.keys))
	}
	var peers []ledger.Peer
	for _, n := range h.sandbox.Plan.Nodes {
		peers = append(peers, ledger.Peer{ID: string(n.ID), Addr: string(n.Raft)})
	}
	for _, p := range peers {
		err = errors.Join(err, h.county.replica.SaveAsNode(h.county.disk, filepath.Join(h.sandbox.Dir, p.ID), peers))
	}
	return err
}

func (h *history) close() (err error) {
	for _, s := range h.stations {
		err = errors.Join(err, s.db.Close())
	}
	return err
}
