package ledger

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/cloud/archive"
	"xiangyi/protocol"
	"xiangyi/protocol/proof"
	"xiangyi/replication"
)

// rolledBack is a county whose image holds the first of a station's three Changes. It once held two.
type rolledBack struct {
	*cluster
	station *village
	kept    protocol.Receipt // from before the image
	lost    protocol.Receipt
	head    proof.Head        // from after the image
	own     protocol.Position // of a Change that the county wrote then
}

func rollBack(t *testing.T, nodes, level int) *rolledBack {
	t.Helper()
	c := county(t, nodes)
	r := &rolledBack{cluster: c, station: c.village("v01", 7)}
	for range 3 {
		r.station.note(protocol.Urgent, "pulse")
	}
	r.check(c.leader().Raise(t.Context(), level))
	r.kept = c.submit(c.leader(), r.station.frame(protocol.Urgent, 1, 1))
	c.settled()
	image := t.TempDir()
	r.restart(func() { r.check(os.CopyFS(image, os.DirFS(c.dir))) })
	r.lost, r.own = c.submit(c.leader(), r.station.frame(protocol.Urgent, 2, 2)), r.countyWrites(c.leader())
	var err error
	r.head, err = c.leader().Head(t.Context())
	r.check(err)
	r.restart(func() {
		for _, p := range c.peers {
			r.check(os.RemoveAll(filepath.Join(c.dir, p.ID)))
		}
		r.check(os.CopyFS(c.dir, os.DirFS(image)))
	})
	return r
}

func (r *rolledBack) check(err error) {
	r.Helper()
	if err != nil {
		r.Fatal(err)
	}
}

func (r *rolledBack) restart(meanwhile func()) {
	r.stopAll()
	meanwhile()
	for _, p := range r.peers {
		r.start(p.ID)
	}
}

func (r *rolledBack) countyWrites(leader *member) protocol.Position {
	r.Helper()
	c, err := leader.Note(r.Context(), protocol.Order{Action: "test.note", Lane: protocol.Clinical}, protocol.Done, "")
	r.check(err)
	return c.Position
}

func (r *rolledBack) suspected() *SuspectedLoss {
	r.Helper()
	loss, err := r.leader().SuspectedLoss()
	r.check(err)
	return loss
}

func presenting(e replication.Evidence) LossReport {
	return LossReport{Site: "v01", Evidence: replication.AppendEvidence(nil, &e)}
}

func presentingReceipt(r protocol.Receipt) LossReport {
	return presenting(replication.Evidence{Receipts: []protocol.Receipt{r}})
}

func presentingHead(h proof.Head) LossReport {
	raw, _ := json.Marshal(h) // without it the case that wants an epoch fails
	return presenting(replication.Evidence{Head: raw})
}

func TestOnlyTheCountysSignatureBeginsAnEpoch(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		name         string
		report       func(*rolledBack) LossReport
		epoch, claim bool
	}{
		{name: "a lost receipt", epoch: true, report: func(r *rolledBack) LossReport { return presentingReceipt(r.lost) }},
		{name: "a lost head", epoch: true, report: func(r *rolledBack) LossReport { return presentingHead(r.head) }},
		{name: "a receipt that holds", report: func(r *rolledBack) LossReport { return presentingReceipt(r.kept) }},
		{name: "an altered receipt", report: func(r *rolledBack) LossReport {
			r.kept.HighWater++
			return presentingReceipt(r.kept)
		}},
		{name: "an altered head", report: func(r *rolledBack) LossReport {
			r.head.Size++
			return presentingHead(r.head)
		}},
		{name: "a later position", claim: true, report: func(r *rolledBack) LossReport {
			return LossReport{Site: "v01", Position: r.lost.Ledger}
		}},
		{name: "revisions of others", claim: true, report: func(*rolledBack) LossReport {
			return presenting(replication.Evidence{Foreign: true})
		}},
		{name: "a later epoch", claim: true, report: func(r *rolledBack) LossReport {
			report := presentingReceipt(r.lost)
			report.Epoch = 1 << 60
			return report
		}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			r := rollBack(t, 1, rollbackLevel)
			r.check(r.leader().ReportLoss(t.Context(), tt.report(r), nil))
			if began := r.leader().Epoch() != 0; began != tt.epoch {
				t.Errorf("an epoch began: %v", began)
			}
			if loss := r.suspected(); (loss != nil) != tt.claim {
				t.Errorf("suspected: %+v", loss)
			}
		})
	}
}

