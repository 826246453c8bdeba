package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/ops"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

const (
	surveyInterval = 10 * time.Second
	saveInterval   = 5 * time.Minute
)

// openFleet gives the roster's fleet and setup services this node's board. It runs before the engines are made.
func (n *Node) openFleet() {
	n.board = newBoard(n.Now())
	if err := n.board.load(n.boardPath(), n.Now()); err != nil {
		n.Log.Warn("the stations' last contacts cannot be read, and are collected anew", "err", err)
	}
	for _, service := range []care.Service{fleet.OnNode(n.machines, n.alarmGaps), serviceregistry.Checklist(n.installation)} {
		n.roster[slices.IndexFunc(n.roster, func(s care.Service) bool { return s.Name == service.Name })] = service
	}
	first := &n.roster[0]
	first.Contributes = append(slices.Clip(first.Contributes), care.HostState[stations.SyncSource]{Value: n.stationSync})
}

// watchMachines starts what keeps track of disks, stations, nodes and their settings.
func (n *Node) watchMachines(run func(func(context.Context) error)) {
	run(n.watchDisks)
	run(n.host.Forecast.Run)
	run(n.keepMark)
	run(n.compareClocks)
	run(n.saveTime)
	run(n.shareBoard)
	run(n.raiseAlerts)
	run(n.watchSettings)
	run(n.watchDecisions)
	run(n.watchKit)
}

func (n *Node) boardPath() string { return filepath.Join(n.Dir, "fleet.json") }

// largeFleet is the number of stations above which a page does not wait for their records.
const largeFleet = 500

type stationList struct {
	all  []fleet.Machine
	read time.Time
}

// stationList gives names and standings, which in a large fleet may be maxAge old. Their health is never cached.
func (n *Node) stationList(r protocol.Reader, maxAge time.Duration) ([]fleet.Machine, error) {
	if kept := n.board.stations.Load(); kept != nil && time.Since(kept.read) < maxAge {
		return slices.Clone(kept.all), nil
	}
	all, err := fleet.Stations(r, n.Sites, n.board.since)
	if err == nil && len(all) > largeFleet {
		n.board.stations.Store(&stationList{slices.Clone(all), time.Now()})
	}
	return all, err
}

// machines is the fleet.Source.
func (n *Node) machines(r protocol.Reader) ([]fleet.Machine, error) {
	all, err := n.stationList(r, 2*surveyInterval)
	if err != nil {
		return nil, err
	}
	members, err := nodes.All(r)
	for i := range members {
		if o := &members[i]; o.Counts() || o.State == nodes.Joins {
			m := fleet.Machine{Name: string(o.Name), Node: true}
			if n.isDown(o) {
				m.Problems = []fleet.Problem{fleet.NodeDown}
			}
			all = append(all, m)
		}
	}
	n.board.fill(all)
	describeDevices(all)
	return all, err
}

func (n *Node) isDown(o *nodes.Node) bool {
	return o.Silent && o.Counts() && string(o.Name) != n.Node()
}

// anyNodeDown is for the portal's banner. An error shows on the page itself.
func (n *Node) anyNodeDown() (down bool) {
	_ = n.ledger.View(context.Background(), func(r protocol.Reader) error {
		all, err := nodes.All(r)
		down = slices.ContainsFunc(all, func(o nodes.Node) bool { return n.isDown(&o) })
		return err
	})
	return down
}

func (n *Node) survey(ctx context.Context) (all []fleet.Machine, err error) {
	err = n.ledger.View(ctx, func(r protocol.Reader) error {
		all, err = fleet.Survey(r, n.machines)
		return err
	})
	return all, err
}

func (n *Node) fleetStatus(ctx context.Context) *nodeapi.FleetStatus {
	all, err := n.survey(ctx)
	if err != nil {
		return &nodeapi.FleetStatus{Error: err.Error()}
	}
	s := &nodeapi.FleetStatus{Machines: len(all), Devices: deviceStates(all)}
	s.Kits, s.AllKits = reportedKits(all)
	s.Troubled = slices.DeleteFunc(all, func(m fleet.Machine) bool { return m.Severity() == fleet.Normal })
	return s
}

