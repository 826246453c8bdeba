package care

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"xiangyi/protocol"
)

// lineage is the history of one identity record, with a verdict on each revision.
type lineage struct {
	ref       protocol.Ref
	revisions []*judged // parents before their children; a resident's established registration is the first
}

type judged struct {
	protocol.Head
	parents   []*judged
	stated    Provenance
	authority Authority
	counts    bool // as a whole. Otherwise only mergeOutside takes anything from it
	earlier   bool // it counts only because it predates the rule
	partial   bool // this site lacks the revision that counted before it

	stored, person Person // of a resident; person is without what the writer took over from an outsider
	cleaned        bool   // the two may differ
}

// maxLineages bounds what one reader remembers while it scans all residents.
const maxLineages = 64

func (s RequestScope) lineage(ref protocol.Ref) (*lineage, error) {
	if l := s.identities.residents[ref.ID]; l != nil && ref.Kind == KindResident {
		return l, nil
	}
	l, err := s.readLineage(ref)
	if err != nil {
		return nil, fmt.Errorf("read the history of a %s: %w", ref.Kind, err)
	}
	for _, v := range l.revisions {
		if err := s.judge(l, v); err != nil {
			return nil, fmt.Errorf("judge a revision of a %s: %w", ref.Kind, err)
		}
	}
	if ref.Kind == KindResident {
		if s.identities.residents == nil || len(s.identities.residents) == maxLineages {
			s.identities.residents = map[ID]*lineage{}
		}
		s.identities.residents[ref.ID] = l
	}
	return l, nil
}

// history gives all revisions of a record. One that was never rewritten has only its head, which the store caches.
func (s RequestScope) history(ref protocol.Ref) ([]protocol.Head, error) {
	if len(s.identities.assumed) > 0 && s.identities.assumed[0].Ref == ref {
		return s.identities.assumed, nil
	}
	rec, err := s.only(peeking).Get(ref)
	if err != nil {
		return nil, err
	}
	if len(rec.Heads) == 1 && len(rec.Heads[0].Parents) == 0 {
		return rec.Heads, nil
	}
	if tx, ok := s.store.(interface {
		PeekHistory(protocol.Ref) ([]protocol.Head, error)
	}); ok && s.computing == nil {
		return tx.PeekHistory(ref)
	}
	return s.historyStored(ref)
}

func (s RequestScope) readLineage(ref protocol.Ref) (*lineage, error) {
	history, err := s.history(ref)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return nil, err
	}
	all, byRev := make([]*judged, len(history)), map[protocol.Rev]*judged{}
	for i := range history {
		v := &judged{Head: history[i]}
		if v.stated, err = s.provenance(&v.Head); err != nil {
			return nil, err
		}
		all[i], byRev[v.Rev] = v, v
	}
	for _, v := range all {
		for _, rev := range v.Parents {
			if parent := byRev[rev]; parent != nil {
				v.parents = append(v.parents, parent)
			}
		}
	}
	first, err := s.firstRoot(all)
	if err != nil {
		return nil, err
	}
	l, placed := &lineage{ref: ref}, map[*judged]bool{}
	var place func([]*judged)
	place = func(some []*judged) {
		for _, v := range some {
			if !placed[v] {
				placed[v] = true
				place(v.parents)
				l.revisions = append(l.revisions, v)
			}
		}
	}
	place(first)
	place(all)
	return l, nil
}

