package wst846

import (
	"cmp"
	"slices"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/platform"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/referral"
)

// Connectors returns the hospital's two connectors, on WS/T 846 if c sends and otherwise on MLLP.
func Connectors(c *Config, h hospital.Config, recordsAddr string) (bookings, documents connect.Connector) {
	if !c.Sends() {
		bookings = hospital.New(h)
		h.Addr = cmp.Or(recordsAddr, h.Addr)
		return bookings, hospital.NewRecords(h)
	}
	h.Transport = newTransport(c, h)
	return withoutReferrals{hospital.New(h)}, platform.New(platform.Config{
		URL: c.URL, Sender: c.Sender, Receiver: c.Receiver, Road: httpTransport(h.TLS), Timeout: h.Timeout,
		Now: h.Now, Organisation: h.Organisation, As: care.HospitalRecords,
		Mapping: &platform.Mapping{
			Standard: platform.WST846, Send: []string{"note", "prescription", "referral"},
			SOAP: c.SOAP, NoRepeat: true, NoLineage: c.NoLineage,
		},
	})
}

// withoutReferrals leaves those to the document connector.
type withoutReferrals struct{ *hospital.Hospital }

func (h withoutReferrals) Wants(c *protocol.Change) []int {
	return slices.DeleteFunc(h.Hospital.Wants(c), func(n int) bool { return c.Writes[n].Ref.Kind == referral.KindProgress })
}
