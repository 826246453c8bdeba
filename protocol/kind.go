package protocol

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
)

// KindSpec is what a store must know of a kind: data that it interprets, not
// code that it runs. The county keeps the specs as records of KindKind, so
// that stations of other versions and every node agree on them.
type KindSpec struct {
	Kind      Kind      `json:"kind"`
	Class     Class     `json:"class"`
	Retention Retention `json:"retention"`
	Custody   bool      `json:"custody,omitzero"` // only the custodian writes
	Indexes   []Index   `json:"indexes,omitempty"`
	Rest      Rest      `json:",unknown"`
}

// Index tells by which fields records are found. A row is a token of the
// fields' text and a clear time for ranges.
type Index struct {
	Name   string   `json:"name"`
	Fields []string `json:"fields,omitempty"` // paths: "phone", "home.group", "keys[]"
	Time   string   `json:"time,omitempty"`   // path of an RFC 3339 time or a date; rows are in its order
	Prefix bool     `json:"prefix,omitzero"`  // also found by each prefix of the last field, up to 12 runes
	Rest   Rest     `json:",unknown"`
}

// KindKind is the kind of the records that hold KindSpecs. Their ID is the
// kind that they describe.
const KindKind Kind = "kind"

// KindFollow is the kind of records that put a scope into a station's
// following. ID: site + "." + anything; value: Follow.
const KindFollow Kind = "follow"

// FollowsBySite finds what a station follows.
var FollowsBySite = Query{Kind: KindFollow, Index: "site"}

// Follow is the content of a KindFollow record: a station follows a scope,
// until a time if one is given. An ended one has Ended set.
type Follow struct {
	Site  Site      `json:"site"`
	Scope Scope     `json:"scope"`
	Until time.Time `json:"until,omitzero"`
	Ended bool      `json:"ended,omitzero"`
	Rest  Rest      `json:",unknown"`
}

// KindEnded is the kind of records by which a station says where its journal of an
// earlier incarnation ends. ID: site + "." + that incarnation + "." + the one under
// which it says so, both in base 36; value: Ended.
const KindEnded Kind = "journal-end"

// Ended is the content of a KindEnded record. What stood behind the tails was lost
// with a disk, or is journaled again: nobody needs to wait for it.
type Ended struct {
	Site        Site       `json:"site"`
	Incarnation string     `json:"incarnation"` // base 36
	Tails       [Lanes]Seq `json:"tails"`
	Now         [Lanes]Seq `json:"now"` // how far the journal goes that says so: what is journaled again is in it
	Rest        Rest       `json:",unknown"`
}

// KindHead is the kind of the record in which the county publishes the head of its
// proof log. Its history is every head that was published.
const KindHead Kind = "proof-head"

// HeadRef names that record. A county that came back from a backup publishes the heads of the
// log with which it went on at an epoch in one of their own: what it lost of the record before
// may come back.
func HeadRef(epoch Cursor) Ref { return Ref{Kind: KindHead, ID: ID(LogName(epoch))} }

// LogName is the name of the county's proof log; epoch is where the ledger went on from a
// backup, 0 when it never did.
func LogName(epoch Cursor) string {
	if epoch == 0 {
		return "county"
	}
	return "county." + strconv.FormatUint(uint64(epoch), 36)
}

// PublishedHead is its content: a head, and the proof that it continues the one that
// was published before.
type PublishedHead struct {
	Head  proof.Head    `json:"head"`
	Since uint64        `json:"since"`
	Grown []seal.Digest `json:"grown,omitempty"`

	Restored []proof.Restored `json:"restored,omitempty"` // each time that the county came back from a backup
	Rest     Rest             `json:",unknown"`
}

// KindDestroyed is the kind of records that end others: a store that takes one of the county's
// drops the values of what it names, and keeps envelopes and commitments, so that chain and
// proof log hold. What the law still wants kept it leaves, whoever asks.
const KindDestroyed Kind = "destroyed"

// MostDestroyed is how many revisions one Change may end. Every store has to forget all of them, with
// their rows, in the transaction that takes the Change.
const MostDestroyed = 64

// Destroyed is the content of such a record. It names revisions, not records: what came
// meanwhile, and is known at one site only, stays at all of them.
type Destroyed struct {
	Revisions []string `json:"revisions,omitempty"` // Rev.String
	Persons   []ID     `json:"persons,omitempty"`   // of whom all went that may: their keys go too
	Rest      Rest     `json:",unknown"`
}

// Revs reads the names; one that is none is left out, at every site.
func (d *Destroyed) Revs() (out []Rev) {
	for _, name := range d.Revisions {
		if rev, err := ParseRev(name); err == nil {
			out = append(out, rev)
		}
	}
	return out
}

// KindLevel is the kind of the record that says what the county's nodes may write.
const KindLevel Kind = "ledger-level"

// SupportedLevel is the highest ledger level that this program writes. It rises with each release;
// cloud/ledger/format_level.go says what each level changes.
func SupportedLevel() int { return 11 }

// LevelRef names the record of KindLevel.
var LevelRef = Ref{Kind: KindLevel, ID: "county"}

