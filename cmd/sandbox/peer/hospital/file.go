package hospital

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"os"
	"reflect"
	"slices"

	"xiangyi/protocol/host/keystore"
)

// The hospital's file is a sequence of JSON values: the agenda as it was at the start, then the changes of each save.

// changes are the items of an agenda that are new or altered, those of lists by index. An agenda never loses an item,
// and never alters a slice or map inside one.
type changes struct {
	Slots     map[SlotID]Slot      `json:"slots,omitempty"`
	Bookings  map[PlacerID]Booking `json:"bookings,omitempty"`
	Number    int                  `json:"number"`
	Orders    map[int]Order        `json:"orders,omitempty"`
	Outbox    map[int]Letter       `json:"outbox,omitempty"`
	Documents map[int]Document     `json:"documents,omitempty"`
}

// advance returns what differs from saved, and brings saved up to date.
func (a *agenda) advance(saved *changes) changes {
	return changes{
		Slots:     altered(maps.All(a.Slots), &saved.Slots, equal),
		Bookings:  altered(maps.All(a.Bookings), &saved.Bookings, equal),
		Number:    a.Number,
		Orders:    altered(slices.All(a.Orders), &saved.Orders, deepEqual),
		Outbox:    altered(slices.All(a.Outbox), &saved.Outbox, deepEqual),
		Documents: altered(slices.All(a.Documents), &saved.Documents, deepEqual),
	}
}

func equal[V comparable](a, b V) bool { return a == b }
func deepEqual[V any](a, b V) bool    { return reflect.DeepEqual(a, b) }

func altered[K comparable, V any](items iter.Seq2[K, *V], saved *map[K]V, same func(a, b V) bool) map[K]V {
	if *saved == nil {
		*saved = map[K]V{}
	}
	out := map[K]V{}
	for k, v := range items {
		if old, ok := (*saved)[k]; !ok || !same(old, *v) {
			out[k], (*saved)[k] = *v, *v
		}
	}
	return out
}

func (a *agenda) apply(c changes) {
	for id, s := range c.Slots {
		a.Slots[id] = &s
	}
	for id, b := range c.Bookings {
		a.Bookings[id] = &b
	}
	a.Number = c.Number
	a.Orders = patched(a.Orders, c.Orders)
	a.Outbox = patched(a.Outbox, c.Outbox)
	a.Documents = patched(a.Documents, c.Documents)
}

func patched[V any](list []*V, byIndex map[int]V) []*V {
	for _, i := range slices.Sorted(maps.Keys(byIndex)) {
		if v := byIndex[i]; i < len(list) {
			list[i] = &v
		} else {
			list = append(list, &v)
		}
	}
	return list
}

// readAgenda gives an empty one if there is no file.
func readAgenda(file string) (*agenda, error) {
	a := newAgenda()
	raw, err := os.ReadFile(file)
	if errors.Is(err, os.ErrNotExist) {
		return a, nil
	}
	if err != nil {
		return nil, err
	}
	values := json.NewDecoder(bytes.NewReader(raw))
	if err := values.Decode(a); err != nil {
		return nil, err
	}
	for {
		var c changes
		err := values.Decode(&c)
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) { // a save that was cut short was not answered
			return a, nil
		}
		if err != nil {
			return nil, err
		}
		a.apply(c)
	}
}

// remember reads the file and adds the slots of the options.
func (h *Hospital) remember() (err error) {
	if h.agenda, err = readAgenda(h.o.File); err != nil {
		return fmt.Errorf("read hospital's file: %w", err)
	}
	for _, s := range h.o.Slots {
		if _, ok := h.agenda.Slots[s.ID]; !ok {
			h.agenda.Slots[s.ID] = &s
		}
	}
	return h.save()
}

// save puts the agenda on disk before an answer leaves. The caller holds mu, or is alone.
func (h *Hospital) save() error {
	if h.o.File == "" {
		return nil
	}
	write := h.appendChanges
	if h.saved == nil {
		write = h.rewrite
	}
	if err := write(); err != nil {
		h.saved = nil
		return fmt.Errorf("write hospital's file: %w", err)
	}
	return nil
}

func (h *Hospital) rewrite() error {
	h.saved = &changes{}
	h.agenda.advance(h.saved)
	raw, err := json.Marshal(h.agenda)
	if err != nil {
		return err
	}
	return keystore.Write(h.o.File, append(raw, '\n'))
}

func (h *Hospital) appendChanges() error {
	file, err := os.OpenFile(h.o.File, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	err = json.NewEncoder(file).Encode(h.agenda.advance(h.saved))
	return errors.Join(err, file.Sync(), file.Close())
}
