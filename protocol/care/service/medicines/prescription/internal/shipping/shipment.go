package shipping

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
	"xiangyi/protocol/codec/normal"
)

// DeliveryRequest is the input of prescription.deliver.
type DeliveryRequest struct {
	Prescription care.ID `json:"prescription"`
	Courier      care.ID `json:"courier"`
	Address      string  `json:"address"`
	Phone        string  `json:"phone,omitempty"` // empty: the registered one
	Agreed       bool    `json:"agreed,omitzero"` // to giving name, address and number to the courier
}

func (in *DeliveryRequest) shipment(r protocol.Reader, person care.ID) (*rx.Shipment, error) {
	who, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return nil, err
	}
	open, err := openCouriers(r)
	i := slices.IndexFunc(open, func(c care.Found[Courier]) bool { return c.Ref.ID == in.Courier })
	phone, badPhone := normal.Phone(cmp.Or(strings.TrimSpace(in.Phone), who.Phone))
	address := strings.TrimSpace(normal.Text(in.Address))
	switch n := len([]rune(address)); {
	case err != nil:
		return nil, err
	case i < 0:
		return nil, protocol.Refuse("no-courier", "这家现在不送药，请换一种取药方式")
	case n < 5 || n > 100:
		return nil, protocol.Refuse("address-wrong", "请写清乡镇、村和门牌，5 到 100 个字").OnField("address")
	case badPhone != nil:
		return nil, protocol.Refuse("phone-wrong", "请写一个打得通的电话").OnField("phone")
	case !in.Agreed:
		return nil, protocol.Refuse("not-agreed", "要本人同意把姓名、地址和电话交给配送单位，才能送药").OnField("agreed")
	}
	return &rx.Shipment{
		Person: person, Prescription: in.Prescription, At: r.Now(), Address: address, Phone: phone.Digits,
		Place: open[i].Value.Place, Partner: in.Courier, Courier: open[i].Value.Name,
	}, nil
}

// deliver chooses delivery. Like any choice of place, it can be changed until the medicine is dispensed.
func deliver(k *safety.Checker) care.Action {
	a := forms.ClinicalAction(rx.ActDeliver, "申请送药上门", care.Resident, care.Doctor)
	a.Errand, a.Lane = care.ErrandResults, protocol.Administrative
	return care.Do(a, func(d *care.Deed, in DeliveryRequest) error {
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		if err := care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth); err != nil {
			return err
		}
		if err := rx.NeedCollectable(&c); err != nil {
			return err
		}
		if err := care.NeedLiving(d, c.Person); err != nil {
			return err
		}
		if err := counter.MayShip(d, k, c.Lines); err != nil {
			return err
		}
		s, err := in.shipment(d, c.Person)
		if err != nil {
			return err
		}
		id := d.NewID()
		if err := rx.AddShipmentStep(d, s, id, rx.ShipRequested, ""); err != nil {
			return err
		}
		return counter.ChoosePlace(d, &c, &medicationrequest.Choice{
			Person: c.Person, Place: s.Place, Site: protocol.County, By: d.Actor.ID, At: d.Now(), Code: c.Review.Code, Shipment: id,
		})
	})
}

// Tracking is the input of prescription.track.
type Tracking struct {
	Shipment care.ID `json:"shipment"`
	State    string  `json:"state"`
	Words    string  `json:"words"`
}

// track records the courier's report. A returned or lost parcel frees the prescription, but is not restocked.
func track() care.Action {
	a := forms.ClinicalAction("prescription.track", "记录配送进度", care.Pharmacist)
	a.Place, a.Lane = care.InCounty, protocol.Administrative
	return care.Do(a, func(d *care.Deed, in Tracking) error {
		s, err := rx.FindShipment(d, in.Shipment)
		switch err = cmp.Or(err, needSender(d, &s, d.Actor)); {
		case err != nil:
			return err
		case !slices.Contains(rx.UnderWay, s.State):
			return protocol.Refuse("not-under-way", "这次配送尚未寄出，或已经结束")
		case !slices.ContainsFunc(rx.TrackedStates, func(c care.Coded) bool { return c.Code == in.State }):
			return protocol.Refuse("state-missing", "请选择配送进度").OnField("state")
		case forms.Reason{Why: in.Words}.Check() != nil:
			return protocol.Refuse("words-missing", trackingHint).OnField("words")
		case len(s.Steps) >= rx.MaxShipmentSteps && slices.Contains(rx.UnderWay, in.State):
			return protocol.Refuse("steps-many", "进度最多记 50 条，请记录最终结果")
		}
		err = rx.AddShipmentStep(d, &s, in.Shipment, in.State, strings.TrimSpace(in.Words))
		if err != nil || in.State != rx.ShipReturned && in.State != rx.ShipLost {
			return err
		}
		h, _, err := care.Read(d, medicationdispense.HandoutKind, s.Handout)
		if err != nil {
			return err
		}
		why := care.WordOf(rx.TrackedStates, in.State)
		_, err = counter.UndoHandout(d, &h, s.Handout, why, why)
		return err
	})
}

const trackingHint = "到了哪里、谁签收的，或没送到的原因，2 到 200 个字"

func needSender(r protocol.Reader, s *rx.Shipment, who care.Actor) error {
	own, err := stock.Employer(r, who.ID)
	if err == nil && own != s.Place {
		err = protocol.Refuse("elsewhere", "这是别的药房的配送")
	}
	return err
}

// shipmentDisclosures lists what couriers were told.
func shipmentDisclosures(r protocol.Reader, from, to time.Time) (out []care.Share, err error) {
	found, err := care.All(r, rx.ShipmentKind, rx.AllShipments.Since(from).Before(to))
	for i := range found {
		if s := &found[i].Value; s.Handout != "" {
			out = append(out, care.Share{At: s.At, To: s.Courier, What: "收件人的姓名、地址和电话", Person: s.Person, Purpose: care.ForCare})
		}
	}
	return out, err
}
