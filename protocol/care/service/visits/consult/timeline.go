package consult

import (
	"cmp"
	"strings"
	"time"
	"unicode"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
)

// Entry is a message or event in a case's timeline. It is never changed.
type Entry struct {
	Case   care.ID   `json:"case"`
	Person care.ID   `json:"person"`
	By     care.ID   `json:"by"`
	Role   care.Role `json:"role"`
	At     time.Time `json:"at"`

	Event bool         `json:"event,omitzero"`  // something that happened; see isUnread
	Label string       `json:"label,omitempty"` // fixed zh-CN heading, translated for display
	Text  string       `json:"text,omitempty"`
	Past  bool         `json:"past,omitzero"`   // medical history, see redFlag
	Media care.ID      `json:"media,omitempty"` // a photo or voice message
	Voice bool         `json:"voice,omitzero"`
	About protocol.Ref `json:"about,omitzero"` // an attached record; reports and observations are shown in place
	Path  string       `json:"path,omitempty"` // a page with more, linked for those who may open it

	Ticked []summary.TickedAllergen `json:"allergens,omitempty"` // the drugs in Text that were chosen on the allergy card
	Rest   protocol.Rest            `json:",unknown"`
}

var (
	EntryKind = care.Declare[Entry](KindEntry, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	EntriesByCase   = EntryKind.Index(protocol.Index{Name: "case", Fields: []string{"case"}, Time: "at"})
	EntriesByPerson = EntryKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

const (
	maxTextLength = 2000 // characters
	maxMessages   = 500  // entries in a case beyond which messages are refused
)

// postEntry appends an entry by the actor. A message without content is left out.
func postEntry(d *care.Deed, c *consultation.Case, e Entry) error {
	if !e.Event && invisible(e.Text) && e.Media == "" && e.About.ID == "" {
		return nil
	}
	if e.About.ID != "" {
		if err := d.NeedOpenToDelegate(e.About); err != nil {
			return err
		}
	}
	e.Case, e.Person, e.By, e.Role, e.At = c.ID, c.Person, d.Actor.ID, d.Actor.Role, d.Now()
	e.Text = strings.TrimSpace(e.Text)
	_, err := care.Write(d, EntryKind, protocol.Draft{Ref: EntryKind.Ref(d.NewID()), Subject: c.Person}, &e)
	return err
}

// postFile appends e with a form's photo or voice message, if the form had one.
func postFile(d *care.Deed, c *consultation.Case, chart Chart, e Entry, blob care.Blob) (err error) {
	if blob.Ref == "" {
		return nil
	}
	if e.Media, err = chart.Attach(d, c.Person, blob); err != nil {
		return err
	}
	e.Voice = strings.HasPrefix(blob.Type, "audio/")
	return postEntry(d, c, e)
}

// recordEvent saves a change of the case, and the event that explains it.
func recordEvent(d *care.Deed, c *consultation.Case, label, text string) error {
	if err := saveCase(d, c); err != nil {
		return err
	}
	return postEntry(d, c, Entry{Event: true, Label: label, Text: text})
}

// entriesOf lists the timeline by hybrid clock, so that a reply follows its question even if site clocks differ.
func entriesOf(r protocol.Reader, c *consultation.Case) ([]care.Found[Entry], error) {
	found, err := care.All(r, EntryKind, EntriesByCase.For(c.ID))
	sorting.SortStableFunc(found, inTimelineOrder)
	return found, err
}

func inTimelineOrder(a, b care.Found[Entry]) int {
	return cmp.Or(cmp.Compare(a.Head().HLC, b.Head().HLC), cmp.Compare(a.Head().N, b.Head().N))
}

// limitText refuses an overlong field.
func limitText(field, text string) error {
	if len([]rune(text)) > maxTextLength {
		return protocol.Refuse("words-long", "请写在 2000 字以内").OnField(field)
	}
	return nil
}

// needText also refuses a blank one.
func needText(field, text string) error {
	if invisible(text) {
		return protocol.Refuse("text-missing", "这一项还没有写").OnField(field)
	}
	return limitText(field, text)
}

// notifyOfCase tells the patient, once for each reason. The text is fixed, since it may go out by SMS.
func notifyOfCase(d *care.Deed, c *consultation.Case, reason, text string) error {
	if rulesOf(c).StaffOnly {
		return nil
	}
	return care.Notify(d, care.Notice{
		Person: c.Person,
		About:  consultation.CaseKind.Ref(c.ID),
		Reason: reason,
		Text:   text,
		Path:   c.Path(),
	})
}

// invisible reports whether a text shows nothing. Unlike in a form field, 无 or ? is content in a conversation.
func invisible(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return unicode.IsGraphic(r) && !unicode.IsSpace(r) })
}
