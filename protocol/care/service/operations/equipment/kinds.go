package equipment

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/internal/merge"
)

// The kinds of this service.
const (
	KindDevice protocol.Kind = "device"
	KindRepair protocol.Kind = "repair"
)

// Sort is what a device is for.
type Sort string

// The sorts.
const (
	Instrument Sort = "instrument"
	Printer    Sort = "printer"
	Reader     Sort = "reader" // of ID cards
	Box        Sort = "box"    // the station's own machine
)

// Device is how one stands. ID: its site, a point, and its name there.
type Device struct {
	Site     protocol.Site `json:"site"`
	Name     care.ID       `json:"name"` // "bp-01"
	Sort     Sort          `json:"sort"`
	Model    string        `json:"model,omitempty"` // as people call it
	Firmware string        `json:"firmware,omitempty"`
	Terminal care.ID       `json:"terminal,omitempty"` // where it stands
	Used     time.Time     `json:"used,omitzero"`      // its newest reading or sheet, to a few minutes
	Due      time.Time     `json:"due,omitzero"`       // of its calibration
	Troubles []Trouble     `json:"troubles,omitempty"`
	Healed   []Trouble     `json:"healed,omitempty"` // of late: what comes back soon is the same repair
	Repairs  int           `json:"repairs,omitzero"` // that there ever were
	Removed  bool          `json:"removed,omitzero"` // its station has it no more
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`

	Unconfirmed Fault `json:"unconfirmed,omitempty"` // see Said
}

var (
	DeviceKind = care.Declare[Device](KindDevice, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Merge: merge.Latest("at"), Decider: care.Operator})
	DevicesBySite = DeviceKind.Index(protocol.Index{Name: "site", Fields: []string{"site"}})
	AllDevices    = DeviceKind.Index(protocol.Index{Name: "all"})
)

// Trouble is a fault that a device has, and the repair that it opened.
type Trouble struct {
	Fault  Fault     `json:"fault"`
	Since  time.Time `json:"since"` // or, of a healed one, until when
	Repair care.ID   `json:"repair"`
}

// Owner is who mends something.
type Owner string

// The owners. What is late goes to the county.
const (
	OfStation Owner = "station"
	OfVendor  Owner = "vendor"
	OfCounty  Owner = "county"
)

// Repair is one fault of one device until it is gone. ID: the device's, a point,
// and a number.
type Repair struct {
	Site   protocol.Site `json:"site"`
	Device care.ID       `json:"device"` // its name at the station
	Sort   Sort          `json:"sort"`
	Model  string        `json:"model,omitempty"`
	Fault  Fault         `json:"fault"`
	State  string        `json:"state"` // open, done
	Opened time.Time     `json:"opened"`
	Closed time.Time     `json:"closed,omitzero"`
	Owner  Owner         `json:"owner"`
	Due    time.Time     `json:"due"`
	Set    time.Time     `json:"set"`           // when owner and date were last set
	Late   bool          `json:"late,omitzero"` // it passed its date, and the county was told
	Notes  []Note        `json:"notes,omitempty"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	RepairKind = care.Declare[Repair](KindRepair, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Merge: together, Decider: care.Operator})
	RepairsByState = RepairKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "due"})
	ClosedRepairs  = RepairKind.Index(protocol.Index{Name: "closed", Fields: []string{"state"}, Time: "closed"})
)

// Note is what somebody did or heard.
type Note struct {
	At   time.Time `json:"at"`
	By   care.ID   `json:"by"`
	Text string    `json:"text"`
}

func deviceID(site protocol.Site, name care.ID) care.ID { return care.ID(site) + "." + name }

func repairID(device care.ID, n int) care.ID { return device + "." + care.ID(strconv.Itoa(n)) }

// together joins what station and county wrote apart: every note stays, the last
// word on owner and date holds, and what was mended is mended.
func together(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Repair
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	if cmp.Or(x.Set.Compare(y.Set), bytes.Compare(a, b)) < 0 {
		x, y = y, x
	}
	if x.Closed.IsZero() && !y.Closed.IsZero() {
		x.State, x.Closed = y.State, y.Closed
	}
	x.Late = x.Late || y.Late
	x.Notes = append(x.Notes, y.Notes...)
	sorting.SortFunc(x.Notes, func(a, b Note) int {
		return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.By, b.By), cmp.Compare(a.Text, b.Text))
	})
	x.Notes = slices.CompactFunc(x.Notes, func(a, b Note) bool { return a.At.Equal(b.At) && a.By == b.By && a.Text == b.Text })
	v, err := protocol.Encode(&x)
	return v, err == nil
}
