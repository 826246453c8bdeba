package medicationlist

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

var retractable = care.Retractable{Kind: chart.KindMedicationStatement, Label: "正在用的药", Cancel: retract}

// retract also ends the entry, which stops its reminders.
func retract(d *care.Deed, w *care.Retracting) error {
	t, _, err := care.Read(d, chart.MedicationStatementKind, w.Record.Ref.ID)
	if err != nil {
		return err
	}
	if t.Statement != "" {
		return protocol.Refuse("decided", "这是调整后的用法，请在“正在用的药”里撤销调整").Offer(personPath(t.Person))
	}
	if t.Because.ID != "" {
		return protocol.Refuse("dispensed", "这是已经发出的药，不能作废。不再用请记停药，发错了请办理退回").
			Offer("/taking/person/" + string(t.Person))
	}
	if t.Ended == "" {
		if err := resumeReplaced(d, &t); err != nil {
			return err
		}
	}
	return chart.StopMedication(d, w.Record.Ref.ID, &t, "录入有误，已作废")
}

// resumeReplaced brings back the course of the same medicine that chart.StartMedication ended for the entry.
func resumeReplaced(d *care.Deed, wrong *chart.MedicationStatement) error {
	found, err := care.All(d, chart.MedicationStatementKind, chart.MedicationStatementsByPerson.For(wrong.Person))
	if err != nil {
		return err
	}
	dayBefore := wrong.At.In(care.Zone).AddDate(0, 0, -1).Format(time.DateOnly)
	var latest *care.Found[chart.MedicationStatement]
	for i := range found {
		t := &found[i].Value
		replaced := t.Medicine == wrong.Medicine && t.Ended == "续开" && t.Until == dayBefore && t.At.Before(wrong.At)
		if replaced && (latest == nil || t.At.After(latest.Value.At)) {
			latest = &found[i]
		}
	}
	if latest == nil {
		return nil
	}
	history, err := d.History(latest.Ref)
	for i := len(history) - 1; i >= 0 && err == nil; i-- {
		var t chart.MedicationStatement
		if err = history[i].Decode(&t); err == nil && t.Ended == "" {
			_, err = care.Write(d, chart.MedicationStatementKind, protocol.Draft{Ref: latest.Ref}, &t)
			break
		}
	}
	return err
}
