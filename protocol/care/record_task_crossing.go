package care

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
)

// CrossingSide is what one site did without knowing of the other's work. See TaskType.Sides.
type CrossingSide struct {
	Site protocol.Site
	By   ID
	At   time.Time
	Did  string // zh-CN, translated: 停用, 发药
	What string // as recorded, such as a medicine with its dose and the reason; never a stored code
	// Typed repeats what people wrote of What. Its other phrases are translated.
	Typed string
	// Source is the record that says so. The list withholds a protected one.
	Source FactSource
	// Choose decides for this side. Without it the decision is made on the task's page.
	Choose *screen.Button
}

// SideOf describes a revision as one side of a crossing.
func SideOf(h *protocol.Head, by ID, at time.Time, did, what string) CrossingSide {
	source := FactSource{Ref: h.Ref, At: at, Protected: h.Class == protocol.ClassSensitive}
	return CrossingSide{Site: h.Site, By: by, At: at, Did: did, What: what, Source: source}
}

// SidesFor gives an action the sides of a task. There are none if it did not arise from work done apart.
func (tt TaskType) SidesFor(d *Deed, id ID, t Task) ([]CrossingSide, error) {
	if tt.Sides == nil {
		return nil, nil
	}
	l := NewLook(d, d.Actor)
	l.roster = d.Roster()
	return tt.Sides(l, id, t)
}
