package care

import (
	"reflect"
	"slices"
	"strings"

	"xiangyi/protocol"
)

// View is something that people look at. Make one with Show.
type View struct {
	Name     protocol.ActionName
	Roles    []Role
	Purpose  protocol.Purpose
	Place    Place // zero is Everywhere
	Consent  ConsentPurpose
	Assured  uint8  // as an Action's
	Errand   Errand // likewise
	Personal bool   // shows personal data: each look is a Change
	// Reads is the highest label (access_clearance.go) that it opens, where that is above what its
	// lookers are cleared for: it shows less than the whole.
	Reads Level
	// Unseen has it compare specially protected records (access_special.go), of which it shows nothing.
	Unseen bool
	// Shared marks a list of people that is printed or left open on a desk. It masks protected records even after an
	// opening, and does not say why: see NotListed.
	Shared bool
	// NeverBulk keeps a view that shows urgent tasks open past the bulk limit. Its people still count towards the limit,
	// and it must bound their number itself.
	NeverBulk bool
	// WithoutFactor is as an Action's. Such a view must not be Personal.
	WithoutFactor bool

	input reflect.Type
	run   func(*Look, any) (any, error)
}

// Input is the type of what it takes: a struct with json tags.
func (v *View) Input() reflect.Type { return v.input }

// FromForm turns path and query values into this view's input.
func (v *View) FromForm(values map[string][]string) ([]byte, error) {
	return fromForm(v.input, values)
}

// Show makes a view of a function from records to a page's content.
func Show[In, Out any](v View, run func(l *Look, in In) (Out, error)) View {
	v.bind(run)
	return v
}

// bind calls by reflection, since a closure would be compiled again for each view.
func (v *View) bind(run any) {
	f := reflect.ValueOf(run)
	v.input = f.Type().In(1)
	v.run = func(l *Look, in any) (any, error) {
		out := f.Call([]reflect.Value{reflect.ValueOf(l), reflect.ValueOf(in)})
		err, _ := out[1].Interface().(error)
		return out[0].Interface(), err
	}
}

// Look is one run of a view: the records, who looks, and what they saw.
type Look struct {
	RequestScope
	Actor protocol.Actor

	roster    []Service
	purpose   protocol.Purpose // logged instead of the view's, if set
	subject   protocol.ID
	count     uint32
	emergency protocol.ID // the opening that it rests on, in place of a consent
	choosing  bool        // the subject stands in a list (Offers)

	people   map[ID]bool // who was shown, where it is known
	rows     int         // and of how many more it is not
	approval ID          // of so many (Bulk)

	download *File
	wards    []protocol.Order // audit entries for what ForWards read
}

// NewLook is for code that calls a part of a view outside Engine.Show. It adds no rule to those of r.
func NewLook(r protocol.Reader, who protocol.Actor) *Look {
	s := scopeOf(r).fork()
	s.actor, s.summaries = who, summaryCache{}
	return &Look{RequestScope: s.with(ofView), Actor: who}
}

// Download has the view answer with a file instead of its page. The audit records that under the view's name with
// ExportSuffix, also if the view is not Personal.
func (l *Look) Download(f File) { l.download = &f }

// ExportSuffix tells a list's export from its page in the audit.
const ExportSuffix = "-export"

// Own refuses when the looker is a resident and the subject somebody else.
func (l *Look) Own(subject protocol.ID) error { return own(l, l.Actor, subject) }

// LogPurpose names a narrower purpose in the audit, when this viewer saw only part of the page. It changes no access.
func (l *Look) LogPurpose(p protocol.Purpose) { l.purpose = p }

// Saw tells the audit whose records were shown and how many. Several subjects
// are counted, and none is named.
func (l *Look) Saw(subject protocol.ID, n int) {
	if subject == "" {
		l.rows += n
	} else if n > 0 {
		l.met(subject)
	}
	l.saw(subject, n)
}

// Listed is Saw of a list: its people are counted, and the record of the look names none of them.
func (l *Look) Listed(people ...ID) {
	for _, p := range people {
		l.met(p)
	}
	l.saw("", len(people))
}

func (l *Look) met(person ID) {
	if l.people == nil {
		l.people = map[ID]bool{}
	}
	l.people[person] = true
}

func (l *Look) saw(subject protocol.ID, n int) {
	if l.count > 0 && l.subject != subject {
		if same, _ := SamePerson(l, l.subject, subject); same { // on an error the page counts as a list
			subject = l.subject
		} else {
			subject = ""
		}
	}
	l.subject = subject
	l.count += uint32(n)
}

// Channel is where a page is offered.
type Channel string

// The channels.
const (
	Kiosk  Channel = "kiosk"
	Desk   Channel = "desk"
	Portal Channel = "portal"
	Phone  Channel = "phone" // also has the kiosk's pages, see protocol/host/phone
)

// PhoneTerminal is Actor.Terminal on the phone channel, on every node.
const PhoneTerminal ID = "phone"

// Channels is a list of them, written "kiosk,desk".
type Channels string

// Has reports whether a channel is in the list.
func (c Channels) Has(channel Channel) bool {
	return slices.Contains(strings.Split(string(c), ","), string(channel))
}

// Page ties a path to a view and a template. The host serves GET Path by
// running View with the path's and the query's values as input, and rendering
// Template; POST /do/<action> runs an action.
type Page struct {
	Path     string // "/appointment/departments"; a segment "{id}" is an input of that name
	Channels Channels
	View     protocol.ActionName
	Template string // defined in the service's screens: "appointment/departments"; empty where the view gives a Blob or a File, and the host its bytes
	Title    string // zh-CN
	Entry    *Entry // a tile on the channel's home page, or nil
	// Live makes the page update while it stands open, when a Change touches what the view
	// read (Reads) or a kind listed here: the host runs the view again and puts the template named
	// Template+"-live" into the element with the id "live". Never a form that somebody fills in.
	Live []protocol.Kind
	// LiveOnly ignores what the view read, for a page that reads what a county writes all the time.
	LiveOnly bool

	Back    string   // path of the page before; empty is the home page
	Aliases []string // documented paths that redirect here

	// NamesPatient puts 就诊人 first, as every confirmation, success and payment page of a resident must.
	NamesPatient bool
	// Restart adds 换人 to that line, and is the path at which the errand goes on for the new patient.
	Restart string
}

// SamePage is the Restart of a page that shows nothing of one patient.
const SamePage = "."

// Entry is a tile on a resident's home page, or a staff page that package menu places in the menu or links to.
type Entry struct {
	Icon   string
	Label  string // zh-CN
	Detail string // one line of plain words, may be empty
	Order  int    // package menu orders the staff's daily entries
	Roles  []Role // who sees it; nil: everybody whom the view allows
	Item   string // service item of the catalogue that can take it offline; empty: always there
}

// audited completes the audit entry with what the view showed, and on which basis.
func (l *Look) audited(order protocol.Order) *protocol.Order {
	order.Subject, order.Count = l.subject, l.count
	if l.purpose != "" {
		order.Purpose = l.purpose
	}
	if l.emergency == "" && l.guard != nil {
		l.emergency = l.guard.emergency
	}
	if l.emergency != "" {
		order.Purpose, order.Consent = ForEmergency, l.emergency
	} else if l.approval != "" {
		order.Consent = l.approval
	}
	return &order
}
