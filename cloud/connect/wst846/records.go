package wst846

import (
	"cmp"
	"slices"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/platform"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/prescription"
	"xiangyi/protocol/care/record"
	"xiangyi/protocol/care/referral"
)

// Connectors returns the hospital's two connectors, on WS/T 846 if c sends and otherwise on MLLP.
func Connectors(c *Config, h hospital.Config, recordsAddr string) (bookings, documents connect.Connector) {
	second := h
	second.Addr = cmp.Or(recordsAddr, h.Addr)
	if !c.Sends() {
		return hospital.New(h), hospital.NewRecords(second)
	}
	h.Transport, second.Transport = newTransport(c, h), newTransport(c, second)
	return hospital.New(h), records{hospital.NewRecords(second), platform.New(platform.Config{
		URL: c.URL, Sender: c.Sender, Receiver: c.Receiver, Road: httpTransport(h.TLS), Timeout: h.Timeout,
		Now: h.Now, Organisation: h.Organisation, As: care.HospitalRecords,
		Mapping: &platform.Mapping{Standard: platform.WST846, SOAP: c.SOAP, NoRepeat: true, NoLineage: c.NoLineage},
	})}
}

// records registers documents as with a platform, and leaves the rest of the feed to the HL7 v2 connector.
type records struct {
	connect.Connector
	registry *platform.Platform
}

var documentKinds = []protocol.Kind{record.Kind, prescription.KindReview, prescription.KindStop, referral.KindProgress}

func (r records) Wants(c *protocol.Change) []int {
	isDocument := func(n int) bool { return slices.Contains(documentKinds, c.Writes[n].Ref.Kind) }
	documents := slices.DeleteFunc(r.registry.Wants(c), func(n int) bool { return !isDocument(n) })
	return append(documents, slices.DeleteFunc(r.Connector.Wants(c), isDocument)...)
}

func (r records) Letter(rd protocol.Reader, it connect.Item) (connect.Letter, error) {
	if slices.Contains(documentKinds, it.Ref.Kind) {
		return r.registry.Letter(rd, it)
	}
	return r.Connector.Letter(rd, it)
}

func (r records) Close() {
	r.registry.Close()
	r.Connector.Close()
}
