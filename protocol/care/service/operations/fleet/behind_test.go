package fleet

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/people/identity"
)

// levelScene is a leader that surveys the station v01.
type levelScene struct {
	*caretest.World
	t       *testing.T
	contact Contact
	watch   Watch
}

func newLevelScene(t *testing.T, ledgerLevel int) *levelScene {
	s := &levelScene{World: caretest.New(t, identity.Service(), catalogue.Service(), stations.Service(), Service()), t: t}
	s.setLedgerLevel(ledgerLevel)
	return s
}

func (s *levelScene) setLedgerLevel(level int) {
	s.County().Seed(protocol.LevelRef, "", &protocol.LedgerLevel{Level: level})
}

func (s *levelScene) report(level int, waiting uint64) {
	s.Advance(time.Second)
	s.contact = report100(s.Now(), 50)
	s.contact.Health.Level, s.contact.Health.Waiting = level, waiting
}

func (s *levelScene) survey() (behind bool, due []care.Request) {
	s.County().Look(func(r protocol.Reader) error {
		all, err := Survey(r, func(r protocol.Reader) ([]Machine, error) {
			all, err := Stations(r, []protocol.Site{"v01"}, r.Now())
			all = slices.DeleteFunc(all, func(m Machine) bool { return m.Name != "v01" })
			for i := range all {
				all[i].Contact = s.contact
			}
			return all, err
		})
		if err != nil {
			return err
		}
		behind = len(all) > 0 && all[0].IsBehind() && all[0].Severity() == Failing
		alerts, err := s.watch.Due(r, all)
		if err != nil {
			return err
		}
		due, err = LevelsDue(r, all)
		due = append(due, alerts...)
		return err
	})
	return behind, due
}

func (s *levelScene) tasks() (open []care.Found[care.Task]) {
	s.County().Look(func(r protocol.Reader) (err error) {
		open, err = behindTask.List(r, "v01")
		return err
	})
	return open
}

// expect acts on one survey. The next one, after the time in which an alert would open, must leave nothing to do.
func (s *levelScene) expect(when string, wantBehind bool, wantTasks int) {
	s.t.Helper()
	_, due := s.survey()
	s.County().Run(due...)
	s.Settle()
	s.survey()
	s.Advance(holdDown)
	behind, due := s.survey()
	if tasks := len(s.tasks()); behind != wantBehind || tasks != wantTasks || len(due) > 0 {
		s.t.Fatalf("%s: behind %t, %d tasks, and %d requests are due", when, behind, tasks, len(due))
	}
}

func TestAStationIsBehindUntilItsNewProgramHasSentEverything(t *testing.T) {
	current := protocol.SupportedLevel()
	s := newLevelScene(t, current-1)
	s.expect("not heard since the upgrade began", true, 1)
	s.report(0, 0)
	s.expect("its old program reports", true, 1)
	old := s.contact
	s.setLedgerLevel(current)
	s.expect("left behind at finish", true, 1)
	s.report(current, 3)
	s.expect("upgraded, with Changes to send", true, 1)
	s.County().Seed(SoftwareRef("v01"), "", &Software{Site: "v01", Step: Trying})
	s.report(current, 0)
	s.expect("drained, but on trial", true, 1)
	s.County().Seed(SoftwareRef("v01"), "", &Software{Site: "v01", Step: Level})
	s.report(current, 0)
	s.expect("upgraded and drained", false, 0)
	s.report(current, 3)
	s.expect("the new program has Changes to send", false, 0)
	s.contact = old
	s.expect("a new leader has an old report", false, 0)
	s.contact = Contact{}
	s.expect("the reports are lost", false, 0)
	s.report(0, 0)
	s.expect("it went back", true, 1)
}

func TestAStationOfANewCountyIsBehindOnlyByItsOwnReport(t *testing.T) {
	for _, ledgerLevel := range []int{0, protocol.SupportedLevel()} {
		s := newLevelScene(t, ledgerLevel)
		s.expect("before its first report", false, 0)
		s.report(protocol.SupportedLevel(), 3)
		s.expect("after it", false, 0)
		s.report(0, 0)
		s.expect("with an old program", true, 1)
	}
}

func TestAStationOutOfUseIsNotBehind(t *testing.T) {
	for _, standing := range []care.Standing{care.Revoked, care.Retired} {
		s := newLevelScene(t, protocol.SupportedLevel()-1)
		s.expect("in use", true, 1)
		s.County().Seed(care.AdmissionRef("v01"), "", &care.Admission{Site: "v01", Standing: standing})
		s.expect(string(standing), false, 0)
	}
}

func TestADoctorWhoClosesTheTaskGetsNoSecondOne(t *testing.T) {
	s := newLevelScene(t, protocol.SupportedLevel()-1)
	s.expect("at first", true, 1)
	task := s.tasks()[0]
	task.Value.State = "done"
	s.County().Seed(task.Ref, "", &task.Value)
	s.report(0, 0)
	s.expect("after closing it", true, 0)
}