// firstRoot picks, of revisions that were written without knowledge of each other, the one that the county had first.
func (s RequestScope) firstRoot(all []*judged) ([]*judged, error) {
	roots := slices.DeleteFunc(slices.Clone(all), func(v *judged) bool {
		return len(v.parents) > 0 || v.stated.Authority == AuthorityOutside
	})
	if len(roots) < 2 {
		return roots, nil
	}
	arrived := map[*judged]protocol.Cursor{}
	for _, v := range roots {
		var err error
		if arrived[v], _, err = s.arrival(&v.Head); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(roots, func(a, b *judged) int { return cmp.Compare(arrived[a], arrived[b]) })
	return roots[:1], nil
}

func (s RequestScope) judge(l *lineage, v *judged) (err error) {
	v.partial = len(v.parents) < len(v.Parents) ||
		slices.ContainsFunc(v.parents, func(p *judged) bool { return p.partial && !p.counts })
	if v.authority, err = s.statedAuthority(l, v); err != nil {
		return err
	}
	if l.ref.Kind == KindResident {
		return s.judgeResident(l, v)
	}
	if v.authority == "" {
		if err := s.judgeBySite(v); err != nil {
			return err
		}
	}
	if v.counts = v.authority == AuthorityHome || v.authority == AuthorityPerson; v.counts {
		return nil
	}
	if v.authority == AuthorityCorrection {
		return nil
	}
	var before protocol.Value
	if counting, _ := frontier(v.parents); len(counting) > 0 {
		before = counting[0].Value
	}
	harmless, err := identityRules[l.ref.Kind].allows(before, v.Value)
	v.counts, v.earlier = harmless || v.earlier, v.earlier && !harmless
	return err
}

// statedAuthority is what a revision's Provenance says, or empty.
func (s RequestScope) statedAuthority(l *lineage, v *judged) (_ Authority, err error) {
	if v.stated.Authority == AuthorityCorrection && v.partial {
		return AuthorityHome, nil
	}
	if v.stated.Registration == "" {
		return v.stated.Authority, nil
	}
	if l.ref.Kind != KindResident {
		if l, err = s.lineage(ResidentKind.Ref(v.Subject)); err != nil {
			return "", err
		}
	}
	void := func(o *judged) bool { return o.Rev.ID() == v.stated.Registration && o.authority == AuthorityOutside }
	if slices.ContainsFunc(l.revisions, void) {
		return AuthorityOutside, nil
	}
	return v.stated.Authority, nil
}

func (s RequestScope) judgeBySite(v *judged) error {
	v.authority = AuthorityHome
	home, err := s.writtenAtHome(&v.Head, v.HLC)
	if err != nil {
		return err
	}
	if home {
		return nil
	}
	if v.earlier, err = s.predatesRule(&v.Head); err != nil {
		return err
	}
	home, err = s.writtenAtHome(&v.Head, math.MaxInt64) // the clock that dated a move may be ahead of the new home's
	if v.earlier || !home {
		v.authority = AuthorityOutside
	}
	return err
}

// frontier walks back from some revisions to the latest that count, newest first. It also gives the others' revisions
// that none of those was written upon, oldest first.
func frontier(tips []*judged) (counting, outside []*judged) {
	if len(tips) == 1 && tips[0].counts {
		return tips, nil
	}
	all := ancestry(tips)
	var parents []*judged
	for v := range all {
		if v.counts {
			parents = append(parents, v.parents...)
		}
	}
	covered := ancestry(parents)
	for v := range all {
		switch {
		case covered[v]:
		case v.counts:
			counting = append(counting, v)
		case v.authority != AuthorityCorrection:
			outside = append(outside, v)
		}
	}
	slices.SortFunc(counting, func(a, b *judged) int { return byAge(b, a) })
	slices.SortFunc(outside, byAge)
	return counting, outside
}

func byAge(a, b *judged) int {
	if a.HLC < b.HLC || a.HLC == b.HLC && a.Rev.Less(b.Rev) {
		return -1
	}
	return 1
}

// ancestry is some revisions and all that they were written upon.
func ancestry(tips []*judged) map[*judged]bool {
	seen := map[*judged]bool{}
	for todo := slices.Clone(tips); len(todo) > 0; todo = todo[1:] {
		if !seen[todo[0]] {
			seen[todo[0]] = true
			todo = append(todo, todo[0].parents...)
		}
	}
	return seen
}

func (l *lineage) disputed() bool {
	return slices.ContainsFunc(l.revisions, func(v *judged) bool { return !v.counts })
}

// heads gives the record as it counts at some of its revisions.
func (l *lineage) heads(tips []*judged) (out []protocol.Head, err error) {
	counting, outside := frontier(tips)
	for _, v := range counting {
		h := v.Head
		if l.ref.Kind == KindResident && (v.cleaned || len(outside) > 0) {
			if h.Value, err = protocol.Encode(new(mergeOutside(v, outside))); err != nil {
				return nil, err
			}
		}
		out = append(out, h)
	}
	return out, nil
}

// current gives the record as a site reads it.
func (l *lineage) current(site protocol.Site, now time.Time) ([]protocol.Head, error) {
	heads, err := l.rebased()
	if err != nil {
		return nil, err
	}
	visits, err := l.visitConsents(now)
	if err != nil {
		return nil, err
	}
	for _, v := range slices.Backward(visits) {
		// The county has a part in a visit, such as the pharmacist's review, but overrides no decision for it.
		if v.Site == site || site == protocol.County && len(heads) == 0 {
			return []protocol.Head{v.Head}, nil
		}
	}
	if len(heads) > 0 || identityRules[l.ref.Kind].hidden {
		return heads, nil
	}
	void, err := l.void()
	return []protocol.Head{void}, err
}

// void is the newest revision in a form that grants nothing, for a record of which none counts.
func (l *lineage) void() (h protocol.Head, err error) {
	v := l.revisions[len(l.revisions)-1]
	if h = v.Head; v.authority != AuthorityCorrection {
		h.Value, err = RevokedValue(l.ref.Kind, h.Value, h.HLC.Time())
	}
	return h, err
}

// consentTime is when a consent was given. The HLC is only an upper bound: it stays ahead after a clock was corrected.
func (v *judged) consentTime() time.Time {
	var c Consent
	if err := protocol.Decode(v.Value, &c); err != nil {
		return v.HLC.Time()
	}
	if c.At.IsZero() || v.HLC.Time().Sub(c.At) <= time.Minute {
		return v.HLC.Time()
	}
	return c.At
}

// visitConsents lists the consents that other stations witnessed, that a visit still rests on.
func (l *lineage) visitConsents(now time.Time) ([]*judged, error) {
	if l.ref.Kind != KindConsent {
		return nil, nil
	}
	counting, outside := frontier(l.revisions)
	var visits []*judged
	for _, v := range outside {
		var visit, standing Consent
		if err := protocol.Decode(v.Value, &visit); err != nil {
			return nil, err
		}
		if len(counting) > 0 {
			if err := protocol.Decode(counting[0].Value, &standing); err != nil {
				return nil, err
			}
		}
		needless := standing.Given && standing.Version >= visit.Version
		given := v.consentTime()
		overruled := len(counting) > 0 && counting[0].HLC.Time().After(given)
		if !needless && !overruled && now.Sub(given).Abs() < VisitConsentValidity {
			visits = append(visits, v)
		}
	}
	return visits, nil
}