// health is this node's report. A disk that cannot be measured leaves it unknown.
func (n *Node) health() json.RawMessage {
	m, _ := n.host.Machine()
	h := fleet.Health{Clock: m.Now, Version: ops.Program(), DiskFree: m.DiskFree, DiskTotal: m.DiskTotal, Certificate: m.FirstExpiry()}
	h.FreePercent, h.Kit = m.Volume.FreePercent(), n.board.kit.Load()
	h.Version = strings.TrimSpace(n.Release + " " + h.Version)
	h.Backup = &fleet.BackupReport{Kept: n.backups != nil, Proven: n.onMachineClock(n.backupState().At)}
	if r := m.FirstToRunOut(); r.Known {
		h.Runway = &fleet.Runway{Resource: r.Name, Days: r.Days}
	}
	h.Level = n.reportedLevel()
	h.Faults = n.openDecisions()
	storage, checks := n.ledger.Health().State, n.checkStatus()
	for problem, has := range map[fleet.Problem]bool{
		fleet.Damaged:        storage == store.Damaged || storage == store.Refilling,
		fleet.Repaired:       storage == store.Repaired || n.blobs.Damaged() > 0,
		fleet.CheckFailed:    slices.ContainsFunc(checks, scrub.Status.Failed),
		fleet.CheckLate:      slices.ContainsFunc(checks, scrub.Status.Late),
		fleet.BackupFailed:   n.backupState().Fault != "",
		fleet.SettingsFailed: n.settings.Fault != "",
		fleet.SettingsLocal:  len(n.settings.Overridden) > 0,
	} {
		if has {
			h.Faults = append(h.Faults, problem)
		}
	}
	raw, _ := json.Marshal(h) // nil is no report
	return raw
}

// boardExchange is the request "fleet" and its answer. Versions count only within one Epoch of the leader's board.
type boardExchange struct {
	Node    string          `json:"node,omitempty"`
	Health  json.RawMessage `json:"health,omitempty"`
	Epoch   string          `json:"epoch"`
	Through uint64          `json:"through"`
	Entries []boardEntry    `json:"entries"`
}

// answerFleet runs on the leader.
func (n *Node) answerFleet(request []byte) ([]byte, error) {
	var in boardExchange
	if err := json.Unmarshal(request, &in); err != nil {
		return nil, fmt.Errorf("fleet report of another node: %w", err)
	}
	n.board.hear(machineID{in.Node, true}, in.Health, n.Now())
	n.board.merge(in.Entries, n.Now())
	out := boardExchange{Epoch: fmt.Sprintf("%s/%d", n.Node(), n.host.Started.UnixNano())}
	if in.Epoch != out.Epoch {
		in.Through = 0
	}
	out.Entries, out.Through = n.board.changes(in.Through, maxExchanged)
	return json.Marshal(out)
}

// boardCursor is how far a follower and the leader have each other's entries.
type boardCursor struct {
	epoch          string
	sent, received uint64
}

func (n *Node) exchangeBoard(ctx context.Context, c *boardCursor) error {
	entries, through := n.board.changes(c.sent, maxExchanged)
	raw, err := json.Marshal(boardExchange{n.Node(), n.health(), c.epoch, c.received, entries})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, censusTime)
	defer cancel()
	if raw, err = n.gate.Ask(ctx, "fleet", raw); err != nil {
		return err
	}
	var answer boardExchange
	if err := json.Unmarshal(raw, &answer); err != nil {
		return err
	}
	n.board.merge(answer.Entries, n.Now())
	if answer.Epoch != c.epoch && c.sent > 0 {
		through = 0 // the new leader may lack the earlier ones
	}
	*c = boardCursor{answer.Epoch, through, answer.Through}
	return nil
}

