package raftadapter

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

type countingPipeline struct {
	raft.AppendPipeline
	sent int
}

func (p *countingPipeline) AppendEntries(*raft.AppendEntriesRequest, *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	p.sent++
	return nil, nil
}

func TestPipelineRestsOnlyWhileItsFollowerKnowsEverything(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var end LogEnd
		wire := &countingPipeline{}
		p := &idlePipeline{AppendPipeline: wire, log: &end}
		const soon = 10 * time.Millisecond
		for _, step := range []struct {
			name             string
			before           func()
			previous, commit uint64
			entries, sent    int
			wait             time.Duration
		}{
			{name: "an entry", before: func() { end.Set(8) }, previous: 7, commit: 7, entries: 1, sent: 1},
			{name: "not yet committed", previous: 8, commit: 7, sent: 1},
			{name: "still not committed", previous: 8, commit: 7, sent: 1},
			{name: "committed", previous: 8, commit: 8, sent: 1},
			{name: "a repeat", previous: 8, commit: 8, wait: idleRepeat},
			{name: "after the rest", previous: 8, commit: 8, sent: 1},
			{name: "the log grows", before: func() { time.AfterFunc(soon, func() { end.Set(9) }) }, previous: 8, commit: 8, wait: soon},
			{name: "its entry", previous: 8, commit: 8, entries: 1, sent: 1},
			{name: "its commit", previous: 9, commit: 9, sent: 1},
			{name: "the log has grown", before: func() { end.Set(10) }, previous: 9, commit: 9},
			{name: "the next commit", previous: 10, commit: 10, sent: 1},
			{name: "shutdown", before: func() { time.AfterFunc(soon, end.Release) }, previous: 10, commit: 10, wait: soon},
		} {
			if step.before != nil {
				step.before()
			}
			began := time.Now()
			wire.sent = 0
			q := raft.AppendEntriesRequest{
				PrevLogEntry:      step.previous,
				LeaderCommitIndex: step.commit,
				Entries:           make([]*raft.Log, step.entries),
			}
			if _, err := p.AppendEntries(&q, nil); err != nil {
				t.Fatal(err)
			}
			if waited := time.Since(began); wire.sent != step.sent || waited != step.wait {
				t.Errorf("%s: sent %d after %v, want %d after %v", step.name, wire.sent, waited, step.sent, step.wait)
			}
		}
	})
}
