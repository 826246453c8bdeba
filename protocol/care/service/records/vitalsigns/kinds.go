package vitalsigns

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// The kinds that the service keeps.
const (
	KindHeld    protocol.Kind = "unassigned"   // a reading of nobody, for the doctor to assign
	KindSession protocol.Kind = "measuring"    // somebody pressed 开始测量
	KindPlace   protocol.Kind = "measuring-at" // whose turn it is at a terminal
)

func kinds() []care.Kind {
	return []care.Kind{
		observation.ObservationKind.Kind().WithSigns(care.Signing{As: "confirmed", Title: "核实", Roles: care.Clinicians, Lines: lines}),
		HeldKind.Kind(),
		SessionKind.Kind(),
		PlaceKind.Kind(),
		observation.InstrumentKind.Kind(),
		homeKind.Kind(),
		PrintKind.Kind(),
	}
}

// current decodes the head to go by: the newest, unless another withdraws the
// reading.
func current(rec *protocol.Record) (observation.Observation, error) {
	var out observation.Observation
	for i := range rec.Heads {
		var o observation.Observation
		if err := rec.Heads[i].Decode(&o); err != nil {
			return out, err
		}
		if i == 0 || o.Status == observation.EnteredInError && out.Status != observation.EnteredInError {
			out = o
		}
	}
	return out, nil
}
