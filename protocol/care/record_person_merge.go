package care

import (
	"bytes"
	"slices"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

// HasOwnAddress reports whether somebody gave a present address other than that on their card.
func HasOwnAddress(p *Person) bool { return p.Address != "" && p.Address != p.CardAddress }

var staffEdits = MergeRules{
	Together: [][]string{{"name", "keys"}, {"organisation", "department"}, {"suspended", "locked", "left"}},
	Finish:   merge.Finishing(func(s *StaffMember) error { return CheckRoles(s.Roles) }),
}

// mergePerson joins two sets of details: what only one of them has is kept, and
// what is equal; where both say something else a person decides. There are
// rules for what two stations that registered somebody apart always differ in:
// they were registered at the earlier time and place, a card that was seen
// beats a word, and a wish to be left alone beats a wish to be told.
func mergePerson(a, b protocol.Value) (protocol.Value, bool) {
	var p, q Person
	var x, y map[string]jsontext.Value
	if protocol.Decode(a, &p) != nil || protocol.Decode(b, &q) != nil || json.Unmarshal(a, &x) != nil || json.Unmarshal(b, &y) != nil {
		return nil, false
	}
	decided := map[string]bool{"home": true, "registered": true, "vouched": true, "notices": true, "keys": true, "given": true}
	decided["moved"], decided["death_noted"] = true, true
	decided["address"] = HasOwnAddress(&p) != HasOwnAddress(&q) && p.CardAddress+q.CardAddress != ""
	out := map[string]jsontext.Value{}
	for _, side := range []map[string]jsontext.Value{x, y} {
		for name, v := range side {
			was, both := out[name]
			if both && !bytes.Equal(was, v) && !decided[name] {
				return nil, false
			}
			out[name] = v
		}
	}
	raw, err := json.Marshal(out)
	var m Person
	if err != nil || protocol.Decode(raw, &m) != nil {
		return nil, false
	}
	m.Home, m.Registered = firstHome(&p, &q)
	if !mergeFacts(&m, &p, &q) {
		return nil, false
	}
	m.Vouched = ""
	if p.Vouched != "" && q.Vouched != "" {
		m.Vouched = min(p.Vouched, q.Vouched)
	}
	m.Notices = NoticeWishes{SMS: p.Notices.SMS && q.Notices.SMS, Lectures: p.Notices.Lectures && q.Notices.Lectures, Plain: p.Notices.Plain || q.Notices.Plain}
	Findable(&m)
	v, err := protocol.Encode(&m)
	return v, err == nil
}

// mergeFacts lets the later move and the later word on a death stand, and a present address beat that of a card.
// It fails where the two cannot be ordered.
func mergeFacts(m, p, q *Person) bool {
	for _, pair := range [][2]*Person{{p, q}, {q, p}} {
		this, other := pair[0], pair[1]
		if this.Moved.After(other.Moved) {
			m.Home, m.Moved = this.Home, this.Moved
		}
		if this.DeathNoted.After(other.DeathNoted) {
			m.Died, m.DeathNoted = this.Died, this.DeathNoted
		}
		if HasOwnAddress(this) {
			m.Address = this.Address
		}
	}
	return p.Home == q.Home || p.Moved.IsZero() || !p.Moved.Equal(q.Moved)
}

func firstHome(p, q *Person) (protocol.Site, time.Time) {
	first, other := p, q
	if q.Registered.Before(p.Registered) || q.Registered.Equal(p.Registered) && q.Home < p.Home {
		first, other = q, p
	}
	if first.Home == "" {
		return other.Home, first.Registered.UTC()
	}
	return first.Home, first.Registered.UTC()
}

// CheckRoles refuses what is no role of staff, and roles that are kept apart.
func CheckRoles[R ~string](roles []R) error {
	for _, r := range roles {
		if !slices.Contains(Staff, Role(r)) {
			return protocol.Refuse("roles-unknown", "没有这种身份").OnField("roles")
		}
		if slices.Contains(Apart, Role(r)) && len(roles) > 1 {
			return protocol.Refuse("roles-apart", "系统管理员、安全管理员和审计管理员都不能同时有其他身份（三员分立）").OnField("roles")
		}
	}
	return nil
}
