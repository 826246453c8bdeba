package intake

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"xiangyi/edge/broker"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/clinical"
)

// maxVitals bounds a spot check's payload, in bytes.
const maxVitals = 16 << 10

// maxReadings bounds the readings taken from one payload. They are recorded vitalsigns.MaxReadings at a time.
const maxReadings = 4 * vitalsigns.MaxReadings

// Errors of a message that is no reading. It is kept aside with its reason.
var (
	errTopic    = errors.New("topic is not of this station's convention")
	errSize     = fmt.Errorf("payload over %d bytes", maxVitals)
	errPayload  = errors.New("payload does not fit the schema of its topic")
	errSyntax   = errors.New("payload is not valid JSON")
	errReadings = errors.New(`field "readings" is missing or holds no object with a "code"`)
	errTooMany  = fmt.Errorf(`field "readings" has over %d entries`, maxReadings)
)

// topic is a message's place: who sent what.
type topic struct {
	device   care.ID
	what     string // birth, status, hb, vitals, reply
	rest     string // the session of vitals, or the command that is replied to
	original string // the device's own topic, if the broker rerouted the message
	resent   bool   // the device marked it as a retransmission
}

func parseTopic(site protocol.Site, s string) (topic, error) {
	parts := strings.Split(s, "/")
	if len(parts) < 5 || parts[0] != "xiangyi" || parts[1] != "v1" || parts[2] != string(site) || !level(parts[3]) {
		return topic{}, errTopic
	}
	t := topic{device: care.ID(parts[3]), what: parts[4]}
	if original, rerouted := broker.OriginalTopic(s); rerouted {
		t.rest, t.original = "-", original
	} else if t.what == "vitals" || t.what == "reply" {
		if len(parts) != 6 || !level(parts[5]) {
			return topic{}, errTopic
		}
		t.rest = parts[5]
	} else if len(parts) != 5 {
		return topic{}, errTopic
	}
	if t.what == "vitals" && parts[5] == broker.ResentSession {
		t.rest, t.resent = "-", true
	}
	return t, nil
}

func level(s string) bool {
	if s == "" || len(s) > 64 {
		return false
	}
	for _, c := range s {
		if !(c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_') {
			return false
		}
	}
	return true
}

// flatObject matches a JSON object that holds no other.
var flatObject = regexp.MustCompile(`\{[^{}]*\}`)

// parseVitals reads a spot check in the station's format, field by field, so that one bad field costs no other.
// Unknown fields are ignored. With an error it still returns the readings that it could salvage.
func parseVitals(t topic, payload []byte) (vitalsigns.Message, error) {
	doc, err := decodeJSON(payload)
	msg := vitalsigns.Message{
		Device: t.device, Session: sessionOf(t.rest),
		Boot: counterOf(lookup(doc, "boot")), Seq: counterOf(lookup(doc, "seq")),
		DeviceTime: timeOf(lookup(doc, "deviceTime")),
	}
	hasCode := func(entry any) bool { return textOf(lookup(entry, "code")) != "" }
	entries, _ := lookup(doc, "readings").([]any)
	if !slices.ContainsFunc(entries, hasCode) {
		entries, err = nil, cmp.Or(err, errReadings)
		for _, raw := range flatObject.FindAll(payload, -1) {
			if entry, _ := decodeJSON(raw); hasCode(entry) && lookup(entry, "value") != nil {
				entries = append(entries, entry)
			}
		}
	}
	if len(entries) > maxReadings {
		entries, err = entries[:maxReadings], errTooMany
	}
	for _, entry := range entries {
		msg.Readings = append(msg.Readings, readingOf(entry))
	}
	return msg, err
}

func readingOf(entry any) vitalsigns.Reading {
	if _, isObject := entry.(map[string]any); !isObject {
		return vitalsigns.Reading{Code: "?", Text: textOf(entry)}
	}
	field := func(name string) string { return textOf(lookup(entry, name)) }
	r := vitalsigns.Reading{
		Code: cmp.Or(field("code"), "?"), Unit: field("unit"), Absent: field("absent"),
		Quality: observation.Quality(strings.ToLower(field("quality"))),
	}
	if q, ok := clinical.ParseQuantity(field("comparator")+"0", ""); ok {
		r.Comparator = q.Comparator
	} else {
		r.Quality = cmp.Or(r.Quality, observation.Questionable)
	}
	setValue(&r, lookup(entry, "value"))
	return r
}

// beat is what birth, status and heartbeat say of a device's state.
type beat struct {
	Online *bool       `json:"online"`
	Boot   uint64      `json:"boot"`
	Model  string      `json:"model"`
	Serial string      `json:"serial"`
	FW     string      `json:"fw"`
	Codes  []string    `json:"codes"`
	Clock  lenientTime `json:"clock"`
	TS     lenientTime `json:"ts"`
	Err    []string    `json:"err"`
}
