package printing

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/peer/paper"
	"xiangyi/devices/printer"
	"xiangyi/devices/printer/ipp"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/care/service/records/report"
)

// watchTurn puts the resident at the kiosk, until the result is set.
func (v *village) watchTurn() (left *atomic.Bool) {
	left = new(atomic.Bool)
	v.config.Present = func(who care.ID, _ bool) bool { return who == granny && !left.Load() }
	return left
}

// reminders are the paths of the printing service's entries on a to-do list.
func (v *village) reminders(person care.ID) (paths []string) {
	v.Helper()
	list := care.Contributions[care.ToDoList]([]care.Service{printing.Service()})[0]
	must(v.T, v.store.View(v.Context(), func(r protocol.Reader) error {
		toDos, err := list(r, person)
		for _, toDo := range toDos {
			paths = append(paths, toDo.Path)
		}
		return err
	}))
	return paths
}

func TestAReportIsWithdrawnWhenItsTurnEnds(t *testing.T) {
	for name, c := range map[string]struct{ inPrinter, restart bool }{
		"at the station":                 {},
		"in the printer":                 {inPrinter: true},
		"at the station, over a restart": {restart: true},
		"in the printer, over a restart": {inPrinter: true, restart: true},
	} {
		t.Run(name, func(t *testing.T) {
			v := open(t)
			v.lab()
			left := v.watchTurn()
			if c.inPrinter {
				v.config.Pages = &spooler{late: late{PagePrinter: v.config.Pages}}
			}
			must(t, v.paper.SetPage(paper.Condition{Jam: true}))
			stop := v.run()
			id, copied := v.print("")
			if j := v.until(id, printing.WaitingPrinter); j.Sent.IsZero() == c.inPrinter {
				t.Fatalf("the job is not %s: %+v", name, j)
			}
			if c.restart {
				stop()
			}
			left.Store(true)
			if c.restart {
				v.run()
			}
			v.because(id, printing.Failed, printing.TooLate)
			v.copyUntil(copied, report.PrintFailed)
			v.clearJam(0)
			if got := v.reminders(granny); !slices.Equal(got, []string{"/report/print/" + string(copied)}) {
				t.Errorf("she is reminded of %q", got)
			}
			if got := v.reminders("p-other"); got != nil {
				t.Errorf("somebody else is reminded of %q", got)
			}

			left.Store(false)
			v.advance(time.Minute)
			again, _ := v.print("")
			v.until(again, printing.Printed)
			if got := v.reminders(granny); got != nil {
				t.Errorf("with the report in her hand she is reminded of %q", got)
			}
		})
	}
}

func TestWaitingSlipsEndWithTheTurnUnlessTheDoctorAsks(t *testing.T) {
	v := open(t)
	left := v.watchTurn()
	must(t, v.paper.SetSlip(paper.Condition{Paper: paper.Out}))
	v.run()
	first, behind := v.book("a1"), v.book("a2")
	v.until(first, printing.WaitingPaper)
	v.until(behind, printing.Queued)
	left.Store(true)
	v.because(first, printing.Failed, printing.TooLate)
	v.because(behind, printing.Failed, printing.TooLate)
	must(t, v.paper.SetSlip(paper.Condition{}))

	v.do(doctor, "printing.retry", printing.ByJob{Job: behind})
	v.until(behind, printing.Printed)
	if n := len(v.paper.Slips()); n != 1 {
		t.Errorf("%d slips came out, want the doctor's only", n)
	}
}

// A stopped printer may be switched off at any moment, and would then keep the page beyond the turn.
func TestAStoppedPrinterKeepsNoResidentsPage(t *testing.T) {
	v := open(t)
	v.lab()
	v.watchTurn()
	v.config.Pages = &spooler{late: late{PagePrinter: v.config.Pages}}
	must(t, v.paper.SetPage(paper.Condition{Jam: true}))
	v.run()
	id, copied := v.print("")
	v.because(id, printing.WaitingPrinter, "jam")
	v.advance(connectTime + time.Second)
	v.because(id, printing.Failed, printing.Withdrawn)
	v.copyUntil(copied, report.PrintFailed)
	v.clearJam(0)
	again, _ := v.print("")
	v.until(again, printing.Printed)
}

// keepsJobs is a printer that lets no job expire.
type keepsJobs struct{ PagePrinter }

func (k keepsJobs) Print(ctx context.Context, name string, pdf []byte, copies int, expiry time.Duration) (printer.JobID, error) {
	if expiry > 0 {
		return 0, &printer.Fault{Outcome: printer.NotSent, Err: ipp.ErrNoExpiry}
	}
	return k.PagePrinter.Print(ctx, name, pdf, copies, expiry)
}

func TestAResidentPrintsNoPageWhereNoJobExpires(t *testing.T) {
	v := open(t)
	v.lab()
	v.watchTurn()
	v.config.Pages = keepsJobs{v.config.Pages}
	v.run()
	id, copied := v.print("")
	v.because(id, printing.Failed, printing.StaffOnly)
	v.copyUntil(copied, report.PrintFailed)
	if pages := v.paper.Pages(); len(pages) != 0 {
		t.Errorf("%d pages came out", len(pages))
	}
}
