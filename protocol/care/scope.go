package care

import (
	"iter"
	"time"

	"xiangyi/protocol"
)

// RequestScope reads records under some of a request's rules. Look and Deed embed it, and every reader that the engine
// gives out is one. It serves one goroutine. See "One scope for a request" in DESIGN.md.
type RequestScope struct {
	*request
	rules rules
}

// request is the state of one view, action or reaction. A part of the request that needs other state, such as an action
// that runs another, gets a fork, which shares whatever it does not replace.
type request struct {
	store  protocol.Reader // as the store gave it
	tx     protocol.Tx     // the same, if the request writes to it
	engine *Engine         // nil outside one
	actor  protocol.Actor
	at     time.Time // the time of care; see Deed.As

	fetched   map[protocol.Ref]fetched // nil outside an Engine
	rehearsal *rehearsal               // nil unless writes are only tried
	live      *liveReads               // nil unless the page is live
	computing *computation             // nil unless a Derived value is being computed

	identities  *identities
	writes      *writes
	retractions *retractions
	links       *links
	clearance   *clearance
	guard       *guard // nil: the access rule does not apply

	derived   *derivedMemo
	summaries summaryCache
	window    *searchWindow
	keep      func(*protocol.Record) bool // see Filtered
}

// rules says which stages a scope's reads and writes pass, and whose scope it is.
type rules uint16

const (
	peeking rules = 1 << iota // Get stays out of the transaction's read set

	// The stages, from the store upwards. RequestScope.beneath relies on this order.
	ruleIdentity    // what another station wrote does not count, and concurrent edits read as merged
	ruleWrites      // writes get their provenance, and scans may find them
	ruleRetractions // what was entered in error is not found
	ruleLinks       // linked records are one person
	ruleClearance   // clearance, purpose and special protection
	ruleAccess      // the access rule
	unmasked        // see Unmasked

	// Narrowings, for code that is handed a part of what a request reads.
	tracked          // see Derived
	filtered         // see Filtered
	summarising      // see NewSummaryReader
	withoutProtected // see WithoutProtected

	ofView      // a Look's
	ofAction    // a Deed's
	ofReaction  // from Engine.Linked
	ofConnector // from Engine.ConnectorReader
)

// scopeOf is the only way from a reader to its scope. Any other reader, be it a store's or a struct that embeds a
// protocol.Reader, becomes the store of a scope without rules.
func scopeOf(r protocol.Reader) RequestScope {
	if own, ok := r.(interface{ requestScope() RequestScope }); ok {
		return own.requestScope()
	}
	return bareScope(r)
}

func (s RequestScope) requestScope() RequestScope { return s }

func bareScope(store protocol.Reader) RequestScope {
	return RequestScope{request: &request{store: store}}
}

// begin starts a request on a store's reader, with the identity rule alone.
func (e *Engine) begin(store protocol.Reader) RequestScope {
	return newRequest(e, store, map[protocol.Ref]fetched{})
}

// another begins a request on the same snapshot.
func (s RequestScope) another() RequestScope { return newRequest(s.engine, s.store, s.fetched) }

func newRequest(e *Engine, store protocol.Reader, known map[protocol.Ref]fetched) RequestScope {
	r := &request{store: store, engine: e, fetched: known, identities: &identities{}, derived: &derivedMemo{}}
	return RequestScope{r, ruleIdentity}
}

func (s RequestScope) fork() RequestScope { return RequestScope{new(*s.request), s.rules} }

// has reports whether the scope has any of some rules.
func (s RequestScope) has(some rules) bool { return s.rules&some != 0 }

func (s RequestScope) with(some rules) RequestScope { return RequestScope{s.request, s.rules | some} }
func (s RequestScope) without(some rules) RequestScope {
	return RequestScope{s.request, s.rules &^ some}
}
func (s RequestScope) only(some rules) RequestScope { return RequestScope{s.request, some} }

// beneath has only the rules that come before a stage.
func (s RequestScope) beneath(stage rules) RequestScope { return s.only(s.rules & (stage - 1)) }

// narrowed reports whether the scope was handed on with a narrowing. It then opens no way to the store, and is nobody's own.
func (s RequestScope) narrowed() bool {
	return s.has(tracked | filtered | summarising | withoutProtected)
}

// is reports whether this is the own scope of a view, action, reaction or connector.
func (s RequestScope) is(owner rules) bool { return s.has(owner) && !s.narrowed() }

// Get implements protocol.Reader. In a view it refuses a record that the viewer may not read.
func (s RequestScope) Get(ref protocol.Ref) (protocol.Record, error) { return s.getFiltered(ref) }

// Heads implements protocol.Reader. It opens nothing, so neither clearance nor the access rule applies.
func (s RequestScope) Heads(ref protocol.Ref) ([]protocol.Rev, error) { return s.headsUnretracted(ref) }

// Scan implements protocol.Reader. In a view, a scan of one person's records is refused if the viewer may not read them;
// any other scan leaves those records out. A scan that only counts (Query.Shut) across people counts them all.
func (s RequestScope) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return s.scanUnprotected(q)
}

// History implements protocol.Reader. As the audit trail, it hides neither withdrawn records nor outsiders' revisions.
func (s RequestScope) History(ref protocol.Ref) ([]protocol.Head, error) {
	return s.historyTracked(ref)
}

// AllAbout implements protocol.Reader. It hides as little as History, except that a view gets nothing Misfiled.
func (s RequestScope) AllAbout(person ID) ([]protocol.Head, error) { return s.allAboutGuarded(person) }

// Now implements protocol.Reader. An action's is its time of care, while the rules go by the real time.
func (s RequestScope) Now() time.Time {
	if s.has(ofAction) && !s.at.IsZero() {
		return s.at
	}
	return s.nowStored()
}

// Clock implements protocol.Reader.
func (s RequestScope) Clock() protocol.ClockState {
	s.computing.noteUnstamped()
	return s.store.Clock()
}

// Site implements protocol.Reader.
func (s RequestScope) Site() protocol.Site { return s.store.Site() }

// PersonID implements protocol.Reader.
func (s RequestScope) PersonID(documentType, number string) ID {
	return s.store.PersonID(documentType, number)
}

// Unmasked reads without the masking of specially protected records, for safety checks only. Clearance, purpose and the
// access rule still apply, but a scan is refused instead of leaving anything out. The caller may show the check's
// findings, but not the records. cmd/internal/layout/testdata/unmasked.txt lists the callers.
func (s RequestScope) Unmasked() RequestScope {
	s = s.without(ofView | withoutProtected)
	if s.guardsView() && s.guard.waivedInChecks() {
		s = s.without(ruleAccess)
	}
	if s.guardsView() || s.has(ruleClearance) {
		s = s.with(unmasked)
	}
	return s
}

// Unmasked is RequestScope.Unmasked for any reader. One that masks nothing, such as a Deed, is returned as it is.
func Unmasked(r protocol.Reader) protocol.Reader {
	s := scopeOf(r)
	if whole := s.Unmasked(); whole != s {
		return whole
	}
	return r
}

// unchecked has at most the identity rule: it reads withdrawn records too, and checks no right of the viewer.
func unchecked(r protocol.Reader) protocol.Reader {
	s := scopeOf(r)
	if s.narrowed() {
		return r
	}
	return s.only(s.rules & ruleIdentity)
}
