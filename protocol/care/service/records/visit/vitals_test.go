package visit_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

const vitalsAlarm = "测量值达到危急范围"

// correctedFindings is the correction that replaces one text in a note's physical examination.
func (c *clinic) correctedFindings(note care.ID, from, to string) record.Correction {
	in := record.Correction{Note: note, Why: "输错了"}
	c.station.Look(func(r protocol.Reader) error {
		n, _, err := care.Read(r, chart.VisitNoteKind, note)
		in.Words = record.Words(n.NoteText)
		return err
	})
	in.Findings = strings.Replace(in.Findings, from, to, 1)
	return in
}

func TestEveryTypedVitalSignFollowsACorrection(t *testing.T) {
	values := map[string][2]string{
		"temperature": {"36.5", "37.1"},
		"systolic":    {"120", "132"},
		"diastolic":   {"80", "84"},
		"pulse":       {"72", "77"},
		"breath":      {"18", "19"},
		"oxygen":      {"98", "97"},
		"weight":      {"61.5", "51.5"},
		"sugar":       {"6.4", "7.3"},
	}
	c := newClinic(t)
	var form []string
	for name, v := range values {
		form = append(form, "vitals."+name+"="+v[0])
	}
	note, err := c.write(strings.Join(form, "&"))
	c.must(err)
	for _, field := range vitalsigns.VisitFields("") {
		if field.Type != "number" {
			continue
		}
		v := values[field.Name]
		c.station.Do(doctor, "record.correct", c.correctedFindings(note, v[0], v[1]))
		c.station.Look(func(r protocol.Reader) error {
			o, _, err := care.Read(r, observation.ObservationKind, note)
			var stored string
			for _, value := range o.Values {
				stored += "[" + string(value.Value) + "]"
			}
			shows(t, stored, "["+v[1]+"]", "!["+v[0]+"]")
			return err
		})
	}
	c.station.Refused("vitals-reworded", doctor, "record.correct", c.correctedFindings(note, "kg", "斤"))
	c.station.Refused("implausible", doctor, "record.correct", c.correctedFindings(note, "37.1", "371"))
	c.station.Do(doctor, "record.correct", c.correctedFindings(note, "132/84", "214/128"))
	shows(t, c.get(care.Desk, doctor, "/"), vitalsAlarm)
	c.station.Do(doctor, "record.correct", c.correctedFindings(note, "214/128", "124/82"))
	shows(t, c.get(care.Desk, doctor, "/"), "!"+vitalsAlarm)
}

func TestRefileMovesVitalSignsAndTheirAlarm(t *testing.T) {
	for _, inCounty := range []bool{false, true} {
		c := newClinic(t)
		c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: "1957-06-01"}, care.ConsentBasic, care.ConsentHealth)
		note, err := c.write("vitals.systolic=214/128")
		c.must(err)
		c.Settle()
		site, who := c.station, doctor
		if inCounty {
			site, who = c.County(), inspector
		}
		refile := correction.Input{Target: correction.Target{Kind: chart.KindVisitNote, ID: note}, To: "p2"}
		moved := site.Do(who, correction.Withdraw, refile).About.ID
		c.Settle()
		shows(t, c.get(care.Desk, doctor, "/"), vitalsAlarm)
		shows(t, c.get(care.Desk, doctor, chartPath), "暂无测量记录")
		shows(t, c.get(care.Desk, doctor, "/identity/person/p2"), "214/128", "!暂无测量记录")
		c.withdraw(moved)
		shows(t, c.get(care.Desk, doctor, "/identity/person/p2"), "暂无测量记录")
	}
}

func TestRefileWithoutConsentLosesNoReading(t *testing.T) {
	c := newClinic(t)
	c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: "1957-06-01"}, care.ConsentBasic)
	note, err := c.write("vitals.systolic=214/128")
	c.must(err)
	refile := correction.Input{Target: correction.Target{Kind: chart.KindVisitNote, ID: note}, To: "p2"}
	c.station.Refused("refile-no-consent", doctor, correction.Withdraw, refile)
	shows(t, c.get(care.Desk, doctor, "/"), vitalsAlarm)
	c.station.Do(doctor, "exam.entered-in-error", map[string]any{"observation": note, "reason": "写错了人"})
	c.station.Do(doctor, correction.Withdraw, refile)
}

