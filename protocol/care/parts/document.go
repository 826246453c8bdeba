package parts

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/cda"
)

// DocumentClass declares that each record of a kind is a CDA document, which receivers hold as it is now. Package
// delivery compares it with what each of them acknowledged.
type DocumentClass struct {
	Name string        // as in a platform's setting "send"
	Kind protocol.Kind // that receipts name; it has the indexes "all" and "person"
	Stop protocol.Kind // if set, a record of this kind and the same ID can withdraw the document, and has its own receipt

	// Current renders a record from the present state of all that it depends on. Its Set is the record's ID.
	Current func(r protocol.Reader, id, hospital care.ID) (CurrentDocument, error)
	// Affected names the record whose document a write of another kind can change, if any. With others, the write can
	// change every such document of its subject.
	Affected func(w *protocol.Write) (id care.ID, others bool)
}

func (DocumentClass) IsContribution() {}

// Names reports whether receipts about a kind belong to this class.
func (c *DocumentClass) Names(kind protocol.Kind) bool { return kind == c.Kind || kind == c.Stop }

// Withholding is why receivers must not hold a document.
type Withholding string

// The reasons.
const (
	WithheldProtected  Withholding = "protected"
	WithheldCancelled  Withholding = "cancelled"
	WithheldUnreviewed Withholding = "unreviewed"
)

// CurrentDocument is what a receiver should hold of a record.
type CurrentDocument struct {
	cda.Document
	Head     *protocol.Head // the record's newest revision
	Withheld Withholding    // if set, the Document is a notice of withdrawal
	Restated bool           // a delivery without a digest stated other facts for this revision
}

// NotShared is the notice for a record that is entered in error or protected. One wording for both reveals neither.
const NotShared = "录入有误或停止共享"

// Withhold replaces the content by a notice.
func (d *CurrentDocument) Withhold(why Withholding, notice string) {
	d.Withheld = why
	d.Withdraw(notice)
}
