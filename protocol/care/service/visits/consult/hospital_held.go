package consult

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/discharge"
	"xiangyi/protocol/care/internal/helddoc"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/seal"
)

// hold leaves a message with a resident's number and another name to a doctor, unless it only repeats their chart.
func (m *hospitalMessage) hold(d *care.Deed, person care.ID, in *IncomingDocument) error {
	repeat, err := m.alreadyFiled(d, person)
	if err != nil {
		return err
	}
	if repeat {
		return m.file(d, person)
	}
	holders := care.Contributions[helddoc.Holder](d.Roster())
	if len(holders) == 0 {
		return errors.New("no service holds hospital documents")
	}
	first := &m.Documents[0].Content
	q := helddoc.Request{
		Person:   person,
		Name:     in.Name,
		IDNumber: in.IDNumber,
		Title:    cmp.Or(documentTitle(first.Type), "医院的过敏或诊断记录"),
		Issuer:   first.Issuer,
		At:       first.At,
	}
	said := fmt.Appendf(nil, "%q", []string{string(person), in.Name, m.Source, m.Replaces})
	for i := range m.Documents {
		doc := &m.Documents[i].Content
		doc.Received = d.Now()
		v, err := protocol.Encode(doc)
		if err != nil {
			return err
		}
		q.Document.Protected = q.Document.Protected || care.Special(documentreference.KindHospitalDocument, v)
		q.Dangers = append(q.Dangers, dangersOf(doc)...)
		said = fmt.Appendf(said, "%q %v %q %t", m.Documents[i].Number, doc.Facts, doc.Text, doc.Withdrawn)
	}
	content, err := protocol.Encode(m)
	if err != nil {
		return err
	}
	q.Document.Content, q.Document.Digest = string(content), string(d.PersonID("held", seal.Sum(said).String()))
	return holders[0](d, q)
}

func (m *hospitalMessage) alreadyFiled(r protocol.Reader, person care.ID) (bool, error) {
	for _, n := range m.Documents {
		old, err := readDocument(r, documentRef(m.Source, n.number(r, person)))
		if err != nil {
			return false, err
		}
		sameContent := old.Text == n.Content.Text && slices.Equal(old.Facts, n.Content.Facts)
		if old.Person != person || old.Withdrawn != n.Content.Withdrawn || !sameContent {
			return false, nil
		}
	}
	return m.Replaces == "", nil
}

// dangersOf lists the severe allergies, high-alert medicines and critical values.
func dangersOf(d *documentreference.HospitalDocument) (out []string) {
	if isCancellation(d) {
		return nil
	}
	severe := func(s summary.Statement) bool { return s.Severe }
	for _, f := range d.Facts {
		severeAllergy := f.Fact == summary.Allergy && slices.ContainsFunc(prose.StatedAllergies(f.Name), severe)
		if severeAllergy || f.Fact == summary.Medicine && discharge.HighAlert(f.Name) {
			out = append(out, f.Name)
		}
	}
	for _, s := range prose.Results(d.Text, d.At) {
		if s.Reporter = summary.ByHospital; s.Holds() && s.Assessment().IsCritical() {
			out = append(out, s.Passage)
		}
	}
	return out
}

func decodeMessage(content string) (m hospitalMessage, _ error) {
	if err := protocol.Decode(protocol.Value(content), &m); err != nil {
		return m, fmt.Errorf("read a held document: %w", err)
	}
	return m, nil
}

var heldFiler = helddoc.Filer{
	Lines: heldLines,
	File: func(d *care.Deed, content string, person care.ID) error {
		m, err := decodeMessage(content)
		if err != nil {
			return err
		}
		return m.file(d, person)
	},
}

var factHeadings = map[summary.Fact]string{summary.Allergy: "过敏：", summary.Condition: "诊断：", summary.Medicine: "用药："}

func heldLines(content string) (out []helddoc.Line, _ error) {
	m, err := decodeMessage(content)
	for _, n := range m.Documents {
		if doc := &n.Content; isCancellation(doc) || doc.Type == HospitalNotice && len(doc.Facts) == 0 {
			out = append(out, helddoc.Line{Label: "医院撤回了以前发来的记录"})
			continue
		}
		for _, f := range n.Content.Facts {
			heading := factHeadings[f.Fact]
			if f.Stop {
				heading = "停药："
			}
			out = append(out, helddoc.Line{Label: heading, Words: strings.TrimSpace(f.Name + " " + f.Detail)})
		}
		for line := range strings.Lines(n.Content.Text) {
			out = append(out, helddoc.Line{Words: line})
		}
	}
	return out, err
}

var heldAdapter = care.StatementAdapter{
	Facts: hospitalAdapter.Facts,
	Kinds: []protocol.Kind{diagnosticreport.KindHeld},
	Read:  heldStatements,
	Held:  summary.ByHospital,
}

func heldStatements(r protocol.Reader, person care.ID, wanted []summary.Fact) (out []summary.Statement, _ error) {
	found, err := care.RecordsOf(r, diagnosticreport.HeldKind, person)
	if err != nil {
		return nil, err
	}
	for i := range found {
		entry := &found[i].Value
		if entry.State != diagnosticreport.Waiting || entry.Document == nil {
			continue
		}
		m, err := decodeMessage(entry.Document.Content)
		if err != nil {
			return nil, err
		}
		for _, n := range m.Documents {
			if out, err = appendStatements(&n.Content, out, r, found[i].Ref, entry.Document.Protected, wanted); err != nil {
				return nil, err
			}
		}
	}
	for i := range out {
		out[i].HeldPath = helddoc.Path(out[i].Source.ID)
	}
	return out, nil
}
