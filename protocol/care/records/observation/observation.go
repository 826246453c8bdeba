// Package observation has the records of vital signs (FHIR Observation) and of the instruments that measure them. The
// exam service converts, grades and writes them.
package observation

import (
	"bytes"
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// KindObservation is the kind of Observation.
const KindObservation protocol.Kind = "observation"

// ObservationKind declares readings. The exam service adds their signing.
var (
	ObservationKind = care.Declare[Observation](KindObservation, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: MergeObservations, Decider: care.Doctor})
	ObservationsByPerson = ObservationKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "observedAt"})
	ObservationsByCode   = ObservationKind.Index(protocol.Index{Name: "code", Fields: []string{"person", "values[].code"}, Time: "observedAt"})
	ObservationsBySite   = ObservationKind.Index(protocol.Index{Name: "site", Fields: []string{"site"}, Time: "observedAt"})
	AllObservations      = ObservationKind.Index(protocol.Index{Name: "all", Time: "observedAt"})
	ObservationsByVoided = ObservationKind.Index(protocol.Index{Name: "voided", Time: "fault.at"})
)

// Observation is one spot check: everything that one message of an instrument,
// or one entry by a doctor, says about a person. ID: that of the measuring
// session or of the held reading that it came from, so that each leads to one
// observation at most; else a minted one.
type Observation struct {
	Person       care.ID               `json:"person,omitempty"`   // empty while it is held
	FirstFor     care.ID               `json:"firstFor,omitempty"` // who it was filed for first
	Site         protocol.Site         `json:"site"`
	Terminal     care.ID               `json:"terminal,omitempty"`
	Session      care.ID               `json:"session,omitempty"`
	Device       care.ID               `json:"device,omitempty"`
	Model        string                `json:"model,omitempty"`
	Boot         uint64                `json:"boot,omitzero"` // with Seq, the instrument's own name of the message
	Seq          uint64                `json:"seq,omitzero"`
	Method       Method                `json:"method"`
	Technique    string                `json:"technique,omitempty"` // how, when typed in by hand
	By           care.ID               `json:"by,omitempty"`        // staff who typed it in or assigned it
	Code         string                `json:"code"`                // LOINC of the whole
	Values       []Value               `json:"values"`
	ObservedAt   time.Time             `json:"observedAt"`
	Received     time.Time             `json:"received"`
	DeviceTime   time.Time             `json:"deviceTime,omitzero"`
	TimeRule     TimeRule              `json:"timeRule"`               // how ObservedAt was chosen
	OffsetMS     int64                 `json:"clockOffsetMs,omitzero"` // station's clock minus the instrument's
	ClockSuspect bool                  `json:"clockSuspect,omitzero"`  // the station's own clock was not to be trusted
	Quality      Quality               `json:"quality"`                // the best of its values
	Flag         Flag                  `json:"flag,omitempty"`         // the worst of its values
	Alarms       []string              `json:"alarms,omitempty"`       // red-flag rules that it met: RF13
	Rules        string                `json:"rules,omitempty"`        // the ranges that it was judged by
	Pregnancy    chart.PregnancyStatus `json:"pregnancy,omitempty"`    // as known at the assessment, where it matters
	Meal         Meal                  `json:"meal,omitempty"`
	Status       Status                `json:"status"`                //
	Fault        *Fault                `json:"fault,omitempty"`       // why it does not count
	MovedTo      care.ID               `json:"movedTo,omitempty"`     // the observation that stands in its place
	MovedFrom    care.ID               `json:"movedFrom,omitempty"`   // the observation in whose place it stands
	Corrected    time.Time             `json:"corrected,omitzero"`    // when it was last withdrawn, or its values were revised
	CorrectedBy  care.ID               `json:"correctedBy,omitempty"` // the staff who did that; empty for the system
	Rest         protocol.Rest         `json:",unknown"`

	WithheldPregnancy bool `json:"-"` // see chart.PregnancyForGrading
}

// AddCritical takes over the critical values of another assessment of the same message. It keeps neither that
// person's ranges nor their pregnancy.
func (o *Observation) AddCritical(other *Observation) {
	for i, v := range other.Values {
		if !v.Flag.Alarming() || o.Values[i].Flag.Alarming() {
			continue
		}
		v.Range = o.Values[i].Range
		o.Values[i] = v
		if !o.Flag.Alarming() {
			o.Flag = v.Flag
		}
	}
}

