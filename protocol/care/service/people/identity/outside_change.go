package identity

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// The states of a care.IdentityChange.
const (
	changeOpen = "open"

	changeReplaced = "replaced" // its station wrote the detail again
)

func undecidedChanges(r protocol.Reader, person care.ID) ([]care.Found[care.IdentityChange], error) {
	all, err := care.IdentityChangesOf(r, person)
	return slices.DeleteFunc(all, func(f care.Found[care.IdentityChange]) bool { return f.Value.State != changeOpen }), err
}

// decodeBoth reads the established value before a revision, which stays zero if there was none, and the revision's own.
func decodeBoth[T any](v *care.IdentityRevision) (was, now T, err error) {
	if v.Before != nil {
		if err := protocol.Decode(v.Before, &was); err != nil {
			return was, now, err
		}
	}
	err = protocol.Decode(v.Value, &now)
	return was, now, err
}

// proposedChanges splits an outsider's revision into what somebody can accept or reject.
func proposedChanges(r protocol.Reader, v *care.IdentityRevision, station protocol.Site) ([]care.IdentityChange, error) {
	c := care.IdentityChange{Person: v.Subject, Detail: string(v.Ref.Kind), Was: noValue}
	switch v.Ref.Kind {
	case care.KindResident:
		return detailChanges(r, v)
	case care.KindSame:
		return linkChanges(r, v, station)
	case care.KindRelation:
		was, now, err := decodeBoth[care.Relation](v)
		if err != nil {
			return nil, err
		}
		guardian, err := care.ReadOrNone(r, care.ResidentKind, now.Guardian)
		if err != nil {
			return nil, err
		}
		c.Was, c.Value = relationSummary(&was, &guardian, r.Now()), relationSummary(&now, &guardian, r.Now())
	case care.KindMoveOut:
		was, now, err := decodeBoth[care.MoveOut](v)
		if err != nil {
			return nil, err
		}
		words := map[bool]string{false: "住在本县", true: "已迁出本县"}
		c.Was, c.Value = words[was.Out], words[now.Out]
	case KindCredential, KindTrait:
		c.Value = "在外站设置"
	default:
		return nil, nil
	}
	if c.Was == c.Value {
		return nil, nil
	}
	return []care.IdentityChange{c}, nil
}

const (
	noValue       = "—"
	partSeparator = " · " // the page translates each part
)

func relationSummary(rel *care.Relation, guardian *care.Person, now time.Time) string {
	if rel.Guardian == "" || !rel.OnRecord(now) {
		return noValue
	}
	parts := []string{
		guardian.Name,
		cmp.Or(rel.Known, documentMasked(guardian)),
		cmp.Or(care.CodedLabel(kinship, rel.Relation), care.CodedLabel(relations, rel.Relation)),
	}
	if rel.Guards() {
		parts = append(parts, orWhole(errandWord(rel)))
	}
	for _, e := range rel.Errands {
		parts = append(parts, care.CodedLabel(append(slices.Clip(errands), consulting), string(e)))
	}
	if rel.Until.After(now) {
		parts = append(parts, "→ "+dayOf(rel.Until.Add(-time.Second)))
	}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), partSeparator)
}

func detailChange(r protocol.Reader, person care.ID, d *care.Detail, was, now *care.Person) care.IdentityChange {
	c := care.IdentityChange{Person: person, Detail: d.Name, Was: detailWord(r, d, was), Value: detailWord(r, d, now)}
	if d.Name == "document" {
		c.Was, c.Value = orNone(was.Document.Number), orNone(now.Document.Number)
	}
	return c
}

func detailChanges(r protocol.Reader, v *care.IdentityRevision) (out []care.IdentityChange, _ error) {
	_, written, err := decodeBoth[care.Person](v)
	if err != nil {
		return nil, err
	}
	p, err := care.PersonOf(r, v.Subject)
	if err != nil {
		return nil, err
	}
	for _, d := range v.Changed {
		// Every registration names its own station. That claims the resident only if it was the first, and came late.
		visit := d.Name == "home" && written.Moved.IsZero() && !written.Registered.Before(p.Registered)
		// The other wishes count at once, or follow from the number and the consent.
		settled := d.Name == care.DetailWishes && (!p.Muted || written.Muted || !written.Notices.SMS)
		if !visit && !settled && d.Value(&written) != d.Value(&p) {
			out = append(out, detailChange(r, v.Subject, &d, &p, &written))
		}
	}
	return out, nil
}

