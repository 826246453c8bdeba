package privacy

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// kept is every kind that is held, with what the data ledger says of it.
type kept []care.Kind

func (k kept) kind(name protocol.Kind) *care.Kind {
	for i := range k {
		if k[i].Kind == name {
			return &k[i]
		}
	}
	return nil
}

// about lists the revisions that are about a person under any of their names, oldest first within a
// record. What was filed for somebody else since is theirs.
func about(r protocol.Reader, names []care.ID) (all []protocol.Head, err error) {
	for i := 0; i < len(names) && err == nil; i++ {
		var some []protocol.Head
		some, err = r.AllAbout(names[i])
		all = append(all, some...)
	}
	all = slices.DeleteFunc(all, func(h protocol.Head) bool { return h.Subject != "" && !slices.Contains(names, h.Subject) })
	sorting.SortFunc(all, func(a, b protocol.Head) int {
		return cmp.Or(strings.Compare(a.Ref.String(), b.Ref.String()), cmp.Compare(a.HLC, b.HLC), strings.Compare(a.Rev.String(), b.Rev.String()))
	})
	return slices.CompactFunc(all, func(a, b protocol.Head) bool { return a.Rev == b.Rev }), err
}

// of collects the wanted kinds of what is held about a person. Secrets are left out: a password is
// no information about somebody.
func (k kept) of(l *care.Look, person care.ID, wanted func(protocol.Kind) bool) (map[protocol.Kind][]protocol.Record, error) {
	all, err := l.RecordsAbout(person, func(name protocol.Kind) bool {
		kind := k.kind(name)
		return kind != nil && kind.Class != protocol.ClassSensitive && wanted(name)
	})
	out := map[protocol.Kind][]protocol.Record{}
	for _, rec := range all {
		out[rec.Ref.Kind] = append(out[rec.Ref.Kind], rec)
	}
	return out, err
}

// lastVisit is when care last wrote something down about a person; the time of their
// registration when it never did.
func (k kept) lastVisit(registered time.Time, all []protocol.Head) time.Time {
	last := registered
	for i := range all {
		kind := k.kind(all[i].Ref.Kind)
		if kind == nil || kind.Class != protocol.ClassHealth || kind.Retention != protocol.RetainClinical {
			continue
		}
		if at := all[i].HLC.Time(); at.After(last) {
			last = at
		}
	}
	return last
}

// until is when what care wrote down about a person may be destroyed.
func (k kept) until(r protocol.Reader, person care.ID) (time.Time, error) {
	p, _, err := care.Read(r, care.ResidentKind, person)
	if err != nil {
		return time.Time{}, err
	}
	names, err := care.Names(r, person)
	if err != nil {
		return time.Time{}, err
	}
	all, err := about(r, names)
	return protocol.RetainClinical.KeptUntil(k.lastVisit(p.Registered, all).In(care.Zone)), err
}
