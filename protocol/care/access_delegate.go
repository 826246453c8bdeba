package care

import (
	"context"
	"errors"
	"path"
	"slices"
	"strings"

	"xiangyi/protocol"
)

// A delegate is a relative who runs chosen errands for an adult. Unlike a guardian, a delegate must not learn that a
// specially protected record exists, so lists leave it out and actions refuse to name it.

// IsDelegate reports whether a resident acts for somebody without being their guardian.
func IsDelegate(r protocol.Reader, who protocol.Actor) (bool, error) {
	if !ActsForAnother(who) {
		return false, nil
	}
	err := MayActFor(r, who.ID, who.For, ErrandWhole)
	if IsRefusal(err) {
		return true, nil
	}
	return false, err
}

// ActsForAnother reports whether a resident is acting as a proxy.
func ActsForAnother(who protocol.Actor) bool {
	return who.Role == Resident && who.For != "" && who.For != who.ID
}

// hiddenFromDelegate reports whether who is a delegate and the revision is a protected document, or derives from one.
// Messages and complaints are only masked: the delegate may have written them, and their urgency must stay visible.
func hiddenFromDelegate(r protocol.Reader, who protocol.Actor, h *protocol.Head) (bool, error) {
	if h.Ref.Kind == KindNotice && ActsForAnother(who) {
		return noticeHiddenFromDelegate(r, who, h)
	}
	s := screenings()[h.Ref.Kind]
	if !ActsForAnother(who) || s == nil || s.Inline || !s.Document && !s.Source.declared() {
		return false, nil
	}
	if e, err := extentOf(r, h); err != nil || e < allTexts {
		return false, err
	}
	return IsDelegate(r, who)
}

func noticeHiddenFromDelegate(r protocol.Reader, who protocol.Actor, h *protocol.Head) (bool, error) {
	var n Notice
	if err := h.Decode(&n); err != nil || n.Person == who.ID {
		return false, err
	}
	return n.hiddenFromDelegate(r, who)
}

// hiddenFromDelegate hides the ward's notices outside the delegate's errands, those about a hidden record or
// one that somebody else began (Protection.Opener), and those in Policy.Undelegated.
func (n *Notice) hiddenFromDelegate(r protocol.Reader, who protocol.Actor) (bool, error) {
	if n.Errand != "" {
		err := MayActFor(r, who.ID, who.For, n.Errand)
		if IsRefusal(err) {
			return true, nil
		}
		if err != nil {
			return false, err
		}
	}
	if !n.About.ID.Valid() {
		return false, nil
	}
	if opened, err := n.aboutRecordOpenedBy(r, who.ID); opened || err != nil {
		return false, err
	}
	undelegated := slices.ContainsFunc(registry.undelegated, func(p string) bool { return strings.HasPrefix(n.Path, p) })
	if undelegated || n.Relayed() || registry.protections[n.About.Kind].Opener != "" {
		return IsDelegate(r, who)
	}
	// What derives from a source may share its ID, as a review does, or lead to its page, as a shipment does.
	refs := []protocol.Ref{n.About}
	for _, kind := range registry.sources {
		refs = append(refs, protocol.Ref{Kind: kind, ID: n.About.ID}, protocol.Ref{Kind: kind, ID: ID(path.Base(n.Path))})
	}
	for _, ref := range refs {
		if screenings()[ref.Kind] == nil || !ref.ID.Valid() {
			continue
		}
		if hidden, err := refHiddenFromDelegate(r, who, ref); hidden || err != nil {
			return hidden, err
		}
	}
	return false, nil
}

// refHiddenFromDelegate also holds for a protected record that has been withdrawn.
func refHiddenFromDelegate(r protocol.Reader, who protocol.Actor, ref protocol.Ref) (bool, error) {
	rec, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		history, err := unchecked(r).History(ref)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return false, err
		}
		return anyHiddenFromDelegate(r, who, history[max(len(history)-1, 0):])
	}
	if err != nil {
		return false, err
	}
	return anyHiddenFromDelegate(r, who, rec.Heads)
}

