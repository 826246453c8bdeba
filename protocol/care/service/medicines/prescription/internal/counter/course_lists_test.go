package counter_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

// collectedCourse is two days of two infusions, of which the first day is paid for and collected.
func collectedCourse(t *testing.T) (v *Village, id, note, sale care.ID) {
	v = TreatmentRoom(t)
	id = v.ApproveAndChoose(v.Infusion())
	note = v.CaseOf(id).Note
	v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinNegative))
	return v, id, note, v.V01.Do(Doctor, ActCheckout, v.Proposed(note)).About.ID
}

// homeWork lists the words of the rows and counts that the service puts on somebody's home page.
func homeWork(v *Village, who care.Actor) (words []string) {
	roster := []care.Service{prescription.Service(nil, nil)}
	v.V01.Look(func(r protocol.Reader) error {
		l := care.NewLook(r, who)
		for _, queue := range care.Contributions[care.HomeQueue](roster) {
			if queue.Role != who.Role {
				continue
			}
			rows, err := queue.Rows(l)
			if err := forms.UnlessRefusal(err); err != nil { // the fixture's notes lack an index that other rows need
				return err
			}
			for i := range rows {
				words = append(words, rows[i].Words)
			}
		}
		for _, work := range care.Contributions[care.WorkCounts](roster) {
			counts, err := work.Count(l)
			if err != nil {
				return err
			}
			for _, c := range counts {
				words = append(words, c.Label)
			}
		}
		return nil
	})
	return words
}

func TestAStoppedBagIsListedUntilItIsRefunded(t *testing.T) {
	for _, mixed := range []bool{false, true} {
		v, id, note, sale := collectedCourse(t)
		expectListed := func(want bool) {
			t.Helper()
			for _, who := range []care.Actor{Doctor, DoctorAsPharmacist} {
				if work := homeWork(v, who); slices.Contains(work, "待退药退费") != want {
					t.Errorf("the home page of the %s has %v", who.Role, work)
				}
			}
		}
		expectListed(false)
		v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinPositive))
		expectState(v, note, "已停用，待退药退费|0|退药退费")
		v.Advance(10 * Day)
		expectListed(true)
		rows := caretest.Show[forms.ListPage](v.V01, Doctor, "prescription.injections", nil).Table.Rows
		if len(rows) != 1 || rows[0].Cells[0].Href != "/prescription/sale/"+string(sale) {
			t.Errorf("the list of injections has %+v", rows)
		}
		v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Packs: []string{"2", "2"}, NoGoods: mixed, Why: "皮试阳性"})
		expectListed(false)
		expectState(v, note, "已完成|0|")
		v.ExpectTill(1000, billing.Takings{Cash: 1000})
	}
}

func TestAStoppedBagKeepsATaskUntilItIsRefunded(t *testing.T) {
	for _, mixed := range []bool{false, true} {
		v, id, _, sale := collectedCourse(t)
		expectTasks := func(after time.Duration, want int) {
			t.Helper()
			v.Advance(after)
			v.Chores()
			v.Settle()
			for _, site := range []*caretest.Site{v.V01, v.County} {
				site.Look(func(r protocol.Reader) error {
					open, err := care.TaskType{Reason: "unused-doses", For: care.Roles(care.Doctor)}.List(r, "")
					if len(open) != want || want > 0 && open[0].Value.Path != "/prescription/sale/"+string(sale) {
						t.Errorf("%s has %+v, want %d tasks", r.Site(), open, want)
					}
					return err
				})
			}
		}
		v.V01.Do(Doctor, administration.ActSkinTest, SkinResult(id, chart.SkinPositive))
		expectTasks(Day, 0)
		expectTasks(14*Day, 1)
		expectTasks(200*Day, 1)
		v.V01.Do(Doctor, rx.ActReturnSale, SaleReturn{Sale: sale, Packs: []string{"2", "2"}, NoGoods: mixed, Why: "皮试阳性"})
		expectTasks(0, 0)
	}
}

func TestACourseThatIsCancelledLateGetsATaskForItsBags(t *testing.T) {
	v, id, _, _ := collectedCourse(t)
	v.Advance(40 * Day)
	v.Chores()
	v.ExpectTasks(care.Doctor, "unused-doses", 0)
	v.V01.Seed(rx.StopKind.Ref(id), Granny, &rx.Stop{Person: Granny, By: Doctor.ID, At: v.Now(), Why: "录入有误"})
	v.Chores()
	v.ExpectTasks(care.Doctor, "unused-doses", 1)
}

func TestADoseThatIsGivenADayLateLeavesTheNextDayDue(t *testing.T) {
	v, id, note, _ := collectedCourse(t)
	v.V01.Do(Doctor, "prescription.administer", DoseOf(id, 1))
	y, m, d := v.Now().In(care.Zone).Date()
	v.Advance(time.Date(y, m, d+1, 8, 40, 0, 0, care.Zone).Sub(v.Now()))
	v.V01.Do(Doctor, "prescription.administer", DoseOf(id, 2))
	expectDue := func(want bool) {
		t.Helper()
		if work := homeWork(v, Doctor); slices.Contains(work, "今日待注射输液") != want {
			t.Errorf("the doctor's home page has %v", work)
		}
	}
	expectDue(true)
	expectState(v, note, "给药中|0|收费发药")
	if due := caretest.Show[CounterPage](v.V01, DoctorAsPharmacist, "prescription.counter", nil).Wait.Rows; len(due) != 1 {
		t.Fatalf("the counter lists %v", due)
	}
	v.V01.Do(Doctor, ActCheckout, v.Proposed(note))
	v.ExpectTill(4400, billing.Takings{Cash: 4400})
	expectDue(true)
	v.Advance(7 * time.Hour)
	v.V01.Do(Doctor, "prescription.administer", DoseOf(id, 3))
	expectDue(false)
}
