package referral

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// State is how far a referral has come.
type State string

// The states. Draft is never stored.
const (
	Draft     State = "draft"
	Sent      State = "sent"
	Accepted  State = "accepted"
	Returned  State = "returned"
	Declined  State = "declined"
	Withdrawn State = "withdrawn"
)

var stateMarks = map[State]screen.Mark{
	Draft:     {Kind: screen.Warn, Text: "尚未签名，未生效"},
	Sent:      {Kind: screen.Calm, Text: "等待医院接收"},
	Accepted:  {Kind: screen.Good, Text: "医院已接收"},
	Returned:  {Kind: screen.Good, Text: "已转回卫生站"},
	Declined:  {Kind: screen.Warn, Text: "医院未接收"},
	Withdrawn: {Kind: screen.Info, Text: "转诊已撤回"},
}

const (
	answerPeriod       = 48 * time.Hour
	urgentAnswerPeriod = 30 * time.Minute
	summaryPeriod      = 7 * 24 * time.Hour  // from the appointment
	carePeriod         = 90 * 24 * time.Hour // of the receiving department's access, from the last step
)

// Progress is the state of a signed Letter, and holds no clinical text. ID: the letter.
type Progress struct {
	ID           care.ID       `json:"id"`
	Person       care.ID       `json:"person"`
	By           care.ID       `json:"by"`
	Site         protocol.Site `json:"site"` // the station that follows the patient up
	Organisation care.ID       `json:"organisation"`
	Department   care.ID       `json:"department"`
	Recipient    string        `json:"recipient"`
	Case         care.ID       `json:"case,omitempty"`
	Urgent       bool          `json:"urgent,omitzero"`
	State        State         `json:"state"`
	Appointment  care.ID       `json:"appointment,omitempty"`
	At           time.Time     `json:"at"`           // of the last step
	Due          time.Time     `json:"due,omitzero"` // when the station is told that the next step is late
	Rest         protocol.Rest `json:",unknown"`

	local bool // the county has not acknowledged it
}

var (
	ProgressKind = care.Declare[Progress](KindProgress, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Supervisor})
	ReferralsByPerson       = ProgressKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	ReferralsByState        = ProgressKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	ReferralsByOrganisation = ProgressKind.Index(protocol.Index{Name: "organisation", Fields: []string{"organisation", "state"}, Time: "at"})
	ReferralsByDepartment   = ProgressKind.Index(protocol.Index{Name: "department", Fields: []string{"department", "state"}, Time: "at"})
	ReferralsBySite         = ProgressKind.Index(protocol.Index{Name: "site", Fields: []string{"site", "state"}, Time: "at"})
	ReferralsByReferrer     = ProgressKind.Index(protocol.Index{Name: "by", Fields: []string{"by", "state"}, Time: "at"})
	ReferralsByDue          = ProgressKind.Index(protocol.Index{Name: "due", Time: "due"})
	AllReferrals            = ProgressKind.Index(protocol.Index{Name: "all", Time: "at"})
)

func (v Letter) draft(id care.ID) *Progress {
	return &Progress{
		ID: id, Person: v.Person, By: v.By, Site: v.Site, Organisation: v.Organisation, Department: v.Department,
		Recipient: v.Recipient, Case: v.Case, Urgent: v.Urgent, State: Draft, At: v.At,
	}
}

// Path is the referral's page for staff.
func (p *Progress) Path() string { return sheetPath + string(p.ID) }

// Status is the state in words.
func (p *Progress) Status() screen.Mark {
	if p.local && p.State == Sent {
		return screen.Mark{Kind: screen.Calm, Text: "已存在本站，还没送到"}
	}
	return stateMarks[p.State]
}

func (p *Progress) open() bool           { return p.State == Sent || p.State == Accepted }
func (p *Progress) intakeTask() care.ID  { return p.ID + ".intake" }
func (p *Progress) residentPath() string { return "/referral/read/" + string(p.ID) }

func (p *Progress) save(d *care.Deed) error {
	return care.Put(d, ProgressKind, p.ID, p)
}

// become saves a step taken in the county.
func (p *Progress) become(d *care.Deed, state State, due time.Time) error {
	p.State, p.At, p.Due = state, d.Now(), due
	return p.save(d)
}

func (p *Progress) needState(states ...State) error {
	if slices.Contains(states, p.State) {
		return nil
	}
	return protocol.Refuse("referral-"+protocol.Code(p.State), stateMarks[p.State].Text).Offer(p.Path())
}

