package care

import (
	"time"

	"xiangyi/protocol"
)

// KindUse is the kind of the register of new purposes and of partners: what data is used for beyond
// the shipped purposes, and who works with it for the county. The privacy service keeps it; who gives
// data away asks it first (MayGive).
const KindUse protocol.Kind = "data-use"

// Use is one entry. ID: of who gets data by themselves, their own name (Partner.Name).
type Use struct {
	Partner bool          `json:"partner,omitzero"` // else a purpose of the county's own
	Title   string        `json:"title"`
	Data    string        `json:"data"` // the least that it needs
	Why     string        `json:"why"`
	Ground  Ground        `json:"ground,omitempty"` // empty: of before it was asked; the next term names it
	Owner   ID            `json:"owner"`
	At      time.Time     `json:"at"`
	Terms   []Term        `json:"terms"` // the newest last; none is taken away while the law wants it (PIPL 56)
	Rest    protocol.Rest `json:",unknown"`
}

// Term is a span of time for which an entry holds: its contract, and what it can do to people.
type Term struct {
	Contract  string    `json:"contract,omitempty"` // of a partner
	Until     string    `json:"until"`              // yyyy-mm-dd: the last day
	Risk      string    `json:"risk,omitempty"`
	Measures  string    `json:"measures,omitempty"`
	Assessor  ID        `json:"assessor,omitempty"`
	Assessed  time.Time `json:"assessed,omitzero"`
	Approver  ID        `json:"approver,omitempty"`
	Since     time.Time `json:"since,omitzero"`
	Withdrawn time.Time `json:"withdrawn,omitzero"` // the assessment does not hold any more
	Ended     time.Time `json:"ended,omitzero"`     // the work together is over
	Words     string    `json:"words,omitempty"`    // why it was withdrawn; at the end: what became of the data
}

// Holds reports whether people's data may be used so at a time.
func (t *Term) Holds(now time.Time) bool {
	return !t.Since.IsZero() && t.Withdrawn.IsZero() && t.Ended.IsZero() && t.Until >= now.In(Zone).Format(time.DateOnly)
}

// InForce is the term that holds longest from now on; nil is none.
func (u *Use) InForce(now time.Time) (best *Term) {
	for i := range u.Terms {
		if t := &u.Terms[i]; t.Holds(now) && (best == nil || t.Until > best.Until) {
			best = t
		}
	}
	return best
}

// Newest is the term that was written last: the one to assess, to approve or to renew.
func (u *Use) Newest() *Term {
	if len(u.Terms) == 0 { // an entry of before there were terms
		return &Term{}
	}
	return &u.Terms[len(u.Terms)-1]
}

var (
	UseKind = Declare[Use](KindUse, protocol.ClassPublic, protocol.RetainAudit, Kind{Decider: Supervisor})
	AllUses = UseKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// Partner is somebody outside who is given people's data by the system itself, or told of them.
type Partner struct {
	Name  ID     // of its entry in the register: "hospital", "neighbour.east"
	Title string // zh-CN
}

// Partners of the county's own hosts. Others are named after what joins them.
const (
	Hospital        ID = "hospital"
	HospitalRecords ID = "hospital-records" // who keeps its records: they tell more of people than bookings do
	Platform        ID = "platform"         // the province's
	Messenger       ID = "sms"
	WeChatNotices   ID = "wechat-notices" // the official account's template messages
)

// NeighbourPartner names another county.
func NeighbourPartner(county string) ID { return "neighbour." + ID(county) }

// SubscriberPartner names a system that hears of changes.
func SubscriberPartner(name string) ID { return "subscriber." + ID(name) }

// PartnersOf lists whom this county is joined with.
func PartnersOf(r protocol.Reader, roster []Service) (out []Partner, err error) {
	for _, source := range Contributions[Recipients](roster) {
		some, err := source(r)
		if err != nil {
			return nil, err
		}
		out = append(out, some...)
	}
	return out, nil
}

// MayGive refuses unless a partner's contract and the assessment of what it does hold now. Whoever gives
// data away asks each time: a partnership ends at midnight, or by a word, while everything runs.
func MayGive(r protocol.Reader, partner ID) error {
	u, err := ReadOrNone(r, UseKind, partner)
	if err != nil || u.InForce(r.Now()) != nil {
		return err
	}
	if len(u.Terms) == 0 {
		return protocol.Refuse("partner-unknown", "没有登记合作方，不能给出居民信息。请质控督导在“新用途和合作方”里登记").Offer("/privacy/register")
	}
	switch last := u.Newest(); {
	case !last.Ended.IsZero():
		return protocol.Refuse("partner-ended", "合作已经停止，不再给出居民信息").Offer("/privacy/register")
	case !last.Withdrawn.IsZero():
		return protocol.Refuse("assessment-withdrawn", "影响评估已撤回，暂停给出居民信息。重新评估并批准后自动继续").Offer("/privacy/register")
	case last.Since.IsZero():
		return protocol.Refuse("partner-not-approved", "影响评估和合同还没有批准，暂停给出居民信息。批准后自动继续").Offer("/privacy/register")
	}
	return protocol.Refuse("partner-over", "合同和影响评估已经到期，暂停给出居民信息。续签、评估并批准后自动继续").Offer("/privacy/register")
}
