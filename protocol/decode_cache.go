package protocol

import (
	"hash/maphash"
	"reflect"

	"xiangyi/protocol/cache"
	"xiangyi/protocol/internal/unshare"
)

// A decoded record is found by the bytes of its revision, not by the revision's name: masking and merging give one name
// several values. So only a caller that has read those bytes, past every access check, can get it.
type decodedKey struct {
	record reflect.Type
	value  uint64
}

type decodedRecord struct {
	value   string
	record  reflect.Value // no caller has seen it, or anything that it refers to
	unshare unshare.Func
}

var (
	decodedSeed = maphash.MakeSeed()
	// A generation holds about twice what a township's home page reads.
	decodedRecords = cache.Recent[decodedKey, *decodedRecord]{Bytes: 4 << 20}
)

// Decode is the function Decode for a revision's value, which it parses only once. The caller gets a copy of its own,
// and may change it.
func (w *Write) Decode(record any) error {
	into := reflect.ValueOf(record).Elem()
	if overlays := !into.IsZero(); overlays {
		return Decode(w.Value, record)
	}
	key := decodedKey{into.Type(), maphash.Bytes(decodedSeed, w.Value)}
	if known, ok := decodedRecords.Get(key); ok && known.value == string(w.Value) {
		into.Set(known.record)
		known.unshare(into)
		return nil
	}
	if err := Decode(w.Value, record); err != nil {
		return err
	}
	if copyParts, ok := unshare.For(key.record); ok {
		kept := &decodedRecord{value: string(w.Value), record: reflect.New(key.record).Elem(), unshare: copyParts}
		kept.record.Set(into)
		copyParts(kept.record)
		decodedRecords.Set(key, kept, int(key.record.Size())+3*len(w.Value))
	}
	return nil
}

// ForgetDecoded empties the cache of decoded records. A store calls it when it erases or evicts records, and when it
// closes, as it does to lock.
func ForgetDecoded() { decodedRecords.Clear() }
