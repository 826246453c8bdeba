package rx

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
)

// KindShipment is the kind of deliveries of medicine.
const KindShipment protocol.Kind = "drug-shipment"

// Shipment is a patient's request for delivery, and its trace. Any site creates one; only the county changes it.
type Shipment struct {
	Person       care.ID        `json:"person"`
	Prescription care.ID        `json:"prescription"`
	Place        care.ID        `json:"place"`
	Partner      care.ID        `json:"partner"`
	Courier      string         `json:"courier"`
	Address      string         `json:"address"`
	Phone        string         `json:"phone"`
	State        string         `json:"state"`
	At           time.Time      `json:"at"` // of the request, then of the dispatch
	Contract     string         `json:"contract,omitempty"`
	Handout      care.ID        `json:"handout,omitempty"`
	Steps        []ShipmentStep `json:"steps"`
	Rest         protocol.Rest  `json:",unknown"`
}

var (
	ShipmentKind = care.Declare[Shipment](KindShipment, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Edits: care.EditedWhole, Decider: care.Pharmacist})
	AllShipments            = ShipmentKind.Index(protocol.Index{Name: "all", Time: "at"})
	ShipmentsByPrescription = ShipmentKind.Index(protocol.Index{Name: "prescription", Fields: []string{"prescription"}, Time: "at"})
	ShipmentsByPlace        = ShipmentKind.Index(protocol.Index{Name: "place", Fields: []string{"place", "state"}, Time: "at"})
)

// ShipmentStep is one entry of the trace.
type ShipmentStep struct {
	State string    `json:"state"`
	Words string    `json:"words,omitempty"` // at dispatch, the waybill number
	By    care.ID   `json:"by"`
	At    time.Time `json:"at"`
}

const (
	ShipRequested  = "requested"
	ShipDispatched = "dispatched"
	ShipTransit    = "transit"
	ShipFailed     = "failed"
	ShipDelivered  = "delivered"
	ShipReturned   = "returned"
	ShipLost       = "lost"

	MaxShipmentSteps = 50
	ShipmentNews     = "您的药有新的配送消息，请在自助机或手机上查看。"

	ActDeliver protocol.ActionName = "prescription.deliver"
)

var (
	// TrackedStates can follow any state that is UnderWay.
	TrackedStates = []care.Coded{
		{Code: ShipTransit, Label: "运送中"}, {Code: ShipFailed, Label: "这次没送到"}, {Code: ShipDelivered, Label: "已签收"},
		{Code: ShipReturned, Label: "已退回药房"}, {Code: ShipLost, Label: "丢失或损坏"},
	}
	ShipmentStates = append([]care.Coded{{Code: ShipRequested, Label: "等药房寄出"}, {Code: ShipDispatched, Label: "已寄出"}},
		TrackedStates...)
	UnderWay = []string{ShipFailed, ShipDispatched, ShipTransit}
)

// FindShipment refuses a shipment that is not there.
func FindShipment(r protocol.Reader, id care.ID) (s Shipment, err error) {
	if id.Valid() {
		s, err = care.ReadOrNone(r, ShipmentKind, id)
	}
	if err == nil && s.Person == "" {
		err = protocol.Refuse("not-found", "没有找到这次配送")
	}
	return s, err
}

// ShipmentsOf lists a prescription's shipments.
func ShipmentsOf(r protocol.Reader, prescription care.ID) ([]care.Found[Shipment], error) {
	return care.All(r, ShipmentKind, ShipmentsByPrescription.For(prescription))
}

// AddShipmentStep extends the trace, and tells the patient of a dispatch or a failure.
func AddShipmentStep(d *care.Deed, s *Shipment, id care.ID, state, words string) error {
	s.State, s.Steps = state, append(s.Steps, ShipmentStep{state, words, d.Actor.ID, d.Now()})
	err := care.Put(d, ShipmentKind, id, s)
	if err != nil || state == ShipRequested || state == ShipTransit {
		return err
	}
	return care.Notify(d, care.Notice{
		Person: s.Person, About: ShipmentKind.Ref(id), Reason: "step-" + strconv.Itoa(len(s.Steps)), Path: paths.Resident(s.Prescription),
		Text: ShipmentNews,
	})
}

// CurrentShipment is the one that is chosen or, whatever was chosen meanwhile, the one that was sent.
func CurrentShipment(r protocol.Reader, c *Case) (out *care.Found[Shipment], err error) {
	choice, err := care.ReadOrNone(r, medicationrequest.PharmacyChoiceKind, c.ID)
	all, scanErr := ShipmentsOf(r, c.ID)
	for i := range all {
		state := all[i].Value.State
		if state == ShipDelivered || slices.Contains(UnderWay, state) {
			return &all[i], err
		}
		if all[i].Ref.ID == choice.Shipment && (c.State == medicationrequest.Good || state != ShipRequested) {
			out = &all[i]
		}
	}
	return out, cmp.Or(err, scanErr)
}

// ParcelOpen reports whether a delivery is requested or under way.
func ParcelOpen(s *Shipment) bool {
	return s.State == ShipRequested || slices.Contains(UnderWay, s.State)
}