func TestAnEpochNeedsAQuorumAndBeginsOnce(t *testing.T) {
	t.Parallel()
	r := rollBack(t, 3, rollbackLevel)
	report, old := presentingReceipt(r.lost), r.leader()
	if err := r.follower(old).ReportLoss(t.Context(), report, nil); !errors.Is(err, protocol.ErrNotLeader) {
		t.Errorf("a follower judges: %v", err)
	}
	r.cut(old.opts.Node)
	if err := old.ReportLoss(t.Context(), report, nil); err == nil || old.Epoch() != 0 {
		t.Errorf("a leader without a quorum judges: %v", err)
	}
	leader := r.leader(old.opts.Node)
	r.heal(old.opts.Node)
	between := r.countyWrites(leader)
	if between == r.own {
		t.Errorf("the county used %s twice", between)
	}
	r.check(leader.ReportLoss(t.Context(), report, []protocol.Site{"v02"}))
	report.Epoch = leader.Epoch() // the same receipt, once its station has heard of the epoch
	r.check(leader.ReportLoss(t.Context(), report, nil))
	r.settled()
	r.restart(func() {})

	leader = r.leader()
	after := r.countyWrites(leader)
	all, err := leader.Restorations(t.Context())
	r.check(err)
	if len(all) != 1 || !slices.Equal(all[0].Sites, []protocol.Site{"v01", "v02"}) || all[0].Held != r.kept.Ledger {
		t.Fatalf("restorations: %+v", all)
	}
	if leader.Last() <= all[0].Epoch() {
		t.Errorf("the feed goes on at %d, before the epoch", leader.Last())
	}
	for p, want := range map[protocol.Position]bool{r.own: true, between: true, after: false} {
		if doubt, _, err := leader.Doubtful(t.Context(), p); err != nil || doubt != want {
			t.Errorf("%s is doubtful: %v, %v", p, doubt, err)
		}
	}
	expectSoundInPieces(t, leader.Ledger)
	r.check(leader.Audit(t.Context(), nil, r.public))
	statement, err := leader.ProveRestored(t.Context(), 0)
	r.check(err)
	r.check(statement.Check(r.public, nil))
	r.settled()
}

func TestOnlyASignedReceiptMovesAnEpochAheadOfTheClock(t *testing.T) {
	t.Parallel()
	r := rollBack(t, 1, rollbackLevel)
	leader := r.leader()
	r.lost.Ledger = cursorOf(epochBase(leader.opts.Now().AddDate(1, 0, 0), 0), 0) // which breaks its signature
	report := presentingReceipt(r.lost)
	report.Epoch = r.lost.Ledger
	r.check(leader.ReportLoss(t.Context(), report, nil))
	r.check(leader.BeginEpoch(t.Context(), nil))
	first := leader.Epoch()
	if first >= report.Epoch {
		t.Fatal("an unsigned claim moved the epoch")
	}
	r.check(leader.reportLoss(t.Context(), &report, nil, func(_, _ []byte) error { return nil }))
	if leader.Epoch() != first {
		t.Fatal("an epoch began without the operator")
	}
	r.check(leader.BeginEpoch(t.Context(), nil))
	if leader.Epoch() <= report.Epoch {
		t.Error("the epoch is not beyond a signed receipt")
	}
	expectSoundInPieces(t, leader.Ledger)
	r.check(leader.Audit(t.Context(), nil, r.public))
}

