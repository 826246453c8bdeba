package cluster

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cloud/portal"
	"xiangyi/cloud/portal/openid"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/conflict"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/doccert"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// doTime is how long a page waits for a leader.
const doTime = 12 * time.Second

func (n *Node) openPortal() (*portal.Portal, error) {
	theme := screen.ThemeNamed(n.Theme)
	look, err := web.LoadLook(serviceregistry.Screens(n.roster), []screen.Theme{theme}, nil)
	if err != nil {
		return nil, err
	}
	var accounts *openid.Provider
	if n.Accounts.Issuer != "" {
		c := n.Accounts
		c.Now, c.Rand = n.Now, n.Rand
		if accounts, err = openid.New(c); err != nil {
			return nil, err
		}
	}
	sessions := &web.Sessions{Cookie: "xiangyi-portal", Key: seal.Derive(n.Secrets.Passing(), "sessions", []byte("portal")), Rand: n.Rand, Now: n.Now}
	place, fresh := n.pageMarks()
	return portal.New(portal.Config{
		Node: care.ID(n.Node()), Place: place, Theme: theme, Address: n.Check,
		Web: web.Config{
			Engine: n.engine, Store: n.ledger, Roster: n.roster, Screens: look.Screens, Words: look.Words, Static: look.Static,
			Sessions: sessions, Wait: doTime, Now: n.Now, Rand: n.Rand, Log: n.Log,
			Closed: n.offline, Blobs: n.uploads(), Identity: doccert.Identity(n.documentCertificate),
			Files: withArticleImport(map[protocol.ActionName]web.Files{fleet.Publish: n.packages()}), DraftDir: filepath.Join(n.Dir, "drafts"),
		},
		Accounts: accounts, Fresh: fresh, Reach: n.doors, Secret: seal.Derive(n.Secrets.Passing(), "xiangyi codes"), Sign: n.signReport,
		Warning: n.warning, RoundSecret: seal.Derive(n.Secrets.Site[:], "xiangyi rounds"), Trial: n.Trial,
	})
}

// fresh says how old what this node shows may be: one that has not heard the leader
// for a while knows nothing newer.
func (n *Node) fresh(*http.Request) screen.Freshness {
	silence := n.ledger.Contact()
	if silence < time.Second {
		return screen.Freshness{AsOf: n.Now()}
	}
	return screen.Freshness{AsOf: n.Now().Add(-silence)}
}

// offline lists the service items that are not offered now. What a terminal can
// do is no matter of the portal.
func (n *Node) offline(ctx context.Context) map[string]bool {
	closed, err := n.menu.Closed(ctx)
	if err != nil {
		n.Log.Warn("the catalogue cannot be read", "err", err)
	}
	return closed
}

func (n *Node) readOffline(ctx context.Context) (map[string]bool, error) {
	home, err := catalogue.At(ctx, n.engine, "")
	for _, c := range care.Capabilities {
		delete(home.Closed, c)
	}
	return home.Closed, err
}

