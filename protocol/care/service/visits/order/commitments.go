package order

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
)

// commitments leaves an order that is sampled or cancelling to its timers, which open tasks for the hospital's doctors.
var commitments = care.Commitments{
	Kind: servicerequest.KindRequest, Also: []protocol.Kind{KindApplication}, Label: "检查申请", Roles: countyDoctor,
	OfPatient: care.Indexed(servicerequest.RequestsByPerson), OfStaff: care.Indexed(servicerequest.RequestsByDoctor, "true"),
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		s, err := care.ReadOrNone(r, servicerequest.RequestKind, id)
		if !s.Cancellable() && !s.Unsigned || err != nil {
			return nil, err
		}
		settle := func(e care.Ending) care.Settlement { return settlementOf(&s, e) }
		return &care.Commitment{Person: s.Person, Staff: s.Doctor, Path: requestPath(&s), Settle: settle}, nil
	},
}

func settlementOf(s *servicerequest.ServiceRequest, e care.Ending) (out care.Settlement) {
	switch {
	case e.OfPatient() && s.Cancellable():
		out.Cancel = func(d *care.Deed) error {
			return updateRequest(d, s, func() error { return cancelRequest(d, s, causeEnded) })
		}
	case !e.OfPatient() && s.Unsigned:
		out.To, out.Path, out.Words = care.CountyDoctor, requestPath(s), "检查申请的责任医师已离岗，请本院其他医生审签"
	}
	return out
}
