package exam

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// retractable does what exam.entered-in-error does. A reading moves by exam.move.
var retractable = care.Retractable{
	Kind: KindObservation, Label: "测量记录", Mode: care.RetractSelfMarked, AnyClinician: true,
	Voided: func(rec *protocol.Record) (bool, error) {
		o, err := current(rec)
		return o.Status == EnteredInError, err
	},
	Cancel: func(d *care.Deed, w *care.Retracting) error {
		return void(d, Withdraw{Observation: w.Record.Ref.ID, Reason: w.Reason})
	},
}
