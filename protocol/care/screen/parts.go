package screen

import (
	"path"
	"slices"
)

// The parts of a page. Each has a template of the same name under "ui/": a
// Tile is shown by {{template "ui/tile" .}}. Texts may be Chinese keys; they are
// translated when they are shown, and pass through unchanged when they are not
// keys (a name, a number, a text that was already translated).

// Hidden is a value that a form carries along.
type Hidden struct{ Name, Value string }

// Tile is one large choice with an icon: a link, or a form when Action is set.
type Tile struct {
	Label  string
	Note   string // a second line
	Icon   string
	Href   string
	Action string // POST address; Fields go with it
	Fields []Hidden
	Count  int    // waiting things; 0 shows none
	Key    string // keyboard shortcut
	Main   bool   // the one that is due: drawn first among equals
	Closed string // why it cannot be chosen now; the tile then is no link

	Picture string // a Pictogram, in place of Icon
	Subject string // below Label, and never read aloud: a diagnosis
}

// Tiles is a page of tiles with what leads to the others.
type Tiles struct {
	Label string // spoken name of the group
	Items []Tile
	Pager Pager
}

// Button is an action or a way on. With Href it is a link, with Action a form
// of its own, else it submits the form around it.
type Button struct {
	Label  string
	Href   string
	Action string
	Fields []Hidden
	Name   string // name and value that a submit sends
	Value  string
	Icon   string
	Look   Look
	Key    string
	NewTab bool // the answer to Action opens in the tab for PDFs

	Reason *Field // typed in before Action is sent; it stands in front of the button
}

// Look is how much a button asks for attention.
type Look string

// A page has one Primary button; the zero Look is Secondary.
const (
	Primary   Look = "primary"
	Secondary Look = ""
	Danger    Look = "danger"
	Quiet     Look = "quiet"
)

// Option is one answer of Choices or of a select Field.
type Option struct {
	Value, Label, Note, Icon string
	Checked                  bool
	Closed                   string // why it cannot be chosen
}

// Choices is a question with answers to pick from: radio buttons, or check
// boxes when Many.
type Choices struct {
	Name    string
	Apart   string // tells two of one name on one page apart
	Legend  string
	Hint    string
	Error   string
	Options []Option
	Many    bool
	Pager   Pager

	Required bool // the browser does not send the form until one option is chosen; not with Many
}

// Field is one thing to fill in.
type Field struct {
	Name         string
	Apart        string // tells two fields of one name on one page apart
	Label        string
	Hint         string
	Error        string
	Confirm      string `json:",omitzero"` // see FieldError
	Value        string
	Type         string // text (default), tel, number, date, password, search, textarea, select
	Unit         string // shown behind the box: mmHg
	Autocomplete string
	Options      []Option // for select
	Width        int      // in characters, 0 = full
	MaxLength    int
	Optional     bool // says so beside the label
	Autofocus    bool `json:",omitzero"` // the one field that a prefilled form still needs
	Numpad       bool // the kiosk shows a number pad
	EndsInX      bool // and an X on it, which identity numbers may end in
}

// ConfirmedSuffix follows a field's name in the name of the checkbox that confirms its value.
const ConfirmedSuffix = "Confirmed"

// ConfirmName is the name of that checkbox.
func (f Field) ConfirmName() string { return f.Name + ConfirmedSuffix }

// Chosen is the field's value as people read it.
func (f Field) Chosen() string {
	for _, o := range f.Options {
		if o.Value == f.Value {
			return o.Label
		}
	}
	return f.Value
}

// Example is the placeholder of a date or time field, and "" for others. Such fields are text inputs, since the
// browser's own block spellings that the server understands.
func (f Field) Example() string {
	switch f.Type {
	case "date":
		return "年-月-日"
	case "time":
		return "时:分"
	case "datetime-local":
		return "年-月-日 时:分"
	}
	return ""
}

// Numeric reports whether the field holds a number. MaxLength then limits only the number pad: the browser would cut
// +86 138 0013 8003 or 1000 to another number without a word.
func (f Field) Numeric() bool { return f.Type == "number" || f.Type == "tel" || f.EndsInX }

