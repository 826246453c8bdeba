package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/url"
	"os"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/timefile"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// restoreJob makes a node's data directory from a backup.
type restoreJob struct {
	config, in, head string
	paper            string // the first node writes it and the others read it; empty: there are no others
	auditFirst       bool
	exact            bool
	keepAddresses    bool // refuse a former member's name at another address, which the leader would move back
	clockIsRight     bool // a backup that is dated later was made under a wrong clock
	rehearse         bool // the real county may run, and is not called
}

func (j *restoreJob) flags(f *flag.FlagSet) {
	f.StringVar(&j.in, "in", "", "")
	f.StringVar(&j.paper, "paper", "", "")
	f.StringVar(&j.head, "head", "", "")
	f.BoolVar(&j.auditFirst, "audit-first", false, "")
	f.BoolVar(&j.clockIsRight, "clock-is-right", false, "")
}

func restore(out io.Writer, args []string) error {
	var j restoreJob
	if err := options("restore", args, func(f *flag.FlagSet) {
		j.flags(f)
		f.StringVar(&j.config, "config", "", "")
		f.BoolVar(&j.exact, "exact-peers", false, "")
	}); err != nil {
		return err
	}
	if j.config == "" || j.paper == "" {
		return errors.New("--config (this node's configuration) and --paper (a file: the first node writes it, the others need a copy) are needed")
	}
	result, err := j.run()
	if err != nil {
		return err
	}
	return line(out, result)
}

func (j *restoreJob) run() (map[string]any, error) {
	f, err := readNode(j.config)
	if err != nil {
		return nil, err
	}
	o := ledger.Restoring{Dir: f.Dir, Sites: f.Sites, Node: f.Node, ExactPeers: j.exact}
	o.AuditFirst = j.auditFirst
	var moved error
	o.Lives = func(p ledger.Peer) bool { // called for each member in the backup
		if j.keepAddresses && p.ID == f.Node && p.Addr != f.Raft {
			moved = fmt.Errorf("%s was at %s: at another address, choose a new --name", p.ID, p.Addr)
		}
		return moved != nil || !j.rehearse && answers(p)
	}
	for _, p := range f.Peers {
		o.Peers = append(o.Peers, ledger.Peer{ID: p.ID, Addr: p.Raft})
	}
	key, err := install.OpenKeystore(f.Safe)
	if err != nil {
		return nil, err
	}
	s, err := boot.Secrets(f.Secrets, key)
	if err != nil {
		return nil, err
	}
	o.Trust = ledger.Trust{Keys: seal.Derived(s), County: s.Key.Public(), Rand: rand.Reader}
	choice, err := chooseBackup(context.Background(), j.in, j.config, o.County)
	if err != nil {
		return nil, fmt.Errorf("%w\n  check the location of the backups (--backups in xyctl recover), or name one with --in", err)
	}
	choice.print(os.Stderr)
	o.From, o.Chain, o.Now = choice.from, choice.chain, time.Now() // a live county may have written since the start
	if o.Paper, o.Last, err = begun(j.paper, j.head, o.County); err != nil {
		return nil, err
	}
	if err := j.checkDate(&o); err != nil {
		return nil, err
	}
	var made ledger.Restoration
	var state func() string
	o.From, state = watchChain(o.From, o.Chain)
	err = withProgress("restore", state, func() (err error) {
		made, err = ledger.Restore(context.Background(), o)
		return err
	})
	if err != nil {
		return nil, cmp.Or(moved, toDo(err, &f))
	}
	if o.Paper == nil && j.paper != "" {
		if err := put(io.Discard, j.paper, made); err != nil {
			return nil, fmt.Errorf("this node is restored, and the others need its paper: %w", err)
		}
	}
	from := &made.Statement.From
	until := cmp.Or(o.Chain.Until(), from.At)
	if err := timefile.Save(f.Dir, j.lastTrusted(until, o.Now)); err != nil {
		return nil, fmt.Errorf("this node is restored: %w", err)
	}
	next := "start the nodes when all of them are restored"
	if o.Paper == nil && len(made.Members) > 1 {
		next = "copy " + j.paper + " to the other nodes and do the same there; then start all"
	}
	return map[string]any{"node": f.Node, "backup": o.Chain.Whole, "links": len(o.Chain.Links), "until": until.In(care.Zone),
		"entries": from.Size, "lost": made.Statement.Last.Size - from.Size, "members": made.Members, "next": next,
		"connectors": "paused until xyctl restore resume"}, nil
}

// lastTrusted is the time from which the restored node reckons. Its last commit cannot serve: commit times never go
// back, so they stay in the future after a wrong clock was corrected.
func (j *restoreJob) lastTrusted(backup, now time.Time) time.Time {
	if j.clockIsRight {
		return now
	}
	return backup
}

