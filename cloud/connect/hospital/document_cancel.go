package hospital

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/codec/cda"
	"xiangyi/protocol/codec/hl7"
)

// cancelDocument is MDM^T11 for each copy that the hospital may hold. It gives no reason, which may be specially
// protected.
func (rs Records) cancelDocument(r protocol.Reader, it connect.Item, v *delivery.Comparison) (connect.Letter, error) {
	retraction, err := care.ReadOrNone(r, care.RetractionKind, care.RetractionRef(it.Ref).ID)
	if err != nil {
		return nil, err
	}
	by, at := cmp.Or(retraction.By, care.ID(v.Author.ID)), cmp.Or(retraction.At, v.Written)
	return rs.cancelCopies(r, it, v.Copies, v.Type, by, at)
}

// cancelMisfiled is MDM^T11 for one copy that went out under a wrong ID number.
func (rs Records) cancelMisfiled(r protocol.Reader, it connect.Item, queued *care.Delivery) (connect.Letter, error) {
	sent, err := deliveriesTo(r, care.HospitalRecords, it.Ref)
	if err != nil {
		return nil, err
	}
	sent = slices.DeleteFunc(sent, func(d care.Delivery) bool { return d.Source != queued.Retracts })
	typ := cda.Outpatient
	if it.Ref.Kind == medicationrequest.KindReview {
		typ = cda.Prescription
	}
	return rs.cancelCopies(r, it, sent, typ, application, queued.At)
}

// cancelCopies names the patient under whom the hospital filed each copy.
func (rs Records) cancelCopies(
	r protocol.Reader, it connect.Item, sent []care.Delivery, typ cda.Type, by care.ID, at time.Time,
) (connect.Letter, error) {
	person, err := care.PersonOf(r, it.Subject)
	if err != nil {
		return nil, err
	}
	n := &notification{h: rs.Hospital, cancels: true, digest: care.DigestWithdrawn}
	for _, d := range sent {
		number, err := sentNumber(d)
		if err != nil {
			return nil, err
		}
		former, err := d.SentAs.Mistaken(r, it.Subject)
		if err != nil {
			return nil, err
		}
		patient := pid(it.Subject, cmp.Or(former, &person))
		m := rs.header("MDM", "T11", "MDM_T01", it.Rev)
		m.Add(rs.evn("T11"), patient, hl7.NewSegment("PV1", hl7.Text("1"), hl7.Text("O")), segmentOf("TXA", map[int]hl7.Field{
			1:  hl7.Text("1"),
			2:  hl7.Text(typ.Code),
			8:  hl7.Text(localTime(at)),
			9:  hl7.Text(string(by)),
			12: hl7.Parts(number, authority),
			17: hl7.Text("DO"),
			19: hl7.Text("CA"),
		}))
		n.messages = append(n.messages, m)
	}
	return n, nil
}

// sentNumber is the TXA-12 of a delivery. A receipt without a number is from a release that sent the whole ID.
func sentNumber(d care.Delivery) (string, error) {
	rev, err := protocol.ParseRev(d.Source)
	if acknowledged(d) {
		return cmp.Or(d.Foreign, record.DocumentID(rev)), err
	}
	return shortNumber(record.DocumentID(rev)), err
}
