package visit_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestAWaitingPrescriptionIsCheckedAgainstALinkedRecord(t *testing.T) {
	c := heartClinic(t)
	c.station.Register("p4", care.Person{Name: "王样例", Sex: "2", Birth: "1955-03-07"}, care.ConsentBasic, care.ConsentHealth)
	c.note("person=p4&diagnosis=血管性水肿")
	waiting := c.reviewed(line(1, enalapril, 10, 7))
	shows(t, c.visitText(waiting), "!喉头水肿")
	c.station.Do(doctor, "identity.same", values{"person": "p1", "other": "p4"})
	c.Settle()
	_, err := c.submit("prescription.checkout", "paid=cash&note="+string(waiting))
	shows(t, fmt.Sprint(err), "alert-new")
}

func TestADepartureHandsOnAnUnsignedNoteOfLastMonth(t *testing.T) {
	c := newClinic(t)
	colleague := care.StaffMember{Name: "吴医生", Organisation: "v01", Roles: care.Roles(care.Doctor)}
	c.County().Seed(care.StaffKind.Ref("vd09"), "", &colleague)
	c.note("complaint=膝痛")
	c.Advance(40 * day)
	c.Settle()
	c.County().Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{
		Name: "石医生", Organisation: "v01", Roles: care.Roles(care.Cashier),
	})
	c.Settle()
	c.County().Look(func(r protocol.Reader) error {
		tasks, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, "v01"))
		var words string
		for _, task := range tasks {
			words += task.Value.Words
		}
		shows(t, words, "未签名的病历")
		return err
	})
}
