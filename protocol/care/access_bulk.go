package care

import (
	"slices"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol"
)

// Who looks at very many people at once, or one after the other on one day, needs a second person's word
// before (PIPL 51). The door counts, and keeps back what is too much. The audit service has the requests.

// KindBulk is the kind of what somebody asked for and what was said to it.
const KindBulk protocol.Kind = "bulk-access"

// Bulk is one request. It names who asks, what for, how many and until when.
type Bulk struct {
	By       ID            `json:"by"`
	Role     Role          `json:"role"`
	Site     protocol.Site `json:"site"`
	Why      string        `json:"why"`
	Most     int           `json:"most"`  // people at once, and on one day
	Until    time.Time     `json:"until"` // the approval ends
	At       time.Time     `json:"at"`
	State    BulkState     `json:"state"`
	Approver ID            `json:"approver,omitempty"`
	Decided  time.Time     `json:"decided,omitzero"`
	Note     string        `json:"note,omitempty"` // the approver's
	Rest     protocol.Rest `json:",unknown"`
}

// BulkState is how a request stands.
type BulkState string

// The states.
const (
	BulkAsked    BulkState = "asked"
	BulkApproved BulkState = "approved"
	BulkRefused  BulkState = "refused"
	BulkLapsed   BulkState = "lapsed" // its time was over before anybody decided
)

var (
	BulkKind        = Declare[Bulk](KindBulk, protocol.ClassInternal, protocol.RetainAudit, Kind{Decider: Supervisor})
	BulksByStanding = BulkKind.Index(protocol.Index{Name: "standing", Fields: []string{"by", "state"}, Time: "until"})
	BulksByState    = BulkKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	AllBulks        = BulkKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// KindBulkLimit is the kind of the one record that says from how many people on a word is needed.
const KindBulkLimit protocol.Kind = "bulk-limit"

// BulkLimit is its content.
type BulkLimit struct {
	Most int           `json:"most"`
	By   ID            `json:"by"`
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

// BulkLimitRef names it.
var BulkLimitRef = protocol.Ref{Kind: KindBulkLimit, ID: "county"}

var BulkLimitKind = Declare[BulkLimit](KindBulkLimit, protocol.ClassInternal, protocol.RetainAudit,
	Kind{Decider: Security})

// bulkDefault holds where no security officer set another number: a doctor sees some sixty people on a busy day.
const bulkDefault = 500

// BulkMost is how many people somebody may see without asking, at once and on one day.
func BulkMost(r protocol.Reader) (int, error) {
	l, err := ReadOrNone(r, BulkLimitKind, BulkLimitRef.ID)
	if l.Most == 0 {
		l.Most = bulkDefault
	}
	return l.Most, err
}

// Askers are those who see people's records for their work, and so may need to see many. The three who run,
// guard and audit the system see none.
var Askers = slices.DeleteFunc(slices.Clone(Staff), func(r Role) bool { return slices.Contains(Apart, r) })

// tallies is whom each member of staff saw today, at one host.
type tallies struct {
	mu    sync.Mutex
	of    map[ID]*tally
	known []func(r protocol.Reader, who ID, day time.Time) ([]ID, error) // what the records say
}

type tally struct {
	mu     sync.Mutex
	day    time.Time // midnight
	asked  time.Time // the records
	people map[ID]bool
	rows   int // of files that named nobody
}

// askAgain is how old the records' word may be: another node's pages were looked at, too.
const askAgain = 5 * time.Minute

// whose gives somebody's tally. Each has a lock of its own: nobody waits while the records are asked about another.
func (t *tallies) whose(who ID) *tally {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.of[who] == nil {
		t.of[who] = &tally{}
	}
	return t.of[who]
}

// renew begins a new day, and adds what the records know. The caller holds the tally's lock.
func (t *tallies) renew(r protocol.Reader, who ID, mine *tally) error {
	now := r.Now().In(Zone)
	if day := StartOfDay(now); !mine.day.Equal(day) {
		mine.day, mine.asked, mine.people, mine.rows = day, time.Time{}, map[ID]bool{}, 0
	}
	if now.Sub(mine.asked).Abs() < askAgain {
		return nil
	}
	for _, known := range t.known {
		people, err := known(r, who, mine.day)
		if err != nil {
			return err
		}
		for _, p := range people {
			mine.people[p] = true
		}
	}
	mine.asked = now
	return nil
}

// count judges a look that is about to be shown, and remembers it when it may be. A file comes back with the
// approval on it. Pages are drawn again and again: whom they name counts once, and rows that name nobody count only
// in files, which leave.
func (t *tallies) count(r protocol.Reader, l *Look, shown any, neverBulk bool) (any, error) {
	if l.subject != "" {
		l.met(l.subject)
	}
	if !slices.Contains(Askers, l.Actor.Role) || len(l.people)+l.rows == 0 {
		return shown, nil
	}
	most, err := BulkMost(r)
	if err != nil {
		return nil, err
	}
	mine := t.whose(l.Actor.ID)
	mine.mu.Lock()
	defer mine.mu.Unlock()
	if err := t.renew(r, l.Actor.ID, mine); err != nil {
		return nil, err
	}
	file, saved := shown.(File)
	many, rows := len(l.people)+l.rows, 0
	if saved {
		rows = l.rows
	}
	if fresh := mine.without(l.people); fresh+rows > 0 {
		many = max(many, len(mine.people)+fresh+mine.rows+rows)
	}
	if many > most && !neverBulk {
		if err := l.approved(r, many, most); err != nil {
			return nil, err
		}
	}
	for p := range l.people {
		mine.people[p] = true
	}
	mine.rows += rows
	if saved && l.approval != "" {
		return file.carrying(l.approval), nil
	}
	return shown, nil
}

// without counts who was not seen before today.
func (t *tally) without(people map[ID]bool) (n int) {
	for p := range people {
		if !t.people[p] {
			n++
		}
	}
	return n
}

// approved finds a second person's word for so many. Somebody for whom an emergency stands open is shown without.
func (l *Look) approved(r protocol.Reader, many, most int) error {
	found, err := All(r, BulkKind, BulksByStanding.Where(string(l.Actor.ID), string(BulkApproved)).Since(r.Now()))
	if err != nil {
		return err
	}
	for _, f := range found {
		if f.Value.Most >= many {
			l.approval = f.Ref.ID
			return nil
		}
	}
	if l.subject != "" && len(l.people) == 1 {
		if open, err := InEmergency(r, l.Actor.ID, l.subject); open != "" || err != nil {
			return err
		}
	}
	return protocol.Refuse("bulk", "一次或一天查看超过 %d 人，要先经另一个人批准。请写明原因申请；病人危急时可以用“紧急查阅”", most).Offer("/audit/bulk")
}

// carrying writes an approval on a file that holds many people's data, so that whoever finds it can ask.
func (f File) carrying(approval ID) File {
	stem, kind := f.Name, ""
	if dot := strings.LastIndexByte(f.Name, '.'); dot > 0 {
		stem, kind = f.Name[:dot], f.Name[dot:]
	}
	f.Name = stem + "-批准-" + string(approval) + kind
	if strings.HasPrefix(f.Type, "text/csv") {
		f.Data = append(slices.Clone(f.Data), "批准编号,"+string(approval)+"\r\n"...)
	}
	return f
}
