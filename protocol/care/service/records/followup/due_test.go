package followup_test

import (
	"fmt"
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/followup"
)

// printedDue is the next date in the last filled column of a form.
func printedDue(form followup.OfficialForm) (due string) {
	at := slices.IndexFunc(form.Rows, func(r followup.FormRow) bool { return r.Label == "下次随访日期" })
	for _, cell := range form.Rows[at].Cells {
		if len(cell) > 0 {
			due = cell[0]
		}
	}
	return due
}

func TestPagesAndFormsGiveOneDueDate(t *testing.T) {
	const good, poor, phone = "systolic=120/80", "systolic=146/88", " mode=phone"
	const unmoved, superseded = "电话随访不代替面访，这是例行面访的到期日", "以最近一次随访为准"
	type visit struct {
		day    int
		fields string
	}
	f := setUp(t)
	for name, c := range map[string]struct {
		visits    []visit // in the order of entry
		shown     int
		due, note string
	}{
		"phone-first":   {[]visit{{0, poor + phone}}, 0, "2030-01-07", unmoved},
		"phone-overdue": {[]visit{{-100, good}, {0, good + phone}}, 1, "2029-12-29", unmoved},
		"phone-recheck": {[]visit{{-5, good}, {0, poor + phone}}, 1, "2030-01-21", ""},
		"late-arrival":  {[]visit{{0, good + phone}, {-5, good}}, 0, "2030-04-02", unmoved},
		"late-recheck":  {[]visit{{0, poor + phone}, {-5, good}}, 0, "2030-01-21", ""},
		"back-dated":    {[]visit{{0, good}, {-5, poor}}, 1, "2030-04-07", superseded},
	} {
		id := f.enrol(care.ID(name), 60)
		f.station.Do(doctor, "followup.enrol", form{"person": id, "condition": htn, "since": f.day(0)})
		var ids []care.ID
		for _, v := range c.visits {
			ids = append(ids, f.visit(id, v.day, v.fields).ID)
		}
		result := f.result(ids[c.shown]).Results.Rows[0].Cells[4]
		if result.Text != c.due || result.Note != c.note {
			t.Errorf("%s: the result has %s (%s), want %s (%s)", name, result.Text, result.Note, c.due, c.note)
		}
		if got := printedDue(show[followup.SheetPage](f, "followup.sheet", form{"person": id}).Forms[0]); got != c.due {
			t.Errorf("%s: the sheet has %s, want %s", name, got, c.due)
		}
		rows := show[followup.ListPage](f, "followup.list", form{"list": htn}).Rows
		at := slices.IndexFunc(rows, func(r followup.ListRow) bool { return r.ID == id })
		if got := fmt.Sprint(rows[at].Due); got != c.due {
			t.Errorf("%s: the list has %s, want %s", name, got, c.due)
		}
	}
}

func TestTelephoneVisitStoresTheDueDateForUploads(t *testing.T) {
	f := setUp(t)
	id := f.enrol("p", 60, htn)
	f.visit(id, -85, "systolic=120/80")
	if got := f.visit(id, 0, "systolic=146/88 mode=phone").Outcomes[0].Next; got != "2030-01-14" {
		t.Errorf("stored %s", got)
	}
}

func TestResultSaysThatTheOtherRegisterIsDueFirst(t *testing.T) {
	f := setUp(t)
	rows := f.visit(f.enrol("p", 60, htn, dm), 0, "systolic=150/80 glucose=6").Results.Rows
	f.wantText(rows[0].Cells[4], "2030-01-21")
	f.wantText(rows[1].Cells[4], "2030-04-07", "另一病种先到期")
}
