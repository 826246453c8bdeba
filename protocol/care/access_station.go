package care

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
)

// Holding a record is no care relationship. A station's clinicians read the whole chart of its own residents, and of
// others on a basis that opens it (FollowType.OpensChart). Of anybody else they read who the person is and what
// concerns this station. They may write, and safety checks read everything.

// stationAccess is what a station's bases allow for one person.
type stationAccess struct {
	chart     bool           // the whole chart
	claimed   bool           // the station takes itself for the home, but has not fetched the county's record yet
	visit     bool           // allergies and pregnancy
	unfetched bool           // the person's history is not all here
	links     []FollowBasis  // separations that await review
	handled   []protocol.Ref // of a visitor: the records of this station's closed urgent tasks
}

// scopeFetcher is a station's store, which knows whether its first copy of a scope is complete.
type scopeFetcher interface {
	Fetched(protocol.Scope) (bool, error)
}

// limitedAtStation includes a kiosk session that rests only on the doctor's word, since the doctor can use it. So
// it does one by PIN, finger or face, which the doctor can set up before the station has fetched the record.
func (g *guard) limitedAtStation() bool {
	if g == nil || g.records.Site() == protocol.County {
		return false
	}
	unproven := slices.Contains([]protocol.Method{ByDoctor, ByPassword, ByFinger, ByFace}, g.who.Method)
	return g.who.Role == Resident && unproven || allowed(CareTeam, g.who.Role) || g.who.Role == Cashier
}

func (g *guard) stationAccess(person ID) (stationAccess, error) {
	if !g.limitedAtStation() {
		return stationAccess{chart: true}, nil
	}
	// A relative's PIN, finger or face is as good for their ward as it is for themself.
	if ActsForAnother(g.who) && g.who.Method != ByDoctor && person != g.who.ID {
		relative, err := g.stationAccess(g.who.ID)
		if err != nil {
			return stationAccess{}, err
		}
		if relative.chart {
			return stationAccess{chart: true}, nil
		}
	}
	if a, known := g.access[person]; known {
		return a, nil
	}
	a, err := g.readStationAccess(person)
	if err != nil {
		return a, err
	}
	if g.access == nil {
		g.access = map[ID]stationAccess{}
	}
	g.access[person] = a
	return a, nil
}

func (g *guard) readStationAccess(person ID) (a stationAccess, _ error) {
	r := g.records
	names, err := Names(r, person)
	if err != nil {
		return a, err
	}
	var follows []Follow
	var unfetched []ID
	for _, id := range names {
		f, err := FollowOf(r, r.Site(), id)
		if err != nil {
			return a, err
		}
		if f.Site == "" {
			continue
		}
		fetched, err := g.fetched(id, &f)
		if err != nil {
			return a, err
		}
		follows = append(follows, f)
		if !fetched {
			unfetched, a.unfetched = append(unfetched, id), true
		}
		a.add(r, &f)
	}
	if len(follows) == 0 { // only what was addressed to the station is here, such as a dispensing sheet
		a.chart = true
	}
	if a.chart {
		return a, nil
	}
	home, err := IsHome(r, r.Site(), person)
	if err != nil {
		return a, err
	}
	if home {
		// The county's notes can arrive before the record that names another home.
		a.chart, err = homeConfirmed(r, person, unfetched)
		a.visit, a.claimed = true, !a.chart
		return a, err
	}
	p, err := ReadOrNone(r, ResidentKind, person)
	if err != nil {
		return a, err
	}
	for _, f := range follows {
		f.Limit(&p, VisitEnd(r)) // as the county is about to
		a.add(r, &f)
	}
	if a.visit {
		a.handled, err = handledHere(r, person)
	}
	return a, err
}

// homeConfirmed reports whether a record that makes this station the person's home has been fetched from the county.
// Their other linked records need not be.
func homeConfirmed(r protocol.Reader, person ID, unfetched []ID) (bool, error) {
	if len(unfetched) == 0 {
		return true, nil
	}
	records, err := StoredRecords(r, person)
	confirms := func(f Found[Person]) bool { return f.Value.Home == r.Site() && !slices.Contains(unfetched, f.Ref.ID) }
	return slices.ContainsFunc(records, confirms), err
}

