package main

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol/host/ops"
	"xiangyi/replication/store"
)

func TestDoctorWaitsOnlyForTheFirstElection(t *testing.T) {
	for uptime, wantFinding := range map[time.Duration]bool{time.Second: false, time.Minute: true} {
		var asked atomic.Int32
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			n := well()[0].node
			n.Machine.Started = noon.Add(-uptime)
			if asked.Add(1) == 1 {
				n.Leader, n.LeaderID = false, ""
			}
			_ = json.MarshalWrite(w, n) // doctor reports a broken answer
		}))
		if _, _, text := ctl("doctor", s.URL); strings.Contains(text, "[no-leader]") != wantFinding {
			t.Errorf("%v after the start: %s", uptime, text)
		}
		s.Close()
	}
}

func TestStatusCountsTheWholeDisk(t *testing.T) {
	n := well()[0].node
	n.Machine.DiskFree, n.Machine.DiskTotal = 64<<30, 64<<30
	for want, volume := range map[string]ops.Volume{
		"disk 10% free (200.0 GiB)":   {Free: 200 << 30, Total: 2000 << 30},
		"disk at least 64.0 GiB free": {},
	} {
		n.Machine.Volume = volume
		if _, _, text := ctl("status", served(t, n)); !strings.Contains(text, want) {
			t.Errorf("want %q in %s", want, text)
		}
	}
}

func TestDoctorGivesChinaTime(t *testing.T) {
	f := ofStorage("n1", store.Health{State: store.Repaired, Since: noon}, 0)[0]
	if want := "2030-05-06 20:00:00 +08:00"; !strings.Contains(f.What, want) || !strings.Contains(f.WhatZH, want) {
		t.Errorf("want %s in %+v", want, f)
	}
}