// shareBoard keeps this node's board equal to the others', and on its disk.
func (n *Node) shareBoard(ctx context.Context) error {
	save := func() {
		if err := n.board.save(n.boardPath()); err != nil {
			n.Log.Warn("the stations' last contacts are not saved", "err", err)
		}
	}
	defer save()
	var cursor boardCursor
	for saved := time.Now(); ; {
		if n.ledger.IsLeader() {
			n.board.hear(machineID{n.Node(), true}, n.health(), n.Now())
		} else if err := n.exchangeBoard(ctx, &cursor); err != nil {
			n.Log.Debug("the leader did not exchange the machines' reports", "err", err)
		}
		if time.Since(saved) >= saveInterval {
			save()
			saved = time.Now()
		}
		if err := protocol.Pause(ctx, protocol.UntilTick(censusTime)); err != nil {
			return err
		}
	}
}

// raiseAlerts opens and closes the tasks of failing machines, records which stations are behind, and opens the waves
// of a rollout, while this node leads.
func (n *Node) raiseAlerts(ctx context.Context) error {
	var watch fleet.Watch
	var pacer fleet.Pacer
	wavesDue := func(r protocol.Reader, all []fleet.Machine) ([]care.Request, error) {
		return pacer.Due(r, all, surveyInterval)
	}
	for {
		if err := protocol.Pause(ctx, surveyInterval); err != nil {
			return err
		}
		if err := n.readMarks(); err != nil {
			n.Log.Warn("the stations' backlogs stay as reported", "err", err)
		}
		if n.board.stations.Load() != nil { // after an error the list expires, and its next reader reports it
			_ = n.ledger.View(ctx, func(r protocol.Reader) error { _, err := n.stationList(r, 0); return err })
		}
		if !n.ledger.IsLeader() {
			watch, pacer = fleet.Watch{}, fleet.Pacer{}
		} else if err := n.actOnSurvey(ctx, fleet.LevelsDue, watch.Due, wavesDue); err != nil && ctx.Err() == nil {
			n.Log.Warn("the fleet is surveyed again", "err", err)
		}
	}
}

// actOnSurvey runs the requests that follow from one survey. One that fails does not hold up the others.
func (n *Node) actOnSurvey(ctx context.Context, lists ...func(protocol.Reader, []fleet.Machine) ([]care.Request, error)) error {
	var due []care.Request
	err := n.ledger.View(ctx, func(r protocol.Reader) error {
		all, err := fleet.Survey(r, n.machines)
		if err != nil {
			return err
		}
		for _, list := range lists {
			more, err := list(r, all)
			if err != nil {
				return err
			}
			due = append(due, more...)
		}
		return nil
	})
	for _, q := range due {
		_, failed := n.local.Do(ctx, q)
		err = errors.Join(err, failed)
	}
	return err
}

// measureFleet leaves out the figures of a machine without a report.
func (n *Node) measureFleet(ctx context.Context, m *ops.Metrics) {
	all, err := n.survey(ctx)
	m.Gauge("xiangyi_fleet_surveyed", "This node could assess the stations and nodes.", ops.Bool(err == nil))
	for _, machine := range all {
		kind := "station"
		if machine.Node {
			kind = "node"
		}
		gauge := func(name, help string, value float64, labels ...string) {
			m.Gauge(name, help, value, append(labels, "kind", kind, "machine", machine.Name)...)
		}
		gauge("xiangyi_fleet_severity", "0 normal, 1 unknown, 2 warning, 3 failing.", float64(machine.Severity()))
		for _, p := range machine.Problems {
			gauge("xiangyi_fleet_problem", "A problem that stands; always 1.", 1, "problem", string(p))
		}
		if c := machine.Contact; !c.At.IsZero() {
			gauge("xiangyi_fleet_contact_seconds", "Time of the last contact.", float64(c.At.Unix()))
		}
		if !machine.Node {
			measureSync(machine.SyncState(n.Now()), gauge)
		}
		h := machine.Contact.Health
		if h == nil {
			continue
		}
		free := cmp.Or(float64(h.FreePercent)/100, h.Free()) // an earlier release reports only the capped figures
		gauge("xiangyi_fleet_disk_free_ratio", "Free share of the disk.", free)
		gauge("xiangyi_fleet_clock_offset_seconds", "How far its clock is ahead.", machine.Contact.ClockOffset().Seconds())
		if !machine.Node {
			gauge("xiangyi_fleet_traffic_bytes", "Uplink bytes in this month.", float64(h.Traffic))
		}
	}
}
