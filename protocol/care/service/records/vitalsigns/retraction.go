package vitalsigns

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// retractable does what exam.entered-in-error does. A reading moves by exam.move.
var retractable = care.Retractable{
	Kind: observation.KindObservation, Label: "测量记录", Mode: care.RetractSelfMarked, AnyClinician: true,
	Voided: func(rec *protocol.Record) (bool, error) {
		o, err := current(rec)
		return o.Status == observation.EnteredInError, err
	},
	Cancel: func(d *care.Deed, w *care.Retracting) error {
		return void(d, Withdraw{Observation: w.Record.Ref.ID, Reason: w.Reason})
	},
}
