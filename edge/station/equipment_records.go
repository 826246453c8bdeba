package station

import (
	"context"
	"regexp"
	"slices"

	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/equipment"
)

// againstRecords completes the states of the devices in use with what only the records show.
func (s *Station) againstRecords(ctx context.Context, inUse []equipment.Said) (all []equipment.Said, err error) {
	err = s.store.View(ctx, func(r protocol.Reader) error {
		if err := s.noteUnknownTerminals(r, inUse); err != nil {
			return err
		}
		unused, err := s.unusedDevices(r, inUse)
		all = append(inUse, unused...)
		return err
	})
	return all, err
}

var roomTerminal = regexp.MustCompile(`^desk-[1-9]\d*$`)

func (s *Station) noteUnknownTerminals(r protocol.Reader, devices []equipment.Said) error {
	for i := range devices {
		d := &devices[i]
		if d.Terminal == "" || d.Terminal == s.Terminal || roomTerminal.MatchString(string(d.Terminal)) {
			continue
		}
		var terminal care.Terminal
		if d.Terminal.Valid() {
			var err error
			if terminal, err = care.ReadOrNone(r, care.TerminalKind, d.Terminal); err != nil {
				return err
			}
		}
		if terminal.Site != s.Site || terminal.Retired {
			d.Faults = slices.Insert(d.Faults, 0, equipment.NoTerminal)
		}
	}
	return nil
}

// unusedDevices are those that the station should have and this host does not use. They stay listed until somebody
// removes them.
func (s *Station) unusedDevices(r protocol.Reader, inUse []equipment.Said) (out []equipment.Said, err error) {
	settings, err := equipment.Settings(r, s.Site)
	if err != nil {
		return nil, err
	}
	used := func(name care.ID) bool {
		unlisted := name == equipment.Scanner.DeviceName() && s.Scanner != ""
		return unlisted || slices.ContainsFunc(inUse, func(d equipment.Said) bool { return d.Name == name })
	}
	for name, setting := range settings {
		if setting.Removed || used(name) {
			continue
		}
		said := equipment.Said{Name: name, Sort: setting.Use.Sort(), Terminal: setting.Terminal, Unconfirmed: equipment.NotInUse}
		if setting.Use == equipment.MQTTInstrument && setting.Verifier == "" {
			said.Unconfirmed = equipment.NoPassword
		}
		out = append(out, said)
	}
	if !s.Refill {
		return out, nil
	}
	reported, err := equipment.Last(r, s.Site) // the former host may not have recorded their settings
	for _, d := range reported {
		if _, known := settings[d.Name]; !known && !used(d.Name) && d.Sort != equipment.Box {
			out = append(out, equipment.Said{Name: d.Name, Sort: d.Sort, Terminal: d.Terminal, Unconfirmed: equipment.NotInUse})
		}
	}
	return out, err
}

// publishers are the MQTT instruments that sent a message. A retained one proves nothing without a connection.
func (s *Station) publishers() []intake.Device {
	all := s.intake.Devices()
	for i := range all {
		all[i].Online = all[i].Online && s.broker.Connection(string(all[i].Name)).Accepted
	}
	return all
}
