package web

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestDeskReusesACountUntilARecordIsWritten(t *testing.T) {
	world := caretest.New(t)
	station := world.Station("v01")
	h := &Host{Config: Config{Channel: care.Desk, Store: station.Model, Now: world.Now}}
	doctor := Session{Actor: caretest.Staff("d1", care.Doctor)}
	_, stamp := h.stampCount(t.Context(), doctor)
	valid := func(who Session) bool { return h.countIsValid(t.Context(), who, stamp, time.Minute) }

	view := protocol.Order{Actor: doctor.Actor, Action: "example.page", Lane: protocol.Administrative}
	if _, err := station.Model.Note(t.Context(), view, protocol.Seen, ""); err != nil {
		t.Fatal(err)
	}
	if !valid(doctor) {
		t.Error("a page view ends the count")
	}
	if valid(Session{Actor: caretest.Staff("d1", care.Pharmacist)}) {
		t.Error("another role gets the count")
	}
	station.Seed(protocol.Ref{Kind: care.KindTask, ID: "t1"}, "", &care.Task{For: care.Doctor, State: "open"})
	if valid(doctor) {
		t.Error("the count outlives a new task")
	}
	_, stamp = h.stampCount(t.Context(), doctor)
	world.Advance(time.Minute)
	if valid(doctor) {
		t.Error("the count outlives its validity")
	}
}
