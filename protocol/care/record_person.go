package care

import (
	"strings"
	"time"

	"xiangyi/protocol"
)

// Kinds of records about people. The identity service owns them; others read.
const (
	KindResident protocol.Kind = "resident"
	KindStaff    protocol.Kind = "staff"
)

// Person is somebody who is cared for. ID: Reader.PersonID of the document,
// or a minted one for somebody without any.
type Person struct {
	Name       string        `json:"name"`
	Document   Document      `json:"document,omitzero"`
	Sex        string        `json:"sex"`                 // GB/T 2261.1: 0 unknown, 1 male, 2 female, 9 not stated
	Birth      string        `json:"birth"`               // yyyy-mm-dd
	Ethnic     string        `json:"ethnic,omitempty"`    // GB/T 3304
	Phone      string        `json:"phone,omitempty"`     //
	Address    string        `json:"address,omitempty"`   //
	Household  string        `json:"household,omitempty"` // household number of the village
	Group      string        `json:"group,omitempty"`     // village group
	Home       protocol.Site `json:"home,omitempty"`      // the station that looks after them
	Vouched    ID            `json:"vouched,omitempty"`   // staff who registered them without a card
	Notices    NoticeWishes  `json:"notices,omitzero"`
	Keys       []string      `json:"keys,omitempty"`  // search keys of the name (pinyin)
	Given      []string      `json:"given,omitempty"` // the same of the given name alone
	Last4      string        `json:"last4,omitempty"` // of the document
	Registered time.Time     `json:"registered"`

	BirthEstimate string    `json:"estimate,omitempty"`     // yyyy or yyyy-mm when no more is known; Birth is then mid-period
	CardAddress   string    `json:"card_address,omitempty"` // as on the identity card; Address is where they live
	Moved         time.Time `json:"moved,omitzero"`         // when a doctor last set Home
	Died          string    `json:"died,omitempty"`         // yyyy-mm-dd
	DeathNoted    time.Time `json:"death_noted,omitzero"`   // when Died was last set or retracted
	Muted         bool      `json:"muted,omitzero"`         // they turned SMS off while their consent stood
	WrongNumber   bool      `json:"wrong_number,omitzero"`  // its ID derives from a document number that was typed in error
	Occupation    string    `json:"occupation,omitempty"`   // one of Occupations

	Landline      string `json:"landline,omitempty"`
	RecordNumber  string `json:"record_number,omitempty"`  // 健康档案编号
	InsuranceType string `json:"insurance_type,omitempty"` // as a list gave it; no claim relies on it
	Contract      string `json:"contract,omitempty"`       // one of ContractStates
	ContractUntil string `json:"contract_until,omitempty"` // yyyy-mm-dd
	Imported      bool   `json:"imported,omitzero"`        // a list gave some of the details; see ImportAwaitsConsent

	Rest protocol.Rest `json:",unknown"`
}

var (
	ResidentKind = Declare[Person](KindResident, protocol.ClassPersonal, protocol.RetainClinical,
		Kind{Edits: ResidentEdits, Merge: mergePerson, Decider: Doctor})
	// ResidentsByKeys finds people by the beginning of any way to read their name, folded by codec/pinyin.
	ResidentsByKeys         = ResidentKind.Index(protocol.Index{Name: "keys", Fields: []string{"keys[]"}, Prefix: true})
	ResidentsByGiven        = ResidentKind.Index(protocol.Index{Name: "given", Fields: []string{"given[]"}, Prefix: true})
	ResidentsByHousehold    = ResidentKind.Index(protocol.Index{Name: "household", Fields: []string{"household"}})
	ResidentsByLast4        = ResidentKind.Index(protocol.Index{Name: "last4", Fields: []string{"last4"}})
	ResidentsByPhone        = ResidentKind.Index(protocol.Index{Name: "phone", Fields: []string{"phone"}})
	ResidentsByGroup        = ResidentKind.Index(protocol.Index{Name: "group", Fields: []string{"group"}})
	ResidentsByRecordNumber = ResidentKind.Index(protocol.Index{Name: "record-number", Fields: []string{"record_number"}})
	ResidentsByHomeName     = ResidentKind.Index(protocol.Index{Name: "home-name", Fields: []string{"home", "name"}})
	ResidentsByHome         = ResidentKind.Index(protocol.Index{Name: "home", Fields: []string{"home"}, Time: "registered"})
	ResidentsByRecent       = ResidentKind.Index(protocol.Index{Name: "recent", Time: "registered"})
)

// Document identifies a person to the state. Type: CV02.01.101.
type Document struct {
	Type   string `json:"type"` // 01 resident identity card
	Number string `json:"number"`
}

// Masked is the number as pages and paper show it: a passport's or permit's keeps less
// than an identity card's.
func (d *Document) Masked() string { return maskDocument(d.Number) }

// NoticeWishes is what reaches a person (D6.2.1).
type NoticeWishes struct {
	SMS      bool `json:"sms,omitzero"`
	Lectures bool `json:"lectures,omitzero"`
	Plain    bool `json:"plain,omitzero"` // readings come without advice (PIPL 24)
}

