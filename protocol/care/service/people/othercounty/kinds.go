package othercounty

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/neighbour"
)

// Kinds of records, beside care.KindOutside.
const (
	KindNeighbour protocol.Kind = "neighbour"   // another county, and this one's own card
	KindAsk       protocol.Kind = "away-ask"    // a doctor here asks another county
	KindAnswer    protocol.Kind = "away-answer" // what it told
	KindVisit     protocol.Kind = "away-visit"  // what was found away from home: here, to be sent; at home, as it came
)

// Standing is how this county stands with another.
type Standing string

// The standings.
const (
	Own        Standing = "own"        // this county itself
	Introduced Standing = "introduced" // its card came; nobody compared the fingerprint
	Trusted    Standing = "trusted"
	Parted     Standing = "parted" // nothing is asked, answered or sent any more
)

// Neighbour is another county as this one knows it, or this one's own card. ID: its short name.
type Neighbour struct {
	neighbour.Card
	Standing Standing  `json:"standing"`
	Text     string    `json:"text,omitempty"` // of the own card: what the other county is given
	By       care.ID   `json:"by"`
	At       time.Time `json:"at"`
	Why      string    `json:"why,omitempty"` // of a parting

	Rest protocol.Rest `json:",unknown"`
}

var (
	NeighbourKind = care.Declare[Neighbour](KindNeighbour, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Security})
	AllNeighbours = NeighbourKind.Index(protocol.Index{Name: "all"})
)

// State is how far a question to another county is.
type State string

// The states.
const (
	Open    State = "open"
	Told    State = "told"
	Refused State = "refused"
)

// Question is what a doctor asks another county about a person: the body of a letter, kept there as it came. The
// person's leave stands in it.
type Question struct {
	Ask      care.ID       `json:"ask"` // the asking county's name of it
	Document care.Document `json:"document"`
	Doctor   string        `json:"doctor"` // name
	Staff    care.ID       `json:"staff"`  // number
	Place    string        `json:"place"`  // where the person is
	Why      string        `json:"why"`
	Leave    Leave         `json:"leave"`
	At       time.Time     `json:"at"`
	Until    time.Time     `json:"until"` // the answer leaves then
}

// Leave is how the person agreed that another county's doctor reads their record.
type Leave struct {
	How   string    `json:"how"` // card, pin, word; emergency: they could not
	At    time.Time `json:"at"`
	Text  string    `json:"text"`            // what they were read, by version
	Words string    `json:"words,omitempty"` // of an emergency: what happened
}

// The ways.
const (
	ByCard      = "card"      // they put their identity card on the reader here, minutes ago
	ByPIN       = "pin"       // they signed in here with their telephone and PIN
	ByWord      = "word"      // they said yes to the doctor, who answers for it
	ByEmergency = "emergency" // nobody could be asked; that is reviewed in their county
)

// leaveText names the version of what people are read: the template away/leave.
const leaveText = "away-1"

// Ask is a question as this county keeps it.
type Ask struct {
	Question
	Person care.ID        `json:"person"` // as this county names them
	County neighbour.Name `json:"county"` // that is asked
	Site   protocol.Site  `json:"site"`
	State  State          `json:"state"`
	Code   protocol.Code  `json:"code,omitempty"` // why it was refused, or why there is no answer yet
	Heard  time.Time      `json:"heard,omitzero"`
	Count  int            `json:"count,omitzero"`
	Home   string         `json:"home,omitempty"` // the station that looks after them
	Note   string         `json:"note,omitempty"` // a word to the doctor there, sent with what was found

	Rest protocol.Rest `json:",unknown"`
}

var (
	AskKind = care.Declare[Ask](KindAsk, protocol.ClassPersonal, protocol.RetainAudit,
		care.Kind{Merge: mergeAsk, Decider: care.Doctor})
	AllAsks      = AskKind.Index(protocol.Index{Name: "all", Time: "at"})
	AsksByPerson = AskKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// Reply answers a question.
type Reply struct {
	Ask  care.ID       `json:"ask"`
	Code protocol.Code `json:"code,omitempty"` // why not
	Name string        `json:"name,omitempty"`
	Sex  string        `json:"sex,omitempty"`
	Born string        `json:"born,omitempty"`
	Home string        `json:"home,omitempty"`
	Told []care.Told   `json:"told,omitempty"`
	More int           `json:"more,omitzero"` // older things that were too many
}

// Answer is what another county told. It is its own subject, so that it can leave by itself: at a station with the end
// of the following, in the county when its time is over. ID: that of the question.
type Answer struct {
	Reply
	Until time.Time `json:"until"`
	State string    `json:"state"` // kept, gone

	Rest protocol.Rest `json:",unknown"`
}

var (
	AnswerKind = care.Declare[Answer](KindAnswer, protocol.ClassHealth, protocol.RetainOperational,
		care.Kind{Decider: care.Doctor})
	AnswersByState = AnswerKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "until"})
)

// Visit is what was found about somebody away from home. ID: that of the question; at home with the county before it.
type Visit struct {
	Ask    care.ID        `json:"ask"`
	Person care.ID        `json:"person"`
	County neighbour.Name `json:"county"` // to which it goes, or from which it came
	Came   bool           `json:"came,omitzero"`
	Title  string         `json:"title,omitempty"` // of the county from which it came
	Place  string         `json:"place"`
	Doctor string         `json:"doctor"`
	At     time.Time      `json:"at"`
	Told   []care.Told    `json:"told,omitempty"`
	Note   string         `json:"note,omitempty"`

	Rest protocol.Rest `json:",unknown"`
}

var (
	VisitKind = care.Declare[Visit](KindVisit, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Doctor})
	AllVisits      = VisitKind.Index(protocol.Index{Name: "all", Time: "at"})
	VisitsByPerson = VisitKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// What the bodies of letters are.
const (
	AboutAsk   = "ask"   // Question
	AboutReply = "reply" // Reply
	AboutVisit = "visit" // Visit
)

// NeighbourRef names a county.
func NeighbourRef(n neighbour.Name) protocol.Ref {
	return NeighbourKind.Ref(care.ID(n))
}

// OutsideID names another county's question here.
func OutsideID(from neighbour.Name, ask care.ID) care.ID { return care.ID(from) + "." + ask }

func outsideRef(from neighbour.Name, ask care.ID) protocol.Ref {
	return care.OutsideKind.Ref(OutsideID(from, ask))
}
