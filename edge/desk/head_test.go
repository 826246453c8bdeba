package desk_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/host/web/webtest"
)

// noted plants a doctor's note, and that the person agreed to its being read.
func (r *room) noted(person care.ID, allergies string, at time.Time) {
	r.Helper()
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.plant", Purpose: care.ForOperations, Lane: protocol.Clinical}
	_, err := r.store.Do(r.Context(), order, func(tx protocol.Tx) error {
		yes := care.Consent{Person: person, Purpose: care.ConsentHealth, Given: true}
		if err := care.Put(tx, care.ConsentKind, care.ConsentRef(person, care.ConsentHealth).ID, &yes); err != nil {
			return err
		}
		return care.Put(tx, chart.VisitNoteKind, tx.NewID(), &chart.Note{Person: person, Site: "v01", By: "vd01", At: at, NoteText: chart.NoteText{Complaint: "咳嗽", Allergies: allergies, Diagnosis: "感冒", Plan: "多喝水"}})
	})
	if err != nil {
		r.Fatal(err)
	}
}

// Whatever page about a person lies open, the doctor need not leave it to know what the person must not be given.
func TestADoctorSeesAllergiesOnEveryPageAboutAPerson(t *testing.T) {
	r := open(t)
	tab, at := r.sits()
	head := func(path string) string {
		webtest.Open(t, tab, at+path)
		return webtest.Eval[string](t, tab, `document.querySelector('.person')?.innerText ?? ''`)
	}
	has(t, "nobody was asked", head("/identity/person/p1"), "王样例", "过敏史看不到，请当面问")
	now := time.Now()
	r.noted("p1", "青霉素、头孢", now)
	r.noted("p1", "无", now.AddDate(0, -1, 0))
	r.noted("p2", "无", now)
	for _, page := range []string{"identity/person", "exam/person", "exam/enter", "report/person", "record/person", "record/new", "appointment/person", "media/person"} {
		said := head("/" + page + "/p1")
		day := now.In(care.Zone).Format(time.DateOnly)
		has(t, page, said, "王样例", "过敏：青霉素 "+day+"；头孢 "+day)
		if strings.Contains(said, "无已知过敏") {
			t.Errorf("%s denies the allergy that it shows: %q", page, said)
		}
	}
	fits(t, tab)
	picture(t, tab, "head-allergic")
	has(t, "somebody else", head("/record/person/p2"), "张试用", "无已知过敏")
	picture(t, tab, "head-none")
	if said := head("/appointment/queue/" + string(clinic)); strings.Contains(said, "过敏") {
		t.Errorf("a list of people is headed by %q", said)
	}
	if said := head("/identity/find?text=wyl"); said != "" {
		t.Errorf("a search that finds one person is headed by %q", said)
	}
}
