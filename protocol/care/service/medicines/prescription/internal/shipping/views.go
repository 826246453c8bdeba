package shipping

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// DeliveryTiles are the ways to have it sent, beside the places to collect it.
func DeliveryTiles(l *care.Look, k *safety.Checker, c *rx.Case) (out []screen.Tile, err error) {
	open, err := openCouriers(l)
	for i := range open {
		p, err := stock.FindPharmacy(l, open[i].Value.Place)
		if err != nil {
			return nil, err
		}
		tile := screen.Tile{Label: "送药上门", Icon: "send", Href: "/prescription/deliver/" + string(c.ID+"/"+open[i].Ref.ID)}
		if err := counter.ShowAvailability(l, c, p, &tile); err != nil {
			return nil, err
		}
		if tile.Note = open[i].Value.Name; counter.MayShip(l, k, c.Lines) != nil {
			tile.Closed = "有的药不能邮寄"
		}
		if err := rx.CloseIfHeld(l, c, &medicationrequest.Choice{Site: p.Site, Shipment: open[i].Ref.ID}, &tile); err != nil {
			return nil, err
		}
		out = append(out, tile)
	}
	return out, err
}

type deliveryInput struct {
	Prescription care.ID `json:"prescription"`
	Courier      care.ID `json:"courier"`
}

type deliveryPage struct {
	Prescription, Courier care.ID
	Name, Pharmacy, Next  string
	Fields                []screen.Field
}

// Frame leads back to the other choices.
func (p deliveryPage) Frame(c *screen.Chrome) {
	c.Back = "/prescription/places/" + string(p.Prescription)
}

func deliveryForm() care.View {
	v := care.View{Name: "prescription.delivery", Roles: care.Roles(care.Resident, care.Doctor), Purpose: care.ForCare,
		Errand: care.ErrandResults, Personal: true}
	return care.Show(v, func(l *care.Look, in deliveryInput) (out deliveryPage, err error) {
		c, err := rx.Read(l, in.Prescription)
		if err != nil {
			return out, err
		}
		courier, err := care.ReadOrNone(l, CourierKind, in.Courier)
		p, unknown := stock.FindPharmacy(l, courier.Place)
		if err := cmp.Or(l.NeedConsent(c.Person, care.ConsentHealth), rx.NeedCollectable(&c), err, unknown); err != nil {
			return out, err
		}
		l.Saw(c.Person, 1)
		who, err := care.ReadOrNone(l, care.ResidentKind, c.Person)
		phone := screen.Field{Name: "phone", Label: "收件电话", Type: "tel", MaxLength: 20}
		if who.Phone != "" {
			phone.Optional, phone.Hint = true, "不填就用登记的号码"
		}
		address := screen.Field{Name: "address", Label: "收件地址", Value: who.Address, MaxLength: 100}
		return deliveryPage{c.ID, in.Courier, courier.Name, p.Name, paths.ForViewer(l.Actor, c.ID), []screen.Field{address, phone}}, err
	})
}

// DescribeParcel adds the state of a delivery to the resident's notice of its prescription.
func DescribeParcel(r protocol.Reader, s *care.Found[rx.Shipment], of status.Code, n *screen.Notice) error {
	level, err := care.LevelOf(r, &s.Record)
	requested := of == status.AwaitParcel || of == status.PayBeforeShipping
	switch state := s.Value.State; {
	case of.InUse():
		n.Title = care.WordOf(rx.ShipmentStates, state)
		if state != rx.ShipDelivered {
			n.Text = "请留意配送员的电话。"
		}
		if state == rx.ShipReturned || state == rx.ShipLost {
			n.Action = nil
		}
	case requested && level == protocol.SavedHere:
		n.Text = "申请已存好，还没送到药房。急用请换个地方取药。"
	case of == status.ChoosePlace && !rx.ParcelOpen(&s.Value):
		n.Kind, n.Text = screen.Warn, "药没有送到，请重新选择取药方式。处方过期还没取，药费会退回。"
	}
	return err
}

type shipmentInput struct {
	Shipment care.ID `json:"shipment"`
}

type shipmentPage struct {
	ID     care.ID
	Back   string
	Facts  screen.Summary
	Steps  []rx.ShipmentStep // newest first, with State in words
	Fields []screen.Field    // for the sender, while it is under way
}

// Frame leads back to the prescription, or to the pharmacy's list.
func (p shipmentPage) Frame(c *screen.Chrome) { c.Back = p.Back }