func TestAChildsPrescriptionPrintsTheWeightOfItsVisit(t *testing.T) {
	c := stockedClinic(t)
	c.certify()
	child := "person=" + string(c.pupil())
	prescribe := func(fields string) care.ID {
		note := c.saved(fields)
		id := c.visitPage(note).Orders.Records()[0].ID
		c.signVisit(note)
		c.pharmacistApproves(note)
		return id
	}
	printed := func(id care.ID) string {
		in := map[string]any{"prescription": id}
		return fmt.Sprint(caretest.Show[parts.Sheet](c.station, care.Machine("printing"), prescription.File, in).Facts)
	}
	id := prescribe(child + "&vitals.weight=26.5" + line(1, "布洛芬混悬液", 200, 3))
	shows(t, printed(id), "体重 26.5 kg")
	in := map[string]any{"prescription": id, "on": prescription.Page, "browser": true}
	c.station.Do(doctor, prescription.Ask, in)
	paper := caretest.Show[parts.Sheet](c.station, doctor, prescription.BrowserFile, map[string]any{"prescription": id})
	shows(t, fmt.Sprint(paper.Facts), "体重 26.5 kg")

	c.saved(child + "&vitals.weight=28")
	shows(t, printed(id), "!28 kg")
	adult := prescribe("vitals.weight=60" + line(1, "盐酸氨溴索片", 30, 3))
	shows(t, printed(adult), "!体重")
}

func (c *clinic) withdrawConsent() {
	c.station.Do(doctor, "identity.withdraw", values{"person": "p1", "purpose": care.ConsentHealth})
	c.Advance(time.Minute)
}

func (c *clinic) giveConsent() { c.giveConsentAt(c.station) }

func (c *clinic) giveConsentAt(site *caretest.Site) {
	for _, f := range caretest.Show[identity.RegisterPage](c.station, doctor, "identity.register-form", nil).Consents.Forms {
		if f.Purpose == care.ConsentHealth {
			site.Do(doctor, "identity.consent", values{"person": "p1", "purpose": f.Purpose, "version": f.Version})
		}
	}
}

func TestVitalSignsTypedBeforeConsentReachTheChartWithIt(t *testing.T) {
	for name, test := range map[string]struct {
		meanwhile func(c *clinic, note care.ID)
		want      string
	}{
		"offline":   {func(c *clinic, _ care.ID) { c.station.Cut() }, "104/66"},
		"next week": {func(c *clinic, _ care.ID) { c.Advance(7 * day) }, "104/66"},
		"withdrawn": {func(c *clinic, note care.ID) { c.withdraw(note) }, "!104/66"},
		"corrected": {func(c *clinic, note care.ID) {
			c.station.Do(doctor, "record.correct", c.correctedFindings(note, "104/66", "114/66"))
		}, "114/66"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClinic(t)
			c.withdrawConsent()
			note := c.saved("vitals.systolic=104/66&vitals.pulse=110")
			c.station.Look(func(r protocol.Reader) error {
				filed, err := care.Exists(r, observation.ObservationKind.Ref(note))
				if filed {
					t.Error("the reading was filed without consent")
				}
				return err
			})
			shows(t, c.doctorsTasks(), "!读数")
			test.meanwhile(c, note)
			c.giveConsent()
			if name != "offline" {
				c.Settle()
			}
			shows(t, c.shown("/exam/person/p1"), test.want)
		})
	}
}

func TestVitalSignsThatWaitForConsentFollowARefiledNote(t *testing.T) {
	c := newClinic(t)
	c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: "1957-06-01"}, care.ConsentBasic, care.ConsentHealth)
	c.withdrawConsent()
	note := c.saved("vitals.systolic=104/66")
	c.station.Do(doctor, correction.Withdraw, correction.Input{Target: correction.Target{Kind: chart.KindVisitNote, ID: note}, To: "p2"})
	c.giveConsent()
	c.Settle()
	shows(t, c.shown("/exam/person/p2"), "104/66")
	shows(t, c.shown("/exam/person/p1"), "!104/66")
}
