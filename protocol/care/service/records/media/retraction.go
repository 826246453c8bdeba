package media

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
)

// retractable does what media.entered-in-error does.
var retractable = care.Retractable{
	Kind: attachment.KindMedia, Label: "照片", Mode: care.RetractSelfMarked, AnyClinician: true,
	Voided: func(rec *protocol.Record) (bool, error) {
		m, err := current(rec)
		return m.Fault != nil, err
	},
	Cancel: func(d *care.Deed, w *care.Retracting) error {
		return void(d, Withdraw{Media: w.Record.Ref.ID, Reason: w.Reason})
	},
}
