package prescription

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// draftDays is how far back a departed doctor's prescriptions are read. Older ones have long expired.
const draftDays = 90

// commitments writes a Stop and never the right, which only its custodian may. If that station dispensed meanwhile,
// the late hand-out opens the doctor's urgent task, as after any cancellation.
var commitments = care.Commitments{
	Kind: chart.KindPrescription, Also: []protocol.Kind{medicationrequest.KindReview}, Label: "处方", Roles: care.Clinicians,
	OfPatient: care.Indexed(chart.PrescriptionsByPerson),
	OfStaff: func(r protocol.Reader, e care.Ending) ([]care.ID, error) {
		from := r.Now().AddDate(0, 0, -draftDays)
		return care.IDs(r, chart.PrescriptionsByBy.For(e.Subject).Since(from))
	},
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		c, err := rx.Read(r, id)
		if _, missing := protocol.AsRefusal(err); missing {
			return nil, nil
		}
		if c.State == medicationrequest.Stopped || c.State == medicationrequest.Handed || c.State == medicationrequest.Void || err != nil { // an expired one is refunded anyway
			return nil, err
		}
		current := r.Now().Before(c.Until())
		return &care.Commitment{
			Person: c.Person, Staff: c.By, Path: "/prescription/sheet/" + string(id),
			Settle: func(e care.Ending) care.Settlement { return settlementOf(&c, e, current) },
		}, nil
	},
}

// settlementOf keeps what a departed doctor had fully signed. Nobody else can sign the rest. An offline station
// still lets them sign after the departure, with a certificate that the county has revoked.
func settlementOf(c *rx.Case, e care.Ending, current bool) (s care.Settlement) {
	unfinished := slices.Contains([]medicationrequest.State{medicationrequest.Draft, medicationrequest.Second, medicationrequest.Returned}, c.State)
	signedLate := c.Review.Signed.After(e.At) || c.Review.Again.After(e.At)
	if !e.OfPatient() && !unfinished && !signedLate {
		return s
	}
	s.Cancel = func(d *care.Deed) error { return rx.Cancel(d, c, e.Cause.Label()) }
	if !e.OfPatient() && current && len(c.Lines) > 0 {
		s.To, s.Site, s.Words = care.Doctor, c.Site, "开方医生已离岗，未完成的处方已作废。请联系居民，需要时重新开方"
		if c.Site == protocol.County {
			s.To = care.CountyDoctor
		}
	}
	return s
}

// shipments that are only requested end with their prescription.
var shipments = care.Commitments{
	Kind: rx.KindShipment, Label: "药品配送",
	OfPatient: func(r protocol.Reader, e care.Ending) (ids []care.ID, err error) {
		written, err := commitments.OfPatient(r, e)
		for i := 0; i < len(written) && err == nil; i++ {
			var more []care.ID
			more, err = care.IDs(r, rx.ShipmentsByPrescription.For(written[i]))
			ids = append(ids, more...)
		}
		return ids, err
	},
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		s, err := care.ReadOrNone(r, rx.ShipmentKind, id)
		if !slices.Contains(rx.UnderWay, s.State) || err != nil {
			return nil, err
		}
		return &care.Commitment{Person: s.Person, Path: "/prescription/shipment/" + string(id), Settle: func(care.Ending) care.Settlement {
			return care.Settlement{To: care.Pharmacist, Words: "居民已死亡、迁出或注销，药品还在配送途中。请联系配送方"}
		}}, nil
	},
}

// givenAfterEnding tells of a hand-out or dose at a site that had not heard of the patient's death, or of the departure
// of whoever gave it. A cancelled prescription has its own task.
func givenAfterEnding(kind protocol.Kind, label string) care.Commitments {
	type given struct {
		Person       care.ID       `json:"person"`
		Prescription care.ID       `json:"prescription"`
		By           care.ID       `json:"by"`
		At           time.Time     `json:"at"`
		Outcome      string        `json:"outcome"`
		Rest         protocol.Rest `json:",unknown"`
	}
	open := func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		g, err := care.ReadOrNone(r, care.As[given](kind), id)
		if g.Person == "" || g.Outcome == medicationadministration.DoseOmitted {
			return nil, err
		}
		cancelled, err := care.Exists(r, rx.StopKind.Ref(g.Prescription))
		settle := func(e care.Ending) (s care.Settlement) {
			switch {
			case cancelled, e.At.IsZero(), !g.At.After(e.At):
			case e.Cause == care.EndedByDeath:
				s.To, s.Words = care.Doctor, "居民已登记死亡，此后另一处仍发了药或给了药。请核实是登记有误，还是认错了人"
			case e.Cause == care.EndedByDeparture:
				s.To, s.Words = care.Supervisor, "经办人已离岗，此后仍在断网的站点发了药或给了药。请安排核对处方"
			}
			return s
		}
		return &care.Commitment{Person: g.Person, Staff: g.By, Path: paths.Sheet(g.Prescription), Settle: settle}, err
	}
	return care.Commitments{Kind: kind, Label: label, Roles: care.CareTeam, OfPatient: care.Indexed(care.ByPerson(kind)), Open: open}
}