func shipmentView() care.View {
	v := care.View{Name: "prescription.shipment", Roles: care.Roles(care.Resident, care.Signers), Purpose: care.ForCare,
		Errand: care.ErrandResults, Personal: true}
	return care.Show(v, func(l *care.Look, in shipmentInput) (out shipmentPage, err error) {
		s, err := rx.FindShipment(l, in.Shipment)
		sender := l.Actor.Role == care.Pharmacist && l.Site() == protocol.County && needSender(l, &s, l.Actor) == nil
		if err == nil && !sender {
			err = l.NeedConsent(s.Person, care.ConsentHealth)
		}
		if err != nil {
			return out, err
		}
		l.Saw(s.Person, 1)
		out = shipmentPage{ID: in.Shipment, Back: paths.ForViewer(l.Actor, s.Prescription)}
		out.Facts.Rows = []screen.SummaryRow{{Key: "配送单位", Value: s.Courier}, {Key: "收件地址", Value: s.Address}}
		for _, step := range slices.Backward(s.Steps) {
			if step.State == rx.ShipDispatched {
				out.Facts.Rows = append(out.Facts.Rows, screen.SummaryRow{Key: "运单号", Value: step.Words})
				step.Words = ""
			}
			step.State = care.WordOf(rx.ShipmentStates, step.State)
			out.Steps = append(out.Steps, step)
		}
		if sender {
			out.Back = "/prescription/shipments"
		}
		if sender && slices.Contains(rx.UnderWay, s.State) {
			out.Fields = []screen.Field{
				{Name: "state", Label: "配送进度", Type: "select", Options: forms.CodedOptions(rx.TrackedStates)},
				{Name: "words", Label: "说明", Hint: trackingHint, MaxLength: 200},
			}
		}
		return out, nil
	})
}

// parcelDays is how long a parcel may be under way before the list marks it.
const parcelDays = 3

func shipmentList() care.View {
	v := care.View{Name: "prescription.shipments", Place: care.InCounty, Roles: care.Roles(care.Pharmacist),
		Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in list.Query) (out forms.ListPage, err error) {
		open, err := openShipments(l)
		if err != nil {
			return out, err
		}
		out.Table, err = list.List[list.Values]{
			Title:   "药品配送",
			Empty:   "没有待寄出或在途的药",
			Hint:    "居民申请送药上门后，会出现在这里",
			Path:    "/prescription/shipments",
			Columns: list.Positional([]string{"居民", "时间", "配送单位", "状态"}),
			Rows:    list.Mapped(list.Of(open), func(s openShipment) (list.Values, error) { return s.row(l) }),
			Person:  (*list.Values).Patient,
		}.Show(l, in)
		return out, err
	})
}

func (s *openShipment) row(l *care.Look) (list.Values, error) {
	state := screen.Cell{Text: care.WordOf(rx.ShipmentStates, s.State)}
	if l.Now().After(s.At.AddDate(0, 0, parcelDays)) {
		state.Mark = &screen.Mark{Kind: screen.Warn, Text: "超过 3 天，请查问"}
	}
	name, err := forms.PatientName(l, s.Person)
	return list.Row(s.Person, []screen.Cell{{Text: name, Href: s.path}, {Text: screen.Stamp(s.At)}, {Text: s.Courier}, state}), err
}

type openShipment struct {
	rx.Shipment
	path string // of its next step
}

// openShipments lists what the viewer's pharmacy has to send or to follow.
func openShipments(l *care.Look) (out []openShipment, err error) {
	place, err := stock.Employer(l, l.Actor.ID)
	if err != nil || place == "" {
		return nil, err
	}
	for _, state := range append([]string{rx.ShipRequested}, rx.UnderWay...) {
		q := rx.ShipmentsByPlace.Where(string(place), state)
		if state == rx.ShipRequested {
			q.From = l.Now().AddDate(0, 0, -rx.MaxValidDays)
		}
		found, err := care.All(l, rx.ShipmentKind, q)
		if err != nil {
			return nil, err
		}
		for _, s := range found {
			if state != rx.ShipRequested {
				out = append(out, openShipment{s.Value, "/prescription/shipment/" + string(s.Ref.ID)})
				continue
			}
			c, readErr := rx.Read(care.Unmasked(l), s.Value.Prescription)
			choice, err := care.ReadOrNone(l, medicationrequest.PharmacyChoiceKind, c.ID)
			if err := cmp.Or(readErr, err); err != nil {
				return nil, err
			}
			if c.State == medicationrequest.Good && choice.Shipment == s.Ref.ID {
				out = append(out, openShipment{s.Value, "/prescription/counter?code=" + choice.Code})
			}
		}
	}
	return out, nil
}

func shipmentCounts(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Pharmacist || l.Site() != protocol.County {
		return nil, nil
	}
	open, err := openShipments(l)
	open = slices.DeleteFunc(open, func(s openShipment) bool { return s.State == rx.ShipDispatched || s.State == rx.ShipTransit })
	if len(open) == 0 {
		return nil, err
	}
	return []care.Count{{Label: "药品配送", Icon: "send", Path: "/prescription/shipments", Count: len(open)}}, err
}
