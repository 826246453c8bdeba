package stations

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/enrol"
)

func enrolHost(t *testing.T, w *caretest.World, action protocol.ActionName, box string) {
	t.Helper()
	k, uploaded := code(t), time.Date(2026, 3, 1, 18, 30, 0, 0, time.UTC)
	w.County().Do(operator, action, Invitation{Site: "v01", Code: k})
	w.County().Do(machine, Admit, Arrival{Code: k.Name, Box: box, Until: w.Now().Add(enrol.Life), Uploaded: uploaded})
	w.Settle()
}

func TestRecordsCountAsMissingUntilTheDoctorChecksAReplacement(t *testing.T) {
	w, _ := desk(t)
	station, other := w.Station("v01"), w.Station("v02")
	expect := func(when string, s *caretest.Site, want bool) {
		t.Helper()
		s.Look(func(r protocol.Reader) error {
			if got := care.RecordsMissing(r); got != want {
				t.Errorf("%s: records missing = %v", when, got)
			}
			return nil
		})
	}
	enrolHost(t, w, Invite, boxA)
	expect("first host", station, false)
	enrolHost(t, w, Replace, boxA)
	expect("same host again", station, false)
	enrolHost(t, w, Replace, boxB)
	expect("another host", station, true)
	expect("another station", other, false)

	enrolHost(t, w, Replace, boxA)
	var tasks []care.Found[care.Task]
	station.Look(func(r protocol.Reader) (err error) {
		tasks, err = care.All(r, care.TaskKind, care.TasksByAbout.Where("v01"))
		return err
	})
	if len(tasks) != 1 {
		t.Fatalf("%d tasks, want 1", len(tasks))
	}
	if words := tasks[0].Value.Words; !strings.Contains(words, "2026-03-02 02:30") {
		t.Errorf("the task does not say how far the former host had uploaded: %s", words)
	}
	doctor := care.Actor{ID: "d01", Role: care.Doctor, Terminal: "desk"}
	station.Do(doctor, "today.close", map[string]care.ID{"task": tasks[0].Ref.ID})
	w.Settle()
	expect("checked", station, false)
	enrolHost(t, w, Replace, boxB)
	expect("replaced once more", station, true)
}

func TestARevocationOutlastsTheLossOfItsAdmission(t *testing.T) {
	w, c := desk(t)
	other := w.Station("v02")
	enrolHost(t, w, Invite, boxA)
	var backedUp care.Admission
	c.Look(func(r protocol.Reader) (err error) { backedUp, err = read(r, "v01"); return err })

	c.Do(operator, actRevoke, Ending{"v01", "机器被盗"})
	c.Seed(care.AdmissionRef("v01"), "", &backedUp)
	w.Settle()
	other.Look(func(r protocol.Reader) error { _, err := r.Get(revocationRef(&backedUp)); return err })
	if got := judged(c, Claim{Site: "v01", Box: boxA}); got != "site-revoked" {
		t.Errorf("the revoked host hears %q", got)
	}
	c.Refused("code-unknown", machine, Admit, Arrival{Code: backedUp.Code.Name, Box: boxA, Until: backedUp.Until})

	enrolHost(t, w, Invite, boxA)
	c.Do(machine, actRevokeAgain, AtSite{"v01"})
	if got := judged(c, Claim{Site: "v01", Box: boxA}); got != "" {
		t.Errorf("enrolled again, it hears %q", got)
	}
}

func TestCopyOfALiftedRevocationIsNotRestored(t *testing.T) {
	w, c := desk(t)
	enrolHost(t, w, Invite, boxA)
	c.Do(operator, actRevoke, Ending{"v01", "机器被盗"})
	var copies []RevocationCopy
	c.Look(func(r protocol.Reader) (err error) { copies, err = RevocationCopies(r); return err })
	enrolHost(t, w, Invite, boxA)
	c.Do(machine, ActRestoreRevocation, copies[0])
	if got := judged(c, Claim{Site: "v01", Box: boxA}); got != "" {
		t.Errorf("the host that was found and enrolled again hears %q", got)
	}
}
