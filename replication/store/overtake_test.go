package store

import (
	"slices"
	"testing"

	"xiangyi/protocol"
)

func TestAnAlarmNeedsOnlyItsPatientsChangesAndItsParents(t *testing.T) {
	d := openDB(t, stationOptions(t.TempDir()))
	put := func(lane protocol.Lane, person, record protocol.ID) protocol.Position {
		return do(t, d, inLane(lane), func(tx protocol.Tx) error {
			_, err := tx.Put(protocol.Draft{Ref: visitRef(record), Subject: person, Value: visitValue("east", "2031-05-04")})
			return err
		}).Position
	}
	put(protocol.Urgent, "other", "other-registration")
	registration := put(protocol.Urgent, "anna", "registration")
	put(protocol.Clinical, "anna", "earlier-note")
	note := put(protocol.Clinical, "anna", "note")
	put(protocol.Clinical, "other", "other-note")
	alarm := put(protocol.Urgent, "anna", "note") // it builds on the note, and so takes the note's lane
	withdrawal := put(protocol.Urgent, "anna-linked", "withdrawal")

	linked := func(id protocol.ID) ([]protocol.ID, error) {
		if id == "other" {
			return []protocol.ID{id}, nil
		}
		return []protocol.ID{"anna", "anna-linked"}, nil
	}
	var got []protocol.Position
	must(t, d.Snapshot(t.Context(), func(s *Snapshot) error {
		backlog, err := s.Backlog()
		if err != nil {
			return err
		}
		needed, err := backlog.Needs(alarm, linked)
		for _, c := range needed {
			got = append(got, c.Position)
		}
		return err
	}))
	if want := []protocol.Position{registration, withdrawal, note, alarm}; !slices.Equal(got, want) {
		t.Errorf("the alarm needs %v, want %v", got, want)
	}
}
