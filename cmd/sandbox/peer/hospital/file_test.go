package hospital

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
)

func TestSaveAppendsOnlyWhatChanged(t *testing.T) {
	h := &Hospital{o: Options{File: filepath.Join(t.TempDir(), "memory"), Slots: []Slot{{ID: "s1"}, {ID: "untouched"}}}}
	if err := h.remember(); err != nil {
		t.Fatal(err)
	}
	a := h.agenda
	for i, change := range []func(){
		func() { a.Bookings["b"], a.Slots["s1"].Placer, a.Number = &Booking{Placer: "b", Slot: "s1"}, "b", 1 },
		func() { a.Bookings["b"].Cancelled, a.Slots["s1"].Placer = true, "" },
		func() { a.Orders = append(a.Orders, &Order{Placer: "o1"}, &Order{Placer: "o2"}) },
		func() { a.Orders[0].Status, a.Outbox = "CM", []*Letter{{State: Waiting, Message: []byte("MSH")}} },
		func() { a.Outbox[0].State, a.Documents = Accepted, []*Document{{Number: "d1"}} },
		func() { a.Documents[0].Cancelled = true },
	} {
		before := contents(t, h.o.File)
		change()
		if err := h.save(); err != nil {
			t.Fatal(err)
		}
		added, appended := bytes.CutPrefix(contents(t, h.o.File), before)
		if !appended || bytes.Contains(added, []byte("untouched")) {
			t.Errorf("change %d wrote %s", i, added)
		}
		expectStored(t, h)
	}
}

func TestASaveThatWasCutShortIsDropped(t *testing.T) {
	h := &Hospital{o: Options{File: filepath.Join(t.TempDir(), "memory")}}
	if err := os.WriteFile(h.o.File, []byte(`{"number":1} {"number":2} {"number":3,"slo`), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := h.remember(); err != nil {
		t.Fatal(err)
	}
	if h.agenda.Number != 2 {
		t.Errorf("number %d, want 2", h.agenda.Number)
	}
	if err := h.Add(Slot{ID: "s1"}); err != nil {
		t.Fatal(err)
	}
	expectStored(t, h)
}

func TestAFailedSaveIsMadeUpByTheNext(t *testing.T) {
	h := &Hospital{o: Options{File: filepath.Join(t.TempDir(), "memory")}}
	if err := h.remember(); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(h.o.File); err != nil {
		t.Fatal(err)
	}
	if err := h.Add(Slot{ID: "s1"}); err == nil {
		t.Error("a change was appended to no file")
	}
	if err := h.Add(Slot{ID: "s2"}); err != nil {
		t.Fatal(err)
	}
	expectStored(t, h)
}

func contents(t *testing.T, file string) []byte {
	t.Helper()
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return raw
}

func expectStored(t *testing.T, h *Hospital) {
	t.Helper()
	stored, err := readAgenda(h.o.File)
	if err != nil {
		t.Fatal(err)
	}
	got, _ := json.Marshal(stored) // both were encoded before
	want, _ := json.Marshal(h.agenda)
	if !bytes.Equal(got, want) {
		t.Errorf("the file has %s, want %s", got, want)
	}
}
