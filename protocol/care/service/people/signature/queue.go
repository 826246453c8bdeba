package signature

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen/workqueue"
)

var queueSigner = workqueue.Signer{Form: queueForm, NeedValid: needValid}

func queueForm(l *care.Look, record protocol.Ref) (workqueue.SignatureForm, error) {
	b, err := BatchOf(l, record)
	if err != nil {
		return workqueue.SignatureForm{}, fmt.Errorf("prepare signature: %w", err)
	}
	if b.Blocked != nil {
		return workqueue.SignatureForm{Blocked: b.Blocked}, nil
	}
	if len(b.Contents) == 0 {
		return workqueue.SignatureForm{Blocked: protocol.Refuse("signed-already", "您已经签过这一版")}, nil
	}
	return workqueue.SignatureForm{Hidden: b.Hidden, Password: b.Password}, nil
}

func queueOf(roster []care.Service, kind protocol.Kind) (workqueue.SignedKind, bool) {
	for _, q := range care.Contributions[workqueue.SignedKind](roster) {
		if q.Kind == kind {
			return q, true
		}
	}
	return workqueue.SignedKind{}, false
}

// mayFinishInQueue asks the service that owns the record, in the transaction that signs it. Without a list's path, the
// kind's first queue decides.
func mayFinishInQueue(d *care.Deed, in *Signed, list string) error {
	for _, q := range care.Contributions[workqueue.SignedKind](d.Roster()) {
		if q.Kind == in.Kind && (list == "" || q.Path == list) {
			return q.MayFinish(d, in.ID)
		}
	}
	return notTogether()
}
