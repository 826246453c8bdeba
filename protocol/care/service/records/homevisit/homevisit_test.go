package homevisit_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/care/serviceregistry"
)

type form = map[string]any

var doctor = caretest.Staff("vd01", care.Doctor)

func TestConforms(t *testing.T) {
	caretest.Conform(t, homevisit.Service(homevisit.Ports{}))
	caretest.SoundScreens(t, homevisit.Service(homevisit.Ports{}).Screens, os.DirFS("."))
}

type village struct {
	*caretest.World
	station *caretest.Site
}

func newVillage(t *testing.T) village {
	w := caretest.New(t, serviceregistry.Services()...)
	v := village{w, w.Station("v01")}
	w.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01"})
	w.County().Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{Name: "李示例", Roles: care.Roles(care.Doctor), Organisation: "v01"})
	w.Settle()
	return v
}

func (v village) register(id care.ID, household string, due bool) {
	p := care.Person{Name: "居民" + string(id), Sex: "1", Birth: "1960-01-01", Household: household}
	v.station.Register(id, p, care.ConsentBasic, care.ConsentHealth)
	if due {
		v.station.Do(doctor, "followup.enrol", form{"person": id, "condition": "hypertension"})
	}
}

// picked lists the page's households, with a * for each ticked resident.
func (v village) picked(in form) (listed string) {
	for _, h := range caretest.Show[homevisit.PickPage](v.County(), doctor, "homevisit.pick", in).Households {
		listed += "|"
		for _, c := range h.Members {
			listed += " " + string(c.ID) + map[bool]string{true: "*"}[c.Chosen]
		}
	}
	return listed
}

func TestThoseDueAreTickedAmongTheirHouseholds(t *testing.T) {
	v := newVillage(t)
	v.register("p1", "7", true)
	v.register("p2", "7", false)
	v.register("p3", "8", false)
	v.register("p4", "10", true)
	v.register("p5", "10", true)
	v.station.Seed(care.ConsentRef("p5", care.ConsentHealth), "p5", &care.Consent{Person: "p5", Purpose: care.ConsentHealth})
	v.Settle()
	if got := v.picked(nil); got != "| p1* p2| p4*" {
		t.Errorf("by default: %s", got)
	}
	if got := v.picked(form{"q": "居民p3", "changed": true, "chosen": []string{"p2"}}); got != "| p3| p1 p2*| p4" {
		t.Errorf("after a search: %s", got)
	}
	for n := range homevisit.MaxResidents {
		v.register(care.ID(fmt.Sprint("more", n)), "", true)
	}
	v.Settle()
	if ticked := strings.Count(v.picked(nil), "*"); ticked != homevisit.MaxResidents {
		t.Errorf("%d are ticked", ticked)
	}
}

func TestAPackLeavesOutProtectedRecordsAlsoAfterAnOpening(t *testing.T) {
	v := newVillage(t)
	v.register("p1", "7", true)
	v.station.Do(doctor, "record.state-allergy", form{"person": "p1", "allergen": "青霉素"})
	v.station.Do(doctor, "record.state-condition", form{"person": "p1", "condition": "艾滋病"})
	v.station.Do(doctor, "taking.note", form{"person": "p1", "name": "依非韦伦", "dose": 600, "often": "qd", "outside": true})
	v.station.Do(doctor, "followup.visit", form{
		"person": "p1", "date": "2030-01-07", "mode": "clinic", "tests": "HIV 阳性",
		"drug": []string{"拉米夫定"}, "dose": []string{"300mg"}, "frequency": []string{"每日1次"},
	})
	v.Settle()
	v.County().Do(doctor, "privacy.open-special", form{"person": "p1", "why": "核对用药情况"})
	packed := fmt.Sprintf("%+v", caretest.Show[homevisit.Resident](v.County(), doctor, homevisit.ResidentView, form{"person": "p1"}))
	for text, want := range map[string]bool{"青霉素": true, "高血压": true, "艾滋": false, "依非韦伦": false, "拉米夫定": false} {
		if strings.Contains(packed, text) != want {
			t.Errorf("%s in the pack: want %t", text, want)
		}
	}
}

func TestNotesReachTheStation(t *testing.T) {
	v := newVillage(t)
	v.register("p1", "7", false)
	v.Settle()
	v.County().Refused("bad-text", doctor, "homevisit.note", form{"person": "p1", "text": " "})
	note := v.County().Do(doctor, "homevisit.note", form{"person": "p1", "text": "家属代管药盒"}).About.ID
	absence := v.County().Do(doctor, "homevisit.absent", form{"person": "p1"}).About.ID
	v.Settle()
	if got := caretest.Show[homevisit.NotePage](v.station, doctor, "homevisit.read", form{"note": note}); got.Text != "家属代管药盒" {
		t.Errorf("the note is %+v", got)
	}
	if got := caretest.Show[homevisit.NotePage](v.station, doctor, "homevisit.read", form{"note": absence}); !got.Absent {
		t.Errorf("the absence is %+v", got)
	}
}

