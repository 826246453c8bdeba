package delivery

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// shares lists what far sides took.
func shares(r protocol.Reader, from, to time.Time) ([]care.Share, error) {
	var out []care.Share
	all, err := systems(r)
	if err != nil {
		return nil, err
	}
	for _, far := range all {
		found, err := disclosed(r, far.name, from, to)
		if err != nil {
			return nil, err
		}
		for i := range found {
			v := &found[i].Value
			purpose := cmp.Or(care.PurposeOf(v.About.Kind), care.ForCare)
			toDutyNumber := v.About.Kind == care.KindNotice && found[i].Head().Subject == ""
			if purpose == care.ForOperations || v.About.Kind == care.KindStaff || toDutyNumber {
				continue // no patient's data
			}
			out = append(out, care.Share{At: v.At, To: far.title, What: care.KindLabelOf(v.About.Kind).Name, Person: found[i].Head().Subject, Purpose: purpose})
		}
	}
	return out, nil
}

// disclosed lists the deliveries whose data a recipient holds. An SMS provider holds a message from its acceptance,
// whether or not it then reaches the phone.
func disclosed(r protocol.Reader, recipient care.ID, from, to time.Time) (out []care.Found[care.Delivery], err error) {
	held := []care.DeliveryState{care.DeliveryAcknowledged}
	if recipient == care.Messenger {
		held = append(held, Accepted, care.DeliveryParked, care.DeliveryInDoubt)
	}
	for _, state := range held {
		found, err := care.All(r, care.DeliveryKind, care.DeliveriesByState.Where(string(recipient), string(state)).Since(from).Before(to))
		if err != nil {
			return nil, err
		}
		for _, f := range found {
			if state == care.DeliveryAcknowledged || f.Value.Foreign != "" {
				out = append(out, f)
			}
		}
	}
	return out, nil
}
