package resource

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// A county's own export uses the same mappings as a client's, but needs no grant or consent, masks nothing, and labels
// what is specially protected instead of leaving it out.

// residentCardSystem is the OID of resident identity card numbers (WS/T 482).
const residentCardSystem = "urn:oid:2.16.156.10011.1.3"

func (r *Renderer) identified() bool { return r.File != nil }

// Emit takes one resource.
type Emit func(resourceType string, resource Object) error

// Current renders every resource of a record as it is now, for the county's own export. head is the revision to go by.
// Of at, only Cursor and Updated are used.
func (r *Renderer) Current(head *protocol.Head, at Version, emit Emit) error {
	at.Record, at.Subject = head.Ref.ID, head.Subject
	for i := range Sources {
		if Sources[i].Kind != head.Ref.Kind {
			continue
		}
		if err := r.currentOf(&Sources[i], head, at, emit); err != nil {
			return fmt.Errorf("render %s as %s: %w", head.Ref, Sources[i].Type, err)
		}
	}
	return nil
}

func (r *Renderer) currentOf(source *Source, head *protocol.Head, at Version, emit Emit) error {
	at.Revs = make([]string, 1+len(source.Companions))
	at.Revs[0] = head.Rev.String()
	for n, c := range source.Companions {
		record, err := r.Reader.Get(protocol.Ref{Kind: c.Kind, ID: care.ID(c.Prefix) + at.Record})
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		at.Revs[n+1] = record.Head().Rev.String()
	}
	protected, err := care.IsProtected(r.Reader, head)
	if err != nil {
		return err
	}
	parts := 1
	if source.Parts != nil && source.Kind != care.KindStaff { // old records also name staff who no longer sign
		parts = source.Parts(head.Value)
	}
	for at.Part = range parts {
		at.ID = r.IDs.Of(source.Type, source.Kind, at.Record, at.Part)
		v := view{Renderer: r, Version: &at, restricted: protected}
		if err := v.emit(source, emit); err != nil {
			return err
		}
	}
	return nil
}

var summarySources = []struct {
	fact chart.SummaryFact
	Source
}{
	{"allergy", Source{Type: allergyType, render: fromSummary("allergy", allergyIntolerance)}},
	{"medicine", Source{Type: medicineType, render: fromSummary("medicine", medicationStatement)}},
	{"condition", Source{Type: "Condition", render: fromSummary("condition", statedCondition)}},
}

// CurrentSummary is Current for a person's summary. It renders it once, under the main one of their linked records.
func (r *Renderer) CurrentSummary(person care.ID, at Version, emit Emit) error {
	at.Subject, at.Revs = person, []string{""}
	linked, err := care.Names(r.Merged, at.Subject)
	if err != nil {
		return err
	}
	if linked[0] != at.Subject {
		return nil
	}
	for i := range summarySources {
		source := &summarySources[i]
		entries, err := r.summaryEntries(at.Subject, source.fact)
		if err != nil {
			return err
		}
		var names []string
		for n := range entries {
			names = append(names, entryName(source.fact, &entries[n]))
		}
		slices.Sort(names)
		for _, name := range slices.Compact(names) {
			at.Record = r.IDs.Entry(at.Subject, name)
			at.ID = r.IDs.Of(source.Type, "", at.Record, 0)
			v := view{Renderer: r, Version: &at}
			if err := v.emit(&source.Source, emit); err != nil {
				return err
			}
		}
	}
	return nil
}

func (v *view) emit(source *Source, emit Emit) error {
	out := v.renderSource(source)
	if v.err != nil {
		return v.err
	}
	if out == nil {
		return nil
	}
	return emit(source.Type, out)
}

// ownMeta names the record from which a resource comes, and labels it if it is specially protected.
func (v *view) ownMeta(source *Source) Object {
	from := protocol.Ref{Kind: source.Kind, ID: v.Record}
	if source.Kind == "" {
		from = care.ResidentKind.Ref(v.Subject)
	}
	return Object{
		"source", local + "record/" + from.String(),
		"security", List{When(v.restricted, coding(terminology+"v3-Confidentiality", "R"))},
	}
}

func fullIdentity(v *view, p *care.Person) Object {
	document := identifier("document-"+p.Document.Type, p.Document.Number)
	if p.Document.Type == care.DocumentCard {
		document = When(p.Document.Number != "", Object{"system", residentCardSystem, "value", p.Document.Number})
	}
	return Object{
		"identifier", List{document, identifier("resident", string(v.Record)), identifier("health-record", p.RecordNumber)},
		"name", List{Object{"text", p.Name}},
		"telecom", List{
			When(p.Phone != "", Object{"system", "phone", "value", p.Phone, "use", "mobile"}),
			When(p.Landline != "", Object{"system", "phone", "value", p.Landline, "use", "home"}),
		},
		"birthDate", p.KnownBirth(),
		"deceasedDateTime", p.Died,
		"address", List{When(p.Address != "", Object{"use", "home", "text", p.Address})},
	}
}

// statedCondition is a problem that was imported, reported or decided on outside a visit note. Without it, a history
// that no visit repeats would not reach the next system.
func statedCondition(v *view, e *chart.SummaryEntry) Object {
	stated := false
	for _, statement := range e.Current {
		hasCondition := slices.ContainsFunc(Sources, func(s Source) bool {
			return s.Type == "Condition" && s.Kind == statement.Source.Kind
		})
		stated = stated || statement.Stored || !hasCondition
	}
	if !stated {
		return nil
	}
	state, verification := "active", "confirmed"
	switch {
	case e.Status == "entered-in-error":
		state, verification = "", "entered-in-error"
	case e.Status == "refuted":
		state, verification = "inactive", "refuted"
	case !e.Holds():
		state = "resolved"
	case e.Reported() || e.Status == "suspected":
		verification = "unconfirmed"
	}
	var codings List
	for code := range strings.SplitSeq(e.Code, ",") {
		codings = append(codings, coding(icd10, code))
	}
	return Object{
		"clinicalStatus", concept(terminology+"condition-clinical", state, ""),
		"verificationStatus", concept(terminology+"condition-ver-status", verification, ""),
		"category", List{concept(terminology+"condition-category", "problem-list-item", "")},
		"code", Object{"coding", codings, "text", e.Name},
		"subject", v.subject(),
		"recordedDate", e.At,
	}
}
