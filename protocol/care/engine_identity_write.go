package care

import (
	"bytes"
	"cmp"
	"errors"
	"iter"
	"slices"

	"xiangyi/protocol"
)

// establishedTx is an action's transaction on established identities. It adds a Provenance to each identity record
// whose authority the site alone would tell wrongly.
type establishedTx struct {
	protocol.Tx
	established *established
	who         Actor
	homes       map[ID]protocol.Site // as the action found them
	written     []protocol.Ref       // of every kind, for Engine.reconcileWrites
	basis       *EditBasis

	scansCreated bool // see withCreated
}

func (e *Engine) newEstablishedTx(tx protocol.Tx, who Actor) *establishedTx {
	t := &establishedTx{Tx: tx, established: establishedOf(tx), who: who}
	t.established.kinds, t.established.engine = e.kinds, e
	t.established.contested = map[protocol.Ref][]protocol.Head{}
	t.established.byMachine = who.Role == System
	return t
}

func (t *establishedTx) Get(ref protocol.Ref) (protocol.Record, error) { return t.established.Get(ref) }
func (t *establishedTx) Peek(ref protocol.Ref) (protocol.Record, error) {
	return t.established.Peek(ref)
}
func (t *establishedTx) Heads(ref protocol.Ref) ([]protocol.Rev, error) {
	return t.established.Heads(ref)
}

func (t *establishedTx) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if t.scansCreated {
		return t.withCreated(q, t.established.Scan(q))
	}
	return t.established.Scan(q)
}

func (t *establishedTx) Put(d protocol.Draft) (protocol.Rev, error) {
	if err := t.checkBasis(d.Ref); err != nil {
		return protocol.Rev{}, err
	}
	t.written = append(t.written, d.Ref)
	d.Parents = t.parentsOf(&d)
	if !t.established.governs(d.Ref.Kind) {
		return t.Tx.Put(d)
	}
	subject, err := t.subjectOf(&d)
	if err != nil {
		return protocol.Rev{}, err
	}
	if subject == "" {
		return t.Tx.Put(d)
	}
	authority, err := t.authority(PeopleConcerned(d.Ref, subject))
	if err != nil {
		return protocol.Rev{}, err
	}
	rev, err := t.Tx.Put(d)
	if err != nil {
		return rev, err
	}
	if d.Ref.Kind == KindResident {
		delete(t.established.residents, d.Ref.ID)
	}
	return rev, t.state(d.Ref, rev, authority)
}

func (t *establishedTx) subjectOf(d *protocol.Draft) (ID, error) {
	if d.Subject != "" {
		return d.Subject, nil
	}
	rec, err := t.Tx.Get(d.Ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return rec.Head().Subject, nil
}

func (t *establishedTx) authority(records []ID) (Authority, error) {
	if t.homes == nil {
		t.homes = map[ID]protocol.Site{}
	}
	return authorityOver(&people{Reader: unnoted{t.established}}, t.Site(), t.who, records, t.homes)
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
	p, err := ReadOrNone[Person](r, ResidentRef(record))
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

func (t *establishedTx) state(ref protocol.Ref, rev protocol.Rev, authority Authority) error {
	e := t.established
	if t.Site() == protocol.County && authority == AuthorityHome {
		return nil
	}
	v, err := e.revision(ref, rev)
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
		if v, err = t.restate(v, authority); err != nil {
			return err
		}
	}
	if identityRules[ref.Kind].secret && !v.counts && t.who.Role == Resident {
		return protocol.Refuse("not-home", "您的档案在别的卫生站。在这里设密码、录指纹或人脸，请先刷身份证登录").Offer("/identity/signin")
	}
	return nil
}

func (t *establishedTx) restate(v *judged, authority Authority) (*judged, error) {
	stated := Provenance{Authority: authority}
	l, err := t.established.lineage(ResidentRef(v.Subject))
	if err != nil {
		return nil, err
	}
	if authority == AuthorityHome && len(l.revisions) > 0 {
		stated.Registration = l.revisions[0].Rev.ID()
	}
	if err := putProvenance(t, &v.Head, stated); err != nil {
		return nil, err
	}
	return t.established.revision(v.Ref, v.Rev)
}

func (e *established) revision(ref protocol.Ref, rev protocol.Rev) (*judged, error) {
	l, err := e.lineage(ref)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(l.revisions, func(v *judged) bool { return v.Rev == rev })
	if at < 0 {
		return nil, protocol.ErrNotFound
	}
	return l.revisions[at], nil
}

func putProvenance(tx protocol.Tx, of *protocol.Head, p Provenance) error {
	p.Target, p.At = of.Ref, tx.Now()
	_, err := Write(tx, protocol.Draft{Ref: provenanceRef(of.Rev), Subject: of.Subject, Scopes: of.Scopes}, &p)
	clear(establishedOf(tx).residents)
	return err
}

// StateAuthority records the county's verdict on a revision, so that every station reads it alike.
func StateAuthority(d *Deed, of *protocol.Head, authority Authority) error {
	stated, err := establishedOf(d).provenance(of)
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
func (e *established) correction(ref protocol.Ref) (protocol.Value, error) {
	l, err := e.lineage(ref)
	if err != nil {
		return nil, err
	}
	if !l.disputed() {
		return nil, nil
	}
	visits, err := l.visitConsents(e.Now())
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
	stored, err := e.Reader.Get(ref)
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
	value, err := establishedOf(r).correction(ref)
	return value != nil, err
}

// CorrectIdentity writes the established value over all heads of a record. Indexes and feed followers then agree
// with the engine.
func CorrectIdentity(d *Deed, ref protocol.Ref) error {
	e := establishedOf(d)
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
	stored, err := e.Reader.Get(ref)
	if err != nil {
		return err
	}
	return putProvenance(d, stored.Head(), Provenance{Authority: AuthorityCorrection})
}
