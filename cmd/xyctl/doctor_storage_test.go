package main

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/nodeapi"
	"xiangyi/edge/stationapi"
	"xiangyi/protocol"
	"xiangyi/replication/store"
)

func leaderWhoHeard(state store.HealthState) *nodeapi.Status {
	return &nodeapi.Status{Node: "n1", PeerStorage: map[string]store.HealthState{"n2": state}}
}

func TestDoctorReportsDamagedStorage(t *testing.T) {
	const backup = "/backups/n1-20300506.xyb"
	lone := &nodeapi.Status{Node: "n1", Storage: store.Health{State: store.Damaged}, Recovery: &nodeapi.Recovery{Backup: backup}}
	badCurrent := &nodeapi.Status{Storage: lone.Storage, Recovery: &nodeapi.Recovery{Backup: backup, BadCurrent: true}}
	unsent := store.Health{State: store.Repaired, Unsent: true, Kept: "/data/damaged-1"}
	for _, c := range []struct {
		from         answer
		code, advice string
		grave        bool
	}{
		{answer{node: lone}, "storage-damaged", "recover --kit NEW.kit --in " + backup, true},
		{answer{node: lone}, "storage-damaged", "work at the county is lost", true},
		{answer{node: badCurrent}, "storage-damaged", "write the file CURRENT again", true},
		{answer{node: &nodeapi.Status{Storage: store.Health{State: store.Refilling}}}, "storage-refilling", "stop no other", true},
		{answer{node: leaderWhoHeard(store.Refilling)}, "storage-refilling", "on that node", true},
		{answer{node: leaderWhoHeard(store.Repaired)}, "storage-repaired", "check its disk", false},
		{answer{node: &nodeapi.Status{DamagedBlobs: 1}}, "blobs-damaged", "check its disk", false},
		{answer{station: &stationapi.Status{Storage: store.Health{State: store.Damaged}}}, "storage-damaged", "online", true},
		{answer{station: &stationapi.Status{Storage: unsent}}, "storage-repaired", "check its disk", false},
		{answer{station: &stationapi.Status{Storage: unsent}}, "storage-unsent", unsent.Kept, true},
	} {
		found := diagnose([]answer{c.from})
		if !slices.ContainsFunc(found, func(f finding) bool {
			return f.Code == c.code && f.Grave == c.grave && strings.Contains(f.Do, c.advice) && f.DoZH != ""
		}) {
			t.Errorf("want %s with %q, got %+v", c.code, c.advice, found)
		}
	}
}

func TestDoctorReportsAForkOnce(t *testing.T) {
	node := func(name string) answer {
		return answer{node: &nodeapi.Status{Node: name, Forks: []protocol.Site{"v01"}}}
	}
	found := slices.DeleteFunc(diagnose([]answer{node("n1"), node("n2")}), func(f finding) bool {
		return f.Code != "station-forked"
	})
	if len(found) != 1 || found[0].Where != "v01" {
		t.Errorf("findings: %+v", found)
	}
}