func anyHiddenFromDelegate(r protocol.Reader, who protocol.Actor, heads []protocol.Head) (bool, error) {
	for i := range heads {
		if hidden, err := hiddenFromDelegate(r, who, &heads[i]); hidden || err != nil {
			return hidden, err
		}
	}
	return false, nil
}

// NeedOpenToDelegate refuses a delegate a specially protected record. The engine asks it for each record that an input
// names by an ID; an action asks it for those that it names in another way.
func (d *Deed) NeedOpenToDelegate(ref protocol.Ref) error {
	if !ActsForAnother(d.Actor) {
		return nil
	}
	rec, err := d.Get(ref)
	if err != nil {
		return err
	}
	return needOpenToDelegate(d, d.Actor, rec.Heads)
}

func needOpenToDelegate(r protocol.Reader, who protocol.Actor, heads []protocol.Head) error {
	hidden, err := anyHiddenFromDelegate(r, who, heads)
	if hidden {
		return protocol.Refuse("special", "这份资料受特别保护，只有本人能看")
	}
	return err
}

// needStandingRelation refuses the ward's records once the relation has ended. The engine's first check does not cover
// what is also open to visitors, or marked ErrandSelf.
func (g *guard) needStandingRelation(person ID) error {
	if !ActsForAnother(g.who) {
		return nil
	}
	standing, err := g.once("relation", person, func() (bool, error) {
		if self, err := SamePerson(g.records, g.who.ID, person); self || err != nil {
			return self, err
		}
		err := mayActFor(g.records, g, g.who.ID, g.who.For, ErrandAny)
		if IsRefusal(err) {
			return false, nil
		}
		return err == nil, err
	})
	if standing || err != nil {
		return err
	}
	return mayActFor(g.records, g, g.who.ID, g.who.For, ErrandAny)
}

// mayRun reports whether the viewer's errands cover a view. A failed read counts as no.
func (l *Look) mayRun(v *View) bool {
	return l.guard.mayRun(v.Name) && MayStandFor(l.beneath(ruleAccess), l.Actor, v.Roles, v.Errand) == nil
}

// FamilyView lists, for a host, the Wards of the resident whom its AboutPerson names.
const FamilyView protocol.ActionName = "identity.family"

// Ward is somebody for whom a resident may act now.
type Ward struct {
	ID      ID
	Name    string
	Errands []Errand // none: the resident is their guardian
}

// Allows reports whether the resident may run an errand for the ward.
func (w *Ward) Allows(e Errand) bool { return len(w.Errands) == 0 || slices.Contains(w.Errands, e) }

// Proxy names somebody who acts or acted for a ward. Call it only for the author of a record that the viewer has read:
// it asks no right to the proxy's own record. The name is empty where that record is not on this site.
func (l *Look) Proxy(who, ward ID) (name string, rel Relation, err error) {
	found, err := relations(l.beneath(ruleAccess), who, ward)
	if err != nil || len(found) == 0 {
		return "", rel, err
	}
	if err := found[0].Head().Decode(&rel); err != nil {
		return "", rel, err
	}
	p, err := ReadOrNone(l.beneath(ruleAccess), ResidentKind, who)
	return p.Name, rel, err
}

type ownKey struct{}

// WithOwn has the view that runs under the returned context report whether it showed a resident's own records while
// they act for a ward.
func WithOwn(ctx context.Context, own *bool) context.Context {
	return context.WithValue(ctx, ownKey{}, own)
}

func (l *Look) reportOwn(ctx context.Context) (err error) {
	if own, asked := ctx.Value(ownKey{}).(*bool); asked && ActsForAnother(l.Actor) && l.subject != "" {
		*own, err = SamePerson(l, l.subject, l.Actor.ID)
	}
	return err
}