// ops is the operators' door of this node.
func (n *Node) ops() http.Handler {
	mux := ops.Door{Log: n.Log,
		Ready: func() error {
			if n.ledger.Incomplete() {
				return errRefilling
			}
			if id, _ := n.ledger.Leader(); id == "" {
				return errors.New("no leader is known")
			}
			return nil
		},
		Status:  func(ctx context.Context) (any, error) { return n.Status(ctx) },
		Measure: n.measure,
	}.Handler()
	mux.HandleFunc("GET /head", n.head)
	mux.HandleFunc("GET /proof", n.proof)
	mux.HandleFunc("POST /backup", ownerOnly(n.backupNow))
	mux.HandleFunc("GET /backup/progress", n.backupProgress)
	mux.HandleFunc("GET /restored", n.restored)
	mux.HandleFunc("POST "+nodeapi.ResumePath, ownerOnly(n.resumeConnectors))
	mux.HandleFunc("POST "+nodeapi.BeginRestorePath, ownerOnly(n.beginRestore))
	mux.HandleFunc("POST /restored/give-up", here(n.portal.Operate(n.giveUp)))
	mux.HandleFunc("POST "+nodeapi.CheckPath, ownerOnly(n.checkProviders))
	mux.HandleFunc("GET /nodes", n.listNodes)
	mux.HandleFunc("GET "+nodeapi.TokensPath, ownerOnly(n.listTokens))
	mux.HandleFunc("POST "+nodeapi.TokensPath, n.consoleAction(nodes.IssueToken))
	mux.HandleFunc("POST "+nodeapi.RevokeTokenPath, n.consoleAction(nodes.RevokeToken))
	mux.HandleFunc("POST /admin/reset", n.consoleAction(identity.ResetAdministrator))
	mux.HandleFunc("POST "+nodeapi.UpdateSignerPath, n.consoleAction(fleet.SetSigner))
	mux.HandleFunc("GET "+nodeapi.UpdatePackagesPath, ownerOnly(n.packageCatalog))
	mux.HandleFunc("POST "+nodeapi.UpdatePackagesPath, ownerOnly(n.publishPackage))
	mux.HandleFunc("POST /settings", ownerOnly(n.applySettings))
	mux.HandleFunc("POST "+nodeapi.FinishUpgradePath, ownerOnly(n.finishUpgrade))
	mux.HandleFunc("POST "+nodeapi.ConfirmClockPath, ownerOnly(n.confirmClock))
	mux.HandleFunc("POST /found", ownerOnly(n.found))
	mux.HandleFunc("POST "+nodeapi.OperatePath+"{action}", here(n.portal.Operate(n.portal.Operation)))
	return mux
}

// stopped asks the register about everybody with whom the county is joined.
func (n *Node) stopped(ctx context.Context) (out []nodeapi.Stopped, err error) {
	err = n.ledger.View(ctx, func(r protocol.Reader) error {
		all, err := care.PartnersOf(r, n.roster)
		for i := 0; i < len(all) && err == nil; i++ {
			err = care.MayGive(r, all[i].Name)
			if refusal, refused := protocol.AsRefusal(err); refused {
				out, err = append(out, nodeapi.Stopped{Partner: all[i].Name, Code: refusal.Code}), nil
			}
		}
		return err
	})
	return out, err
}

// digestTime is how long one answer sums digests. A county of a million people has as many scopes, and an operator's tool does not
// wait for all: each answer goes on behind the station at which the one before stopped.
const digestTime = time.Second

// Status gathers it from this node's own records, with digests as far as there is time for them.
func (n *Node) Status(ctx context.Context) (nodeapi.Status, error) {
	seeding := len(n.Seed) > 0 && !n.seeded.Load() // read before Last, which then includes the seeds
	if n.backups != nil {
		n.backups.Refresh(ctx)
	}
	s, err := n.figures(ctx)
	s.Rehearsal, s.ConnectorsPaused = n.rehearsal != nil, n.showsPaused(ctx)
	s.Seeding, s.Fleet, s.Settings = s.Leader && seeding, n.fleetStatus(ctx), n.settings
	s.Settings.RestartDue = n.dueSettings(ctx) != ""
	s.Alarms, s.Kit = n.alarmStatus(ctx), n.kitState()
	s.Clock, s.Trial = n.clock.Status(), n.Trial
	if err != nil || len(s.Stations) == 0 {
		return s, err
	}
	until := time.Now().Add(digestTime)
	err = n.ledger.Snapshot(ctx, func(sn *store.Snapshot) error {
		s.Last = sn.Last() // where these digests are true
		for range s.Stations {
			st := &s.Stations[int(n.summed.Add(1))%len(s.Stations)]
			if err := sumDigest(st, sn); err != nil || time.Now().After(until) {
				return err
			}
		}
		return nil
	})
	return s, err
}

