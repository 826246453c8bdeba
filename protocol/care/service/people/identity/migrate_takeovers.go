package identity

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var earlierTakeovers = care.UpgradePass{
	Name: "identity.takeovers",
	Effect: "Another station changed these residents' identity records. Nothing is undone: a supervisor gets a task to keep " +
		"or restore each detail. An open conflict of two registrations goes to the home station, and the resident is told.",
	Pending: pendingTakeovers,
}

func pendingTakeovers(r protocol.Reader) (out []care.UpgradeItem, _ error) {
	for rec, err := range care.Every(r, care.ResidentsByRecent.Unopened()) {
		if err != nil {
			return nil, fmt.Errorf("list residents: %w", err)
		}
		refs, err := identityRecordsOf(r, rec.Ref.ID)
		if err != nil {
			return nil, err
		}
		for _, ref := range refs {
			items, err := takeoversOf(r, ref)
			if err != nil {
				return nil, err
			}
			out = append(out, items...)
		}
	}
	return out, nil
}

func identityRecordsOf(r protocol.Reader, person care.ID) ([]protocol.Ref, error) {
	refs := []protocol.Ref{care.ResidentKind.Ref(person), residentCredential(person), care.SameKind.Ref(person), care.MoveOutKind.Ref(person)}
	for _, q := range []protocol.Query{care.RelationsByWard, TraitsByPerson} {
		for rec, err := range care.Every(r, q.For(person).Unopened()) {
			if err != nil {
				return nil, fmt.Errorf("list %s: %w", q.Kind, err)
			}
			refs = append(refs, rec.Ref)
		}
	}
	return refs, nil
}

func takeoversOf(r protocol.Reader, ref protocol.Ref) (out []care.UpgradeItem, _ error) {
	history, err := care.IdentityHistory(r, ref)
	if err != nil {
		return nil, err
	}
	for _, v := range history {
		if v.Authority != care.AuthorityOutside || v.Screened {
			continue
		}
		changes, err := unlistedChanges(r, &v)
		if err != nil {
			return nil, err
		}
		var details []string
		for _, c := range changes {
			details = append(details, c.Detail)
		}
		if ref.Kind == care.KindResident && withheld(&v) {
			details = []string{"open conflict"}
		}
		if len(details) > 0 {
			in := arrival{Target: ref, Revision: v.Rev.String()}
			out = append(out, care.UpgradeItem{
				About:   ref,
				Note:    fmt.Sprintf("written at %s on %s: %s", v.Site, dayOf(v.HLC.Time()), strings.Join(details, ", ")),
				Request: request(care.Machine("identity"), "identity.list-earlier", &in, ""),
			})
		}
	}
	return out, nil
}

func unlistedChanges(r protocol.Reader, v *care.IdentityRevision) (out []care.IdentityChange, _ error) {
	changes, err := earlierChanges(r, v)
	if err != nil {
		return nil, err
	}
	for _, c := range changes {
		listed, err := care.Exists(r, changeRef(v, c.Detail))
		if err != nil {
			return nil, err
		}
		if !listed {
			out = append(out, c)
		}
	}
	return out, nil
}

// earlierChanges lists what an earlier release let an outsider's revision change, as far as it still stands.
func earlierChanges(r protocol.Reader, v *care.IdentityRevision) ([]care.IdentityChange, error) {
	if !v.Earlier {
		return nil, nil
	}
	if v.Ref.Kind == care.KindResident {
		return earlierDetails(r, v)
	}
	stands, err := stillStands(r, v)
	if !stands {
		return nil, err
	}
	return proposedChanges(r, v, v.Site)
}

func earlierDetails(r protocol.Reader, v *care.IdentityRevision) (out []care.IdentityChange, _ error) {
	was, written, err := decodeBoth[care.Person](v)
	if err != nil {
		return nil, err
	}
	p, _, err := care.StoredPerson(r, v.Subject)
	if err != nil {
		return nil, err
	}
	if written.Registered.Before(was.Registered) { // earlier releases took the older registration as established
		return nil, nil
	}
	details := v.Changed
	if len(v.Parents) != 1 { // one side of a conflict was kept whole, with its blanks
		details = care.IdentityDetails
	}
	for _, d := range details {
		settled := d.Name == care.DetailWishes || d.Card && p.SeenOnCard()
		if !settled && d.Value(&p) == d.Value(&written) && d.Value(&p) != d.Value(&was) {
			out = append(out, detailChange(r, v.Subject, &d, &was, &written))
		}
	}
	return out, nil
}

// stillStands reports whether a record still grants what one of its revisions did.
func stillStands(r protocol.Reader, v *care.IdentityRevision) (bool, error) {
	rec, err := r.Get(v.Ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	current := &care.IdentityRevision{Head: *rec.Head(), Before: v.Value}
	switch v.Ref.Kind {
	case KindCredential:
		then, now, err := decodeBoth[Credential](current)
		return then.Hash == now.Hash, err
	case KindTrait:
		_, now, err := decodeBoth[Trait](current)
		return now.State == TraitKnown, err
	}
	return slices.ContainsFunc(rec.Heads, func(h protocol.Head) bool { return bytes.Equal(h.Value, v.Value) }), nil
}

func listEarlier() care.Action {
	return care.Do(countyAction("identity.list-earlier", "列出升级前的站外修改"), func(d *care.Deed, in arrival) error {
		v, err := revisionOf(d, in.Target, in.Revision)
		if err != nil {
			return err
		}
		if withheld(&v) {
			return in.reopenConflict(d, &v)
		}
		changes, err := earlierChanges(d, &v)
		if len(changes) == 0 {
			return err
		}
		return openChanges(d, &v, changes, v.Site, "")
	})
}

// reopenConflict replaces the task that offered one whole registration, often to the doctor who caused the conflict.
func (in arrival) reopenConflict(d *care.Deed, v *care.IdentityRevision) error {
	if err := in.judge(d, v); err != nil {
		return err
	}
	if err := care.CorrectIdentity(d, in.Target); err != nil {
		return err
	}
	heads, err := d.Heads(in.Target)
	if len(heads) != 1 {
		return err
	}
	return closeTasks(d, "conflict", in.Target.ID)
}
