// Package profile lists the models of instruments that are known: one file a
// model, with what its protocol does not say. A new model of a known family is a
// new file and no code; a station has a folder of its own for them. It knows no
// port and no decoder.
package profile

import (
	"math/big"
	"slices"
	"time"

	"xiangyi/devices"
	"xiangyi/devices/port"
)

// Profile is one model.
type Profile struct {
	Model    string      `json:"model"`    // by which a station's configuration names it
	Name     string      `json:"name"`     // as people call it, zh-CN
	English  string      `json:"english"`  // the same in English
	Protocol string      `json:"protocol"` // of devices/protocols
	Modes    []port.Mode `json:"modes"`    // the usual one first; others are tried while nothing is understood
	// Line is the form of what a text-line instrument writes, as textline.New takes it; empty for others.
	Line string `json:"line"`
	// MQTT maps the messages of an mqtt-json model; nil for others.
	MQTT *MQTT `json:"mqtt"`
	// Measures are the quantities that it tells, each with the range that it can
	// show, in the unit in which the quantity is kept.
	Measures []Measure `json:"measures"`
	Silence  int       `json:"silence"`     // seconds without a byte after which it is not well; 0: see MaxSilence
	Every    int       `json:"calibration"` // months between two calibrations; 0: none
	// StreamEvery is the seconds between the messages of a model that sends on a timer; 0: one for each measurement.
	StreamEvery int `json:"streamEvery"`
}

// Measure is one quantity and its range, ends included.
type Measure struct {
	Code  devices.Code   `json:"code"`
	Unit  string         `json:"unit"` // UCUM, in which it is told
	Least devices.Number `json:"least"`
	Most  devices.Number `json:"most"`

	// For mqtt-json models only.
	Field     string `json:"field"`     // path of the value: names and array indexes joined by dots
	UnitField string `json:"unitField"` // path of a unit that overrides Unit
	Decimals  int    `json:"decimals"`  // implied decimal places: with 1, 368 means 36.8

	// Values beyond these, in the unit of the range, mean that nobody is there. Each may be empty.
	NobodyBelow devices.Number `json:"nobodyBelow,omitempty"`
	NobodyAbove devices.Number `json:"nobodyAbove,omitempty"`
}

// MaxSilence is how long the model may send nothing before it counts as offline; zero for ever. Unless Silence is set,
// a stream may miss two messages, or pause for half a minute.
func (p *Profile) MaxSilence() time.Duration {
	if p.Silence == 0 && p.StreamEvery > 0 {
		return time.Duration(max(3*p.StreamEvery, 30)) * time.Second
	}
	return time.Duration(p.Silence) * time.Second
}

// Codes are the LOINC codes of what it measures, each once.
func (p *Profile) Codes() (out []string) {
	for _, m := range p.Measures {
		if code := devices.Terms[m.Code].LOINC; code != "" && !slices.Contains(out, code) {
			out = append(out, code)
		}
	}
	return out
}

// Judge marks what the model cannot have shown: a value beyond its range, or in
// a unit in which it does not speak. Both stay, for a person to look at.
func (p *Profile) Judge(all []devices.Reading) []devices.Reading {
	out := slices.Clone(all)
	for i := range out {
		r := &out[i]
		at := slices.IndexFunc(p.Measures, func(m Measure) bool { return m.Code == r.Code })
		if at < 0 || r.Value == "" || r.Quality != "" {
			continue
		}
		m, v := p.Measures[at], devices.Kept(*r).Value.Rat()
		if r.Unit != m.Unit || beyond(v, m) {
			r.Quality = devices.Questionable
		}
	}
	return out
}

func beyond(v *big.Rat, m Measure) bool {
	return v != nil && (v.Cmp(m.Least.Rat()) < 0 || v.Cmp(m.Most.Rat()) > 0)
}

// Due is when an instrument of this model that was calibrated then must be
// calibrated again; zero for never, or when nobody said when it was.
func (p *Profile) Due(calibrated time.Time) time.Time {
	if p.Every == 0 || calibrated.IsZero() {
		return time.Time{}
	}
	return calibrated.AddDate(0, p.Every, 0)
}
