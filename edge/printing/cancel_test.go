package printing

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/peer/paper"
	"xiangyi/devices/printer"
	"xiangyi/devices/printer/ipp"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/care/service/records/report"
)

// spooler takes its first job although it is jammed, and can refuse to cancel.
type spooler struct {
	late
	refuses atomic.Bool
}

func (s *spooler) Cancel(ctx context.Context, id printer.JobID) error {
	if s.refuses.Load() {
		return errors.New("forbidden")
	}
	return s.PagePrinter.(*ipp.Client).Cancel(ctx, id)
}

type stuckJob struct {
	*village
	spooler    *spooler
	id, copied care.ID
	stop       func()
}

// stuck leaves a report inside a jammed printer.
func stuck(t *testing.T) stuckJob {
	v := open(t)
	v.lab()
	s := stuckJob{village: v, spooler: &spooler{late: late{PagePrinter: v.config.Pages}}}
	v.config.Pages = s.spooler
	must(t, v.paper.SetPage(paper.Condition{Jam: true}))
	s.stop = v.run()
	s.id, s.copied = v.print("")
	v.because(s.id, printing.WaitingPrinter, "jam")
	return s
}

func (v *village) because(id care.ID, s printing.State, why printing.Why) {
	v.Helper()
	await(v, printing.JobKind.Ref(id), func(j *printing.Job) bool { return j.State == s && j.Why == why })
}

func (v *village) clearJam(wantSheets int) {
	v.Helper()
	must(v.T, v.paper.SetPage(paper.Condition{}))
	if n := len(v.paper.Pages()); n != wantSheets {
		v.Errorf("%d sheets came out, want %d", n, wantSheets)
	}
}

func TestAnExpiredJobIsCancelledAtThePrinter(t *testing.T) {
	s := stuck(t)
	s.advance(62 * time.Minute)
	s.because(s.id, printing.Failed, printing.TooLate)
	s.clearJam(0)
	s.copyUntil(s.copied, report.PrintFailed)
}

func TestACancellationSurvivesARestart(t *testing.T) {
	s := stuck(t)
	s.stop()
	s.do(resident, "printing.cancel", printing.ByJob{Job: s.id})
	s.run()
	s.because(s.id, printing.Cancelled, printing.CancelConfirmed)
	s.clearJam(0)
	s.copyUntil(s.copied, report.PrintFailed)
}

func TestASheetThatPrintsDespiteCancellingIsShownAndCounted(t *testing.T) {
	s := stuck(t)
	s.spooler.refuses.Store(true)
	s.do(doctor, "printing.cancel", printing.ByJob{Job: s.id})
	s.copyUntil(s.copied, report.PrintInDoubt)
	s.clearJam(1)
	s.because(s.id, printing.Printed, printing.CancelTooLate)
	s.copyUntil(s.copied, report.PrintDone)
}

func TestAReprintReplacesTheJobInThePrinter(t *testing.T) {
	s := stuck(t)
	s.spooler.refuses.Store(true)
	s.advance(62 * time.Minute)
	s.because(s.id, printing.InDoubt, printing.CancelPending)
	again := s.do(doctor, "printing.retry", printing.ByJob{Job: s.id}).About.ID
	s.spooler.refuses.Store(false)
	s.because(s.id, printing.Cancelled, printing.CancelConfirmed)
	must(t, s.paper.SetPage(paper.Condition{}))
	s.until(again, printing.Printed)
	s.copyUntil(s.copied, report.PrintDone)
	s.clearJam(1)
}

func TestAJobThatReusesTheNumberIsNotCancelled(t *testing.T) {
	s := stuck(t)
	s.stop()
	s.spool("another", true)
	s.crash(s.id, printing.Step{State: printing.WaitingPrinter, Number: 2})
	s.do(doctor, "printing.cancel", printing.ByJob{Job: s.id})
	s.run()
	s.because(s.id, printing.Cancelled, printing.CancelConfirmed)
	if s.clearJam(1); !t.Failed() && s.paper.Pages()[0].Name != "another" {
		t.Error("the wrong job was cancelled")
	}
}