// SeenOnCard reports whether name, sex and birth date were read from an identity card.
func (p *Person) SeenOnCard() bool { return p.Document.Type == DocumentCard && p.Vouched == "" }

// Age in whole years at a day; -1 when the birth date is unknown.
func (p *Person) Age(at time.Time) int {
	b, err := time.Parse(time.DateOnly, p.Birth)
	if err != nil {
		return -1
	}
	at = at.In(Zone)
	years := at.Year() - b.Year()
	if at.Month() < b.Month() || at.Month() == b.Month() && at.Day() < b.Day() {
		years--
	}
	return years
}

// BirthEstimated reports whether Birth stands for a year or a month, not for a known day.
func (p *Person) BirthEstimated() bool {
	return p.BirthEstimate != "" && strings.HasPrefix(p.Birth, p.BirthEstimate)
}

// KnownBirth is as much of the birth date as is known: yyyy, yyyy-mm or yyyy-mm-dd.
func (p *Person) KnownBirth() string {
	if p.BirthEstimated() {
		return p.BirthEstimate
	}
	return p.Birth
}

// BirthText is the birth date on paper and in comparisons, marked if it is an estimate.
func (p *Person) BirthText() string {
	if p.BirthEstimated() {
		return p.BirthEstimate + "（估计）"
	}
	return p.Birth
}

// Born is a birth date as pages and lists show it: the year, and of a small child the month too, since doses go by it. The
// whole date is shown with the whole numbers, for a reason.
func Born(birth string, today time.Time) string {
	p := Person{Birth: birth}
	switch age := p.Age(today); {
	case age < 0:
		return ""
	case age < smallChild:
		return birth[:len("2006-01")]
	}
	return birth[:len("2006")]
}

const smallChild = 3

// StaffMember is somebody who works here. ID: their staff number.
type StaffMember struct {
	Name         string        `json:"name"`
	Roles        []Role        `json:"roles"`
	Organisation ID            `json:"organisation"`         // where they work
	Department   ID            `json:"department,omitempty"` // of a county doctor
	Title        string        `json:"title,omitempty"`      // GB/T 8561, e.g. 231 chief physician
	Expertise    string        `json:"expertise,omitempty"`
	Profile      string        `json:"profile,omitempty"`
	Since        int           `json:"since,omitzero"` // year of first practice
	Keys         []string      `json:"keys,omitempty"` // search keys of the name (pinyin)
	Login        string        `json:"login,omitempty"`
	Suspended    bool          `json:"suspended,omitzero"`
	Locked       bool          `json:"locked,omitzero"` // the suspension is of somebody who still works here
	Left         bool          `json:"left,omitzero"`   // it is a departure
	Changed      time.Time     `json:"changed,omitzero"`
	Rest         protocol.Rest `json:",unknown"`
}

// Staff are kept as long as the clinical records that name them.
var (
	StaffKind = Declare[StaffMember](KindStaff, protocol.ClassInternal, protocol.RetainClinical,
		Kind{Edits: staffEdits, Decider: Security})
	AllStaff            = StaffKind.Index(protocol.Index{Name: "all"})
	StaffByDepartment   = StaffKind.Index(protocol.Index{Name: "department", Fields: []string{"department"}})
	StaffByOrganisation = StaffKind.Index(protocol.Index{Name: "organisation", Fields: []string{"organisation"}})
	StaffByKeys         = StaffKind.Index(protocol.Index{Name: "keys", Fields: []string{"keys[]"}, Prefix: true})
)

// Lock suspends the account of somebody who still works here.
func (s *StaffMember) Lock() {
	s.Suspended, s.Locked = true, s.Locked || !s.Suspended
}

// Departed reports whether a security officer has recorded that the holder left.
func (s *StaffMember) Departed() bool { return s.Suspended && !s.Locked && s.Left }

// MayHaveLeft reports a suspension that does not say whether the holder left.
func (s *StaffMember) MayHaveLeft() bool { return s.Suspended && !s.Locked && !s.Left }

// Titles are the professional titles of GB/T 8561 that occur here.
var Titles = []Coded{
	{"231", "主任医师"}, {"232", "副主任医师"}, {"233", "主治医师"}, {"234", "医师"}, {"235", "医士"},
	{"241", "主任药师"}, {"242", "副主任药师"}, {"243", "主管药师"}, {"244", "药师"}, {"245", "药士"},
	{"251", "主任护师"}, {"252", "副主任护师"}, {"253", "主管护师"}, {"254", "护师"}, {"255", "护士"},
}

// HasNursingTitle reports whether the title is one of the nursing series, from 护士 to 主任护师.
func (s *StaffMember) HasNursingTitle() bool { return strings.HasPrefix(s.Title, "25") }

// IsAssistantPharmacist reports whether the title is 药士, whose holder dispenses and does not review.
func (s *StaffMember) IsAssistantPharmacist() bool { return s.Title == "245" }

// TitleWord is a title in words; "" for one that is not known.
func TitleWord(code string) string {
	for _, t := range Titles {
		if t.Code == code {
			return t.Label
		}
	}
	return ""
}
