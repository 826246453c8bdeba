package hospital

import (
	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/record"
)

// Records is the connector of what doctors write: notes of visits go into the hospital's own records. It has a loop and a
// line of its own, so that a hospital that takes no documents yet, or files them slowly, holds up no booking.
type Records struct{ *Hospital }

// NewRecords makes the connector. It connects when there is something to say.
func NewRecords(c Config) Records { return Records{New(c)} }

// Name implements connect.Connector.
func (Records) Name() string { return string(care.HospitalRecords) }

// Documents implements connect.DocumentSender.
func (Records) Documents() []parts.DocumentClass {
	return []parts.DocumentClass{record.Documents, prescription.Documents}
}

// BatchSize implements connect.Batching. The hospital is asked for a document by its number.
func (Records) BatchSize(connect.Item) int { return 16 }

// Wants implements connect.Connector.
func (rs Records) Wants(c *protocol.Change) (out []int) {
	for n := range c.Writes {
		if connect.ClassOf(rs, c.Writes[n].Ref.Kind) != nil {
			out = append(out, n)
		}
	}
	return out
}

// Letter implements connect.Connector: the document as it is now, if the hospital holds something else.
func (rs Records) Letter(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	queued, err := care.ReadOrNone(r, care.DeliveryKind, care.DeliveryRef(rs.Name(), it.Rev).ID)
	if err != nil {
		return nil, err
	}
	if queued.Retracts != "" {
		return rs.cancelMisfiled(r, it, &queued)
	}
	v, err := connect.DueVersion(r, rs.Name(), connect.ClassOf(rs, it.Ref.Kind), it, rs.Organisation, record.DocumentID)
	if err != nil || v == nil {
		return nil, err
	}
	if v.Withdrawn {
		return rs.cancelDocument(r, it, v)
	}
	d := &document{h: rs.Hospital, item: it, said: v.Document, digest: v.Digest}
	if last := v.Last(); last == nil || last.Digest == care.DigestWithdrawn { // a cancellation is no document
		d.said.Replaces = ""
	} else if d.parent, err = sentNumber(*last); err != nil {
		return nil, err
	}
	return d, d.readPatient(r)
}
