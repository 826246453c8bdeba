package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// goesTo refuses to lend anything to a station that was closed.
func goesTo(r protocol.Reader, site protocol.Site) error {
	closed, err := care.Closed(r, site)
	if err == nil && closed {
		return protocol.Refuse("site-closed", "这个村站已停用，不能再分号给它").OnField("site")
	}
	return err
}

// takeBack has the county take by force whatever a station holds that was closed. What
// it sold and did not send yet stands behind the fence when it comes, and becomes a task
// to rebook.
func takeBack(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
	site, reason := string(c.About().ID), "站点已停用"
	slots, err := care.All(r, SlotKind, SlotsByHolder.Where(site, string(SlotFree)).Since(r.Now()))
	if err != nil {
		return nil, err
	}
	for _, s := range slots {
		out = append(out, ask("appointment.repossess", RepossessInput{s.Ref.ID, reason}))
	}
	numbers, err := standingNumbers(care.All(r, NumbersKind, NumbersByHolder.Where(site).Since(r.Now().AddDate(0, 0, -1))))
	for _, n := range numbers {
		if n.Value.Holder != protocol.County {
			out = append(out, ask("appointment.repossess-numbers", RepossessNumbers{n.Ref.ID, reason}))
		}
	}
	return out, err
}
