package consult

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"unicode"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/seal"
)

// ReceiveDocument is the action that files one.
const ReceiveDocument protocol.ActionName = "consult.receive-document"

// The documents that can prove a first visit.
const (
	OutpatientRecord     = "outpatient"
	InpatientRecord      = "inpatient"
	DischargeSummary     = "discharge"
	DiagnosisCertificate = "certificate"
)

var documentTypes = []care.Coded{
	{Code: OutpatientRecord, Label: "门诊病历"}, {Code: InpatientRecord, Label: "住院病历"},
	{Code: DischargeSummary, Label: "出院小结"}, {Code: DiagnosisCertificate, Label: "诊断证明"},
}

// documentTitle is empty for an unknown type.
func documentTitle(code string) string { return care.CodedLabel(documentTypes, code) }

const maxDocumentLength = 12000 // characters

// IncomingDocument is the input of ReceiveDocument. Content.Person, IDNumber or both name the patient.
type IncomingDocument struct {
	Source   string                             `json:"source"`
	Number   string                             `json:"number"`
	Replaces string                             `json:"replaces,omitempty"`
	IDNumber string                             `json:"idNumber,omitempty"`
	Name     string                             `json:"name"`
	Content  documentreference.HospitalDocument `json:"content"`

	Further []NumberedDocument `json:"further,omitempty"` // the message's other notices
}

// NumberedDocument is a document with the hospital's number.
type NumberedDocument struct {
	Number  string                             `json:"number"`
	Content documentreference.HospitalDocument `json:"content"`
}

// CodePatientUnknown refuses a document whose identifiers name no one resident.
const CodePatientUnknown protocol.Code = "patient-unknown"

// Check implements care.Checked.
func (in IncomingDocument) Check() error {
	switch c := &in.Content; {
	case in.Number == "", !c.Withdrawn && (documentTitle(c.Type) == "" || c.At.IsZero() || normal.Blank(c.Text+c.Diagnosis)):
		return protocol.Refuse("document-incomplete", "病历要有编号、类型、日期，以及诊断或文字内容")
	case len([]rune(c.Text+c.Diagnosis+c.Code)) > maxDocumentLength:
		return protocol.Refuse("document-long", "一份病历最多 12000 字，请分成几份")
	}
	return nil
}

// patient requires every identifier to name the same registered resident. The name may still differ.
func (in *IncomingDocument) patient(d *care.Deed) (id care.ID, sameName bool, _ error) {
	id = in.Content.Person
	if in.IDNumber != "" {
		holder, err := care.HolderOf(d, care.Document{Number: in.IDNumber})
		if err != nil {
			return "", false, err
		}
		if same, err := care.SamePerson(d, id, holder); err != nil {
			return "", false, err
		} else if !same {
			id = holder
		}
	}
	p, err := care.ReadOrNone(d, care.ResidentKind, id)
	if err != nil {
		return "", false, err
	}
	if p.Name == "" || cmp.Or(in.Content.Person, id) != id {
		return "", false, protocol.Refuse(CodePatientUnknown, "县里没有登记这位居民，或病人编号与证件号不符")
	}
	letters := func(name string) string {
		return strings.Join(strings.FieldsFunc(normal.Text(name), func(r rune) bool { return !unicode.IsLetter(r) }), "")
	}
	return id, strings.EqualFold(letters(p.Name), letters(in.Name)), nil
}

// hospitalMessage is the documents of one message, with their facts read.
type hospitalMessage struct {
	Source    string             `json:"source"`
	Replaces  string             `json:"replaces,omitempty"`
	Documents []NumberedDocument `json:"documents"`
}

func receiveDocumentAction() care.Action {
	return care.Do(careAction(ReceiveDocument, "接收医院病历", care.InCounty, system), func(d *care.Deed, in IncomingDocument) error {
		person, sameName, err := in.patient(d)
		if err != nil {
			return err
		}
		m := hospitalMessage{in.Source, in.Replaces, append([]NumberedDocument{{in.Number, in.Content}}, in.Further...)}
		for i := range m.Documents {
			doc := &m.Documents[i].Content
			doc.Person = person
			doc.LimitTimes(d.Now())
			if err := readFacts(d, doc); err != nil {
				return err
			}
		}
		if sameName {
			return m.file(d, person)
		}
		return m.hold(d, person, &in)
	})
}

// number is the one under which a document is filed for a person.
func (n *NumberedDocument) number(r protocol.Reader, person care.ID) string {
	if n.Content.Type == HospitalNotice {
		return noticeNumber(r, person, n.Number)
	}
	return n.Number
}

func (m *hospitalMessage) file(d *care.Deed, person care.ID) error {
	for _, n := range m.Documents {
		file := fileDocument
		if n.Content.Allergy != nil {
			file = fileAllergyRecord
		}
		n.Content.Person = person
		if err := file(d, m.Source, n.number(d, person), n.Content); err != nil {
			return err
		}
	}
	if m.Replaces == "" || m.Replaces == m.Documents[0].Number {
		return nil
	}
	return fileDocument(d, m.Source, m.Replaces, documentreference.HospitalDocument{Person: person, Withdrawn: true})
}

func documentRef(source, number string) protocol.Ref {
	return documentreference.HospitalDocumentKind.Ref(care.ID(seal.Sum([]byte(source + "\x00" + number)).String()[:24]))
}

// readDocument gives an empty document if there is none.
func readDocument(r protocol.Reader, ref protocol.Ref) (documentreference.HospitalDocument, error) {
	doc, stored, err := care.Read(r, documentreference.HospitalDocumentKind, ref.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return documentreference.HospitalDocument{}, nil
	}
	if err != nil {
		return doc, err
	}
	return *doc.Migrated(&stored), nil
}

// fileDocument keeps the newest version. A withdrawal counts even if it overtakes its document.
func fileDocument(d *care.Deed, source, number string, doc documentreference.HospitalDocument) error {
	ref := documentRef(source, number)
	old, err := readDocument(d, ref)
	switch {
	case err != nil:
		return err
	case old.Person != "" && old.Person != doc.Person:
		return protocol.Refuse("other-patient", "这个病历编号属于另一位居民，请先作废，再用新编号发送")
	case isCancellation(&old), !isCancellation(&doc) && doc.Changed.Before(old.Changed):
		return nil
	case isCancellation(&doc) && old.Person != "":
		doc = old
		doc.Withdrawn = true
	}
	if doc.Received = d.Now(); slices.Equal(doc.Facts, old.Facts) && old.Person != "" {
		doc.Received = old.Received
	}
	if err := care.Put(d, documentreference.HospitalDocumentKind, ref.ID, &doc); err != nil {
		return err
	}
	if isCancellation(&doc) {
		return flagCitingCases(d, doc.Person, ref)
	}
	return tellStationOfDocument(d, &doc, ref, &old)
}
