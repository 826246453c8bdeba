package joins

import (
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/cmd/sandbox/scripted"
)

func (r *run) platformSteps() (steps []scripted.Step) {
	for _, p := range r.platforms {
		name, system := "the "+p.name+" platform ("+p.standard+")", p.system()
		set := func(f region.Fault) func() { return func() { p.Set(f, r.patients[0]) } }
		onlyOneMissing := func() {
			r.Eventually(func() { scripted.Expect("notes filed", len(r.recipients()[system]), len(r.notes)-1) })
		}
		offeredAgain := func() {
			r.Eventually(func() {
				filed := p.Filed()
				scripted.Expect("the note was offered again", filed[len(filed)-1].Copies > 1, true)
			})
		}
		retryAll := func() { r.submit(operator, "/delivery/system/"+system, "delivery.retry-all", nil) }
		steps = append(steps,
			r.outage(name, system, p.port),
			step(name+" is slow", "it misses the 3 s limit; the repeat has the same identifier",
				r.spoiled(p.port, silent), r.shows(system, timedOut)),
			step(name+" is wrong", "a web page is no receipt; a refused note is parked with its reason while another patient's goes on",
				r.spoiled(p.port, garbled), r.shows(system, invalidResponse),
				set(region.Refusing), r.write(0), r.write(1), r.parked(region.RefusalReason), onlyOneMissing,
				set(region.None), retryAll, r.delivered),
			step(name+" is repetitive", "it repeats an old acknowledgement, which the county does not take as a receipt",
				set(region.Repetitive), r.write(0), r.delivered, offeredAgain, set(region.None)),
		)
	}
	return steps
}
