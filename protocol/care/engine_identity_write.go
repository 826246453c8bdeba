package care

import (
	"bytes"
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
)

// writes is what a transaction has written. Its stage adds a Provenance to each identity record whose authority the site
// alone would tell wrongly.
type writes struct {
	who     Actor                // of the Change
	homes   map[ID]protocol.Site // as the action found them
	written []protocol.Ref       // of every kind, for Engine.reconcileWrites
	basis   *EditBasis

	scansCreated bool // see scanCreated
}

// writing turns a request that has just begun into an actor's transaction.
func (s RequestScope) writing(who Actor) RequestScope {
	s.writes = &writes{who: who}
	s.identities.contested = map[protocol.Ref][]protocol.Head{}
	s.identities.byMachine = who.Role == System
	return s.with(ruleWrites)
}

func (s RequestScope) putEstablished(d protocol.Draft) (protocol.Rev, error) {
	if !s.has(ruleWrites) {
		return s.putStored(d)
	}
	if err := s.checkBasis(d.Ref); err != nil {
		return protocol.Rev{}, err
	}
	s.writes.written = append(s.writes.written, d.Ref)
	d.Parents = s.parentsOf(&d)
	if !s.governs(d.Ref.Kind) {
		return s.putStored(d)
	}
	subject, err := s.subjectOf(&d)
	if err != nil {
		return protocol.Rev{}, err
	}
	if subject == "" {
		return s.putStored(d)
	}
	authority, err := s.authority(PeopleConcerned(d.Ref, subject))
	if err != nil {
		return protocol.Rev{}, err
	}
	rev, err := s.putStored(d)
	if err != nil {
		return rev, err
	}
	if d.Ref.Kind == KindResident {
		delete(s.identities.residents, d.Ref.ID)
	}
	return rev, s.state(d.Ref, rev, authority)
}

