package equipment

import "time"

// States of a device that gives no evidence either way. They open no repair.
const (
	NeverHeard Fault = "never-heard" // since the station started, or its port was opened
	Idle       Fault = "idle"        // a model that is silent between measurements was not heard for IdleAfter
	NoStatus   Fault = "no-status"   // a printer that is reached and does not say how it is
	Busy       Fault = "busy"        // a printer that takes no job for now
	NoSpeech   Fault = "no-speech"   // the speech program is not installed
	NotInUse   Fault = "not-in-use"  // it is on record, and this host does not use it
	NoPassword Fault = "no-password" // an MQTT instrument whose password was dropped with a revoked host
)

// IdleAfter is how long a signal counts as evidence that such a model is switched on. It outlasts the pauses of daily use.
const IdleAfter = 24 * time.Hour

// Words names a state, in zh-CN.
func (f Fault) Words() string { return ruleOf(f).words }

// Advice says what to do about it, in zh-CN.
func (f Fault) Advice() string { return ruleOf(f).advice }

// States lists why a device is not known to work. It is normal only if there is none. Every page and tool that shows a
// device's state takes it from here.
func (in Said) States() []Fault {
	if len(in.Faults) == 0 && in.Unconfirmed != "" {
		return []Fault{in.Unconfirmed}
	}
	return in.Faults
}

// said is the report that a record stands for.
func (v *Device) said() Said {
	s := Said{
		Name:        v.Name,
		Sort:        v.Sort,
		Model:       v.Model,
		Firmware:    v.Firmware,
		Terminal:    v.Terminal,
		Used:        v.Used,
		Due:         v.Due,
		Unconfirmed: v.Unconfirmed,
	}
	for _, t := range v.Troubles {
		s.Faults = append(s.Faults, t.Fault)
	}
	return s
}
