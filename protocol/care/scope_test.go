package care_test

import (
	"context"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// readCounter is a store whose transactions can peek, as the county's can. It counts the reads of each record.
type readCounter struct {
	protocol.Store
	gets, peeks map[protocol.Ref]int
}

func (c readCounter) Do(ctx context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	return c.Store.Do(ctx, o, func(tx protocol.Tx) error { return act(countedTx{tx, c}) })
}

type countedTx struct {
	protocol.Tx
	counter readCounter
}

func (tx countedTx) Get(ref protocol.Ref) (protocol.Record, error) {
	tx.counter.gets[ref]++
	return tx.Tx.Get(ref)
}

func (tx countedTx) Peek(ref protocol.Ref) (protocol.Record, error) {
	tx.counter.peeks[ref]++
	return tx.Tx.Get(ref)
}

var hospital = care.OrganisationKind.Ref("c1")

// runCounted runs an action as a doctor of the hospital, whose employer the access rule looks up first.
func runCounted(t *testing.T, run func(d *care.Deed) error) readCounter {
	t.Helper()
	action := care.Action{Name: "counted.run", Roles: care.Roles(care.CountyDoctor), Purpose: care.ForOperations}
	roster := []care.Service{caretest.People(), {
		Name:    "counted",
		Actions: []care.Action{care.Do(action, func(d *care.Deed, _ struct{}) error { return run(d) })},
	}}
	county := caretest.New(t, roster...).County()
	county.Seed(hospital, "", &care.Organisation{Name: "Hospital"})
	county.Seed(care.StaffKind.Ref("d1"), "", &care.StaffMember{Name: "Li", Organisation: hospital.ID, Roles: action.Roles})
	counter := readCounter{county.Model, map[protocol.Ref]int{}, map[protocol.Ref]int{}}
	engine, err := care.NewEngine(counter, care.InCounty, nil, roster)
	if err != nil {
		t.Fatal(err)
	}
	request := care.Request{Actor: caretest.Staff("d1", care.CountyDoctor), Name: action.Name}
	if _, err := engine.Do(t.Context(), request); err != nil {
		t.Fatal(err)
	}
	return counter
}

func TestOnlyAnActionsOwnReadEntersItsReadSet(t *testing.T) {
	for reads, want := range map[int]int{0: 0, 1: 1, 5: 1} {
		counter := runCounted(t, func(d *care.Deed) error {
			for range reads {
				if _, err := d.Get(hospital); err != nil {
					return err
				}
			}
			return nil
		})
		if gets, peeks := counter.gets[hospital], counter.peeks[hospital]; gets != want || peeks != 1 {
			t.Errorf("%d reads: the store saw %d gets and %d peeks, want %d and 1", reads, gets, peeks, want)
		}
	}
}

func TestAnActionReadsItsOwnWrites(t *testing.T) {
	for name, ref := range map[string]protocol.Ref{"revised": hospital, "created": care.OrganisationKind.Ref("c2")} {
		runCounted(t, func(d *care.Deed) error {
			if _, err := care.Exists(d, ref); err != nil {
				return err
			}
			if err := care.Put(d, care.OrganisationKind, ref.ID, &care.Organisation{Name: name}); err != nil {
				return err
			}
			got, err := care.ReadOrNone(d, care.OrganisationKind, ref.ID)
			if got.Name != name {
				t.Errorf("the %s organisation reads as %q", name, got.Name)
			}
			return err
		})
	}
}
