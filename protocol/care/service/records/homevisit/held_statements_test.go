package homevisit_test

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/care/serviceregistry"
)

func (v village) holdForm(t *testing.T, name, query string) {
	typed, err := url.ParseQuery(query)
	if err != nil {
		t.Fatal(err)
	}
	entry := homevisit.Entry{Person: "p1", Doctor: doctor.ID, Station: "v01", Home: "v01", Form: name, Visited: v.Now()}
	entry.Packed = v.Now().Add(-time.Hour)
	for _, field := range slices.Sorted(maps.Keys(typed)) {
		entry.Values = append(entry.Values, homevisit.Value{Name: field, Texts: typed[field]})
	}
	v.County().Do(care.Machine("round"), homevisit.HoldAction, homevisit.Hold{ID: "e1", Entry: entry, Reason: "密码有变动"})
	v.Settle()
}

// stated lists the allergies and medicines of a summary at the station. A ! is severe, and a ? awaits confirmation.
func (v village) stated(read func(protocol.Reader, care.ID, ...summary.Fact) (summary.Summary, error)) string {
	var names []string
	v.station.Look(func(r protocol.Reader) error {
		s, err := read(r, "p1")
		for _, e := range slices.Concat(s.Allergies, s.Medicines) {
			names = append(names, e.Name+map[bool]string{true: "!"}[e.Severe]+map[bool]string{true: "?"}[e.Reported()])
		}
		return err
	})
	slices.Sort(names)
	return strings.Join(names, " ")
}

func (v village) grades() (grades []string) {
	types := care.TaskTypesOf(serviceregistry.Services())
	v.station.Look(func(r protocol.Reader) error {
		open, err := care.All(r, care.TaskKind, care.TasksByPerson.Where("p1", "open"))
		for _, task := range open {
			grades = append(grades, types.Grade(task.Value).String())
		}
		return err
	})
	slices.Sort(grades)
	return grades
}

func TestAHeldEntryOfEveryFormCountsInTheChecksUntilItIsDecided(t *testing.T) {
	untried := map[string]bool{}
	for _, f := range offlineform.Of(serviceregistry.Services()) {
		untried[f.Name] = true
	}
	for _, c := range []struct{ form, typed, checked, tasks string }{
		{"allergy", "allergen=青霉素&reaction=休克&when=past&severe=true", "青霉素!?", "call-back"},
		{"allergy", "allergen=磺胺&reaction=皮疹&when=past", "磺胺?", "routine"},
		{"allergy", "allergen=无&severe=true", "", "routine"},
		{"allergy", "reaction=皮疹&when=past", "", "routine"},
		{"medicine", "name=华法林", "华法林?", "routine"},
		{"medicine", "name=布洛芬&dose=0.3", "布洛芬?", "routine"},
		{"medicine", "dose=0.3", "", "routine"},
		{"followup", "drug=华法林 2.5mg&drug=&drug=无&drug=地高辛", "华法林? 地高辛?", "routine"},
		{"followup", "systolic=210&diastolic=120", "", "alarm call-back"},
		{"readings", "sugar=2.6", "", "alarm call-back"},
		{"readings", "sugar=6.1", "", "routine"},
		{"note", "text=家属代管药盒", "", "routine"},
		{"absent", "", "", "routine"},
		{"consent-basic", "version=1", "", "routine"},
		{"consent-health", "version=1", "", "routine"},
	} {
		delete(untried, c.form)
		t.Run(c.form+" "+c.typed, func(t *testing.T) {
			v := newVillage(t)
			v.register("p1", "7", false)
			v.Settle()
			v.holdForm(t, c.form, c.typed)
			v.station.Cut()
			if got := v.stated(chart.CheckedSummary); got != c.checked {
				t.Errorf("the checks have %q, want %q", got, c.checked)
			}
			if got := v.stated(chart.SummaryOf); got != "" {
				t.Errorf("the chart has %q", got)
			}
			if got := strings.Join(v.grades(), " "); got != c.tasks {
				t.Errorf("the tasks are %q, want %q", got, c.tasks)
			}
			v.station.Do(doctor, "homevisit.discard", form{"entry": "e1", "why": "录错了人"})
			if got := v.stated(chart.CheckedSummary); got != "" {
				t.Errorf("after discarding, the checks have %q", got)
			}
		})
	}
	if len(untried) > 0 {
		t.Errorf("forms without a case: %v", untried)
	}
}

func TestFilingTurnsAHeldAllergyIntoAConfirmedOne(t *testing.T) {
	v := newVillage(t)
	v.register("p1", "7", false)
	v.station.Do(doctor, "record.state-allergy", form{"person": "p1", "allergen": "无"})
	v.Advance(time.Hour)
	v.holdForm(t, "allergy", "allergen=青霉素&severe=true")
	if got := v.stated(chart.CheckedSummary); !strings.Contains(got, "青霉素!?") {
		t.Errorf("after a denial, the checks have %q", got)
	}
	packed := caretest.Show[homevisit.Resident](v.County(), doctor, homevisit.ResidentView, form{"person": "p1"})
	if strings.Contains(fmt.Sprint(packed), "青霉素") {
		t.Error("the next round shows it as filed")
	}
	values := form{"allergen": form{"texts": []string{"青霉素"}}, "severe": form{"texts": []string{"true"}}}
	v.station.Do(doctor, "homevisit.file", form{"entry": "e1", "visited": v.Now(), "values": values})
	v.Settle()
	if got, open := v.stated(chart.CheckedSummary), v.grades(); got != "青霉素!" || len(open) > 0 {
		t.Errorf("the checks have %q, and the open tasks are %v", got, open)
	}
}

func TestAHeldProtectedMedicineStaysProtected(t *testing.T) {
	v := newVillage(t)
	v.register("p1", "7", false)
	v.Settle()
	v.holdForm(t, "medicine", "name=依非韦伦")
	if checked, shown := v.stated(chart.CheckedSummary), v.stated(chart.StaffSummary); checked != "依非韦伦?" || shown != "" {
		t.Errorf("the checks have %q, and the screen %q", checked, shown)
	}
}
