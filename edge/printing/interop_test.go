package printing

import (
	"testing"
	"time"

	"xiangyi/devices/printer"
	"xiangyi/devices/printer/ipp"
	"xiangyi/devices/printer/ipptest"
	"xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/care/service/records/report"
)

func behindCUPS(t *testing.T) (*village, *ipptest.Queue) {
	queue := ipptest.StartCUPS(t)
	v := open(t)
	pages, err := ipp.New(ipp.Options{URL: queue.URL})
	must(t, err)
	v.config.Pages = pages
	v.lab()
	v.run()
	return v, queue
}

func TestInteropCUPSDropsACancelledJob(t *testing.T) {
	for _, how := range []string{"expired", "cancelled", "stopped"} {
		t.Run(how, func(t *testing.T) {
			v, queue := behindCUPS(t)
			queue.SwitchOff(t)
			id, copied := v.print("")
			await(v, printing.JobKind.Ref(id), func(j *printing.Job) bool { return j.Number != 0 })
			v.advance(time.Minute)
			v.because(id, printing.WaitingPrinter, "offline")
			if how == "stopped" {
				queue.Admin(t, "cupsdisable")
				v.because(id, printing.WaitingPrinter, "paused")
			}
			if how == "expired" {
				v.advance(time.Hour)
				v.because(id, printing.Failed, printing.TooLate)
			} else {
				v.do(doctor, "printing.cancel", printing.ByJob{Job: id})
				v.because(id, printing.Cancelled, printing.CancelConfirmed)
			}
			v.copyUntil(copied, report.PrintFailed)
			queue.SwitchOn(t)
			queue.Admin(t, "cupsenable")
			next, _ := v.print("") // the queue keeps its order, so the first would be out by then
			v.until(next, printing.Printed)
			if n := len(queue.Printed(t)); n != 1 {
				t.Errorf("%d sheets came out, want only the second job", n)
			}
		})
	}
}

func TestInteropAStoppedCUPSQueueIsAFault(t *testing.T) {
	for stop, resume := range map[string]string{"cupsdisable": "cupsenable", "cupsreject": "cupsaccept"} {
		t.Run(stop, func(t *testing.T) {
			v, queue := behindCUPS(t)
			queue.Admin(t, stop)
			if c, _ := New(v.config).Stands(t.Context(), printing.Report); c != printer.Paused {
				t.Fatalf("the printer is %s", c)
			}
			id, _ := v.print("")
			v.because(id, printing.WaitingPrinter, "paused")
			queue.Admin(t, resume)
			v.until(id, printing.Printed)
			if n := len(queue.Printed(t)); n != 1 {
				t.Errorf("%d sheets came out", n)
			}
		})
	}
}

func TestInteropCUPSDropsAnExpiredJobUnasked(t *testing.T) {
	queue := ipptest.StartCUPS(t)
	pages, err := ipp.New(ipp.Options{URL: queue.URL})
	must(t, err)
	queue.SwitchOff(t)
	id, err := pages.Print(t.Context(), "expires", []byte("%PDF-1.7"), 1, time.Second)
	must(t, err)
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) { // cupsd has its own clock
		at, err := pages.JobStatus(t.Context(), id)
		must(t, err)
		if at.State == printer.Canceled {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("the job is still %s", at.State)
		}
	}
}
