package hospital

import "time"

// Document is one that the county sent for the hospital's records.
type Document struct {
	Number    string            `json:"number"`
	Replaces  string            `json:"replaces,omitempty"`
	Replaced  bool              `json:"replaced,omitzero"`
	Cancelled bool              `json:"cancelled,omitzero"`
	Type      string            `json:"type"`
	Person    string            `json:"person"` // PID-3 as it came
	Author    string            `json:"author"`
	Says      map[string]string `json:"says"`            // by data element
	Whole     string            `json:"whole,omitempty"` // the shared document, base64
	At        time.Time         `json:"at"`
}

var errNoDocument = &refusal{204, "TXA^1^13", "the hospital has no such document"}

// Documents gives the hospital's records in the order in which they came.
func (h *Hospital) Documents() []Document {
	h.mu.Lock()
	defer h.mu.Unlock()
	out := make([]Document, 0, len(h.agenda.Documents))
	for _, d := range h.agenda.Documents {
		out = append(out, *d)
	}
	return out
}

// LoseNextDocumentAck makes the hospital file the next document and say nothing.
func (h *Hospital) LoseNextDocumentAck() {
	h.mu.Lock()
	h.loseFiled = true
	h.mu.Unlock()
}

// RefuseNextDocument makes the hospital refuse the next document with these words.
func (h *Hospital) RefuseNextDocument(why string) {
	h.mu.Lock()
	h.refuse = why
	h.mu.Unlock()
}

// TakeDocuments says whether the hospital knows messages about documents; it does until it is told otherwise.
func (h *Hospital) TakeDocuments(yes bool) {
	h.mu.Lock()
	h.undocumented = !yes
	h.mu.Unlock()
}

func (a *agenda) document(number string) *Document {
	for _, d := range a.Documents {
		if d.Number == number {
			return d
		}
	}
	return nil
}

// heardDocument files a document, once.
func (h *Hospital) heardDocument(m *message) ([]segment, error) {
	txa, pid := m.find("TXA"), m.find("PID")
	d := Document{Number: txa.get(12, 1), Replaces: txa.get(13, 1), Type: txa.get(2, 1), Person: pid.get(3, 1), Author: txa.get(9, 1), Says: map[string]string{}, At: h.o.Now()}
	why := h.refuse
	h.refuse = ""
	switch {
	case why != "":
		return nil, &refusal{207, "", why}
	case d.Number == "":
		return nil, missing("TXA^1^12")
	case d.Person == "":
		return nil, missing("PID^1^3")
	case d.Replaces == "" && m.find("MSH").get(9, 2) == "T10":
		return nil, missing("TXA^1^13")
	case h.agenda.document(d.Number) != nil:
		return nil, nil
	}
	if d.Replaces != "" {
		before := h.agenda.document(d.Replaces)
		if before == nil {
			return nil, errNoDocument
		}
		before.Replaced = true
	}
	for _, s := range m.segments {
		switch {
		case s[0] != "OBX":
		case s.get(2, 1) == "ED":
			d.Whole = s.get(5, 5)
		default:
			d.Says[s.get(3, 1)] = s.get(5, 1)
		}
	}
	h.agenda.Documents = append(h.agenda.Documents, &d)
	return nil, nil
}

func (h *Hospital) heardDocumentCancel(m *message) ([]segment, error) {
	d := h.agenda.document(m.find("TXA").get(12, 1))
	if d == nil {
		return nil, &refusal{204, "TXA^1^12", "the hospital has no such document"}
	}
	d.Cancelled = true
	return nil, nil
}

func (h *Hospital) heardDocumentQuery(m *message) ([]segment, error) {
	qrd := m.find("QRD")
	query, number := qrd.get(4, 1), qrd.get(10, 1)
	switch {
	case query == "":
		return nil, missing("QRD^1^4")
	case number == "":
		return nil, missing("QRD^1^10")
	}
	d := h.agenda.document(number)
	if d == nil {
		return []segment{{"QAK", escape(query), "NF"}}, nil
	}
	return []segment{{"QAK", escape(query), "OK"}, fields("TXA", map[int]string{1: "1", 2: escape(d.Type), 12: escape(d.Number)})}, nil
}
