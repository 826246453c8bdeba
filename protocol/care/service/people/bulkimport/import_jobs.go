package bulkimport

import (
	"sync"
	"time"

	"xiangyi/protocol/care"
)

// Jobs are the runs and withdrawals of imports in this process. The host starts them, and an import's page asks whether
// its job is alive, which the records cannot say after a kill.
type Jobs struct {
	mu      sync.Mutex
	since   time.Time // when the host started
	running map[jobKey]chan struct{}
	failed  map[jobKey]time.Time
}

type jobKey struct {
	id    care.ID
	phase Phase
}

// OpenJobs gives a starting host the Jobs that the roster's pages ask.
func OpenJobs(roster []care.Service, now time.Time) *Jobs {
	j := newJobs()
	for _, shared := range care.Contributions[care.HostState[*Jobs]](roster) {
		j = shared.Value
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	j.since = now
	return j
}

func newJobs() *Jobs {
	return &Jobs{running: map[jobKey]chan struct{}{}, failed: map[jobKey]time.Time{}}
}

// Begin registers a job, unless it runs already. ended is closed by its End.
func (j *Jobs) Begin(id care.ID, phase Phase) (ended <-chan struct{}, isNew bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	key := jobKey{id, phase}
	if isNew = j.running[key] == nil; isNew {
		j.running[key] = make(chan struct{})
	}
	return j.running[key], isNew
}

// End follows a Begin that was new.
func (j *Jobs) End(id care.ID, phase Phase, finished bool, now time.Time) {
	j.mu.Lock()
	defer j.mu.Unlock()
	key := jobKey{id, phase}
	close(j.running[key])
	delete(j.running, key)
	delete(j.failed, key)
	if !finished {
		j.failed[key] = now
	}
}

// stalledAfter is how long an import that another node or station runs may go without progress before it counts as
// interrupted.
const stalledAfter = 2 * time.Minute

// state reports whether an unfinished import runs in this process, or nowhere. Another process's job would have
// reported progress since this host started, and since its own job failed.
func (j *Jobs) state(id care.ID, v *Import, now time.Time) (runsHere, stalled bool) {
	if v.Phase != Running && v.Phase != Withdrawing {
		return false, false
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	key := jobKey{id, v.Phase}
	if j.running[key] != nil {
		return true, false
	}
	progressed := v.Changed.After(j.since) && v.Changed.After(j.failed[key])
	return false, !progressed || now.Sub(v.Changed) > stalledAfter
}
