package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// cancelAfterClosure cancels the outstanding appointments of a resident who closed their account.
func cancelAfterClosure(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
	names, err := care.Names(r, c.Subject)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		q := protocol.Query{Kind: KindAppointment, Index: "person", Match: []string{string(name)}}
		found, err := care.All[Appointment](r, q)
		if err != nil {
			return nil, err
		}
		for i := range found {
			if found[i].Value.Changeable(r.Now()) {
				out = append(out, ask("appointment.cancel", CancelInput{Appointment: found[i].Ref.ID, Reason: "居民已注销账户"}))
			}
		}
	}
	return out, nil
}