// Kind is the tone of a notice or a mark; every tone also has an icon and words.
type Kind string

// The tones. Calm is waiting without worry, never an error.
const (
	Info Kind = "info"
	Good Kind = "good"
	Warn Kind = "warn"
	Bad  Kind = "bad"
	Calm Kind = "calm"
)

// Icon is the sign that goes with a tone, so that colour never stands alone.
func (k Kind) Icon() string {
	switch k {
	case Good:
		return "circle-check"
	case Warn:
		return "triangle-alert"
	case Bad:
		return "circle-alert"
	case Calm:
		return "hourglass"
	}
	return "info"
}

// Notice tells something, with at most one thing to do about it.
type Notice struct {
	Kind   Kind
	Title  string
	Text   string
	Action *Button // for instance 撤销

	Recorded bool `json:",omitzero"` // Text is what somebody wrote, and is not translated
}

// Mark is a small status word: 已取消, 偏高, 危急.
type Mark struct {
	Kind Kind
	Text string
	Icon string // the tone's own when empty
}

// Sign is the icon to draw.
func (m Mark) Sign() string {
	if m.Icon != "" {
		return m.Icon
	}
	return m.Kind.Icon()
}

// Summary is a list of what was asked and answered, or of facts.
type Summary struct {
	Title string
	Rows  []SummaryRow
}

// SummaryRow is one line of a Summary.
type SummaryRow struct {
	Key, Value string
	Mark       *Mark
	Href       string // where to change it, or ""
	Recorded   bool   `json:",omitzero"` // Value is what somebody wrote, and is not translated
}

// Empty stands where a list has nothing in it, and says what to do.
type Empty struct {
	Icon, Title, Text string
	Action            *Button
	General           bool `json:",omitzero"` // the list is not of a person's records, so no Limit applies
}

// Next is what happens after this page, step by step.
type Next struct {
	Title string // 接下来 when empty
	Steps []Step
}

// Step is one line of Next.
type Step struct{ When, Text string }

// Check is the page before anything is sent: the answers and one button.
type Check struct {
	Summary Summary
	Action  string // POST address
	Fields  []Hidden
	Submit  string // the button's label
	Icon    string
	Warning *Notice
	Cancel  *Button
}

// Done is the page after: a number to keep, where it is safe, what follows.
type Done struct {
	Title     string
	Label     string // what the number is: 就诊号
	Reference string
	Receipt   *Receipt
	Summary   *Summary
	Next      *Next
	Actions   []Button
}

// Person is whose record is open.
type Person struct {
	Name, Sex, Age, Note string
	ID                   string // masked
	Href                 string
	Allergies            *Allergies // nil: no matter of the reader's
	Summary              string     // where the reader edits the patient summary; empty: they may not
	Open                 string     // where the page's specially protected text is opened; empty: none is withheld

	VisitOnly      bool // the page shows only this station's records
	AwaitsCheckIn  bool // a check-in here opens the rest
	HistoryUnknown bool // the county's record has not arrived, or RecordsMissing
	RecordsMissing bool // the station's own recent entries may be missing

	EGFR, ProposedEGFR *Result // nil: none
	EGFRLow            bool
}

// Region is the ID of the banner's live element. It names the patient, so that no update shows another one there.
func (p Person) Region() string { return "banner-" + path.Base(p.Href) }

// Result is a laboratory value in the patient banner, with its day of sampling.
type Result struct{ Value, On, Source string }

// Allergies is what a clinician must not overlook. "Nobody wrote anything down" is another thing than "there are none".
type Allergies struct {
	Shut bool // the person did not agree that this reader sees it
	Said []AllergySaid

	Unknown bool // no entry names an allergy, but they do not all rule one out
}

// AllergySaid is what one note says, and is shown with its day: notes may disagree.
type AllergySaid struct {
	Source string // zh-CN; empty: a clinician
	Text   string
	None   bool
	On     string // 2026-12-20
}

// None reports whether all that was written down says that there are none.
func (a *Allergies) None() bool {
	return len(a.Said) > 0 && !slices.ContainsFunc(a.Said, func(s AllergySaid) bool { return !s.None })
}
