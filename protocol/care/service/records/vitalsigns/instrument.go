package vitalsigns

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// Birth is the input of exam.instrument.
type Birth struct {
	Device   care.ID  `json:"device"`
	Terminal care.ID  `json:"terminal,omitempty"`
	Model    string   `json:"model,omitempty"`
	Serial   string   `json:"serial,omitempty"`
	Firmware string   `json:"fw,omitempty"`
	Codes    []string `json:"codes,omitempty"`

	Configured bool `json:"configured,omitzero"` // only the configuration names it, so its own description is kept
}

// Check refuses what no instrument says.
func (b Birth) Check() error {
	long := func(s string) bool { return len(s) > maxText }
	if !b.Device.Valid() || len(b.Device) > maxText || long(b.Model) || long(b.Serial) || long(b.Firmware) ||
		len(b.Codes) > maxReadings || slices.ContainsFunc(b.Codes, long) {
		return protocol.Refuse("bad-instrument", "仪器的登记信息不完整")
	}
	return nil
}

func instrumentRef(site protocol.Site, device care.ID) protocol.Ref {
	return observation.InstrumentKind.Ref(care.ID(site) + "." + device)
}

// instrument writes only when something changed: an instrument announces
// itself at every connection.
func instrument() care.Action {
	return care.Do(care.Action{
		Name: "exam.instrument", Title: "登记仪器", Roles: []care.Role{care.System, care.Operator},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.AtStation,
	}, func(d *care.Deed, b Birth) error {
		ref := instrumentRef(d.Site(), b.Device)
		now := observation.Instrument{Site: d.Site(), Device: b.Device, Terminal: b.Terminal, Model: b.Model, Serial: b.Serial, Firmware: b.Firmware, Codes: b.Codes}
		was, _, err := care.Read(d, observation.InstrumentKind, ref.ID)
		if b.Configured {
			now.Model, now.Serial, now.Firmware, now.Codes = was.Model, was.Serial, was.Firmware, was.Codes
		}
		switch {
		case errors.Is(err, protocol.ErrNotFound):
		case err != nil:
			return err
		case was.Same(&now):
			return nil
		default:
			now.Rest = was.Rest
		}
		draft := protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope(d.Site())}}
		_, err = care.Write(d, observation.InstrumentKind, draft, &now)
		return err
	})
}

// vitalSigns are offered where nobody knows what can be measured: at a station without instruments, and for an
// instrument that has not said what it measures.
var vitalSigns = []observation.What{observation.Pressure, observation.Temperature, observation.Pulse, observation.Breath}

// offered lists what can be measured at a terminal.
func offered(r protocol.Reader, terminal care.ID) ([]observation.What, error) {
	found, err := care.All(r, observation.InstrumentKind, observation.InstrumentsBySite.Where(string(r.Site())))
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		return slices.Clone(vitalSigns), nil
	}
	var out []observation.What
	for _, w := range Whats() {
		if slices.ContainsFunc(found, func(f care.Found[observation.Instrument]) bool { return instrumentServes(&f.Value, terminal, w) }) {
			out = append(out, w)
		}
	}
	return out, nil
}

func instrumentServes(i *observation.Instrument, terminal care.ID, w observation.What) bool {
	if i.Terminal != "" && terminal != "" && i.Terminal != terminal {
		return false
	}
	if len(i.Codes) == 0 {
		return slices.Contains(vitalSigns, w)
	}
	return slices.ContainsFunc(w.Codes(), func(code string) bool {
		return slices.ContainsFunc(i.Codes, func(c string) bool { return c == code || aliases[c] == code })
	})
}