// LedgerLevel is its content. A program writes nothing that needs a higher level than this one,
// which rises when every node knows it, and never falls.
type LedgerLevel struct {
	Level int `json:"level"`
	// Secret is the number of the county's secret under which values rest and lines are sealed, as soon as every node has it.
	Secret uint32 `json:"secret,omitzero"`
	Mark   []byte `json:"mark,omitempty"` // seal.Mark.Sum of it
	// Keys are the words by which the county's signature key was handed over, oldest first.
	Keys []proof.Handover `json:"keys,omitempty"`
	// Passes names the passes over old records that a finished upgrade has still to run.
	Passes []string `json:"passes,omitempty"`
	Rest   Rest     `json:",unknown"`
}

// BaseKinds are the kinds that the protocol itself interprets.
func BaseKinds() []KindSpec {
	return []KindSpec{
		{Kind: KindKind, Class: ClassPublic, Retention: RetainAudit, Indexes: []Index{{Name: "all"}}},
		{Kind: KindFollow, Class: ClassInternal, Retention: RetainOperational, Indexes: []Index{{Name: "site", Fields: []string{"site"}}}},
		{Kind: KindEnded, Class: ClassInternal, Retention: RetainAudit},
		{Kind: KindHead, Class: ClassPublic, Retention: RetainAudit},
		{Kind: KindLevel, Class: ClassInternal, Retention: RetainAudit},
		{Kind: KindDestroyed, Class: ClassInternal, Retention: RetainAudit},
	}
}

// Entry is one row of an index before tokens are made of it.
type Entry struct {
	Index string
	Parts []string // one text per field
	Time  time.Time
}

const (
	maxPrefix = 12
	// maxEntries bounds the rows of one value. A name takes some forty; what asks
	// for more was not made by this software, or is not indexed well.
	maxEntries = 512
)

// Entries lists the index rows of one value, or refuses one of too many. A record that lacks a field has
// no row in that index; the empty Fields has one row for every record.
func (s *KindSpec) Entries(v Value) ([]Entry, error) {
	if len(s.Indexes) == 0 {
		return nil, nil
	}
	tree, err := s.indexed(v)
	if err != nil {
		return nil, fmt.Errorf("index %s: %w", s.Kind, err)
	}
	out := make([]Entry, 0, len(s.Indexes)+1)
	var at moment
	for i := range s.Indexes {
		if out = s.Indexes[i].entries(out, tree, &at); len(out) > maxEntries {
			return nil, fmt.Errorf("index %s by %s: %w", s.Kind, s.Indexes[i].Name, ErrTooLarge)
		}
	}
	return out, nil
}

func (x *Index) entries(out []Entry, tree any, last *moment) []Entry {
	at := time.Time{}
	if x.Time != "" {
		texts := lookUp(tree, x.Time)
		if len(texts) == 0 {
			return out
		}
		at = last.read(texts[0])
	}
	rows := [][]string{nil}
	for n, field := range x.Fields {
		texts := lookUp(tree, field)
		if x.Prefix && n == len(x.Fields)-1 {
			texts = prefixes(texts)
		}
		rows = cross(rows, texts)
	}
	for _, parts := range rows {
		out = append(out, Entry{x.Name, parts, at})
	}
	return out
}

// lookUp gives the texts at a path; "[]" after a name walks a list.
func lookUp(tree any, path string) []string {
	name, rest, more := strings.Cut(path, ".")
	name, each := strings.CutSuffix(name, "[]")
	object, ok := tree.(map[string]any)
	if !ok {
		return nil
	}
	values := []any{object[name]}
	if each {
		values, _ = object[name].([]any)
	}
	var out []string
	for _, v := range values {
		if more {
			out = append(out, lookUp(v, rest)...)
		} else if text, ok := asText(v); ok {
			out = append(out, text)
		}
	}
	return out
}

func asText(v any) (string, bool) {
	switch v := v.(type) {
	case string:
		return v, v != ""
	case bool:
		return fmt.Sprint(v), true
	}
	return "", false
}

// moment is the time that was read last: most indexes of a kind go by the same one.
type moment struct {
	text string
	at   time.Time
}

func (m *moment) read(text string) time.Time {
	if m.text != text {
		m.text, m.at = text, parseTime(text)
	}
	return m.at
}

func parseTime(s string) time.Time {
	for _, layout := range []string{time.RFC3339Nano, time.DateOnly} {
		if t, err := time.Parse(layout, s); err == nil {
			return t
		}
	}
	return time.Time{}
}

func prefixes(texts []string) []string {
	seen := map[string]bool{}
	var out []string
	for _, t := range texts {
		end, runes := 0, 0
		for end < len(t) && runes < maxPrefix {
			_, n := utf8.DecodeRuneInString(t[end:])
			end, runes = end+n, runes+1
			if p := t[:end]; !seen[p] {
				seen[p] = true
				out = append(out, p)
			}
		}
	}
	return out
}

func cross(rows [][]string, texts []string) [][]string {
	var out [][]string
	for _, row := range rows {
		for _, t := range texts {
			if len(out) > maxEntries {
				return out // too many already: whoever counts refuses
			}
			out = append(out, append(row[:len(row):len(row)], t))
		}
	}
	return out
}
