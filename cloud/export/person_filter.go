package export

import (
	"hash/maphash"
	"slices"
	"sync/atomic"

	"xiangyi/protocol"
)

// personFilter is a Bloom filter of the kinds of which each person has records. A resident's summary and bills scan some
// thirty kinds, most of which they lack, and each such scan would search every level of the store.
//
// It is safe for concurrent use. A nil filter notes nothing.
type personFilter struct {
	indexes  map[protocol.Kind][]string // those whose only field is personField
	seed     maphash.Seed
	words    []atomic.Uint64
	finished atomic.Bool
}

const (
	personField = "person"
	// filterBits take 8 MB. With 300,000 residents of twenty kinds each, a tenth of the empty scans still run.
	filterBits = 1 << 26
)

func newPersonFilter(kinds []protocol.KindSpec) *personFilter {
	f := &personFilter{
		indexes: map[protocol.Kind][]string{},
		seed:    maphash.MakeSeed(),
		words:   make([]atomic.Uint64, filterBits/64),
	}
	for _, k := range kinds {
		for _, x := range k.Indexes {
			if !x.Prefix && slices.Equal(x.Fields, []string{personField}) {
				f.indexes[k.Kind] = append(f.indexes[k.Kind], x.Name)
			}
		}
	}
	return f
}

// add goes by the value, as the store's index does, and not by the subject in the envelope.
func (f *personFilter) add(w *protocol.Write) {
	if f == nil || f.indexes[w.Ref.Kind] == nil {
		return
	}
	spec := protocol.KindSpec{Kind: w.Ref.Kind, Indexes: []protocol.Index{{Fields: []string{personField}}}}
	entries, _ := spec.Entries(w.Value) // a value that this cannot read has no index rows
	for _, e := range entries {
		word, bit := f.place(w.Ref.Kind, e.Parts[0])
		word.Or(bit)
	}
}

// finish says that every write of the ledger was added.
func (f *personFilter) finish() {
	if f != nil {
		f.finished.Store(true)
	}
}

// rulesOut reports whether a query is sure to find nothing.
func (f *personFilter) rulesOut(q *protocol.Query) bool {
	if !f.finished.Load() || len(q.Match) != 1 || !slices.Contains(f.indexes[q.Kind], q.Index) {
		return false
	}
	word, bit := f.place(q.Kind, q.Match[0])
	return word.Load()&bit == 0
}

func (f *personFilter) place(kind protocol.Kind, person string) (word *atomic.Uint64, bit uint64) {
	n := maphash.Comparable(f.seed, [2]string{string(kind), person}) % filterBits
	return &f.words[n/64], 1 << (n % 64)
}
