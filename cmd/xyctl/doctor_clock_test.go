package main

import (
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/sitetime"
)

func TestDoctorOffersConfirmationOnlyWhereItHelps(t *testing.T) {
	for doubt, confirms := range map[sitetime.Reason]bool{
		sitetime.Jumped:         true,
		sitetime.NoAgreement:    true,
		sitetime.StationsDiffer: true,
		sitetime.Outvoted:       false,
		sitetime.Settling:       false,
	} {
		a := answer{addr: "127.0.0.1:8091", node: &nodeapi.Status{Node: "n1", Clock: sitetime.Status{Doubt: doubt}}}
		f := a.ofNodeClock()[0]
		for _, advice := range []string{f.Do, f.DoZH} {
			if strings.Contains(advice, "xyctl clock confirm --node 127.0.0.1:8091") != confirms {
				t.Errorf("%s: %s", doubt, advice)
			}
		}
	}
}

func TestDoctorWordsAClockOffsetTruly(t *testing.T) {
	for ahead, want := range map[time.Duration]string{
		time.Hour:    "(1h0m0s ahead",
		-time.Hour:   "(1h0m0s behind",
		-time.Second: "agrees",
	} {
		if en, _ := clockOffsetWords(ahead); !strings.Contains(en, want) {
			t.Errorf("%v: %s", ahead, en)
		}
	}
}

func TestDoctorMeasuresABackupsAgeByTheTimeThatTheNodeUses(t *testing.T) {
	const year = 365 * 24 * time.Hour
	for _, tt := range []struct {
		machineAhead, age time.Duration
		reported          bool
	}{{year, time.Minute, false}, {-year, 72 * time.Hour, true}} {
		machine, made := noon.Add(tt.machineAhead), noon.Add(-tt.age)
		a := answer{asked: machine, node: &nodeapi.Status{
			Clock:  sitetime.Status{Doubt: sitetime.Jumped, Machine: machine, Used: noon},
			Backup: nodeapi.BackupState{Every: "24h0m0s", Since: "1m0s", At: made, Whole: made},
		}}
		reported := false
		a.ofBackups(func(string, bool, string, string, string, string) { reported = true })
		if reported != tt.reported {
			t.Errorf("%+v: reported is %v", tt, reported)
		}
	}
}
