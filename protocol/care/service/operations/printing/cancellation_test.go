package printing

import "testing"

func TestAJobIsShownAsCancelledOnlyIfItCannotPrint(t *testing.T) {
	const cancelled, uncertain = "已取消打印", "纸可能还会出来"
	inPrinter := Step{State: WaitingPrinter, Why: "offline", Send: true}
	for name, c := range map[string]struct {
		what           What
		before, answer Step
		want           string
	}{
		"never sent":             {Report, Step{State: WaitingPaper}, Step{}, cancelled},
		"aborted at the printer": {Report, Step{State: Failed, Why: Aborted, Send: true}, Step{}, cancelled},
		"no answer yet":          {Report, inPrinter, Step{}, uncertain},
		"confirmed":              {Report, inPrinter, Step{State: Failed}, cancelled},
		"forgotten":              {Report, inPrinter, Step{State: InDoubt, Why: Forgotten}, uncertain},
		"too late":               {Report, inPrinter, Step{State: Printed}, "已打印"},
		"a slip that was sent":   {Slip, Step{State: InDoubt, Why: Silent, Send: true}, Step{}, uncertain},
	} {
		t.Run(name, func(t *testing.T) {
			_, s := station(t)
			id := ask(s, result, c.what, 1)
			s.Do(driver, "printing.state", c.before.of(id))
			s.Do(doctor, "printing.cancel", ByJob{id})
			if c.answer.State != "" {
				c.answer.EndsCancel = true
				s.Do(driver, "printing.state", c.answer.of(id))
			}
			if j := job(t, s, id); j.says().Title != c.want || j.mark().Text != c.want {
				t.Errorf("the kiosk says %s and the desk %s, want %s", j.says().Title, j.mark().Text, c.want)
			}
		})
	}
}
