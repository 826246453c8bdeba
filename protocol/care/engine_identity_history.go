package care

import (
	"slices"

	"xiangyi/protocol"
)

// IdentityRevision is a revision of an identity record, with the engine's verdict.
type IdentityRevision struct {
	protocol.Head
	Authority Authority
	Counts    bool // as a whole
	Screened  bool // it has a Provenance
	// Earlier marks an outsider's revision that counted before outsiders were screened, by itself or through a merge.
	Earlier bool
	// Before and After are the established values without and with it; nil if there is none.
	Before, After protocol.Value
	Replaces      []protocol.Head // all that counted without it; several in a conflict
	Changed       []Detail        // of a resident: the details that it set
}

// IdentityHistory judges each revision of an identity record, parents first. It applies no access rule.
func IdentityHistory(r protocol.Reader, ref protocol.Ref) ([]IdentityRevision, error) {
	e := identitiesOf(r)
	l, err := e.lineage(ref)
	if err != nil {
		return nil, err
	}
	_, unmerged := frontier(l.revisions)
	out := make([]IdentityRevision, len(l.revisions))
	for i, v := range l.revisions {
		if out[i], err = l.describe(v); err != nil {
			return nil, err
		}
		merged := !v.counts && v.stated.Authority == "" && !slices.Contains(unmerged, v)
		if merged {
			if out[i].Earlier, err = e.predatesRule(&v.Head); err != nil {
				return nil, err
			}
		}
	}
	return out, nil
}

func (l *lineage) describe(v *judged) (out IdentityRevision, err error) {
	out = IdentityRevision{Head: v.Head, Authority: v.authority, Counts: v.counts, Earlier: v.earlier}
	out.Screened = v.stated.Authority != ""
	without := v.parents
	if counting, _ := frontier(without); len(counting) == 0 && v.authority != AuthorityHome { // its writer did not hold the record
		without = slices.DeleteFunc(slices.Clone(l.revisions), func(o *judged) bool { return ancestry([]*judged{o})[v] })
	}
	if out.Replaces, err = l.heads(without); err != nil {
		return out, err
	}
	if len(out.Replaces) > 0 {
		out.Before = out.Replaces[0].Value
	}
	with := []*judged{v}
	if !v.counts {
		with = append(with, without...)
	}
	if out.After, err = l.value(with); err != nil {
		return out, err
	}
	for _, d := range IdentityDetails {
		if l.ref.Kind == KindResident && v.changes(&d) {
			out.Changed = append(out.Changed, d)
		}
	}
	return out, nil
}

func (l *lineage) value(tips []*judged) (protocol.Value, error) {
	heads, err := l.heads(tips)
	if len(heads) == 0 {
		return nil, err
	}
	return heads[0].Value, err
}

// Counts reports whether a revision's value may be acted on as it is stored. Whoever takes an identity record from a
// Change or from History must ask.
func Counts(r protocol.Reader, ref protocol.Ref, rev protocol.Rev) (bool, error) {
	e := identitiesOf(r)
	if !e.governs(ref.Kind) {
		return true, nil
	}
	l, err := e.lineage(ref)
	if err != nil {
		return false, err
	}
	at := slices.IndexFunc(l.revisions, func(v *judged) bool { return v.Rev == rev })
	if at < 0 {
		return false, nil
	}
	v := l.revisions[at]
	value, err := l.value([]*judged{v})
	return slices.Equal(value, v.Value), err
}