// checkDate leaves it to the operator which clock was wrong, this machine's or that of the node that made the backup.
func (j *restoreJob) checkDate(o *ledger.Restoring) error {
	if j.clockIsRight {
		o.Chain.NotAfter = o.Now
		return nil
	}
	dated := cmp.Or(o.Chain.End.At, o.Chain.Until())
	if o.Paper != nil || !dated.After(o.Now) {
		return nil
	}
	return fmt.Errorf("the clock here says %s, and the backup is dated %s\n"+
		"  if this clock is wrong, set the clock; if it is right, add --clock-is-right",
		chinaStamp(o.Now), chinaStamp(dated))
}

// begun reads what the first node wrote, if this is not it, and the head that outsiders hold.
func begun(paper, head string, county seal.PublicKey) (r *ledger.Restoration, last *proof.Head, err error) {
	const altered = "%s %s was edited, or is not this county's: copy it again from its source (%w)"
	if head != "" {
		last = &proof.Head{}
		if err := read(head, last); err != nil {
			return nil, nil, err
		}
		if err := last.Check(county); err != nil {
			return nil, nil, fmt.Errorf(altered, "--head", head, err)
		}
	}
	if _, err := os.Stat(paper); errors.Is(err, fs.ErrNotExist) {
		return nil, last, nil
	}
	r = &ledger.Restoration{}
	if err := read(paper, r); err != nil {
		return nil, nil, err
	}
	if err := r.Statement.Check(county); err != nil {
		return nil, nil, fmt.Errorf(altered, "--paper", paper, err)
	}
	return r, last, nil
}

// answers reports whether somebody listens where a node's log did.
func answers(p ledger.Peer) bool {
	c, err := net.DialTimeout("tcp", p.Addr, 2*time.Second)
	if err == nil {
		_ = c.Close()
	}
	return err == nil
}

// toDo says what a person does about a refusal.
func toDo(err error, f *nodeFile) error {
	advice := ""
	switch {
	case errors.Is(err, store.ErrSecret):
		advice = "use the recovery kit, or name in \"secrets\" the file, that the county had when that backup was made: a later one may lack what was retired since (runbook/keys.md#更换县密钥)"
	case errors.Is(err, ledger.ErrLiving):
		advice = "a county lives there: a node that lost its disk joins it again, with an empty directory and \"join\": true in its configuration. If all are to begin from the backup, stop every node first"
	case errors.Is(err, ledger.ErrNotEmpty):
		advice = "move " + f.Dir + " away and keep it: it may hold more than the backup. If the other nodes live, this one joins them again instead"
	case errors.Is(err, ledger.ErrMembership):
		advice = "list every node under \"peers\" and restore all again with a new --paper, or let this node join the running county"
	case errors.Is(err, ledger.ErrPaper):
		advice = "name the backup that the first node was restored from (--in), or begin anew on all nodes with another --paper"
	case errors.Is(err, ledger.ErrDiverged):
		advice = "a copy of the county wrote to this place, or the county once went on from an older backup. Decide by the node names and dates which history is the real one, and name its full backup: --in NAME.xyb"
	case errors.Is(err, ledger.ErrLink), errors.Is(err, ledger.ErrBackup):
		advice = "name the file before the damaged one, or an older full backup, or another node's (--in NAME); xyctl backup prove --in NAME tests one first"
	case errors.Is(err, proof.ErrHead), errors.Is(err, ledger.ErrSecrets):
		advice = "check that the backup is of the same county as the recovery kit, or as \"secrets\" in the configuration"
	default:
		return err
	}
	return fmt.Errorf("%w\n  %s", err, advice)
}

// restoreReport says for whom a county that came back from a backup waits, and what nobody has.
func restoreReport(out io.Writer, args []string) error {
	var node string
	if err := options("restore report", args, func(f *flag.FlagSet) { f.StringVar(&node, "node", "", "") }); err != nil {
		return err
	}
	if node == "" {
		return errors.New("--node is missing: the \"ops\" address of a node")
	}
	var c ledger.Comeback
	if err := ask(node, "/restored", &c); err != nil {
		return err
	}
	return line(out, c)
}

// restoreGiveUp has the county wait no longer for a station that will not come back.
func restoreGiveUp(out io.Writer, args []string) error {
	var o operator
	var site string
	if err := options("restore give-up", args, func(f *flag.FlagSet) {
		o.flags(f, "node")
		f.StringVar(&site, "site", "", "")
	}); err != nil {
		return err
	}
	var c ledger.Comeback
	if err := o.post("/restored/give-up", url.Values{"site": {site}}, &c); err != nil {
		return err
	}
	return line(out, c)
}
