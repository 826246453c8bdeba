package record

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/codec/cda"
	"xiangyi/protocol/seal"
)

func documentAt(r protocol.Reader, history []protocol.Head, nth int, hospital care.ID) (out parts.CurrentDocument, err error) {
	at, n := &history[nth], chart.Note{}
	if err = at.Decode(&n); err != nil {
		return out, err
	}
	station, _, err := care.OrganisationAt(r, n.Site)
	if err != nil {
		return out, err
	}
	diagnoses, err := Diagnoses(r, at.Ref.ID, &n)
	if err != nil {
		return out, err
	}
	out.Head = at
	out.Restated = slices.ContainsFunc(diagnoses, func(d Diagnosis) bool { return d.InError || d.Name != n.Diagnosis })
	out.Document, err = parts.SharedDocument(r, n.Person, n.By, station, hospital)
	out.Type, out.ID, out.Version, out.Set, out.VisitID = cda.Outpatient, DocumentID(at.Rev), nth+1, string(at.Ref.ID), string(at.Ref.ID)
	out.Visit, out.Written, out.Sections = n.At.In(care.Zone), later(n.At, n.Changed).In(care.Zone), wordsOf(&n).sections(diagnoses)
	if n.Retracted() {
		out.Withhold(parts.WithheldCancelled, parts.NotShared)
	}
	return out, err
}

// Documents are the notes as hospitals and platforms hold them.
var Documents = parts.DocumentClass{
	Name: "note", Kind: chart.KindVisitNote, Current: currentDocument,
	Affected: func(w *protocol.Write) (care.ID, bool) {
		if w.Ref.Kind != KindProblemStatus {
			return disclosure.SignedNote(w), false
		}
		note, _ := w.Value.Text("note")
		return care.ID(note), false
	},
}

func currentDocument(r protocol.Reader, id, hospital care.ID) (out parts.CurrentDocument, err error) {
	history, err := r.History(chart.VisitNoteKind.Ref(id))
	if err != nil {
		return out, err
	}
	if out, err = documentAt(r, history, len(history)-1, hospital); err != nil {
		return out, err
	}
	out.Reviewer, err = disclosure.Signer(r, chart.VisitNoteKind.Ref(id), out.Head.Value)
	return out, err
}

// DocumentID names a revision as documents are named: by 32 characters.
func DocumentID(rev protocol.Rev) string { return seal.Sum([]byte(rev.String())).String()[:32] }

// sections are the chapters in the order of the standard, which puts allergies first. An empty one is left out.
func (w *Words) sections(diagnoses []Diagnosis) (out []cda.Section) {
	for _, s := range chart.NoteSections {
		entries := w.entries(&s, diagnoses)
		at := slices.IndexFunc(out, func(known cda.Section) bool { return known.Code == s.LOINC.Code })
		section := cda.Section{Code: s.LOINC.Code, Name: s.LOINC.Label, Entries: entries}
		switch {
		case len(entries) == 0:
		case s.Safety == chart.ReadAsAllergies:
			out = slices.Insert(out, 0, section)
		case at < 0:
			out = append(out, section)
		default:
			extend(&out[at], &s, entries)
		}
	}
	return out
}

// extend adds a row's entries to its section. A row that shares a data element becomes a labelled line of that element.
func extend(section *cda.Section, s *chart.NoteSection, entries []cda.Entry) {
	at := slices.IndexFunc(section.Entries, func(e cda.Entry) bool { return e.Code == s.Element.Code })
	if at < 0 {
		section.Entries = append(section.Entries, entries...)
		return
	}
	section.Entries[at].Value.Text += "\n" + s.Label + "：" + entries[0].Value.Text
}

// entries are the data elements of one row. The standard adds a flag to allergies and to the diagnosis.
func (w *Words) entries(s *chart.NoteSection, diagnoses []Diagnosis) (out []cda.Entry) {
	text := *s.Text(w.Text())
	said := cda.Entry{Code: s.Element.Code, Name: s.Element.Label, Value: cda.Value{Text: text}}
	switch {
	case s.Name == "allergies":
		status, flag := codeAllergy(text).Status, cda.Value{TruthUnknown: true}
		if allergic := status == AllergyPresent; status != AllergyUnknown {
			flag = cda.Value{Truth: &allergic}
		}
		return []cda.Entry{{Code: "DE02.10.023.00", Name: "过敏史标志", Value: flag, Under: []cda.Entry{said}}}
	case s.Name == "diagnosis":
		visit := cda.Value{Table: cda.FirstVisit, Code: "2", Text: "复诊"}
		if w.First {
			visit = cda.Value{Table: cda.FirstVisit, Code: "1", Text: "初诊"}
		}
		return []cda.Entry{{Code: "DE06.00.196.00", Name: "初诊标志代码", Value: visit}, said}
	case s.Name == "code":
		for _, d := range diagnoses {
			if d.InError {
				out = append(out, cda.Remark(diagnosesInError, cmp.Or(d.Name, d.Code)))
			} else if d.Code != "" {
				said.Value = cda.Value{Table: cda.ICD10, Code: d.Code, Text: d.Name}
				out = append(out, said)
			}
		}
		return out
	case text == "":
		return nil
	}
	return []cda.Entry{said}
}