func unsent(r protocol.Reader, rec *protocol.Record) bool {
	return r.Site() != protocol.County && rec.Head().Level == protocol.SavedHere
}

// load reads a referral's state without checking access.
func load(r protocol.Reader, id care.ID) (*Progress, error) {
	p, rec, err := care.Read(r, ProgressKind, id)
	if !errors.Is(err, protocol.ErrNotFound) {
		p.local = err == nil && unsent(r, &rec)
		return &p, err
	}
	v, _, err := care.Read(care.Unmasked(r), LetterKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("not-found", "没有找到这张转诊单")
	}
	return v.draft(id), err
}

// find lists signed referrals, newest first.
func find(r protocol.Reader, limit int, q protocol.Query) (out []*Progress, err error) {
	// Only closed ones are asked for with a limit.
	found, _, err := care.First(r, ProgressKind, q.NewestFirst(), cmp.Or(limit, math.MaxInt))
	for i := range found {
		found[i].Value.local = unsent(r, &found[i].Record)
		out = append(out, &found[i].Value)
	}
	return out, err
}

// party is a member of staff and where they work.
type party struct {
	care.Actor
	organisation care.ID
	departments  []care.ID // of a county doctor: see departmentsOf
	site         protocol.Site
}

func partyOf(r protocol.Reader, who care.Actor) (party, error) {
	me, readErr := care.ReadOrNone(r, care.StaffKind, who.ID)
	if me.Organisation == "" {
		return party{Actor: who}, readErr
	}
	site, err := care.StationOf(r, who.ID)
	if err != nil {
		return party{}, err
	}
	p := party{Actor: who, organisation: me.Organisation, site: site}
	if who.Role == care.CountyDoctor {
		p.departments, err = departmentsOf(r, &me)
	}
	return p, err
}

func (who party) receives(p *Progress) bool {
	return who.Role == care.Scheduler && who.organisation == p.Organisation || slices.Contains(who.departments, p.Department)
}

func (who party) refers(p *Progress) bool {
	return who.ID == p.By || who.Role == care.Doctor && who.site == p.Site
}

// loadFor loads a referral, in one of some states, for one of its two sides.
func loadFor(r protocol.Reader, actor care.Actor, id care.ID, side func(party, *Progress) bool, states ...State) (*Progress, error) {
	p, readErr := load(r, id)
	who, err := partyOf(r, actor)
	if err := cmp.Or(readErr, err); err != nil {
		return nil, err
	}
	if !side(who, p) {
		return nil, notParty()
	}
	return p, p.needState(states...)
}

func notParty() error { return protocol.Refuse("not-party", "这张转诊单不由您办理") }

// cares gives the receiving department a care relationship. The author has one only through a consultation, so
// nobody opens a record by writing a letter.
func cares(r protocol.Reader, actor care.Actor, person care.ID) (bool, error) {
	all, err := find(r, 0, ReferralsByPerson.For(person))
	if len(all) == 0 {
		return false, err
	}
	who, err := partyOf(r, actor)
	return slices.ContainsFunc(all, func(p *Progress) bool {
		ownRequest := p.By == who.ID && p.Case == ""
		involved := who.receives(p) || p.By == who.ID
		return involved && !ownRequest && (p.open() || p.State == Returned) && r.Now().Sub(p.At) < carePeriod
	}), err
}

func (p *Progress) task(role care.Role, site protocol.Site, words string) care.Task {
	return care.Task{
		Reason: "referral", For: role, Site: site, About: ProgressKind.Ref(p.ID), Person: p.Person, Path: p.Path(), Words: words,
		Now: p.Urgent && p.State != Returned, Subject: p.Recipient,
	}
}

// tellStation opens a task that the village doctor's next Remark closes.
func (p *Progress) tellStation(d *care.Deed, words string) error {
	if p.Site == protocol.County { // the patient has no home station
		return nil
	}
	return p.task(care.Doctor, p.Site, words).Open(d, d.NewID())
}

func (p *Progress) tellPatient(d *care.Deed) error {
	return care.Notify(d, care.Notice{
		Person: p.Person, About: ProgressKind.Ref(p.ID), Reason: string(p.State), Path: p.residentPath(),
		Text: "您的转诊有新消息，请在自助机或手机上查看，或问村医。",
	})
}
