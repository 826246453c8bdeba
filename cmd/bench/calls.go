package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"time"

	"xiangyi/cloud/relay/relaytest"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/call"
)

const (
	benchCalls = 20
	callWarmUp = 12 * time.Second
)

// consultCalls measures the leader of a three-node county while it relays and records two-party video calls.
func consultCalls(r *run) (err error) {
	program, err := r.cloudProgram()
	if err != nil {
		return err
	}
	g, err := r.openCellWith(program, testcluster.Options{Sites: testcluster.Sites(1), More: withRelay})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, g.Close()) }()
	ctx, cancel := context.WithTimeout(r.ctx, 5*time.Minute)
	defer cancel()
	leader, err := g.Leader(ctx)
	if err != nil {
		return err
	}
	station, err := g.Connect(testcluster.Sites(1)[0], 0)
	if err != nil {
		return err
	}
	defer station.Close()
	idle, _, err := residentMB(leader.PID())
	var clients []*relaytest.Client
	for i := 0; i < benchCalls && err == nil; i++ {
		var pair []*relaytest.Client
		pair, err = startCall(ctx, station, care.ID(fmt.Sprint("caller", i)))
		clients = append(clients, pair...)
	}
	if err != nil {
		return err
	}
	_ = protocol.Pause(ctx, callWarmUp) // the next pause reports a cancellation
	callSpan := sized(r, 5*time.Second, 30*time.Second, 30*time.Second)
	before := countCalls(leader, clients)
	if err := protocol.Pause(ctx, callSpan); err != nil {
		return err
	}
	after := countCalls(leader, clients)
	memory, _, err := residentMB(leader.PID())
	for _, c := range clients {
		if reply := c.Heartbeat(ctx); len(reply.Peers) != 1 || c.Video.Load() == 0 {
			return fmt.Errorf("a call did not last: %+v", reply)
		}
	}
	emit := func(metric string, value float64, unit string) {
		r.emit(Figure{Bench: "consult.calls", Metric: metric, Value: value, Unit: unit})
	}
	delivered := (after.received - before.received) / (after.sent - before.sent)
	emit("calls", benchCalls, "calls")
	emit("cpu_percent", (after.ticks-before.ticks)/callSpan.Seconds(), "% of a core")
	emit("rss_mb", memory, "MB")
	emit("idle_rss_mb", idle, "MB")
	emit("audio_delivered_percent", 100*min(1, delivered), "%") // packets in flight blur the count
	emit("stored_mb_per_call_minute", (after.stored-before.stored)/1e6/benchCalls/callSpan.Minutes(), "MB")
	return err
}

func withRelay(int) map[string]any {
	return map[string]any{"calls": map[string]any{"listen": "127.0.0.1:0"}}
}

type callCounters struct{ ticks, sent, received, stored float64 }

func countCalls(node *testcluster.Node, clients []*relaytest.Client) callCounters {
	n := callCounters{ticks: float64(cpuOf(node.PID()))}
	for _, c := range clients {
		n.sent += float64(c.AudioSent.Load())
		n.received += float64(c.Audio.Load())
	}
	_ = filepath.Walk(filepath.Join(node.Dir, "blobs"), func(_ string, info fs.FileInfo, err error) error {
		if err == nil && !info.IsDir() { // temporary files vanish
			n.stored += float64(info.Size())
		}
		return nil
	})
	return n
}

// startCall journals an accepted case with its consents, and connects the patient and a doctor.
func startCall(ctx context.Context, station *testcluster.Station, person care.ID) (pair []*relaytest.Client, err error) {
	now := time.Now().UTC()
	parties := []care.Actor{{ID: person, Role: care.Resident}, {ID: person + "-doctor", Role: care.Doctor}}
	records := map[protocol.Ref]any{
		care.ConsentRef(person, care.ConsentHealth): care.Consent{
			Person: person, Purpose: care.ConsentHealth, Version: now.Format(time.DateOnly), Given: true, At: now,
		},
		consultation.CaseKind.Ref(person): consultation.Case{
			ID: person, Type: consultation.Question, Mode: consultation.ByVideo, Person: person, Site: station.Site,
			State: consultation.Active, At: now, Answered: now,
		},
	}
	for _, who := range parties {
		ref := consult.CallConsentKind.Ref(who.ID)
		records[ref] = consult.CallConsent{Case: person, By: who.ID, Role: who.Role, Mode: consultation.ByVideo, At: now}
	}
	frame, err := station.Journal(1, func(_ int, c *protocol.Change) error {
		c.Action, c.Subject = "consult.call-join", person
		for ref, record := range records {
			value, err := protocol.Encode(record)
			if err != nil {
				return err
			}
			c.Writes = append(c.Writes, protocol.Write{
				Ref: ref, Subject: person, Class: protocol.ClassHealth, Retention: protocol.RetainClinical, Value: value,
			})
		}
		return nil
	})
	if err == nil {
		err = station.Send(ctx, &frame)
	}
	for i := 0; i < len(parties) && err == nil; i++ {
		var c *relaytest.Client
		c, err = relaytest.Join(ctx, station.Call, call.Request{Actor: parties[i], Signal: call.Signal{Consent: parties[i].ID}})
		if pair = append(pair, c); err == nil && c.Reply.Problem != "" {
			err = fmt.Errorf("join a call: %s", c.Reply.Problem)
		}
	}
	return pair, err
}