func (s RequestScope) subjectOf(d *protocol.Draft) (ID, error) {
	if d.Subject != "" {
		return d.Subject, nil
	}
	rec, err := s.getStored(d.Ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return rec.Head().Subject, nil
}

func (s RequestScope) authority(records []ID) (Authority, error) {
	if s.writes.homes == nil {
		s.writes.homes = map[ID]protocol.Site{}
	}
	return authorityOver(s.only(peeking|ruleIdentity).withLinks(nil), s.Site(), s.writes.who, records, s.writes.homes)
}

// AuthorityOver is the authority with which an actor at a site writes about some people.
func AuthorityOver(r protocol.Reader, site protocol.Site, who Actor, records ...ID) (Authority, error) {
	return authorityOver(r, site, who, records, map[ID]protocol.Site{})
}

func authorityOver(r protocol.Reader, site protocol.Site, who Actor, records []ID, homes map[ID]protocol.Site) (Authority, error) {
	if site == protocol.County && who.Role == Doctor {
		station, err := StationOf(r, who.ID)
		if err != nil {
			return "", err
		}
		site = cmp.Or(station, site)
	}
	if site == protocol.County {
		return AuthorityHome, nil
	}
	proven, err := provenFor(r, who, records[0])
	if err != nil {
		return "", err
	}
	if proven {
		return AuthorityPerson, nil
	}
	for _, id := range records {
		if err := noteHome(r, id, homes); err != nil {
			return "", err
		}
	}
	if slices.ContainsFunc(records, func(id ID) bool { return !speaksFor(site, homes[id]) }) {
		return AuthorityOutside, nil
	}
	return AuthorityHome, nil
}

func noteHome(r protocol.Reader, record ID, homes map[ID]protocol.Site) error {
	if _, known := homes[record]; known {
		return nil
	}
	p, err := ReadOrNone(r, ResidentKind, record)
	if err != nil {
		return err
	}
	linked, err := Names(r, record)
	for _, id := range linked {
		homes[id] = p.Home
	}
	return err
}

// provenFor reports whether the actor is proven to be the person, or somebody who is established to act for them.
func provenFor(r protocol.Reader, who Actor, person ID) (bool, error) {
	if !ProvesPerson(who) {
		return false, nil
	}
	self, err := SamePerson(r, who.ID, person)
	if err != nil {
		return false, err
	}
	if self {
		return true, nil
	}
	err = MayActFor(r, who.ID, person, ErrandWhole)
	if IsRefusal(err) {
		return false, nil
	}
	return err == nil, err
}

func (s RequestScope) state(ref protocol.Ref, rev protocol.Rev, authority Authority) error {
	if s.Site() == protocol.County && authority == AuthorityHome {
		return nil
	}
	v, err := s.revision(ref, rev)
	if errors.Is(err, protocol.ErrNotFound) { // a rehearsal
		return nil
	}
	if err != nil {
		return err
	}
	outside := authority == AuthorityOutside
	// A station that does not hold the record yet would have its instrument forget the person when it arrives.
	enrolment := ref.Kind == kindTrait && authority == AuthorityPerson
	if outside != (v.authority == AuthorityOutside) || enrolment || v.cleaned {
		if v, err = s.restate(v, authority); err != nil {
			return err
		}
	}
	if identityRules[ref.Kind].secret && !v.counts && s.writes.who.Role == Resident {
		return protocol.Refuse("not-home", "您的档案在别的卫生站。设密码、录指纹或人脸，请回那里办；这里有读卡器的，也可以刷身份证登录后再办").Offer("/identity/signin")
	}
	return nil
}

func (s RequestScope) restate(v *judged, authority Authority) (*judged, error) {
	stated := Provenance{Authority: authority}
	l, err := s.lineage(ResidentKind.Ref(v.Subject))
	if err != nil {
		return nil, err
	}
	if authority == AuthorityHome && len(l.revisions) > 0 {
		stated.Registration = l.revisions[0].Rev.ID()
	}
	if err := putProvenance(&Deed{RequestScope: s.beneath(ruleRetractions)}, &v.Head, stated); err != nil {
		return nil, err
	}
	return s.revision(v.Ref, v.Rev)
}

func (s RequestScope) revision(ref protocol.Ref, rev protocol.Rev) (*judged, error) {
	l, err := s.lineage(ref)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(l.revisions, func(v *judged) bool { return v.Rev == rev })
	if at < 0 {
		return nil, protocol.ErrNotFound
	}
	return l.revisions[at], nil
}

func putProvenance(d *Deed, of *protocol.Head, p Provenance) error {
	p.Target, p.At = of.Ref, d.Now()
	_, err := Write(d, ProvenanceKind, protocol.Draft{Ref: provenanceRef(of.Rev), Subject: of.Subject, Scopes: of.Scopes}, &p)
	clear(identitiesOf(d).identities.residents)
	return err
}

// StateAuthority records the county's verdict on a revision, so that every station reads it alike.
func StateAuthority(d *Deed, of *protocol.Head, authority Authority) error {
	stated, err := identitiesOf(d).provenance(of)
	if err != nil {
		return err
	}
	if stated.Authority == authority && stated.Registration == "" {
		return nil
	}
	return putProvenance(d, of, Provenance{Authority: authority})
}

// correction is the established value of a record whose stored heads say something else, or nil. A consent is left
// alone while a visit rests on it.
func (s RequestScope) correction(ref protocol.Ref) (protocol.Value, error) {
	l, err := s.lineage(ref)
	if err != nil {
		return nil, err
	}
	if !l.disputed() {
		return nil, nil
	}
	visits, err := l.visitConsents(s.nowStored())
	if err != nil {
		return nil, err
	}
	heads, err := l.heads(l.revisions)
	if err != nil {
		return nil, err
	}
	if len(heads) == 0 {
		void, err := l.void()
		if err != nil {
			return nil, err
		}
		heads = append(heads, void)
	}
	stored, err := s.getStored(ref)
	if err != nil {
		return nil, err
	}
	unestablished := func(s protocol.Head) bool {
		return !slices.ContainsFunc(heads, func(h protocol.Head) bool { return bytes.Equal(h.Value, s.Value) })
	}
	differs := len(stored.Heads) > len(heads) || slices.ContainsFunc(stored.Heads, unestablished)
	if len(visits) > 0 || !differs {
		return nil, nil
	}
	return heads[0].Value, nil
}

// NeedsCorrection reports whether CorrectIdentity would write.
func NeedsCorrection(r protocol.Reader, ref protocol.Ref) (bool, error) {
	value, err := identitiesOf(r).correction(ref)
	return value != nil, err
}

// CorrectIdentity writes the established value over all heads of a record. Indexes and feed followers then agree
// with the engine.
func CorrectIdentity(d *Deed, ref protocol.Ref) error {
	e := identitiesOf(d)
	value, err := e.correction(ref)
	if err != nil {
		return err
	}
	if value == nil {
		return nil
	}
	if _, err := d.Put(protocol.Draft{Ref: ref, Value: value}); err != nil {
		return err
	}
	stored, err := e.getStored(ref)
	if err != nil {
		return err
	}
	return putProvenance(d, stored.Head(), Provenance{Authority: AuthorityCorrection})
}
