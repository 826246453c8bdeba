package screen

import (
	"cmp"
	"html/template"
	"slices"
	"time"
)

// Chrome is what surrounds a body. A host fills it once for a request; every
// text in it may be a Chinese key and is translated when it is shown.
type Chrome struct {
	Title   string // the page's h1 and <title>
	Lead    string // one sentence below the title, or ""
	Channel Channel
	Lang    Lang
	Theme   Theme
	Metric  Metric // the kiosk's panel; zero on desk and portal
	Mode    Mode

	Place string // the station's or office's name, as it is spoken
	Path  string // this page's own path, to which the switches come back
	Who   string // who is signed in, already masked (王*明); "" for nobody
	For   bool   // it is whom somebody else acts for
	Back  string // path of the page before, or "" for none
	Home  string // path of the first page, "/" when empty
	Now   time.Time

	Freshness  Freshness
	Nav        []NavItem
	More       []NavItem         // folded below Nav
	FindsPages bool              // the menu offers 查找功能
	Related    []NavItem         // pages outside the menu, linked beside the title
	Account    []NavItem         // personal settings, under the user's name
	Search     bool              // the header offers patient search
	Tasks      string            // the header's TaskCount; empty: none is shown
	Errors     []FieldError      // shown above the body, focused; <title> says 错误
	Given      map[string]string // what was filled in when Errors came back, but for secrets
	Unsaved    string            // what was typed into a form that no longer exists
	Drafts     []Draft           // unfinished forms, listed on the staff home page
	Flash      *Notice
	Person     *Person // whose record lies open, on desk and portal
	Withheld   Limit   // why the page shows only a part of them
	Handover   bool    // the kiosk offers to continue this page on a phone
	Call       CallState
	Speech     Speech        // what the page says and hears
	IdleLogout bool          // the idle timer runs on this page
	IdleLimit  time.Duration // when a staff session times out; zero is 15 minutes
	Rest       time.Duration // added to the idle time on a page that asks the user to wait
	Live       string        // address of this page's event stream, or ""
	Viewer     string        // an opaque name of whom the page is for; empty: the host has no shared stream
	Shortcuts  []Shortcut

	Browser Browser // on a phone

	Alarms  func() Alarms  // called only by a page that shows them; nil: this viewer gets none
	Address func() Address // called only by an emergency page; may be nil

	FirstAidShown func(flag string, steps []string) // called by an emergency page; may be nil

	Patient *PatientLine
	Family  func() []Patient // called only by a page that offers relatives; may be nil
}

// Browser is what the phone channel knows of the browser that shows a page.
type Browser struct {
	WeChat     bool   // WeChat's own, which blocks Alipay and H5 payment
	WeChatPays bool   // the county offers JSAPI payment there
	DraftOwner string // an opaque name under which the phone keeps half-written text; empty: it keeps none
}

// NavItem is one entry of the desk's or portal's navigation.
type NavItem struct {
	Label   string
	Detail  string // one line of plain words, where there is room
	Href    string
	Icon    string
	Key     string // keyboard shortcut, shown and bound
	Current bool
	Count   int // waiting things; 0 shows none

	CountUnknown bool // they could not be counted
}

// FieldError is one thing to mend in a form. Field is the field's Name.
type FieldError struct {
	Field string
	Text  string
	Row   string // of a form with repeated rows, in the page's language; only the summary shows it

	Confirm string // the value of a checkbox that confirms the field as it is; empty: it must be changed
}

// Shortcut is a key that goes somewhere without standing on a button.
type Shortcut struct {
	Key   string // as KeyboardEvent.key names it: "n", "F2", "/"
	Label string
	Href  string
}

// CallState is how far a call for the village doctor has come. Only Unheard changes a page.
type CallState string

// Without a call the state is empty.
const (
	Ringing  CallState = "ringing"
	Answered CallState = "answered"
	Unheard  CallState = "nobody" // nobody would hear it: there is no button
)

// Page is everything that one page is made of. Templates get it as their dot.
type Page struct {
	Chrome
	Body any // the service's own struct for this page

	words *Words        // set by Render
	main  template.HTML // the body, rendered before the frame
	drawn drawn         // so are parts of the frame
}

// T is zh in the page's language, with args put in as fmt.Sprintf does.
func (p Page) T(zh string, args ...any) string {
	return p.words.Text(p.Lang, zh, args...)
}

// Is tells whether the page speaks lang.
func (p Page) Is(lang Lang) bool { return p.lang() == lang }

func (p Page) lang() Lang {
	if p.Lang == "" {
		return Chinese
	}
	return p.Lang
}

// Asset is the address of an embedded file: /static/app.3f2a9c81.css.
func (p Page) Asset(name string) string { return AssetPrefix + AssetName(name) }

// Main is the body as the frame shows it.
func (p Page) Main() template.HTML { return p.main }

// Links are the sheets that the page loads.
func (p Page) Links() template.HTML { return p.drawn.links }

// Scripts are the scripts that it loads.
func (p Page) Scripts() template.HTML { return p.drawn.scripts }

// Bar is the top of desk's and portal's pages.
func (p Page) Bar() template.HTML { return p.drawn.bar }

// Side is the navigation beside their body.
func (p Page) Side() template.HTML { return p.drawn.side }

// Idle is what appears when nobody touches the page.
func (p Page) Idle() template.HTML { return p.drawn.idle }

// Fill gives a field the error that the page holds for it, and what was filled
// in before.
func (p Page) Fill(f Field) Field {
	if given, ok := p.Given[f.Name]; ok && f.Type != "password" {
		f.Value, f.Options = given, slices.Clone(f.Options)
		for i := range f.Options {
			f.Options[i].Checked = f.Options[i].Value == given
		}
	}
	for _, e := range p.Errors {
		if e.Field == f.Name && f.Error == "" {
			f.Error, f.Confirm = e.Text, e.Confirm
		}
	}
	return f
}

// HomePath is Home, or the root.
func (p Page) HomePath() string {
	if p.Home == "" {
		return "/"
	}
	return p.Home
}

// BackTo is where a switch returns to.
func (p Page) BackTo() string { return SafeBack(p.Path) }

// ThemeSheet is the address of the page's generated theme stylesheet.
func (p Page) ThemeSheet() string { return AssetPrefix + p.Theme.orDefault().File() }

// MetricSheet is the address of the panel's generated stylesheet, or "".
func (p Page) MetricSheet() string {
	if p.Metric.WidthPx == 0 {
		return ""
	}
	return AssetPrefix + p.Metric.File()
}

// Skin is the page's theme, the default one if none was named.
func (p Page) Skin() Theme { return p.Theme.orDefault() }

// IdleWarn is after how many seconds without a touch the countdown starts.
func (p Page) IdleWarn() int {
	seconds := 60
	switch {
	case p.Channel.Staff():
		seconds = int(cmp.Or(p.IdleLimit, 15*time.Minute).Seconds()) - p.IdleGrace()
	case p.Mode.Elder:
		seconds = 120
	}
	return seconds + int(p.Rest.Seconds())
}

// IdleGrace is how many seconds the countdown lasts.
func (p Page) IdleGrace() int {
	switch {
	case p.Channel.Staff():
		return 60
	case p.Mode.Elder:
		return 30
	}
	return 20
}
