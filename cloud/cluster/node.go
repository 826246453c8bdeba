package cluster

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/cloud/archive/copies"
	"xiangyi/cloud/cluster/internal/backup"
	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/regulator"
	"xiangyi/cloud/connect/traffic"
	"xiangyi/cloud/gateway"
	"xiangyi/cloud/gateway/bridge"
	"xiangyi/cloud/gateway/outlet"
	"xiangyi/cloud/ledger"
	"xiangyi/cloud/mobile"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cloud/portal"
	"xiangyi/cloud/relay"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
	"xiangyi/protocol/sitetime"
	"xiangyi/replication/blobs"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

// Node is one node of the county.
type Node struct {
	Config
	keys      seal.Keyring
	roster    []care.Service
	clock     *sitetime.Keeper
	ledger    *ledger.Ledger
	gate      *gateway.Gateway
	leader    *forwarder
	disks     disks
	local     *care.Engine // deeds that must run here, when this node leads
	engine    *care.Engine // the door of this node's pages: passes on to the leader
	portal    *portal.Portal
	phone     *mobile.Server // nil: this node serves no phones
	phoneAt   net.Listener
	relay     *relay.Relay                // nil: no calls
	serveTV   func(context.Context) error // nil: no TV channel
	serveSOAP func(context.Context) error // nil: the hospital does not call by WS/T 846
	menu      catalogue.Menu
	blobs     *blobs.Store
	inbox     *hospital.Inbox // nil: no hospital
	host      ops.Host
	census    *census
	keeper    *gatekeeper
	hearsay   hearsay
	console   consoleState
	board     *board

	unlockWaits unlockWaits

	totals    stationTotals
	carry     *couriers
	backups   *backup.Manager               // nil: it keeps none
	rehearsal *rehearsal                    // nil: this is the real county
	copies    *copies.Copies                // of blobs, beside the backups; nil: it keeps none
	bridge    atomic.Pointer[bridge.Bridge] // to other counties, while this node leads
	regulator *regulator.Desk               // nil: nobody fetches data for oversight
	outlet    *outlet.Outlet                // nil: no outsider hears of changes
	fhir      fhirEndpoint
	audience  audience
	summed    atomic.Uint64 // stations whose digests were told, one after the other
	backlog   backlog
	pulls     atomic.Int32 // of stations, that wait for an answer
	seeded    atomic.Bool  // it has run every request of Seed
	agreed    atomic.Bool  // the census has found its state equal to another node's
	odd       chan error   // why this node must stop

	documents atomic.Pointer[tls.Certificate] // signs PDF files; nil: none was needed yet

	copyFaults copyFaults

	mark atomic.Pointer[store.MachineMark] // nil: it keeps none

	blobChecks *scrub.Runner

	settings      nodeapi.SettingsStatus
	mergeSettings MergeSettings // nil: it ignores shared settings

	listeners []net.Listener
	payment   net.Listener // one of them; nil: no payment providers
	closing   sync.Once
	closed    error
}

// Open makes the node ready. Nothing is served before Run.
func Open(c Config) (*Node, error) {
	if c.Portal == "" || c.Ops == "" {
		return nil, errors.New("configuration: portal and ops are required")
	}
	c, rehearsal, err := isolateRehearsal(c)
	if err != nil {
		return nil, err
	}
	return openNode(c, rehearsal)
}

