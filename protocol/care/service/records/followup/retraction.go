package followup

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// retractables do what followup.void does, and followup.end with the reason "error".
func (ports Ports) retractables() []care.Contribution {
	voided := func(field string, is func(string) bool) func(*protocol.Record) (bool, error) {
		return func(rec *protocol.Record) (bool, error) {
			text, err := rec.Head().Value.Text(field)
			return is(text), err
		}
	}
	return []care.Contribution{
		care.Retractable{Kind: KindCall, Label: "催访记录"},
		care.Retractable{
			Kind: KindVisit, Label: "慢病随访", Mode: care.RetractSelfMarked,
			Voided: voided("voided", func(reason string) bool { return reason != "" }),
			Cancel: func(d *care.Deed, w *care.Retracting) error {
				v, _, err := care.Read(d, VisitKind, w.Record.Ref.ID)
				if err != nil {
					return err
				}
				return ports.voidVisit(d, w.Record.Ref.ID, &v, w.Reason)
			},
		},
		care.Retractable{
			Kind: KindEnrolment, Label: "纳入慢病管理", Mode: care.RetractSelfMarked,
			Voided: voided("endReason", func(reason string) bool { return reason == "error" }),
			Cancel: func(d *care.Deed, w *care.Retracting) error {
				e, _, err := care.Read(d, EnrolmentKind, w.Record.Ref.ID)
				if err != nil {
					return err
				}
				e.Ended, e.EndReason, e.Voided = dayOf(d.Now()), "error", w.Reason
				_, err = care.Write(d, EnrolmentKind, protocol.Draft{Ref: w.Record.Ref}, &e)
				return err
			},
		},
	}
}
