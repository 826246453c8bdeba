package ending

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	offerWords = "死亡或注销登记已撤销，此前终止的授权没有自动恢复。请向居民核实是否恢复"
	restored   = "restored" // the result of the task
)

// offered reports whether a step's task offers its commitment back.
func (g *registry) offered(s *Step, t *care.Task) bool {
	kind := g.byKind[s.About.Kind]
	restorable := kind != nil && kind.Restore != nil
	return restorable && s.State == Lapsed && t.State == "open" && t.For == care.Doctor
}

// restore does not write the step, so it works offline.
func (g *registry) restore() care.Action {
	return care.Do(moveAction("ending.restore", "恢复授权", care.Doctor), func(d *care.Deed, in ByStep) error {
		s, t, err := in.read(d, d.Actor)
		if err != nil {
			return err
		}
		if !g.offered(&s, &t) {
			return protocol.Refuse("not-restorable", "这项事项不能恢复，或已经处理过了").Offer("/")
		}
		if err := g.byKind[s.About.Kind].Restore(d, s.About.ID); err != nil {
			return err
		}
		return care.DecideTask(d, s.Task, restored)
	})
}
