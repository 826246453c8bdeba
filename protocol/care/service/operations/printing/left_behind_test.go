package printing

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestDoctorIsToldOfAResidentsPaperThatMayComeOutLater(t *testing.T) {
	sent := Step{State: Printing, Send: true}
	unreachable := Step{State: InDoubt, Why: CancelPending}
	for name, c := range map[string]struct {
		what  What
		asker care.ID
		steps []Step
		open  int
	}{
		"printed in the turn":        {Report, granny, []Step{sent, {State: Printed}}, 0},
		"never sent":                 {Report, granny, []Step{{State: Failed, Why: TooLate}}, 0},
		"printer without power":      {Report, granny, []Step{sent, unreachable}, 1},
		"it confirms the cancelling": {Report, granny, []Step{sent, unreachable, {State: Failed, EndsCancel: true}}, 0},
		"it printed after the turn":  {Report, granny, []Step{sent, unreachable, {State: Printed, EndsCancel: true}}, 1},
		"it forgot the job": {
			Report, granny, []Step{sent, unreachable, {State: InDoubt, Why: Forgotten, EndsCancel: true}}, 1,
		},
		"slip printer falls silent": {Slip, granny, []Step{sent, {State: InDoubt, Why: Silent}}, 1},
		"the doctor's own page":     {Report, "", []Step{sent, unreachable}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			_, s := station(t)
			in := order(result, c.what, 1)
			in.Asker = c.asker
			id := s.Do(driver, "printing.queue", in).About.ID
			for _, step := range c.steps {
				s.Do(driver, "printing.state", step.of(id))
			}
			expectOpen := func(want int) {
				t.Helper()
				s.Look(func(r protocol.Reader) error {
					tasks, err := leftBehindTask.List(r, "v01")
					if len(tasks) != want {
						t.Errorf("open tasks: %+v, want %d", tasks, want)
					}
					return err
				})
			}
			expectOpen(c.open)
			if job(t, s, id).State == InDoubt {
				s.Do(doctor, "printing.confirm", ByJob{id})
				expectOpen(0)
			}
		})
	}
}
