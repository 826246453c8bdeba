package index

import (
	"bytes"
	"slices"
	"strings"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/visits/consult"
)

// parents is resource.Parents, and for a recording the note of its case.
func (w *writer) parents(write *protocol.Write) []protocol.Ref {
	if write.Ref.Kind != consult.KindCallSegment {
		return resource.Parents(write)
	}
	consent, _ := write.Value.Text("consent")
	return []protocol.Ref{chart.VisitNoteKind.Ref(care.ID(w.get(cases, []byte(consent))))}
}

// republishChildren reaches what is withheld with a locked record. Sending the patient's other resources again would
// tell a protection from an ordinary correction. It covers all types if none is given.
func (w *writer) republishChildren(parent protocol.Ref, types ...string) {
	for _, key := range w.members(children, []byte(parent.String())) {
		source, id := int(key[0]), care.ID(key[1:])
		if types != nil && !slices.Contains(types, resource.Sources[source].Type) {
			continue
		}
		w.publish(source, w.load(source, id))
		w.republishChildren(protocol.Ref{Kind: resource.Sources[source].Kind, ID: id})
	}
}

// refresh gives a new version to what resource.Affected names.
func (w *writer) refresh(typ string, of protocol.Ref, subject care.ID) {
	if of.Kind == "" {
		for _, person := range w.linked(subject) {
			w.republish(person, typ)
		}
		return
	}
	for _, u := range uses[of.Kind] {
		if resource.Sources[u.source].Type == typ {
			w.publish(u.source, w.load(u.source, of.ID))
		}
	}
}

// linked lists a person and every record that was ever linked to them, directly or through another.
func (w *writer) linked(person care.ID) []care.ID {
	all := []care.ID{person}
	for i := 0; i < len(all); i++ {
		for _, member := range w.members(links, []byte(all[i])) {
			if other := care.ID(member); !slices.Contains(all, other) {
				all = append(all, other)
			}
		}
	}
	return all
}

// restrict republishes a person's resources, so that incremental clients learn what they lost or regained.
func (w *writer) restrict(write *protocol.Write, withholds bool) {
	person := write.Subject
	var same care.Same
	if write.Ref.Kind == care.KindSame && write.Decode(&same) == nil {
		w.flag(same.Person, write.Ref.ID)
		person = write.Ref.ID
		if same.On {
			w.add(links, []byte(person), []byte(same.Person))
			w.add(links, []byte(same.Person), []byte(person))
		}
		w.refresh("MedicationRequest", protocol.Ref{}, person) // a skin test counts for all linked records
	}
	if withholds {
		w.flag(person, "")
	}
	w.republish(person)
	for duplicate := range strings.FieldsSeq(string(w.get(flagged, []byte(person)))) {
		w.republish(care.ID(duplicate))
	}
}

func (w *writer) flag(person, duplicate care.ID) {
	if key := []byte(person); person != "" {
		w.put(flagged, key, slices.Concat(w.get(flagged, key), []byte(" "+duplicate)))
	}
}

// republish covers all types if none is given.
func (w *writer) republish(person care.ID, types ...string) {
	patient := w.ids.Patient(person)
	for i := range resource.Types {
		typ := resource.Types[i].Name
		if types != nil && !slices.Contains(types, typ) {
			continue
		}
		for _, v := range w.current(patient, typ) {
			if v.Part == 0 {
				w.publish(v.Source, w.load(v.Source, v.Record))
			}
		}
	}
}

// current lists a patient's versions of one type that are not superseded.
func (w *writer) current(patient resource.ID, typ string) (found []resource.Version) {
	prefix, c := w.patientPrefix(patient, typ), w.tx.Bucket(byPatient).Cursor()
	for k, _ := c.Seek(prefix); bytes.HasPrefix(k, prefix); k, _ = c.Next() {
		key := k[len(prefix):]
		r := row(w.tx.Bucket(versions).Get(key))
		if r.superseded() != 0 {
			continue
		}
		v := w.version(key, r)
		if w.err != nil {
			return nil
		}
		found = append(found, v)
	}
	return found
}
