package intake

import (
	"cmp"

	"xiangyi/devices/driver"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

func (in *Intake) clocks() *driver.Clocks { return cmp.Or(in.Clocks, &in.ownClocks) }

// addClock adds what is known of the device's clock, by which exam decides how old the reading is.
func (in *Intake) addClock(msg *vitalsigns.Message) {
	if msg.DeviceTime.IsZero() {
		return
	}
	clock := in.clocks().ObserveMeasured(string(msg.Device), msg.DeviceTime, msg.Received)
	if clock.Offset != nil {
		ms := clock.Offset.Milliseconds()
		msg.OffsetMS = &ms
	}
	msg.ClockJumped = clock.Jump < 0
}
