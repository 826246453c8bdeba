package report

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// CloseRefusal is the action that connectors run once they have accepted a message that they had refused.
const CloseRefusal protocol.ActionName = "report.close-refusal"

// CloseRefusalInput is its input.
type CloseRefusalInput struct {
	Held care.ID `json:"held"`
}

// closeRefusal leaves an entry with a critical value to a clinician: a wrong mapping could have dropped that value.
func closeRefusal() care.Action {
	return care.Do(care.Action{
		Name: CloseRefusal, Title: "被拒收的消息已重新接收", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in CloseRefusalInput) error {
		h, err := waiting(d, in.Held)
		if err != nil || h.Why != heldRefused || highest(heldAlerts(&h)) == diagnosticreport.AlertCritical {
			return err
		}
		h.State, h.Done, h.By = diagnosticreport.Attached, d.Now(), d.Actor.ID
		_, err = care.Write(d, diagnosticreport.HeldKind, protocol.Draft{Ref: diagnosticreport.HeldKind.Ref(in.Held)}, &h)
		return err
	})
}