func openNode(c Config, rehearsal *rehearsal) (_ *Node, err error) {
	n := &Node{Config: c, rehearsal: rehearsal, keys: seal.Derived(c.Secrets), roster: serviceregistry.Services(),
		census: newCensus(), odd: make(chan error, 1), host: c.hostAt(c.Dir)}
	n.host.Forecast = ops.NewForecast(c.Dir, c.Disk.Usage, c.Now, c.Log)
	n.openClock()
	if err := care.CheckReferences(n.roster); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, n.Close())
		}
	}()
	if err = n.checkNeighbours(); err != nil {
		return nil, err
	}
	if err = n.checkDataDir(); err != nil {
		return nil, err
	}
	if err = store.Claim(c.Dir, protocol.County, c.Secrets); err != nil {
		return nil, err
	}
	n.openFleet()
	if err = n.openLedger(); err != nil {
		return nil, err
	}
	if err = n.openBackups(); err != nil {
		return nil, err
	}
	if n.gate, err = gateway.Open(n.gatewayConfig()); err != nil {
		return nil, err
	}
	n.leader = &forwarder{gate: n.gate, term: n.ledger.Term}
	guarded := guardedLedger{n.ledger, n.isDiskFull}
	if n.local, err = care.NewEngine(guarded, care.InCounty, nil, n.roster); err != nil {
		return nil, err
	}
	if n.engine, err = care.NewEngine(wholeStore{guarded}, care.InCounty, remote{n.leader, n.ledger}, n.roster); err != nil {
		return nil, err
	}
	n.openConsole()
	n.menu.Feed, n.menu.Read, n.menu.Now = n.ledger, n.readOffline, n.Now
	if err = n.openBlobs(); err != nil {
		return nil, err
	}
	if n.portal, err = n.openPortal(); err != nil {
		return nil, err
	}
	if err = n.openForSubscribers(); err != nil {
		return nil, err
	}
	if err = n.listen(); err != nil {
		return nil, err
	}
	if err = n.openFHIR(); err != nil {
		return nil, err
	}
	if err = n.listenForHospital(); err != nil {
		return nil, err
	}
	if err = n.openCalls(); err != nil {
		return nil, err
	}
	if err = n.listenForPayments(); err != nil {
		return nil, err
	}
	return n, nil
}

// openLedger opens the records, and what reads them before anything is served.
func (n *Node) openLedger() (err error) {
	if n.ledger, err = ledger.Open(n.ledgerOptions()); err != nil {
		return err
	}
	n.resumeClock()
	n.keeper = newGatekeeper(&n.Config, n.ledger)
	n.keeper.now = n.admissionTime
	return nil
}

// listen opens the addresses of pages and of the operators' door, and the administrators' if there is one.
func (n *Node) listen() error {
	seen := cmp.Or(n.Pages, n.Browsers, n.TLS)
	for _, at := range []struct {
		addr string
		own  *tls.Config
	}{{n.Portal, seen}, {n.Ops, nil}, {n.Admin, seen}} {
		if at.addr == "" {
			continue
		}
		l, err := web.Listen(at.addr, at.own, web.County)
		if err != nil {
			return err
		}
		n.listeners = append(n.listeners, l)
	}
	if err := n.openPhone(); err != nil {
		return err
	}
	return n.openLectures()
}

func (n *Node) ledgerOptions() ledger.Options {
	o := ledger.Options{Node: n.Node(), Dir: n.Dir, Bind: n.Raft, TLS: nodesOnly(n.TLS), Keys: n.keys, Kinds: care.Kinds(n.roster),
		Rand: n.Rand, Now: n.Now, Log: n.Log, Small: n.Small, Via: n.Via, Rejoin: n.Join, Checks: n.Checks}
	o.TestRestore = n.TestRestore
	if n.clock != nil {
		o.Clock, o.Outvoted = n.clock.State, n.clockOutvoted
	}
	for _, p := range n.Peers {
		o.Peers = append(o.Peers, ledger.Peer{ID: p.ID, Addr: p.Raft})
	}
	return o
}

func (n *Node) gatewayConfig() gateway.Config {
	c := gateway.Config{Node: n.Node(), Stations: n.Stations, Web: n.Web, Routes: n.Routes, TLS: n.TLS, PeerTLS: nodesOnly(n.TLS),
		Admit: n.keeper, Tunnel: n.Tunnel, TunnelAt: n.TunnelAt, Rand: n.Rand, Log: n.Log}
	c.Peers = n.routes()
	return c
}

// Node is this node's name.
func (n *Node) Node() string { return n.Config.Node }

// grace is how long open requests may take when the node stops.
const grace = 3 * time.Second

