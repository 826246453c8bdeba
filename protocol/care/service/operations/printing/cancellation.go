package printing

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// The reasons of a job that was given up while a page printer had it.
const (
	CancelPending   Why = "cancel-pending"   // with InDoubt or Cancelled: the printer has yet to drop it
	CancelConfirmed Why = "cancel-confirmed" // with Cancelled
	CancelTooLate   Why = "cancel-too-late"  // with Printed
)

// maxPendingCancels is how many of the newest jobs in each of the two states are searched.
const maxPendingCancels = 200

// PendingCancels lists the jobs that a site's page printer is to drop.
func PendingCancels(r protocol.Reader, site protocol.Site) (pending []care.Found[Job], err error) {
	for _, s := range []State{InDoubt, Cancelled} {
		q := JobsByState.Where(string(site), string(s)).NewestFirst()
		jobs, _, err := care.First(r, JobKind, q, maxPendingCancels) // older jobs have left the printer
		if err != nil {
			return nil, err
		}
		pending = append(pending, jobs...)
	}
	return slices.DeleteFunc(pending, func(f care.Found[Job]) bool { return f.Value.Why != CancelPending }), nil
}

// cancelBy closes a job on a person's word. A slip printer keeps no jobs, so only a page printer can be told.
func (j *Job) cancelBy(who care.ID) {
	withPrinter := !j.Sent.IsZero() && j.State != Failed
	if withPrinter && j.What == Report {
		j.Why = CancelPending
	} else if j.State.Waiting() {
		j.Why = "" // its words promise that printing goes on
	}
	j.State, j.By = Cancelled, who
}

// endCancel takes the printer's answer: Printed, Failed if it dropped the job, or InDoubt if it cannot say.
func (j *Job) endCancel(answer *Step) {
	switch {
	case answer.State == Printed:
		j.State, j.Why = Printed, CancelTooLate
	case answer.State != Failed:
		j.Why = answer.Why
	case j.State == Cancelled:
		j.Why = CancelConfirmed
	default:
		j.State, j.Why = Failed, TooLate
	}
}

// mayStillPrint reports whether a job was given up without its printer's confirmation.
func (j *Job) mayStillPrint() bool {
	unconfirmed := slices.Contains([]Why{Silent, Interrupted, Forgotten}, j.Why)
	return j.Why == CancelPending && j.State != Printed || j.State == Cancelled && unconfirmed
}

var mayStillPrint = Said{screen.Warn, "eye", "纸可能还会出来", "打印机没有确认取消。请留意打印机，不要的纸请交给村医销毁"}

// note explains a job's state on the desk.
func (j *Job) note() string {
	if j.mayStillPrint() {
		return mayStillPrint.Text
	}
	return reasons[j.Why]
}
