package consult

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/documentreference"
)

// firstVisit is visitDocument without the diagnoses that a doctor has marked as entered in error.
func firstVisit(r protocol.Reader, ref protocol.Ref) (*documentreference.HospitalDocument, error) {
	doc, err := visitDocument(r, ref)
	if err != nil {
		return nil, err
	}
	if doc == nil {
		return nil, nil
	}
	conditions, err := chart.SummaryOf(r, doc.Person, summary.Condition)
	if err != nil {
		return nil, err
	}
	return doc.Standing(&conditions, ref), nil
}

// visitDocument reads a hospital document, or a visit note in the same shape. It is nil unless the record can prove
// a first visit, which a withdrawn document and the note of an online case cannot.
func visitDocument(r protocol.Reader, ref protocol.Ref) (*documentreference.HospitalDocument, error) {
	if ref.Kind == documentreference.KindHospitalDocument {
		doc, err := care.ReadOrNone(r, documentreference.HospitalDocumentKind, ref.ID)
		if err != nil || doc.Person == "" || doc.Withdrawn {
			return nil, err
		}
		return &doc, nil
	}
	if online, err := care.Exists(r, consultation.CaseKind.Ref(ref.ID)); online || err != nil || ref.Kind != chart.KindVisitNote {
		return nil, err
	}
	n, err := care.ReadOrNone(r, chart.VisitNoteKind, ref.ID)
	if err != nil || n.Diagnosis == "" {
		return nil, err
	}
	parts := slices.DeleteFunc([]string{n.Complaint, n.Illness, n.Findings, n.Results, n.Plan}, func(s string) bool { return s == "" })
	doc := &documentreference.HospitalDocument{
		Person: n.Person, Type: OutpatientRecord, At: n.At, Diagnosis: n.Diagnosis, Code: n.Code, Text: strings.Join(parts, "\n"),
	}
	doc.Issuer, err = staffName(r, n.By)
	return doc, err
}

// Evidence is the part of a form that supplies first-visit documents.
type Evidence struct {
	Documents []string  `json:"documents,omitempty"` // on file, each "KIND/ID"
	Photo     care.Blob `json:"photo,omitzero"`
	PhotoType string    `json:"photoType,omitempty"`
	Voice     care.Blob `json:"voice,omitzero"`
}

// entries requires at least one document, and gives the timeline entries of those on file.
func (in Evidence) entries(r protocol.Reader, person care.ID) (out []Entry, err error) {
	names, err := care.Names(r, person)
	switch {
	case err != nil:
		return nil, err
	case len(in.Documents) == 0 && in.Photo.Ref == "":
		return nil, protocol.Refuse("no-document", "请选一份以前的病历，或拍一张写着诊断的病历").OnField("documents")
	case len(in.Documents) > maxAttached:
		return nil, protocol.Refuse("too-many-attached", "一次最多选 10 项").OnField("documents")
	case in.Photo.Ref != "" && !strings.HasPrefix(in.Photo.Type, "image/"):
		return nil, protocol.Refuse("not-photo", "病历请拍成照片").OnField("documents")
	}
	for _, name := range slices.Compact(sorting.Sorted(slices.Values(in.Documents))) {
		kind, id, _ := strings.Cut(name, "/")
		ref := protocol.Ref{Kind: protocol.Kind(kind), ID: care.ID(id)}
		var doc *documentreference.HospitalDocument
		if ref.ID.Valid() {
			if doc, err = firstVisit(r, ref); err != nil {
				return nil, err
			}
		}
		if doc == nil || !slices.Contains(names, doc.Person) {
			return nil, protocol.Refuse("not-attachable", "有一项已作废或正在更正，请重新选择").OnField("documents")
		}
		out = append(out, Entry{Label: documentTitle(doc.Type), About: ref, Text: doc.At.In(care.Zone).Format(time.DateOnly), Past: true})
	}
	return out, nil
}

func (in Evidence) postFiles(d *care.Deed, chart Chart, c *consultation.Case) error {
	if err := postFile(d, c, chart, Entry{Label: documentTitle(in.PhotoType)}, in.Photo); err != nil {
		return err
	}
	return postFile(d, c, chart, Entry{}, in.Voice)
}

type addEvidenceInput struct {
	Case care.ID `json:"case"`
	Text string  `json:"text,omitempty"`
	Evidence
}

// Check implements care.Checked.
func (in addEvidenceInput) Check() error { return limitText("text", in.Text) }

func addEvidenceAction(chart Chart) care.Action {
	a := careAction("consult.add-evidence", "补充首诊资料", care.Everywhere, participants)
	a.Asks, a.Triaged = care.AsksHealth, true
	return care.Do(a, func(d *care.Deed, in addEvidenceInput) error {
		c, err := joinCase(d, in.Case)
		if err != nil {
			return err
		}
		u, err := assessUrgency(d, c, Entry{Text: in.Text})
		if err != nil {
			return err
		}
		if u.Flag != "" {
			if err := postEntry(d, c, Entry{Text: in.Text}); err != nil {
				return err
			}
			if err := in.postFiles(d, chart, c); err != nil {
				return err
			}
			return stopForEmergency(d, c, u.Flag, in.Text)
		}
		entries, err := in.entries(d, c.Person)
		entries = append(entries, Entry{Text: in.Text})
		err = cmp.Or(c.NeedType(consultation.Renewal), maySend(d, c), err)
		for i := 0; i < len(entries) && err == nil; i++ {
			err = postEntry(d, c, entries[i])
		}
		if err != nil {
			return err
		}
		if err := in.postFiles(d, chart, c); err != nil {
			return err
		}
		return u.store(d, c)
	})
}

// Exhibit is a first-visit document of a case.
type Exhibit struct {
	Entry    care.ID
	Number   int
	Title    string
	About    protocol.Ref
	Document *documentreference.HospitalDocument // nil for a photo
	Absent   string                              // why it cannot be read
	Unlock   string                              // where a protected one is opened
}

// exhibitsOf lists the attached documents, and every photo: patients send further pages as messages.
func exhibitsOf(r protocol.Reader, c *consultation.Case, who care.Actor, records Chart) (out []Exhibit, err error) {
	entries, err := entriesOf(r, c)
	for i := 0; i < len(entries) && err == nil; i++ {
		e := &entries[i].Value
		x := Exhibit{Entry: entries[i].Ref.ID, Number: len(out) + 1, Title: cmp.Or(e.Label, "照片"), About: e.About}
		switch {
		case e.Media != "" && !e.Voice:
			var held bool
			if _, held, err = fileOf(r, c, who, records, e); !held && r.Site() == protocol.County {
				x.Absent = "照片或录音还在从卫生站上传"
			}
		case !e.Event && (e.About.Kind == documentreference.KindHospitalDocument || e.About.Kind == chart.KindVisitNote):
			own := false
			if x.Document, err = firstVisit(r, e.About); x.Document != nil && err == nil {
				own, err = c.Concerns(r, x.Document.Person)
			}
			if !own {
				x.Document, x.Absent = nil, withdrawnRecord
			}
		default:
			continue
		}
		if refusal, ok := protocol.AsRefusal(err); ok {
			x.Absent, x.Unlock, err = refusal.Words, refusal.Next, nil
		}
		out = append(out, x)
	}
	return out, err
}