func TestRestoresOfABackupFromAFastClockFollowEachOther(t *testing.T) {
	now := time.Date(2031, 3, 1, 0, 0, 0, 0, time.UTC)
	for _, ahead := range []time.Duration{-time.Hour, 8 * time.Hour, 366 * 24 * time.Hour} {
		used, limit := epochBase(now.Add(ahead), 0), epochBase(now.Add(ahead+24*time.Hour), 0)
		first, second := epochBase(now, used), epochBase(now.Add(time.Minute), used)
		if first <= used || second <= first || second > limit {
			t.Errorf("%s ahead: %d, then %d and %d", ahead, used, first, second)
		}
	}
}

func TestAnEpochBeginsANewBackupChain(t *testing.T) {
	t.Parallel()
	r := rollBack(t, 1, rollbackLevel)
	leader, place := r.leader(), archive.Folder(t.TempDir())
	last, err := leader.BackupTo(t.Context(), place, time.Now(), 2)
	r.check(err)
	r.countyWrites(leader)
	last, err = leader.BackupSince(t.Context(), place, last, time.Now())
	r.check(err)
	r.check(leader.BeginEpoch(t.Context(), nil))
	if _, err := leader.BackupSince(t.Context(), place, last, time.Now()); !errors.Is(err, ErrWhole) {
		t.Errorf("an increment across the epoch: %v", err)
	}
	full, err := leader.WriteBackup(t.Context(), place, time.Now().Add(time.Minute))
	r.check(err)
	r.check(leader.ProveBackup(t.Context(), place, full.Name))
}

func TestNoEpochBeginsBeforeTheUpgradeIsFinished(t *testing.T) {
	t.Parallel()
	r := rollBack(t, 1, rollbackLevel-1)
	r.check(r.leader().ReportLoss(t.Context(), presentingReceipt(r.lost), nil))
	if loss := r.suspected(); loss == nil || loss.Obstacle != ErrUpgradeUnfinished.Error() {
		t.Errorf("suspected: %+v", loss)
	}
	if err := r.leader().BeginEpoch(t.Context(), nil); !errors.Is(err, ErrUpgradeUnfinished) {
		t.Errorf("the operator's command: %v", err)
	}
}

func TestHopelessFramesStayOutOfTheLog(t *testing.T) {
	t.Parallel()
	for name, frame := range map[string]func(*village) []byte{
		"after a gap": func(v *village) []byte { return v.frame(protocol.Urgent, 3, 3) },
		"without its dependency": func(v *village) []byte {
			needed := v.note(protocol.Urgent, "pulse")
			v.note(protocol.Clinical, "rests on it", protocol.Dep{Lane: protocol.Urgent, Seq: needed.Seq})
			return v.frame(protocol.Clinical, 1, 1, ground(&needed))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := rollBack(t, 1, rollbackLevel)
			leader, raw := r.leader(), frame(r.station)
			r.submit(leader, raw)
			if loss := r.suspected(); loss != nil {
				t.Errorf("one refusal is a finding: %+v", loss)
			}
			before, _ := leader.State()
			var last protocol.Receipt
			for range 20 {
				last = r.submit(leader, raw)
			}
			if after, _ := leader.State(); after != before {
				t.Errorf("the retries wrote %d entries", after-before)
			}
			if last.Status != protocol.Busy || time.Duration(last.RetryAfter)*time.Millisecond < time.Second {
				t.Errorf("the station is not told to wait: %+v", last)
			}
			if r.suspected() == nil || leader.Epoch() != 0 {
				t.Fatal("want a finding and no epoch")
			}
			r.check(leader.BeginEpoch(t.Context(), nil))
			epoch := leader.Epoch()
			r.check(leader.BeginEpoch(t.Context(), nil))
			if epoch == 0 || leader.Epoch() != epoch || r.suspected() != nil {
				t.Errorf("the command, given twice, left epochs %d and %d, and %+v", epoch, leader.Epoch(), r.suspected())
			}
		})
	}
}
