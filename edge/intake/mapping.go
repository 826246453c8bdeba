package intake

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"xiangyi/devices"
	"xiangyi/devices/profile"
	"xiangyi/protocol"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/codec/normal"
)

// introduceMapped records what the devices with a profile measure, since they send no birth message.
func (in *Intake) introduceMapped(ctx context.Context) error {
	for device, p := range in.Profiles {
		if err := in.introduce(ctx, topic{device: device}, said{}, &beat{Model: p.Model, Codes: p.Codes()}); err != nil {
			return err
		}
	}
	return nil
}

// parse reads a spot check in the device's own format or the station's. Like parseVitals it can return both readings
// and an error.
func parse(t topic, p *profile.Profile, payload []byte) (vitalsigns.Message, error) {
	msg, err := parseVitals(t, payload)
	if p != nil {
		if mapped, mappingErr := parseMapped(t, p, payload); len(mapped.Readings) > 0 || err != nil && msg.Readings == nil {
			msg, err = mapped, mappingErr
		}
	}
	switch {
	case t.original == "":
	case p == nil:
		err = errors.New("the topic is not one of this device's, and the device has no model that maps it")
	case !p.MQTT.Carries(t.original):
		err = fmt.Errorf("the topic matches neither mqtt.topic nor mqtt.ignore of model %s", p.Model)
	}
	return msg, err
}

func parseMapped(t topic, p *profile.Profile, payload []byte) (vitalsigns.Message, error) {
	doc, err := decodeJSON(payload)
	get := func(path string) any {
		switch {
		case path == "":
			return nil
		case err != nil:
			return salvageField(payload, path)
		}
		return lookup(doc, path)
	}
	msg := vitalsigns.Message{
		Device: t.device, Session: sessionOf(t.rest),
		Boot: counterOf(get(p.MQTT.Boot)), Seq: counterOf(get(p.MQTT.Seq)), DeviceTime: timeOf(get(p.MQTT.Time)),
	}
	var missing []string
	for _, m := range p.Measures {
		if v := get(m.Field); v != nil {
			msg.Readings = append(msg.Readings, mappedReading(m, v, textOf(get(m.UnitField))))
		} else {
			missing = append(missing, m.Field)
		}
	}
	if err == nil && len(msg.Readings) == 0 {
		err = fmt.Errorf("no field of model %s is present: %s", p.Model, strings.Join(missing, ", "))
	}
	return msg, err
}

func mappedReading(m profile.Measure, v any, unit string) vitalsigns.Reading {
	if systolic, diastolic, err := normal.Pair(textOf(v)); err == nil {
		switch m.Code {
		case devices.Systolic:
			v = systolic
		case devices.Diastolic:
			v = diastolic
		}
	}
	r := vitalsigns.Reading{Code: cmp.Or(devices.Terms[m.Code].LOINC, string(m.Code)), Unit: cmp.Or(unit, m.Unit)}
	setValue(&r, v)
	n, ok := devices.Decimal(string(r.Value))
	if m.Decimals > 0 && r.Value != "" {
		if n = n.Shift(-m.Decimals); !ok || n == "" {
			return vitalsigns.Reading{Code: r.Code, Text: string(r.Value)}
		}
		r.Value = protocol.Decimal(n)
	}
	if ok && r.Unit == m.Unit {
		one := profile.Profile{Measures: []profile.Measure{m}}
		r.Quality = observation.Quality(one.Judge([]devices.Reading{{Code: m.Code, Value: n, Unit: m.Unit}})[0].Quality)
	}
	return r
}

// scalarMember matches a member only with its terminator, so a truncated number is never read.
var scalarMember = regexp.MustCompile(`"([^"]+)"\s*:\s*("[^"]*"|[-+.\deE]+)\s*[,}]`)

// salvageField finds a field in malformed JSON by the last name of its path, if that name occurs exactly once.
func salvageField(payload []byte, path string) any {
	name := path[strings.LastIndex(path, ".")+1:]
	var found []string
	for _, m := range scalarMember.FindAllSubmatch(payload, -1) {
		if string(m[1]) == name {
			found = append(found, strings.Trim(string(m[2]), `"`))
		}
	}
	if len(found) != 1 {
		return nil
	}
	return found[0]
}
