package medicationlist

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestMissedDosesAndRecallsListEachPatientOnce(t *testing.T) {
	w, v01 := village(t)
	other := v01.Register("p2", care.Person{Name: "张样例", Home: "v01"}, care.ConsentHealth).ID
	for _, person := range []care.ID{granny, other} {
		v01.Do(doctor, "taking.note", Noted{Person: person, Name: "缬沙坦", Dose: "80", Often: "qd"})
		for ago := range 2 {
			date := w.Now().In(care.Zone).AddDate(0, 0, -ago).Format(time.DateOnly)
			v01.Seed(dayRef(person, date), person, &Day{Person: person, Day: date, Missed: true})
		}
	}
	if rows := caretest.Show[LatePage](v01, doctor, "taking.late", nil).Table.Rows; len(rows) != 2 {
		t.Errorf("missed doses: %+v", rows)
	}
	if rows := caretest.Show[RecallPage](v01, doctor, "taking.recalled", medicineInput{Medicine: "valsartan"}).Table.Rows; len(rows) != 2 {
		t.Errorf("users of the medicine: %+v", rows)
	}
}