// handledHere keeps a critical result open to the doctor who has just dealt with it.
func handledHere(r protocol.Reader, person ID) (records []protocol.Ref, _ error) {
	done, err := All(r, TaskKind, TasksByPerson.Where(string(person), "done"))
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // it is being built
	}
	if err != nil {
		return nil, err
	}
	for _, t := range done {
		if t.Value.Now && slices.Contains(t.Value.Stations(), r.Site()) {
			records = append(records, t.Value.About)
		}
	}
	return records, nil
}

func (a *stationAccess) add(r protocol.Reader, f *Follow) {
	for _, b := range f.Bases {
		if !b.Stands(r.Now()) {
			continue
		}
		a.chart = a.chart || b.Type.OpensChart()
		a.visit = a.visit || b.Type == FollowVisit
		if b.Type == FollowSeparated {
			a.links = append(a.links, b)
		}
	}
}

func (g *guard) fetched(person ID, f *Follow) (bool, error) {
	store, tells := g.store.(scopeFetcher)
	mintedHere := strings.HasPrefix(string(person), string(f.Site)+".") // without a document there is nothing to fetch
	if !tells || mintedHere || f.Has(FollowEarlier, g.records.Now()) {
		return true, nil
	}
	return store.Fetched(f.Scope)
}

func (s RequestScope) operation() operation {
	if s.has(unmasked) {
		return checking
	}
	return viewing
}

// chartPurposes are those of the kinds that tell of a person's care.
var chartPurposes = []protocol.Purpose{ForCare, ForBooking, ForPayment, ForPrint, ForNotice, ForRights}

// checkAtStation refuses to read a revision that the station holds without a basis for reading it.
func (g *guard) checkAtStation(op operation, heads []protocol.Head) error {
	if op == writing || op == checking || g.records.Site() == protocol.County {
		return nil
	}
	for i := range heads {
		h := &heads[i]
		namesOnlyPerson := op == naming && h.Ref.ID == h.Subject
		purpose := registeredPurpose(h.Ref.Kind)
		if h.Subject == "" || namesOnlyPerson || purpose == ForIdentity {
			continue
		}
		if err := g.checkHeld(h); err != nil {
			return err
		}
		if !g.limitedAtStation() || !slices.Contains(chartPurposes, purpose) {
			continue
		}
		readable, err := g.readableAtStation(op, h)
		if err != nil {
			return err
		}
		if !readable {
			return visitOnly(g.who)
		}
	}
	return nil
}

// checkCountedAtStation is checkAtStation for a row of one person's scan that only counts. Such a row does not say where
// it was written, and a caller that went on to read it would be refused.
func (g *guard) checkCountedAtStation(person ID, ref protocol.Ref) error {
	a, err := g.stationAccess(person)
	if err != nil {
		return err
	}
	if a.chart {
		return nil
	}
	rec, err := g.store.Get(ref)
	if err != nil {
		return err
	}
	return g.checkAtStation(viewing, rec.Heads)
}

