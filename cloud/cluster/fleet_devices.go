package cluster

import (
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
)

// describeDevices gives the fleet service the equipment service's words, since neither imports the other.
func describeDevices(all []fleet.Machine) {
	for i := range all {
		m := &all[i]
		if m.Contact.Health == nil {
			continue
		}
		for _, d := range m.Contact.Health.DeviceStates {
			state := equipment.Fault(d.Code)
			m.Devices = append(m.Devices, fleet.DeviceNote{Name: d.Name, Words: state.Words(), Advice: state.Advice()})
		}
	}
}

// deviceStates lists the devices that are not known to work, by station.
func deviceStates(all []fleet.Machine) map[string][]fleet.DeviceState {
	states := map[string][]fleet.DeviceState{}
	for i := range all {
		if h := all[i].Contact.Health; h != nil && len(h.DeviceStates) > 0 {
			states[all[i].Name] = h.DeviceStates
		}
	}
	return states
}
