package fleet

// DeviceState is why one of a station's devices is not known to work.
type DeviceState struct {
	Name string `json:"name"`
	Code string `json:"code"` // an equipment.Fault
}

// DeviceNote is a DeviceState in the words of the equipment page, in zh-CN.
type DeviceNote struct{ Name, Words, Advice string }

// maxDeviceBytes is the share of the devices in a report, which the county ignores above 1 KiB.
const maxDeviceBytes = 480

// NoteDevice names a device in the report, if there is room for it.
func (h *Health) NoteDevice(s DeviceState) {
	const overhead = len(`{"name":"","code":""},`)
	with, size := append(h.DeviceStates, s), 0
	for _, d := range with {
		size += overhead + len(d.Name) + len(d.Code)
	}
	if size <= maxDeviceBytes {
		h.DeviceStates = with
	}
}

// UnnamedDevices counts those that are not known to work and not in DeviceStates.
func (h *Health) UnnamedDevices() int { return max(0, h.Faulty+h.Unconfirmed-len(h.DeviceStates)) }
