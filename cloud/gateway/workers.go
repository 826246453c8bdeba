package gateway

// workers runs each job in a goroutine at once, and reuses goroutines whose job is done: a new one grows its stack
// several times to sign a receipt, which costs nearly as much as the signature.
type workers struct {
	idle chan func()
	stop <-chan struct{} // ends the idle ones
}

func newWorkers(stop <-chan struct{}) workers { return workers{idle: make(chan func()), stop: stop} }

func (w workers) run(job func()) {
	select {
	case w.idle <- job:
	default:
		go w.serve(job)
	}
}

func (w workers) serve(job func()) {
	for {
		job()
		select {
		case job = <-w.idle:
		case <-w.stop:
			return
		}
	}
}
