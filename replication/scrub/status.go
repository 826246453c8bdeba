package scrub

import (
	"cmp"
	"time"
)

const (
	// MaxAge is the age from which a check is overdue. With the default budgets it covers fifteen years of 6,000 visits
	// a day, at up to 73 Changes, 73 records and 146 index rows a visit.
	MaxAge = 400 * Day
	// MaxStall is how long a pass that is due may stand still.
	MaxStall = 7 * Day
)

// Status is how a job stands.
type Status struct {
	Name    string    `json:"name"`
	Oldest  time.Time `json:"oldest,omitzero"`  // all data was checked or written since; zero: no pass has ended yet
	Overdue bool      `json:"overdue,omitzero"` // Oldest, or else the first pass's start, is more than MaxAge ago
	Stalled bool      `json:"stalled,omitzero"` // see MaxStall
	Fault   string    `json:"fault,omitempty"`
	Cost    int64     `json:"cost"`    // of the current day, in the unit of the budget
	Seconds float64   `json:"seconds"` // of the current day, without pauses
}

// Late reports whether the job is overdue or stalled.
func (s Status) Late() bool { return s.Overdue || s.Stalled }

// Failed reports whether the job has found damage that stays.
func (s Status) Failed() bool { return s.Fault != "" }

// Status lists the jobs in their order.
func (r *Runner) Status() []Status {
	out, now := make([]Status, len(r.jobs)), r.now()
	hadItsTurn := now.Sub(r.opened) > 2*startDelay // it may have been switched off for weeks
	for i, job := range r.jobs {
		p := r.progress(job.Name)
		out[i] = Status{
			Name:    job.Name,
			Oldest:  p.oldest(),
			Overdue: now.Sub(cmp.Or(p.oldest(), p.Began, now)) > MaxAge,
			Stalled: hadItsTurn && now.Sub(cmp.Or(p.Moved, r.opened)) > job.Every+MaxStall,
			Fault:   p.Fault,
			Cost:    p.Cost,
			Seconds: p.Took.Seconds(),
		}
	}
	return out
}

// Oldest is Status.Oldest of one job.
func (r *Runner) Oldest(name string) time.Time {
	p := r.progress(name)
	return p.oldest()
}

// Measure gives the states of jobs as gauges.
func Measure(all []Status, gauge func(name, help string, value float64, labels ...string)) {
	one := map[bool]float64{true: 1}
	for _, s := range all {
		if !s.Oldest.IsZero() {
			gauge("xiangyi_check_oldest_seconds", "When the oldest part was checked.", float64(s.Oldest.Unix()), "check", s.Name)
		}
		gauge("xiangyi_check_late", "A background check is overdue or stalled.", one[s.Late()], "check", s.Name)
		gauge("xiangyi_check_failed", "A background check has found damage.", one[s.Failed()], "check", s.Name)
	}
}
