// Package splittest runs a connector's tests a second time with the patient split into two linked records. What they
// expect the external system to receive stays the same.
package splittest

import (
	"context"
	"flag"
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var active bool

// Main is the package's TestMain. The second run leaves out the long tests, and those named in skip.
func Main(m *testing.M, skip ...string) {
	if m.Run() != 0 {
		return
	}
	for _, mode := range []string{"test.fuzz", "test.bench", "test.list"} {
		if flag.Lookup(mode).Value.String() != "" {
			return
		}
	}
	if err := flag.Set("test.short", "true"); err != nil {
		panic(err)
	}
	if given := flag.Lookup("test.skip").Value.String(); given != "" {
		skip = append(skip, given)
	}
	if err := flag.Set("test.skip", strings.Join(skip, "|")); err != nil {
		panic(err)
	}
	fmt.Println("again, with the patient split into two linked records")
	active = true
	m.Run()
}

// Active reports whether this is the second run.
func Active() bool { return active }

// Split does nothing in the first run. In the second it moves a resident's document and phone number to a linked record.
func Split(t testing.TB, store protocol.Store, person care.ID) {
	t.Helper()
	if !active {
		return
	}
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.split", Purpose: care.ForOperations}
	_, err := store.Do(context.Background(), order, func(tx protocol.Tx) error {
		p, _, err := care.StoredPerson(tx, person)
		if err != nil {
			return err
		}
		twin := "twin-" + person
		if _, err := care.Write(tx, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref(twin), Subject: twin}, &p); err != nil {
			return err
		}
		p.Document, p.Last4, p.Phone = care.Document{}, "", ""
		if _, err := care.Write(tx, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref(person), Subject: person}, &p); err != nil {
			return err
		}
		link := care.Same{Person: person, Other: twin, On: true, At: tx.Now()}
		return care.Put(tx, care.SameKind, twin, &link)
	})
	if err != nil {
		t.Fatalf("split %s: %v", person, err)
	}
}
