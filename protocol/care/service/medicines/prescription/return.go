package prescription

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

type returnInput struct {
	forms.Reason
	Revision string `json:"revision"` // that the pharmacist saw
}

// giveBack returns it to its writer, who changes it and signs again.
func giveBack() care.Action {
	return care.Do(forms.ClinicalAction("prescription.return", "退回处方", care.Pharmacist), func(d *care.Deed, in returnInput) error {
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		if err := care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth); err != nil {
			return err
		}
		if err := reviewable(d, &c, d.Actor); err != nil {
			return err
		}
		if in.Revision != c.Rec.Head().String() {
			return protocol.Refuse("changed", "医生刚刚修改了这张处方，请重新审核")
		}
		c.Review.Reviewer, c.Review.Why = d.Actor.ID, strings.TrimSpace(in.Why)
		return rx.WriteReview(d, &c, medicationrequest.Returned)
	})
}
