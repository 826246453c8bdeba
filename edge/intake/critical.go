package intake

import (
	"fmt"
	"slices"

	"xiangyi/devices/profile"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

// MQTTProfile finds the profile that maps a fixed-firmware device's messages.
func MQTTProfile(all []profile.Profile, device care.ID, model string) (*profile.Profile, error) {
	i := slices.IndexFunc(all, func(p profile.Profile) bool { return p.Model == model && p.MQTT != nil })
	if i < 0 {
		return nil, fmt.Errorf("device %s: no %s model %q in the models folder", device, profile.MQTTJSON, model)
	}
	return &all[i], nil
}

// published gives the readings of a message that Intake would record.
func (k *Keeper) published(m said) []vitalsigns.Reading {
	t, err := parseTopic(k.Site, m.Topic)
	if err != nil || t.what != "vitals" {
		return nil
	}
	p := k.Profiles[t.device]
	if p != nil && t.original != "" && p.MQTT.Ignores(t.original) {
		return nil
	}
	msg, problem := parse(t, p, m.Payload)
	if p == nil {
		return msg.Readings
	}
	msg.Received, msg.Stray = m.At, problem != nil
	return k.streams.measured(p, &msg)
}

// soundIfCritical judges by the limits for an unknown person, since a locked station knows nobody.
func (k *Keeper) soundIfCritical(readings []vitalsigns.Reading) {
	if k.OnCritical != nil && slices.ContainsFunc(readings, vitalsigns.Reading.Critical) {
		k.OnCritical()
	}
}
