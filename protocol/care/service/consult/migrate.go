package consult

import "xiangyi/protocol"

// migrated limits the times of a document that release 0.6 stored as the hospital sent them. Its revision tells when
// it arrived.
func (d HospitalDocument) migrated(stored *protocol.Record) *HospitalDocument {
	if d.Received.IsZero() {
		d.limitTimes(stored.Head().HLC.Time())
	}
	return &d
}
