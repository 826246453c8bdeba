// Package offlineform is how a service offers one of its forms for home visits without a signal. A form is data, since a
// phone checks it alone. The package knows nothing of how forms reach the phone or come back.
package offlineform

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

// Form is the Contribution of one form. Its action takes the controls' values, the Fixed ones and "person".
type Form struct {
	Name   string
	Title  string // zh-CN
	Order  int    // the first that fits a resident is open when their page is
	Action protocol.ActionName
	Groups []Group

	InPerson bool // it needs the resident, so it is not saved together with "not at home"

	// The functions may be nil.

	// Fixed gives the values that the doctor does not type.
	Fixed func(visited time.Time) url.Values
	// Fit adapts the form to a resident.
	Fit func(r protocol.Reader, person care.ID) (*Fit, error)
	// Previous gives values that the doctor can take over with one tap. None may come from a protected record.
	Previous func(l *care.Look, person care.ID) (url.Values, error)
	// Due is the day by which the resident needs this form, as yyyy-mm-dd, or empty if that is not soon.
	Due func(r protocol.Reader, person care.ID) (string, error)
}

// IsContribution implements care.Contribution.
func (Form) IsContribution() {}

// Fit is what differs between residents.
type Fit struct {
	Closed bool     `json:"-"`              // the form is not offered for them
	Omit   []string `json:"omit,omitempty"` // controls by name, and options as name=value
	Limits []Limit  `json:"limits,omitempty"`
}

// Group is a part of a form.
type Group struct {
	Title    string // zh-CN; may be empty unless Folded
	Folded   bool
	Rows     int // above zero, the controls repeat as parallel lists
	Controls []Control
}

// Control is one field. Its Type may also be "checkbox", for any number of Options.
type Control struct {
	screen.Field
	Low, High float64 // the plausible range of a number
	Above     string  // the number that is given together with this one, and is lower
	Exclusive string  // the option that rules out the others
	Quick     bool    // a select that a phone shows as buttons
	Screened  bool    // the action screens its text for red flags
	Normal    string  // the option that says that nothing is wrong; one tap chooses it in all of a group's unanswered controls

	Needs []string // the controls that must be given if this one is
	Past  string   // name=value of the answer that says that its text is about the past, and so no emergency

	Reading Reading // that the action files this value as

	Condition *Condition // under which the action takes a value; nil: always
}

// Condition lets a phone refuse a contradiction as the action would. Answers are written as name=value.
type Condition struct {
	AnyOf []string // one of these answers is given
	Not   string   // this one is not
	Words string   // zh-CN
}

// HasNormal reports whether one tap can say that nothing is wrong.
func (g Group) HasNormal() bool {
	return slices.ContainsFunc(g.Controls, func(c Control) bool { return c.Normal != "" })
}

// Reading is a kind of measurement. If two forms of one save have the same, the phone sends it with the first alone.
type Reading string

// The readings that several forms take.
const (
	Pressure Reading = "pressure"
	Pulse    Reading = "pulse"
	Weight   Reading = "weight"
	Glucose  Reading = "glucose"
)

// Checkboxes makes a control of a multiple choice.
func Checkboxes(c screen.Choices) Control {
	return Control{Field: screen.Field{Name: c.Name, Label: c.Legend, Type: "checkbox", Options: c.Options, Optional: true}}
}

// Choices draws the options as buttons.
func (c Control) Choices() screen.Choices {
	options := slices.DeleteFunc(slices.Clone(c.Options), func(o screen.Option) bool { return o.Value == "" })
	return screen.Choices{Name: c.Name, Legend: c.Label, Options: options, Many: c.Type == "checkbox"}
}

// IsPast reports whether the doctor has said that the control's text is about the past.
func (c *Control) IsPast(typed url.Values) bool {
	name, value, asked := strings.Cut(c.Past, "=")
	return asked && typed.Get(name) == value
}

// Controls lists those of all groups.
func (f *Form) Controls() (all []Control) {
	for _, g := range f.Groups {
		all = append(all, g.Controls...)
	}
	return all
}

// Version changes with whatever gives a value its meaning: the action, and each control's name, type, unit and codes.
func (f *Form) Version() string {
	text := []byte(f.Action)
	for _, c := range f.Controls() {
		text = fmt.Appendf(text, "\n%s %s %s", c.Name, c.Type, c.Unit)
		for _, o := range c.Options {
			text = fmt.Appendf(text, " %q", o.Value)
		}
	}
	return seal.Sum(text).String()[:12]
}

// Input is what the action gets. Values that no control names are left out.
func (f *Form) Input(person care.ID, visited time.Time, typed url.Values) url.Values {
	input := url.Values{}
	for _, c := range f.Controls() {
		for _, name := range []string{c.Name, c.ConfirmName()} {
			if typed.Has(name) {
				input[name] = typed[name]
			}
		}
	}
	if f.Fixed != nil {
		maps.Copy(input, f.Fixed(visited))
	}
	input.Set("person", string(person))
	return input
}

// Missing names a control that another one Needs, and that is empty. form.js of package round mirrors it.
func (f *Form) Missing(typed url.Values) string {
	empty := func(name string) bool { return typed.Get(name) == "" }
	for _, c := range f.Controls() {
		if at := slices.IndexFunc(c.Needs, empty); at >= 0 && !empty(c.Name) {
			return c.Needs[at]
		}
	}
	return ""
}

// FitFor is Fit, also for a form that is alike for everybody.
func (f *Form) FitFor(r protocol.Reader, person care.ID) (*Fit, error) {
	if f.Fit == nil {
		return &Fit{}, nil
	}
	return f.Fit(r, person)
}

// Of lists the forms of a roster in their order.
func Of(roster []care.Service) []Form {
	forms := care.Contributions[Form](roster)
	slices.SortStableFunc(forms, func(a, b Form) int { return a.Order - b.Order })
	return forms
}
