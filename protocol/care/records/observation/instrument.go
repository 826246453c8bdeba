package observation

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindInstrument is the kind of Instrument.
const KindInstrument protocol.Kind = "instrument"

// InstrumentKind declares instruments.
var (
	InstrumentKind = care.Declare[Instrument](KindInstrument, protocol.ClassInternal, protocol.RetainOperational,
		care.Kind{Decider: care.Operator})
	InstrumentsBySite = InstrumentKind.Index(protocol.Index{Name: "site", Fields: []string{"site"}})
)

// Instrument is what a device said of itself when it was switched on. The menu
// offers only what an instrument at the terminal can measure.
type Instrument struct {
	Site     protocol.Site `json:"site"`
	Device   care.ID       `json:"device"`
	Terminal care.ID       `json:"terminal,omitempty"`
	Model    string        `json:"model,omitempty"`
	Serial   string        `json:"serial,omitempty"`
	Firmware string        `json:"fw,omitempty"`
	Codes    []string      `json:"codes,omitempty"` // LOINC
	Rest     protocol.Rest `json:",unknown"`
}

func (i *Instrument) Same(o *Instrument) bool {
	return i.Terminal == o.Terminal && i.Model == o.Model && i.Serial == o.Serial && i.Firmware == o.Firmware && slices.Equal(i.Codes, o.Codes)
}

func (i *Instrument) BelongsTo(care.ID) care.Owner { return care.Owner{Site: i.Site} }
