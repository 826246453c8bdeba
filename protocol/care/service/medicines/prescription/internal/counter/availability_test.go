package counter_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

// readLog notes the records that are read by name.
type readLog struct {
	protocol.Reader
	read map[protocol.Ref]bool
}

func (l readLog) Get(ref protocol.Ref) (protocol.Record, error) {
	l.read[ref] = true
	return l.Reader.Get(ref)
}

func TestASurveyLoadsOnlyPrescriptionsThatShareAMedicine(t *testing.T) {
	v := Clinic(t)
	v.Stock(v.V01, Doctor, "v01", "A", 400, 50)
	_, other := v.Approved(OralLine("loratadine", "10", "qd", 3))
	_, same := v.Approved(OralLine("metformin", "0.5", "bid", 3))
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: other, Place: "v01"})
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: same, Place: "v01"})
	v.Settle()
	v.County.Look(func(r protocol.Reader) error {
		c, err := rx.Read(r, same)
		if err != nil {
			return err
		}
		c.ID = "next"
		log := readLog{r, map[protocol.Ref]bool{}}
		_, err = SurveySupply(log, &c)
		if log.read[medicationrequest.ReviewKind.Ref(other)] || !log.read[medicationrequest.ReviewKind.Ref(same)] {
			t.Errorf("the survey read %v", log.read)
		}
		return err
	})
}
