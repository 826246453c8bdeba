package cluster

import (
	"errors"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

func TestAFullFollowerStopsRoutineWritesOnly(t *testing.T) {
	c := newAgingCounty(t)
	n := bareNode(c)
	store := guardedLedger{c.ledger, n.isDiskFull}
	do := func(o protocol.Order) error {
		_, err := store.Do(t.Context(), o, func(protocol.Tx) error { return nil })
		return err
	}
	doctor, operator := protocol.Actor{ID: "d01", Role: care.CountyDoctor}, protocol.Actor{ID: "o01", Role: care.Operator}
	save := protocol.Order{Actor: doctor, Action: "test.save", Lane: protocol.Clinical}
	earlier := save
	earlier.Key = "pressed-twice"
	n.disks.note(diskReport{"n2", 0.10}, time.Now())
	c.must(do(earlier))
	if n.diskWarning(web.Session{Actor: operator}) == nil || n.diskWarning(web.Session{Actor: doctor}) != nil {
		t.Error("at 10 %, operators and nobody else must be warned")
	}

	_, err := n.answerDisk([]byte(`{"Node":"n2","Free":0.04}`))
	c.must(err)
	if err := do(save); !errors.Is(err, protocol.ErrSpace) {
		t.Errorf("a routine save: %v", err)
	}
	for name, o := range map[string]protocol.Order{
		"a repeat":   earlier,
		"urgent":     {Actor: doctor, Action: "test.urgent", Lane: protocol.Urgent},
		"a sign-in":  {Actor: doctor, Action: "test.signin", Lane: protocol.Administrative, Always: true},
		"a reaction": {Actor: care.Machine("test"), Action: "test.react", Lane: protocol.Clinical},
	} {
		if err := do(o); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := store.Note(t.Context(), save, protocol.Seen, ""); err != nil {
		t.Errorf("a view: %v", err)
	}
	if w := n.diskWarning(web.Session{Actor: doctor}); w == nil || w.Kind != screen.Bad {
		t.Errorf("staff are told %+v", w)
	}
	if n.postponed(&protocol.Frame{Site: "v01", Lane: protocol.Urgent}) != nil {
		t.Error("an urgent frame is postponed")
	}
	raw, err := n.postponed(&protocol.Frame{Site: "v01", Incarnation: 1, Lane: protocol.Clinical})(t.Context())
	c.must(err)
	r, err := protocol.DecodeReceipt(raw)
	c.must(err)
	if r.Status != protocol.Busy || r.RetryAfter == 0 || c.trust.County.Verify(r.Statement(), r.Signature) != nil {
		t.Errorf("a routine frame gets %+v", r)
	}

	n.disks.note(diskReport{"n2", 0.04}, time.Now().Add(-stale))
	if err := do(save); err != nil {
		t.Errorf("after the full node was stopped: %v", err)
	}
}

func TestActionsThatPassAFullDiskExist(t *testing.T) {
	engine, err := care.NewEngine(nil, care.InCounty, nil, serviceregistry.Services())
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range neverPostponed {
		if _, ok := engine.Action(name); !ok {
			t.Errorf("there is no action %s", name)
		}
	}
}
