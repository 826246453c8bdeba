package joins

import (
	"context"

	"xiangyi/cmd/sandbox/peer/region"
)

func (r *run) platformSteps() (steps []step) {
	for _, p := range r.platforms {
		name, system := "the "+p.name+" platform ("+p.standard+")", p.system()
		set := func(f region.Fault) action { return call(func() { p.Set(f, r.patients[0]) }) }
		onlyOneMissing := eventually(func(context.Context) error {
			return expect("notes filed", len(r.recipients()[system]), len(r.notes)-1)
		})
		steps = append(steps,
			r.outage(name, system, p.port),
			script(name+" is slow", "it misses the 3 s limit; the repeat has the same identifier",
				r.spoiled(p.port, silent), r.shows(system, timedOut)),
			script(name+" is wrong", "a web page is no receipt; a refused note is parked with its reason while another patient's goes on",
				r.spoiled(p.port, garbled), r.shows(system, invalidResponse),
				set(region.Refusing), r.write(0), r.write(1), r.sees(operator, "/delivery", region.RefusalReason), onlyOneMissing,
				set(region.None), r.press(operator, "/delivery/system/"+system, "delivery.retry-all", nil), r.delivered()),
			script(name+" is repetitive", "it repeats an old acknowledgement, which the county does not take as a receipt",
				set(region.Repetitive), r.write(0), r.delivered(),
				eventually(func(context.Context) error {
					filed := p.Filed()
					return expect("the note was offered again", filed[len(filed)-1].Copies > 1, true)
				}), set(region.None)),
		)
	}
	return steps
}