// listedAtStation leaves out the revisions that checkAtStation refuses. A person's copy is refused instead, since it
// must be whole.
func (g *guard) listedAtStation(op operation, all []protocol.Head) (out []protocol.Head, _ error) {
	for i := range all {
		err := g.checkAtStation(op, all[i:i+1])
		if IsRefusal(err) && g.purpose != ForRights {
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(out, all[i])
	}
	return out, nil
}

func (g *guard) readableAtStation(op operation, h *protocol.Head) (bool, error) {
	if concernsStation(h, g.records.Site()) {
		return true, nil
	}
	a, err := g.stationAccess(h.Subject)
	if err != nil {
		return false, err
	}
	forSafety := registry.protections[h.Ref.Kind].ForSafety
	duringLink := func(b FollowBasis) bool { return b.LinkedFrom < h.HLC && h.HLC < b.LinkedUntil }
	if a.chart || a.visit && forSafety || slices.ContainsFunc(a.links, duringLink) {
		return true, nil
	}
	if allowed(Clinicians, g.who.Role) && slices.Contains(a.handled, h.Ref) {
		return true, nil
	}
	campus, _, err := OrganisationAt(g.records, g.records.Site())
	if err != nil {
		return false, err
	}
	if slices.Contains(h.Scopes, CampusScope(campus)) {
		return true, nil
	}
	open, err := g.openTasks(h.Subject)
	if err != nil {
		return false, err
	}
	asksHere := func(t Found[Task]) bool { return t.Value.Site == g.records.Site() && t.Value.About == h.Ref }
	if slices.ContainsFunc(open, asksHere) {
		return true, nil
	}
	return g.overridden(op, h.Ref, h.Subject)
}

// concernsStation reports whether a revision was written at a station or addressed to it, or continues a record that
// began there, as a pharmacist's review does. A minted ID begins with its site and a dot.
func concernsStation(h *protocol.Head, site protocol.Site) bool {
	if h.Site == site || slices.Contains(h.Scopes, protocol.SiteScope(site)) {
		return true
	}
	minted, person := string(site)+".", string(h.Subject) // the person's own ID may have been minted there
	if strings.HasPrefix(strings.TrimPrefix(string(h.Ref.ID), person), minted) {
		return true
	}
	if h.Site != protocol.County {
		return false
	}
	return bytes.Contains(bytes.ReplaceAll(h.Value, []byte(person), nil), []byte(`:"`+minted))
}

func visitOnly(who protocol.Actor) error {
	if who.Role == Resident {
		return protocol.Refuse("visit-only", "要看在别处看病的资料，请找村医帮忙；这里有读卡器的，也可以刷身份证登录").Offer("/identity/signin")
	}
	return protocol.Refuse("visit-only", "这位居民不属于本站。要看其他记录，请本人刷身份证，或征得同意后跨站调档").Offer("/identity/lookup")
}

// guardOf is the guard of a view or action. It is nil for any other reader.
func guardOf(r protocol.Reader) *guard {
	if s := scopeOf(r); s.is(ofView | ofAction) {
		return s.guard
	}
	return nil
}

// NeedChart refuses a view or action at a station that may not read a person's whole chart. The engine limits ordinary
// reads itself: this is for a page that shows what it read through Unmasked, or that would mislead if it were partial.
func NeedChart(r protocol.Reader, person ID) error {
	g := guardOf(r)
	held, err := g.onlyHeld(person)
	if err != nil {
		return err
	}
	if held {
		return notCheckedIn()
	}
	a, err := g.stationAccess(person)
	if err != nil {
		return err
	}
	if a.chart || a.claimed {
		return nil
	}
	if !scopeOf(r).is(ofView) {
		return visitOnly(g.who)
	}
	emergency, err := g.overridden(viewing, protocol.Ref{Kind: KindStatement}, person)
	if err != nil {
		return err
	}
	if !emergency {
		return visitOnly(g.who)
	}
	return nil
}

// HistoryUnknown reports whether a view or action runs at a station that has not yet fetched what the county holds of a
// person. Until then the station cannot tell a new resident from a visitor, and no record does not mean no allergy.
func HistoryUnknown(r protocol.Reader, person ID) (bool, error) {
	a, err := guardOf(r).stationAccess(person)
	return a.unfetched, err
}

// limitHead says in the patient banner what this station does not know or may not read.
func (l *Look) limitHead(h *Head) error {
	a, err := l.guard.stationAccess(h.ID)
	if err != nil {
		return err
	}
	h.HistoryUnknown = a.unfetched
	if err := NeedChart(l, h.ID); !IsRefusal(err) {
		return err
	}
	h.VisitOnly, h.Shut = true, !a.visit
	h.AwaitsCheckIn, err = l.guard.onlyHeld(h.ID)
	return err
}