// linkChanges asks the side that did not make the link, also about each detail that the link would bring.
func linkChanges(r protocol.Reader, v *care.IdentityRevision, station protocol.Site) ([]care.IdentityChange, error) {
	read := care.PersonOf
	if v.Earlier { // they read as one person already
		read = func(r protocol.Reader, id care.ID) (care.Person, error) {
			p, _, err := care.StoredPerson(r, id)
			return p, err
		}
	}
	pair := Two{v.Subject, v.Ref.ID}
	p, err := read(r, pair.Person)
	if err != nil {
		return nil, err
	}
	q, err := read(r, pair.Other)
	if err != nil {
		return nil, err
	}
	if p.Home == station || p.Home == "" {
		pair, p, q = Two{pair.Other, pair.Person}, q, p
	}
	parts := []string{q.Name, care.SexWord(q.Sex), q.BirthText(), documentMasked(&q), care.SiteLabel(r, q.Home)}
	if q.Died != "" {
		parts = append(parts, care.EndedByDeath.Label())
	}
	out := []care.IdentityChange{
		{Person: pair.Person, Detail: string(care.KindSame), Was: noValue, Value: strings.Join(parts, partSeparator)},
	}
	for _, d := range care.Details {
		settled := v.Earlier || d.Name == care.DetailWishes || d.Card && (p.SeenOnCard() || q.SeenOnCard())
		if !settled && d.Value(&q) != "" && d.Value(&q) != d.Value(&p) {
			out = append(out, detailChange(r, pair.Person, &d, &p, &q))
		}
	}
	for i := range out {
		out[i].Other = pair.Other
		out[i].ForCounty = q.Home != station && q.Home != p.Home && q.Home != "" // neither home speaks for both
	}
	return out, nil
}

func changeRef(v *care.IdentityRevision, detail string) protocol.Ref {
	return care.IdentityChangeKind.Ref(eventID(v.Position, v.HLC, v.Rev.String()+" "+detail))
}

// openChanges stores the changes of one revision, and asks for a decision.
func openChanges(d *care.Deed, v *care.IdentityRevision, changes []care.IdentityChange, station protocol.Site, by care.ID) error {
	person := v.Subject
	if len(changes) > 0 {
		person = changes[0].Person
	}
	open, err := undecidedChanges(d, person)
	if err != nil {
		return err
	}
	for _, c := range changes {
		ref := changeRef(v, c.Detail)
		listed, err := care.Exists(d, ref)
		if err != nil {
			return err
		}
		if listed {
			continue
		}
		c.Target, c.Revision, c.Station, c.By, c.Written = v.Ref, v.Rev.String(), station, by, v.HLC.Time()
		c.Earlier, c.ForCounty, c.At, c.State = v.Earlier, c.ForCounty || v.Earlier, d.Now(), changeOpen
		if c.Task, err = taskFor(d, ref.ID, &c, open); err != nil {
			return err
		}
		if err := care.Put(d, care.IdentityChangeKind, ref.ID, &c); err != nil {
			return err
		}
		open = append(open, care.Found[care.IdentityChange]{Value: c})
	}
	for _, f := range open {
		c := f.Value
		again := slices.ContainsFunc(changes, func(o care.IdentityChange) bool { return o.Detail == c.Detail })
		sameSource := c.Target == v.Ref && c.Station == station && c.Revision != v.Rev.String()
		if sameSource && !c.Earlier && !v.Earlier && (again || v.Ref.Kind != care.KindResident) {
			if err := decideChange(d, &f, changeReplaced); err != nil {
				return err
			}
		}
	}
	return nil
}

func decideChange(d *care.Deed, f *care.Found[care.IdentityChange], state string) error {
	f.Value.State, f.Value.Decider, f.Value.Decided = state, d.Actor.ID, d.Now()
	_, err := care.Write(d, care.IdentityChangeKind, protocol.Draft{Ref: f.Ref}, &f.Value)
	return err
}
