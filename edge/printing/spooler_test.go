package printing

import (
	"context"
	"testing"
	"time"

	"xiangyi/devices/printer"
	"xiangyi/protocol/care/service/operations/printing"
)

// fixedAnswers prints, but always reports one status, and one state for its first job.
type fixedAnswers struct {
	PagePrinter
	status printer.Status
	first  printer.JobState
}

func (f fixedAnswers) Status(context.Context) (printer.Status, error) { return f.status, nil }

func (f fixedAnswers) JobStatus(ctx context.Context, id printer.JobID) (printer.Job, error) {
	at, err := f.PagePrinter.JobStatus(ctx, id)
	if id == 1 {
		at.State = f.first
	}
	return at, err
}

func TestNoJobOrOldFaultBlocksTheQueue(t *testing.T) {
	for name, tt := range map[string]struct {
		status printer.Status
		first  printer.JobState
		want   printing.State
	}{
		"cleared jam":   {printer.Status{Condition: printer.Jam, IdleSpooler: true}, printer.Completed, printing.Printed},
		"failed filter": {printer.Status{Condition: printer.Ready, IdleSpooler: true}, printer.Stopped, printing.Failed},
		"held":          {printer.Status{Condition: printer.Ready}, printer.Held, printing.WaitingPrinter},
		"stalled":       {printer.Status{Condition: printer.Ready}, printer.Processing, printing.WaitingPrinter},
	} {
		t.Run(name, func(t *testing.T) {
			v := open(t)
			v.lab()
			v.config.Pages = fixedAnswers{v.config.Pages, tt.status, tt.first}
			v.run()
			id, _ := v.print("")
			await(v, printing.JobKind.Ref(id), func(j *printing.Job) bool { return j.Number != 0 })
			v.advance(stallTime + time.Second)
			v.until(id, tt.want)
			if tt.want.Waiting() {
				v.do(doctor, "printing.cancel", printing.ByJob{Job: id})
			}
		})
	}
}