// Run serves until the context ends or this node's disk fails.
func (n *Node) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if err := n.gate.Pulls(n.pull); err != nil {
		return err
	}
	if err := n.gate.Blobs(n.peerBlobs); err != nil {
		return err
	}
	var work sync.WaitGroup
	ended := make(chan error, 1)
	run := func(f func(context.Context) error) {
		work.Go(func() {
			err := f(ctx)
			select {
			case ended <- err: // the first says why; the others end with it
			default:
			}
		})
	}
	ctx = traffic.With(ctx, n.console.recorder)
	// The ledger stops after the jobs that save their cursors and log entries at shutdown.
	ledgerCtx, stopLedger := context.WithCancel(context.WithoutCancel(ctx))
	defer stopLedger()
	var savers sync.WaitGroup
	for _, job := range []func(context.Context) error{n.console.recorder.Run, n.lead} {
		savers.Add(1)
		run(func(ctx context.Context) error {
			defer savers.Done()
			return job(ctx)
		})
	}
	run(func(context.Context) error { return n.ledger.Run(ledgerCtx) })
	run(n.console.followGauges)
	run(n.console.sweepBodies)
	run(n.console.followTotals)
	run(n.compare)
	run(n.finishRefill)
	run(n.watchAdmissions)
	run(n.carry.newest)
	run(n.carry.older)
	run(n.carry.recordings)
	run(n.checkBlobs)
	n.startBackups(run)
	n.watchMachines(run)
	n.startServers(run)
	err := <-ended
	cancel()
	n.portal.Close()
	deadline := time.AfterFunc(grace, stopLedger)
	savers.Wait()
	deadline.Stop()
	stopLedger()
	work.Wait()
	return err
}

// startServers serves the pages, and each interface that is configured.
func (n *Node) startServers(run func(func(context.Context) error)) {
	if n.Admin == "" {
		run(web.Serve(n.listeners[0], n.portal, grace))
	} else {
		run(web.Serve(n.listeners[0], n.portal.ForStaff(), grace))
		run(web.Serve(n.listeners[2], n.portal.ForAdministrators(n.AdminOf), grace))
	}
	run(web.Serve(n.listeners[1], n.ops(), grace))
	if n.serveTV != nil {
		run(n.serveTV)
	}
	if n.phone != nil {
		run(n.servePhone)
	}
	if n.inbox != nil {
		run(n.inbox.Run)
	}
	if n.serveSOAP != nil {
		run(n.serveSOAP)
	}
	if n.outlet != nil || n.regulator != nil {
		run(n.watchAudience)
	}
	if n.payment != nil {
		run(web.Serve(n.payment, n.payments(n.engine).Handler(), grace))
	}
	if n.regulator != nil {
		run(n.regulator.Run)
	}
	n.fhir.start(run)
}

// Close frees everything. It may be called twice, and after a failed Open.
func (n *Node) Close() error {
	n.closing.Do(func() {
		if n.relay != nil {
			n.relay.Close()
		}
		if n.portal != nil {
			n.portal.Close()
		}
		for _, l := range n.listeners {
			_ = l.Close() // closed already by its server, most often
		}
		if n.inbox != nil {
			n.inbox.Close()
		}
		if n.regulator != nil {
			n.regulator.Close()
		}
		if n.outlet != nil {
			n.outlet.Close()
		}
		n.fhir.close()
		if n.gate != nil {
			n.gate.Close()
		}
		if n.ledger != nil {
			n.closed = n.ledger.Close()
		}
	})
	return n.closed
}

// enter hands a station's frame to the ledger, and gives what waits for the
// receipt.
func (n *Node) enter(intake *ledger.Intake, site string, frame []byte) (gateway.Wait, error) {
	refuse := func(code protocol.Code, err error) error {
		n.keeper.refused.note(protocol.Site(site), "its line", stations.Bar(code))
		return err
	}
	f, err := protocol.DecodeFrame(frame)
	if err != nil {
		return nil, refuse(stations.FrameFormat, err)
	}
	if string(f.Site) != site {
		return nil, refuse(stations.FrameForeign, fmt.Errorf("frame names %s, the connection is another's", f.Site))
	}
	if later := n.postponed(&f); later != nil {
		return later, nil
	}
	wait, err := intake.Enter(frame)
	if err != nil {
		return nil, err
	}
	return func(ctx context.Context) ([]byte, error) {
		r, err := wait(ctx)
		if errors.Is(err, ledger.ErrDamaged) {
			err = refuse(stations.FrameForged, err)
		}
		if err != nil {
			return nil, err
		}
		r.Credit = n.gate.Credit()
		return protocol.AppendReceipt(nil, &r), nil
	}, nil
}
