//go:build unix

package ledger

import (
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/protocol"
)

// checks is the kind of what stations send most of, with as many indexes.
var checks = protocol.KindSpec{Kind: "check", Class: protocol.ClassHealth, Retention: protocol.RetainClinical, Indexes: []protocol.Index{
	{Name: "person", Fields: []string{"person"}, Time: "at"}, {Name: "code", Fields: []string{"person", "values[].code"}, Time: "at"},
	{Name: "site", Fields: []string{"site"}, Time: "at"}, {Name: "all", Time: "at"}}}

// check journals one of 1 KB, most of it drawn.
func (v *village) check() {
	var drawn [480]byte
	_, _ = rand.Read(drawn[:]) // does not fail
	person := protocol.ID("p-" + string(v.site))
	value, err := protocol.Encode(map[string]any{"person": person, "site": v.site, "at": time.Date(2031, 5, 4, 8, 0, len(v.lanes[protocol.Clinical]), 0, time.UTC),
		"method": "typed", "code": "85354-9", "received": "2031-05-04T08:00:00Z", "timeRule": "station", "quality": "ok", "status": "final",
		"values": []map[string]string{{"code": "8480-6", "value": "128", "unit": "mm[Hg]", "quality": "ok"},
			{"code": "8462-4", "value": "82", "unit": "mm[Hg]", "quality": "ok", "doubt": base64.StdEncoding.EncodeToString(drawn[:])}}})
	if err != nil {
		v.t.Fatal(err)
	}
	v.journal(protocol.Clinical, protocol.Change{Subject: person, Purpose: "care", Key: fmt.Sprintf("%s-%d", v.site, len(v.lanes[protocol.Clinical])),
		Writes: []protocol.Write{{Ref: protocol.Ref{Kind: checks.Kind}, Subject: person, Class: protocol.ClassHealth, Retention: protocol.RetainClinical, Value: value}}})
}

// processor is what this process has had of it so far.
func processor() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // does not fail
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// BenchmarkApply is what one node does with what was agreed on, with the shipped options: frames of Changes of 1 KB,
// eight of them in one batch, of 64 stations in turn.
func BenchmarkApply(b *testing.B) {
	for _, each := range []int{64, 1} {
		b.Run(fmt.Sprintf("frames-of-%d", each), func(b *testing.B) { benchmarkApply(b, each) })
	}
}

func benchmarkApply(b *testing.B, each int) {
	const stations, together = 64, 8
	c := newCluster(b, 1, nil)
	var villages []*village
	for i := range stations {
		villages = append(villages, c.village(protocol.Site(fmt.Sprintf("v%03d", i)), 7))
	}
	spec, err := protocol.Encode(checks)
	if err != nil {
		b.Fatal(err)
	}
	villages[0].journal(protocol.Administrative, protocol.Change{Writes: []protocol.Write{{Ref: protocol.Ref{Kind: protocol.KindKind, ID: "check"}, Value: spec}}})
	logs := []*raft.Log{{Index: 1, Type: raft.LogCommand, Data: command(frameCommand, villages[0].frame(protocol.Administrative, 1, 1))}}
	for i := range b.N {
		v := villages[i%stations]
		first := len(v.lanes[protocol.Clinical]) + 1
		for range each {
			v.check()
		}
		logs = append(logs, &raft.Log{Index: uint64(i) + 2, Type: raft.LogCommand, Data: command(frameCommand, v.frame(protocol.Clinical, first, first+each-1))})
	}
	for _, v := range villages {
		clear(v.lanes[protocol.Clinical])
	}
	node := c.bareOf(filepath.Join(c.dir, "node"), func(string) {}, false)
	defer node.end()
	node.writes.Store(int32(protocol.SupportedLevel()))
	node.take(logs[0])
	b.ResetTimer()
	before := processor()
	for at := 1; at < len(logs); at += together {
		for _, v := range node.take(logs[at:min(at+together, len(logs))]...) {
			if v, ok := v.(frameVerdict); !ok || v.status != protocol.OK {
				b.Fatalf("verdict %+v", v)
			}
		}
	}
	b.StopTimer()
	b.ReportMetric(float64((processor()-before).Microseconds())/float64(each*b.N), "cpu-us/change")
	b.ReportMetric(float64(each*b.N)/b.Elapsed().Seconds(), "changes/s")
}
