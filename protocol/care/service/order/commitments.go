package order

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// commitments leaves an order that is sampled or cancelling to its timers, which open tasks for the hospital's doctors.
var commitments = care.Commitments{
	Kind: KindRequest, Also: []protocol.Kind{KindApplication}, Label: "检查申请", Roles: countyDoctor,
	OfPatient: care.Indexed(KindRequest, "person"), OfStaff: care.Indexed(KindRequest, "doctor", "true"),
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		s, err := care.ReadOrNone[ServiceRequest](r, Ref(id))
		if !s.cancellable() && !s.Unsigned || err != nil {
			return nil, err
		}
		return &care.Commitment{Person: s.Person, Staff: s.Doctor, Path: s.path(), Settle: s.settlement}, nil
	},
}

func (s *ServiceRequest) settlement(e care.Ending) (out care.Settlement) {
	switch {
	case e.OfPatient() && s.cancellable():
		out.Cancel = func(d *care.Deed) error {
			return s.update(d, func() error { return s.cancel(d, causeEnded) })
		}
	case !e.OfPatient() && s.Unsigned:
		out.To, out.Path, out.Words = care.CountyDoctor, s.path(), "检查申请的责任医师已离岗，请本院其他医生审签"
	}
	return out
}
