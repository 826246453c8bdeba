package channel

import (
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

type task struct {
	Description string    `json:"description"`
	Subject     string    `json:"subject,omitempty"`
	Count       int       `json:"count,omitzero"`
	PickupCode  string    `json:"pickupCode,omitempty"`
	Instruction string    `json:"instruction,omitempty"`
	Urgent      bool      `json:"urgent"`
	Start       time.Time `json:"start,omitzero"`
	Due         time.Time `json:"due,omitzero"`
	Location    string    `json:"location,omitempty"`
	Clash       bool      `json:"clash"`
	DueFen      care.Fen  `json:"dueFen,omitzero"`
	Page        string    `json:"page"`
}

// tasks gives what the home page shows, which a bystander may read.
func tasks(a *API, v parts.Waiting) list[task] {
	return list[task]{each(v.Steps, func(p parts.Pending) task {
		out := task{
			Description: a.chinese(p.Label),
			Subject:     p.Subject,
			Count:       p.Count,
			PickupCode:  p.Code,
			Instruction: p.PublicInstruction(),
			Urgent:      p.Urgent,
			Location:    p.Place,
			Clash:       p.Clash,
			DueFen:      p.Fen,
			Page:        p.Path,
		}
		switch {
		case p.Urgent: // its time only orders the list
		case p.Booked:
			out.Start = local(p.Due)
		default:
			out.Due = local(p.Due)
		}
		return out
	})}
}