// figures is Status without digests: what is asked every few seconds.
func (n *Node) figures(ctx context.Context) (nodeapi.Status, error) {
	l, err := n.ledger.Status()
	if err != nil {
		return nodeapi.Status{}, err
	}
	s := nodeapi.Status{Node: n.Node(), Leader: l.Serving, LeaderID: l.Leader, Term: l.Term, Applied: l.Command, State: l.Hash.String(),
		Backup: n.backupState(), Rows: n.ledger.Rows(), Last: n.ledger.Last(), Connected: n.gate.Connected(), Quarantine: l.Quarantine,
		Violations: l.Violations, Contact: l.Contact.Seconds(), Learning: n.ledger.Learning(), Clear: n.Hospital.Clear(),
		RestoreAudit: n.ledger.RestoreAudit()}
	s.Storage, s.DamagedBlobs = n.storage(), n.blobs.Damaged()
	s.Checks = n.checkStatus()
	s.Addresses, s.MissingBackupDir = n.addressMismatches(), n.missingBackupDir()
	s.PeerStorage = n.hearsay.damaged(n.Now())
	s.Comeback, s.Rollback = n.comeback(ctx)
	if s.Loss, err = n.suspectedLoss(); err != nil {
		return nodeapi.Status{}, err
	}
	if s.Secrets, err = n.secretState(); err != nil {
		return nodeapi.Status{}, err
	}
	s.UpdateSigner, s.NoUpdateSigner = n.updateSignerDigest(ctx)
	s.Level = protocol.SupportedLevel()
	if s.Upgrade, err = n.upgradeStatus(ctx); err != nil {
		return nodeapi.Status{}, err
	}
	if b := n.bridge.Load(); b != nil {
		s.Away = b.Missing()
	}
	for _, p := range n.ledger.Members() {
		if p.Votes {
			s.Peers = append(s.Peers, p.ID)
		}
	}
	if s.Machine, err = n.host.Machine(); err != nil {
		return nodeapi.Status{}, err
	}
	s.Refused = n.keeper.refused.list()
	if s.Stopped, err = n.stopped(ctx); err != nil {
		n.Log.Info("it cannot be read yet who is given nothing", "err", err) // a new node does not know the indexes
	}
	if err = n.ledger.View(ctx, func(r protocol.Reader) (err error) { s.Late, err = delivery.Oldest(r); return err }); err != nil {
		n.Log.Info("it cannot be read yet what did not arrive", "err", err)
	}
	err = n.ledger.View(ctx, func(r protocol.Reader) (err error) { s.Forks, err = conflict.UncheckedForks(r); return err })
	if err != nil {
		n.Log.Info("forks cannot be read yet", "err", err)
	}
	sites, err := n.sites(ctx)
	if errors.Is(err, protocol.ErrNoIndex) { // it holds nothing yet
		return s, nil
	}
	if err != nil {
		return nodeapi.Status{}, err
	}
	s.Stations, err = n.totals.of(ctx, n.ledger, sites)
	return s, err
}

// doors are where stations reach the county, as far as its nodes say.
func (n *Node) doors(ctx context.Context) []string {
	var d nodes.Doors
	err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		d, _, err = care.Read(r, nodes.DoorsKind, nodes.DoorsRef.ID)
		return err
	})
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		n.Log.Warn("it cannot be read where stations reach the county", "err", err)
	}
	return d.Open
}

// sites lists the stations of the configuration and those that came by a code.
func (n *Node) sites(ctx context.Context) ([]protocol.Site, error) {
	out := slices.Clone(n.Sites)
	err := n.ledger.View(ctx, func(r protocol.Reader) error {
		all, err := stations.All(r)
		for _, a := range all {
			if a.Box != "" && !slices.Contains(out, a.Site) {
				out = append(out, a.Site)
			}
		}
		return err
	})
	return out, err
}

func station(site protocol.Site, held []ledger.SiteLane) nodeapi.StationStatus {
	out := nodeapi.StationStatus{Site: site}
	for _, l := range held {
		if l.Site != site || l.Held.Seq == 0 {
			continue
		}
		out.HighWater[l.Lane] += l.Held.Seq
		if at := l.Held.HLC.Time(); l.Held.HLC != 0 && at.After(out.Heard) {
			out.Heard = at
		}
	}
	return out
}

// sumDigest adds the digest over all that the station follows.
func sumDigest(s *nodeapi.StationStatus, sn *store.Snapshot) error {
	set, err := sn.FollowSet(s.Site)
	s.Digest = fmt.Sprintf("%016x", uint64(set.Digest))
	return err
}
