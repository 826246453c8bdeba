// Package profile translates between the HL7 v2 dialect of one hospital system and the default dialect, which is the
// only one that the connector reads and writes. A nil *Profile is the default dialect. See docs/reference/hospital.md.
package profile

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/codec/hl7"
)

// Profile describes one system of the hospital.
type Profile struct {
	Name        string `json:"name"`
	Application string `json:"application"` // its MSH-3; empty matches any
	Facility    string `json:"facility"`    // its MSH-4; empty matches any
	Charset     string `json:"charset"`     // overrides MSH-18
	Ack         string `json:"ack"`         // overrides MSH-15 and MSH-16

	Mapping
	Messages    map[string]string `json:"messages"`    // its message type to ours, or to "ignore"
	Identifiers map[string]string `json:"identifiers"` // identifier type or assigning authority to its meaning
	Units       map[string]string `json:"units"`       // other spellings; values are never converted
	Departments map[string]string `json:"departments"` // its codes to the county's, used in both directions
	Doctors     map[string]string `json:"doctors"`
	Reviewed    *Reviewed         `json:"reviewed"`

	Schedule    string  `json:"schedule"`     // whose slot IDs are used: county or hospital
	Booking     string  `json:"booking"`      // reserve or request
	PollMinutes int     `json:"poll_minutes"` // between queries for open slots; 0: the hospital announces them
	Receives    []Feed  `json:"receives"`
	Outgoing    Mapping `json:"outgoing"`

	digest string
}

// Reviewed says where a system records that a report was reviewed.
type Reviewed struct {
	Field  string   `json:"field"`
	Values []string `json:"values"` // empty: any value, which names the reviewer
}

// Feed is a class of outgoing messages.
type Feed string

// The feeds. Charges and Referrals are sent only if a profile receives them.
const (
	Bookings  Feed = "bookings"
	Documents Feed = "documents"
	Orders    Feed = "orders"
	Charges   Feed = "charges"
	Referrals Feed = "referrals"
)

// FeedOf classifies an outgoing message.
func FeedOf(m *hl7.Message) Feed {
	switch kind, _ := m.Type(); kind {
	case "SRM", "SQM", "SIU":
		return Bookings
	case "MDM", "QRY":
		return Documents
	case "DFT":
		return Charges
	case "REF":
		return Referrals
	}
	return Orders
}

// Title is the profile's name.
func (p *Profile) Title() string {
	if p == nil {
		return "default"
	}
	return p.Name
}

// Digest changes whenever the profile does.
func (p *Profile) Digest() string {
	if p == nil {
		return ""
	}
	return p.digest
}

// OwnSchedule reports whether the hospital publishes its slots, under its own IDs.
func (p *Profile) OwnSchedule() bool { return p != nil && p.Schedule == "hospital" }

// RequestOnly reports whether the hospital cannot reserve slots for the county.
func (p *Profile) RequestOnly() bool { return p != nil && p.Booking == "request" }

const ignore = "ignore"

var (
	charsets = map[string]hl7.Charset{"UTF-8": hl7.UTF8, "GB18030": hl7.GB18030, "GBK": hl7.GB18030, "GB2312": hl7.GB18030}
	// ackModes are MSH-15 and MSH-16.
	ackModes = map[string][2]string{"original": {}, "commit": {"AL", "NE"}, "enhanced": {"AL", "AL"}, "none": {"NE", "NE"}}
	// identifierKinds are the assigning authority and type in the default dialect.
	identifierKinds = map[string][2]string{
		"national": {"MPS", "NI"}, "county": {"XY", "PI"}, "passport": {"", "PPN"}, ignore: {},
		"household": {"", "02"}, "military": {"", "04"}, "hk-macao": {"", "06"}, "taiwan": {"", "07"}, "other": {"", "99"},
	}

	messageType = regexp.MustCompile(`^[A-Z0-9]{3}(\^[A-Z0-9]{3})?$`)
)

func oneOf[T ~string](key string, value T, allowed ...T) error {
	if value == "" || slices.Contains(allowed, value) {
		return nil
	}
	return fmt.Errorf("%s: %q is not one of %q", key, value, allowed)
}

func keys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

func (p *Profile) check() error {
	p.Charset = strings.ToUpper(p.Charset)
	problems := []error{
		oneOf("charset", p.Charset, keys(charsets)...), oneOf("ack", p.Ack, keys(ackModes)...),
		oneOf("schedule", p.Schedule, "county", "hospital"), oneOf("booking", p.Booking, "reserve", "request"),
		p.Mapping.check(), p.Outgoing.check(),
	}
	for _, feed := range p.Receives {
		problems = append(problems, oneOf("receives", feed, Bookings, Documents, Orders, Charges, Referrals))
	}
	if p.Booking != "" && !slices.Contains(p.Receives, Bookings) {
		problems = append(problems, errors.New(`booking: add "bookings" to receives`))
	}
	if p.PollMinutes < 0 || p.PollMinutes > 24*60 || p.PollMinutes > 0 && !(p.OwnSchedule() && p.RequestOnly()) {
		problems = append(problems, errors.New(`poll_minutes: want 1 to 1440, with schedule "hospital" and booking "request"`))
	}
	for _, name := range keys(p.Identifiers) {
		problems = append(problems, oneOf("identifiers", cmp.Or(p.Identifiers[name], " "), keys(identifierKinds)...))
	}
	for _, from := range keys(p.Messages) {
		if to := p.Messages[from]; !messageType.MatchString(from) || to != ignore && !messageType.MatchString(to) {
			problems = append(problems, fmt.Errorf(`messages: %q: %q: write a type such as "ORU^R01", or "ignore"`, from, to))
		}
	}
	if p.Reviewed != nil {
		problems = append(problems, checkPath("reviewed.field", p.Reviewed.Field))
	}
	if len(p.Receives) > 0 && len(invert(p.Departments))+len(invert(p.Doctors)) != len(p.Departments)+len(p.Doctors) {
		problems = append(problems, errors.New("departments, doctors: two codes have one county ID, which cannot be translated back"))
	}
	return errors.Join(problems...)
}

func invert(m map[string]string) map[string]string {
	out := make(map[string]string, len(m))
	for k, v := range m {
		out[v] = k
	}
	return out
}
