package protocol

import "time"

// Query finds records by a declared index.
type Query struct {
	Kind   Kind
	Index  string
	Match  []string  // one text for each field of the index; with Prefix the last may be a prefix
	From   time.Time // inclusive; zero is open
	To     time.Time // exclusive; zero is open
	Latest bool      // newest first
	Limit  int       // 0 is DefaultLimit, and a scan that it cuts is reported as a fault: see care.All and care.List
	Shut   bool      // heads have their names alone: for who only counts, since most of a scan's cost is opening values
	Local  bool      // a store may leave out, unread, the records whose ID another station minted
	After  IndexKey  // only records beyond it, in the order of the scan; zero: from the first

	// IndexOnly, with Shut, lets a store answer from the index without looking any record up. A head then names no
	// revision, and a record that was destroyed with its person's key may be listed.
	IndexOnly bool
}

// DefaultLimit ends a scan whose Query sets no Limit.
const DefaultLimit = 1000

// IndexKey is a record's place in an index, which is ordered by time and then by ID.
type IndexKey struct {
	Time time.Time
	ID   ID
}

// Where gives the rows that have these values, one for each field of the index.
func (q Query) Where(match ...string) Query {
	q.Match = match
	return q
}

// For is Where of an index on one ID.
func (q Query) For(id ID) Query { return q.Where(string(id)) }

// Since sets From.
func (q Query) Since(from time.Time) Query {
	q.From = from
	return q
}

// Before sets To.
func (q Query) Before(to time.Time) Query {
	q.To = to
	return q
}

// NewestFirst sets Latest.
func (q Query) NewestFirst() Query {
	q.Latest = true
	return q
}

// Unopened sets Shut.
func (q Query) Unopened() Query {
	q.Shut = true
	return q
}

// MintedHere sets Local.
func (q Query) MintedHere() Query {
	q.Local = true
	return q
}
