package visit_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

const (
	shock  = "vitals.systolic=86/50&vitals.pulse=120"
	normal = "vitals.systolic=126/70&vitals.pulse=80"
)

func clinicWithoutConsent(t *testing.T) *clinic {
	c := newClinic(t)
	c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: "1957-06-01"}, care.ConsentBasic, care.ConsentHealth)
	c.station.Register("p3", care.Person{Name: "周样例", Sex: "2", Birth: "1958-06-01"}, care.ConsentBasic)
	c.withdrawConsent()
	c.Settle()
	return c
}

// vitalsState lists the readings that count and their open alarms, and fails on a conflict in a note's records.
func vitalsState(t *testing.T, r protocol.Reader, note care.ID) (state []string, _ error) {
	for _, ref := range []protocol.Ref{
		observation.ObservationKind.Ref(note), vitalsigns.HeldKind.Ref(note),
		care.TaskKind.Ref("alarm-" + note),
	} {
		if rec, _ := r.Get(ref); rec.Conflicted() {
			t.Errorf("%s: %s is in conflict", r.Site(), ref)
		}
	}
	readings, err := care.All(r, observation.ObservationKind, observation.AllObservations)
	if err != nil {
		return nil, err
	}
	for _, f := range readings {
		if o := f.Value; o.Counts() {
			state = append(state, fmt.Sprint(o.Person, " ", o.Value(observation.CodeSystolic).Value))
		}
	}
	tasks, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, ""))
	for _, f := range tasks {
		if task := f.Value; task.Now {
			state = append(state, fmt.Sprint(task.Reason, " ", task.Person, " taken=", task.TakenBy != ""))
		}
	}
	return state, err
}

func TestCriticalVitalSignsWaitForConsentAndRingMeanwhile(t *testing.T) {
	type step func(c *clinic, note care.ID)
	var (
		cut      step = func(c *clinic, _ care.ID) { c.station.Cut() }
		sync     step = func(c *clinic, _ care.ID) { c.Settle() }
		consent  step = func(c *clinic, _ care.ID) { c.giveConsent() }
		inCounty step = func(c *clinic, _ care.ID) { c.giveConsentAt(c.County()); c.Settle() }
		week     step = func(c *clinic, _ care.ID) { c.Advance(7 * day) }
		void     step = func(c *clinic, note care.ID) { c.withdraw(note) }
		take     step = func(c *clinic, note care.ID) { c.station.Do(doctor, "today.take", values{"task": "alarm-" + note}) }
		attend   step = func(c *clinic, note care.ID) {
			c.station.Do(doctor, "exam.attend", vitalsigns.Attend{Observation: note, Note: "已补液"})
		}
		match step = func(c *clinic, note care.ID) {
			c.station.Do(doctor, "exam.assign", values{"reading": note, "person": "p1"})
		}
		matchRefused step = func(c *clinic, note care.ID) {
			c.station.Refused("already-assigned", doctor, "exam.assign", values{"reading": note, "person": "p1"})
		}
	)
	correct := func(from, to string) step {
		return func(c *clinic, note care.ID) {
			c.station.Do(doctor, "record.correct", c.correctedFindings(note, from, to))
		}
	}
	move := func(to care.ID) step {
		return func(c *clinic, note care.ID) {
			in := correction.Input{Target: correction.Target{Kind: chart.KindVisitNote, ID: note}, To: to}
			c.station.Do(doctor, correction.Withdraw, in)
		}
	}
	rings, taken := []string{"p1 86", "alarm p1 taken=false"}, []string{"p1 86", "alarm p1 taken=true"}
	for name, test := range map[string]struct {
		typed string
		steps []step
		want  []string
	}{
		"no consent":             {shock, nil, []string{"alarm p1 taken=false"}},
		"offline":                {shock, []step{cut, consent}, rings},
		"taken":                  {shock, []step{cut, take, consent}, taken},
		"taken, county":          {shock, []step{take, sync, inCounty}, taken},
		"taken offline, county":  {shock, []step{sync, cut, take, inCounty}, taken},
		"both sites":             {shock, []step{sync, cut, consent, inCounty}, rings},
		"both sites, unsent":     {shock, []step{cut, inCounty, take, consent}, taken},
		"both sites, taken":      {shock, []step{sync, cut, take, consent, inCounty}, taken},
		"both sites, attended":   {shock, []step{sync, cut, consent, attend, inCounty}, []string{"p1 86"}},
		"both sites, normal":     {normal, []step{sync, cut, consent, inCounty}, []string{"p1 126"}},
		"matched after consent":  {shock, []step{consent, matchRefused}, rings},
		"matched before filing":  {shock, []step{sync, cut, week, consent, match, inCounty}, rings},
		"attended first":         {shock, []step{attend, consent}, []string{"p1 86"}},
		"withdrawn, county":      {shock, []step{sync, cut, void, inCounty}, nil},
		"corrected, county":      {shock, []step{sync, cut, correct("86", "84"), inCounty}, []string{"p1 84", rings[1]}},
		"moved, county":          {shock, []step{sync, cut, move("p2"), inCounty}, []string{"p2 86", "alarm p2 taken=false"}},
		"withdrawn":              {shock, []step{void, consent}, nil},
		"corrected to normal":    {"vitals.systolic=226/70", []step{correct("226", "126"), consent}, []string{"p1 126"}},
		"corrected to critical":  {normal, []step{correct("126", "226")}, []string{"alarm p1 taken=false"}},
		"corrected, still rings": {shock, []step{correct("86", "84"), take, consent}, []string{"p1 84", taken[1]}},
		"moved":                  {shock, []step{move("p2"), consent}, []string{"p2 86", "alarm p2 taken=false"}},
		"moved, no consent":      {shock, []step{move("p3"), consent}, []string{"alarm p3 taken=false"}},
	} {
		t.Run(name, func(t *testing.T) {
			c := clinicWithoutConsent(t)
			note := c.saved(test.typed)
			for _, step := range test.steps {
				c.Advance(time.Minute)
				step(c, note)
			}
			c.station.Restore()
			c.Settle()
			check := func(r protocol.Reader) error {
				got, err := vitalsState(t, r, note)
				if !slices.Equal(got, test.want) {
					t.Errorf("%s has %q, want %q", r.Site(), got, test.want)
				}
				return err
			}
			c.station.Look(check)
			c.County().Look(check)
		})
	}
}

func TestAnAlarmOfANoteWithoutConsentNamesItsPatient(t *testing.T) {
	c := clinicWithoutConsent(t)
	c.station.Cut()
	note := c.saved(shock)
	c.station.Refused("other-patient", doctor, "exam.assign", values{"reading": note, "person": "p2"})
	shows(t, c.shown("/exam/unassigned/"+string(note)), "86/50", "处置记录")
	shows(t, c.get(care.Desk, doctor, "/"), vitalsAlarm, "!患者未确认")
	c.giveConsent()
	shows(t, c.get(care.Desk, doctor, chartPath), "86/50", "!暂无测量记录")
}