func (v village) hold(id care.ID, systolic string) {
	entry := homevisit.Entry{
		Person:  "p1",
		Doctor:  doctor.ID,
		Station: "v01",
		Home:    "v01",
		Form:    "readings",
		Values:  []homevisit.Value{{Name: "diastolic", Texts: []string{"80"}}, {Name: "systolic", Texts: []string{systolic}}},
		Packed:  v.Now().Add(-time.Hour),
	}
	prepared := caretest.Show[homevisit.Prepared](v.County(), care.Machine("round"), homevisit.PrepareView, entry)
	v.County().Do(care.Machine("round"), homevisit.HoldAction, homevisit.Hold{ID: id, Entry: entry, Reason: prepared.Doubt})
	v.Settle()
}

// tasks gives the reasons of the resident's open tasks at the station.
func (v village) tasks() (reasons string) {
	v.station.Look(func(r protocol.Reader) error {
		open, err := care.All(r, care.TaskKind, care.TasksByPerson.Where("p1", "open"))
		for _, task := range open {
			reasons += task.Value.Reason + " "
		}
		return err
	})
	return reasons
}

func TestAHeldEntryIsDecidedOfflineAtTheStation(t *testing.T) {
	values := func(systolic string) form {
		return form{"systolic": form{"texts": []string{systolic}}, "diastolic": form{"texts": []string{"80"}}}
	}
	for _, c := range []struct{ name, arrived, corrected, open string }{
		{"routine", "130", "130", ""},
		{"the alarm is not repeated", "210", "210", "home-visit-danger "},
		{"a corrected value raises its own", "130", "210", "alarm "},
	} {
		t.Run(c.name, func(t *testing.T) {
			v := newVillage(t)
			v.register("p1", "7", false)
			v.Settle()
			v.hold("e1", c.arrived)
			v.hold("e1", c.arrived)
			v.station.Cut()
			if page := caretest.Show[homevisit.HeldPage](v.station, doctor, "homevisit.held", form{"entry": "e1"}); !page.MayFile {
				t.Errorf("the page is %+v", page)
			}
			in := form{"entry": "e1", "values": values("999")}
			v.station.Refused("bad-time", doctor, "homevisit.file", in)
			in["visited"] = v.Now().Add(-time.Minute)
			if no := v.station.Refused("implausible", doctor, "homevisit.file", in); no.Field != "values.systolic.texts" {
				t.Errorf("the refusal is at %q", no.Field)
			}
			in["values"] = values(c.corrected)
			v.station.Do(doctor, "homevisit.file", in)
			v.station.Refused("task-closed", doctor, "homevisit.file", in)
			v.station.Restore()
			v.Settle()
			if got := v.tasks(); got != c.open {
				t.Errorf("open tasks: %q, want %q", got, c.open)
			}
		})
	}
}

func TestWithoutConsentAHeldEntryIsSeenAndDiscardedButNotFiled(t *testing.T) {
	v := newVillage(t)
	v.register("p1", "7", false)
	v.station.Seed(care.ConsentRef("p1", care.ConsentHealth), "p1", &care.Consent{Person: "p1", Purpose: care.ConsentHealth})
	successor, stranger := caretest.Staff("vd02", care.Doctor), caretest.Staff("vd03", care.Doctor)
	v.County().Seed(care.OrganisationKind.Ref("v02"), "", &care.Organisation{Type: "village", Site: "v02"})
	v.County().Seed(care.StaffKind.Ref(successor.ID), "", &care.StaffMember{Roles: care.Roles(care.Doctor), Organisation: "v01"})
	v.County().Seed(care.StaffKind.Ref(stranger.ID), "", &care.StaffMember{Roles: care.Roles(care.Doctor), Organisation: "v02"})
	v.Settle()
	v.hold("e1", "130")
	county, entry := v.County(), form{"entry": "e1"}
	county.ShowRefused("no-tie", stranger, "homevisit.held", entry)
	if page := caretest.Show[homevisit.HeldPage](county, successor, "homevisit.held", entry); page.Shown[0].Text != "130" {
		t.Errorf("the page shows %+v", page.Shown)
	}
	county.Refused("no-consent", successor, "homevisit.file", form{"entry": "e1", "visited": v.Now()})
	county.Refused("bad-text", successor, "homevisit.discard", entry)
	decided := func() bool {
		return caretest.Show[homevisit.Decision](county, care.Machine("round"), homevisit.DecisionView, entry).Decided
	}
	before := decided()
	county.Do(successor, "homevisit.discard", form{"entry": "e1", "why": "居民已撤回同意"})
	v.Settle()
	if before || !decided() {
		t.Errorf("a phone learns %t and then %t", before, decided())
	}
	if got := v.tasks(); got != "" {
		t.Errorf("open tasks: %s", got)
	}
}
