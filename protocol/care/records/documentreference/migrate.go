package documentreference

import "xiangyi/protocol"

// Migrated limits the times of a document that release 0.6 stored as the hospital sent them. Its revision tells when
// it arrived.
func (d HospitalDocument) Migrated(stored *protocol.Record) *HospitalDocument {
	if d.Received.IsZero() {
		d.LimitTimes(stored.Head().HLC.Time())
	}
	return &d
}