// Counts reports whether the observation is to be shown as somebody's.
func (o *Observation) Counts() bool { return o.Status == Final }

// Value finds a value by code.
func (o *Observation) Value(code string) *Value {
	for i := range o.Values {
		if o.Values[i].Code == code {
			return &o.Values[i]
		}
	}
	return nil
}

func (o *Observation) BelongsTo(care.ID) care.Owner { return care.Owner{Site: o.Site, Author: o.By} }

// PlaceName is the station of an observation or, in the county, the workplace of whoever typed it in.
func (o *Observation) PlaceName(r protocol.Reader) (string, error) {
	if o.Site != protocol.County {
		return care.PlaceName(r, o.Site)
	}
	workplace, err := care.WorkplaceOf(r, o.By)
	if err != nil {
		return "", err
	}
	place, err := care.ReadOrNone(r, care.OrganisationKind, workplace)
	return cmp.Or(place.Name, "县平台"), err
}

// RepeatWindow is how long an identical message without a device time counts as a retransmission.
func (o *Observation) RepeatWindow() time.Duration {
	switch {
	case o.Boot != 0:
		return 24 * time.Hour
	case o.Seq != 0:
		return 10 * time.Minute
	}
	return time.Minute
}

// Identified reports whether a message carries something that changes when the device restarts.
func (o *Observation) Identified() bool { return o.Boot != 0 || !o.DeviceTime.IsZero() }

// MergeObservations lets "entered in error" win: nobody is treated on a
// reading that one of two places withdrew. Of two withdrawals the one stands
// that was moved to a person, else the earlier, and neither's reason is lost:
// both stay in the history.
func MergeObservations(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Observation
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	switch {
	case bytes.Equal(a, b):
		return a, true
	case x.Status != y.Status && x.Status == EnteredInError:
		return a, true
	case x.Status != y.Status && y.Status == EnteredInError:
		return b, true
	case x.Status != EnteredInError || x.Fault == nil || y.Fault == nil:
		return nil, false
	case x.MovedTo != "" && y.MovedTo != "" && x.MovedTo != y.MovedTo:
		return nil, false // filed for two people: only a person can tell whose it was
	}
	if firstFault(&x, &y, a, b) {
		return a, true
	}
	return b, true
}

// Fault says why an observation does not count, and who said so.
type Fault struct {
	Reason string    `json:"reason"`
	By     care.ID   `json:"by"`
	At     time.Time `json:"at"`
}

// Meal is the fasting state at a glucose measurement. Empty is unknown.
type Meal string

// The states.
const (
	Fasting Meal = "fasting" // no food for eight hours
	Fed     Meal = "fed"
)

// Method is how an observation came about.
type Method string

// The methods.
const (
	ByInstrument Method = "instrument"
	ByHand       Method = "typed"
)

// Status is whether an observation counts (FHIR observation-status).
type Status string

// The states.
const (
	Final          Status = "final"
	EnteredInError Status = "entered-in-error"
)

// TimeRule says how the time of an observation was chosen.
type TimeRule string

// The rules, in the order in which they are tried.
const (
	// The instrument's time, mended by the offset that its messages confirmed.
	// Only so can a reading be older than its arrival: an instrument that kept
	// it while it had no connection.
	TimeCorrected TimeRule = "corrected"
	// The instrument's time, which agrees with the station's within closeEnough.
	TimeOfDevice TimeRule = "device"
	// The time of arrival: the instrument's time is far off, and no known offset explains it.
	// The reading may be an old one, of anybody: it is held.
	TimeUnsure TimeRule = "unsure"
	// The time of arrival: the instrument has no clock, or a wrong one.
	TimeReceived TimeRule = "received"
	// A person said when.
	TimeStated TimeRule = "stated"
)

func firstFault(x, y *Observation, a, b protocol.Value) bool {
	if (x.MovedTo != "") != (y.MovedTo != "") {
		return x.MovedTo != ""
	}
	if !x.Fault.At.Equal(y.Fault.At) {
		return x.Fault.At.Before(y.Fault.At)
	}
	return bytes.Compare(a, b) < 0
}
