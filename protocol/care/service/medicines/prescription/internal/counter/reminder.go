package counter

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// KindReminder is a resident's request to be reminded of a prescription's doses. Reminders begin with the hand-out,
// since nobody should be told to take what they do not have. ID: the prescription's.
const KindReminder protocol.Kind = "drug-reminder"

// Reminder is a resident's wish to be reminded of a prescription's medicines once they are handed out.
type Reminder struct {
	Person care.ID       `json:"person"`
	Rest   protocol.Rest `json:",unknown"`
}

var ReminderKind = care.Declare[Reminder](KindReminder, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Subject: "person", Decider: care.Doctor})

// remind is the action that records that wish.
func remind() care.Action {
	a := forms.ClinicalAction("prescription.remind", "添加用药提醒", care.Resident)
	a.Errand, a.Lane = care.ErrandResults, protocol.Administrative
	return care.Do(a, func(d *care.Deed, in forms.PrescriptionInput) error {
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		if err := d.Own(c.Person); err != nil {
			return err
		}
		if err := rx.NeedCollectable(&c); err != nil {
			return err
		}
		return care.Put(d, ReminderKind, c.ID, &Reminder{Person: c.Person})
	})
}

// addReminders gives a new entry of the medication list its usual times, if the resident has asked for them.
func addReminders(r protocol.Reader, t *chart.MedicationStatement) error {
	wanted, err := care.Exists(r, ReminderKind.Ref(t.Because.ID))
	if wanted {
		t.Times = t.DoseTimes(0)
	}
	return err
}
