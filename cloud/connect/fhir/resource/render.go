package resource

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

// Version says which revisions make up one version of a resource.
type Version struct {
	ID         ID
	Cursor     protocol.Cursor // of the Change that made it; its versionId
	Superseded protocol.Cursor // of the next version; zero for the current one
	Updated    time.Time       // county commit time
	First      bool
	Source     int // in Sources
	Record     care.ID
	Part       int
	Revs       []string // of the record, then of each companion; empty where there is none
	Subject    care.ID  // empty outside the patient compartment
	Flagged    bool     // a record for which disclosure.Restricts or Imports holds exists about the subject
}

// Type is the resource type.
func (v *Version) Type() string { return Sources[v.Source].Type }

// Path is the resource's relative URL.
func (v *Version) Path() string { return v.Type() + "/" + v.ID.String() }

// VersionID is meta.versionId.
func (v *Version) VersionID() string { return strconv.FormatUint(uint64(v.Cursor), 10) }

// Renderer renders resources for one client from one snapshot.
type Renderer struct {
	Reader protocol.Reader
	Merged protocol.Reader // the same snapshot, with linked records as one person
	// Before is Merged as an Earlier, without what was committed at a cursor or after it.
	Before func(protocol.Cursor) protocol.Reader
	IDs    IDs
	Grants []string
	Ground care.Ground     // legal basis of the client's partner agreement
	Link   func(ID) string // mints a one-time link to a resource's media
	// Pseudonym gives a person's identifier across counties, if they have one. Nil: the client is shown none.
	Pseudonym func(*care.Person) (system, value string)
	// File, if set, makes this the county's own export (see Current), and gives the path of a resource's media in it.
	File func(*Content) string

	summary summaryCache
	allowed map[care.ID]bool
	sites   map[protocol.Site]Object
}

// view is the rendering of one version. It keeps the first error, so that mappings stay declarative.
type view struct {
	*Renderer
	*Version
	value      protocol.Value
	companions []Companion
	conflicted bool
	restricted bool // it draws on a specially protected record
	content    *Content
	records    []care.Found[care.Person] // of the subject
	err        error
}

// Render returns nil for a version that is erased or withheld. Today's locks and consents apply to old versions too.
func (r *Renderer) Render(version *Version) (Object, error) {
	v := view{Renderer: r, Version: version}
	out := v.render()
	return out, v.err
}

func (v *view) render() Object { return v.renderSource(&Sources[v.Source]) }

func (v *view) renderSource(source *Source) Object {
	v.companions = source.Companions
	if !v.consented() {
		return nil
	}
	if v.value = v.revision(protocol.Ref{Kind: source.Kind, ID: v.Record}, v.Revs[0]); v.value == nil && source.Kind != "" {
		return nil
	}
	body := source.render(v)
	if body == nil || v.err != nil {
		return nil
	}
	body = v.markRetracted(source, body)
	meta := Object{"versionId", v.VersionID(), "lastUpdated", v.Updated.In(care.Zone).Format(CommitTime)}
	if v.conflicted {
		meta = append(meta, "tag", List{coding(local+"CodeSystem/tag", "conflict")})
	}
	if v.identified() {
		meta = append(meta, v.ownMeta(source)...)
	}
	return append(Object{"resourceType", source.Type, "id", v.ID.String(), "meta", meta}, body...)
}

func (v *view) fail(err error) {
	if !errors.Is(err, protocol.ErrNotFound) {
		v.err = cmp.Or(v.err, err)
	}
}

// revision returns nil if the revision is gone, it or the record is specially protected, or the record is misfiled.
func (v *view) revision(ref protocol.Ref, rev string) protocol.Value {
	if rev == "" {
		return nil
	}
	record, err := v.Reader.Get(ref)
	if v.fail(err); err != nil || v.withhold(care.Locked(&record)) {
		return nil
	}
	announced, err := disclosure.ProtectionAnnounced(v.Reader, ref)
	if v.fail(err); v.withhold(announced) {
		return nil
	}
	misfiled, err := care.Misfiled(v.Reader, ref, record.Head().Subject)
	if v.fail(err); misfiled && !v.identified() { // the county's own export is of all that it holds
		return nil
	}
	v.conflicted = v.conflicted || record.Conflicted()
	wanted := func(h protocol.Head) bool { return h.Rev.String() == rev }
	heads, at := record.Heads, slices.IndexFunc(record.Heads, wanted)
	if at < 0 && care.IsIdentityRecord(ref.Kind) {
		return v.establishedAt(ref, rev)
	}
	if at < 0 {
		heads, err = v.Reader.History(ref)
		v.fail(err)
		at = slices.IndexFunc(heads, wanted)
	}
	if at < 0 || v.withhold(care.Protected(&heads[at])) {
		return nil
	}
	return heads[at].Value
}

// establishedAt is an identity record as of one revision, without what another station wrote and nobody accepted.
func (v *view) establishedAt(ref protocol.Ref, rev string) protocol.Value {
	history, err := care.IdentityHistory(v.Reader, ref)
	v.fail(err)
	for i := range history {
		if history[i].Rev.String() == rev {
			return history[i].After
		}
	}
	return nil
}

// companion decodes the source's n-th companion, and gives the zero value if there is none.
func companion[T any](v *view, n int) (record T) {
	c := v.companions[n]
	if value := v.revision(protocol.Ref{Kind: c.Kind, ID: care.ID(c.Prefix) + v.Record}, v.Revs[n+1]); value != nil {
		v.fail(protocol.Decode(value, &record))
	}
	return record
}

// current decodes a record as it is now.
func current[T any](v *view, c care.Collection[T], id care.ID) T {
	record, err := care.ReadOrNone(v.Reader, c, id)
	v.fail(err)
	return record
}

func (v *view) granted(name string) bool { return v.identified() || slices.Contains(v.Grants, name) }

func (v *view) reference(typ string, kind protocol.Kind, id care.ID) Object {
	return v.partReference(typ, kind, id, 0)
}

func (v *view) partReference(typ string, kind protocol.Kind, id care.ID, part int) Object {
	if id == "" {
		return nil
	}
	return Object{"reference", typ + "/" + v.IDs.Of(typ, kind, id, part).String()}
}

func (v *view) subject() Object {
	if !v.granted(subscribers.GrantPatients) {
		return masked
	}
	return v.reference("Patient", care.KindResident, v.Subject)
}

// hidesProviders keeps a client that sees prescribed drugs from ranking prescribers (统方). A village has one doctor,
// so the institution is hidden too.
func (v *view) hidesProviders() bool {
	if v.identified() {
		return false
	}
	return v.Subject != "" && (v.granted(subscribers.GrantDrugs) || v.granted(subscribers.GrantMedicinesInUse))
}

func (v *view) clinician(id care.ID) Object {
	if id != "" && v.hidesProviders() {
		return masked
	}
	return v.reference("Practitioner", care.KindStaff, id)
}

func (v *view) institution(id care.ID) Object {
	if v.hidesProviders() {
		return masked
	}
	return v.reference("Organization", care.KindOrganisation, id)
}

// station refers to the institution that runs a site. The county's own site is not one institution.
func (v *view) station(site protocol.Site) Object {
	if v.hidesProviders() {
		return masked
	}
	if v.sites == nil {
		q := care.AllOrganisations
		found, err := care.All(v.Reader, care.OrganisationKind, q)
		v.fail(err)
		v.sites = map[protocol.Site]Object{}
		for _, f := range found {
			if f.Value.Site != "" {
				v.sites[f.Value.Site] = v.institution(f.Ref.ID)
			}
		}
	}
	return v.sites[site]
}
