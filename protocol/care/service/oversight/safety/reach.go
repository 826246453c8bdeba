package safety

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Whom a leak reached. An officer gives a rule or names people; the clerk turns rules into people.

const (
	atOnce     = 20 // people a Change: each is told with two records
	mostPieces = 50 // Changes that one look asks for: others wait for the leader too
	longReach  = 92 // days of looks that one rule goes through

)

// seen tells whom a member of staff saw on a day (care.Service.Seen).
type seen func(r protocol.Reader, who care.ID, day time.Time) ([]care.ID, error)

// Reaching is the input of safety.reach.
type Reaching struct {
	Matter care.ID       `json:"matter"`
	Staff  care.ID       `json:"staff,omitempty"`
	From   string        `json:"from,omitempty" form:"day"`
	To     string        `json:"to,omitempty" form:"day"`
	Site   protocol.Site `json:"site,omitempty"`
	People string        `json:"people,omitempty"` // numbers of residents or of their identity cards
}

// Check implements care.Checked.
func (in Reaching) Check() error {
	from, bad := time.Parse(time.DateOnly, in.From)
	to, worse := time.Parse(time.DateOnly, in.To)
	switch {
	case in.Staff == "" && in.Site == "" && len(in.named()) == 0:
		return protocol.Refuse("reach-missing", "请选择账号、站点，或写上居民编号").OnField("people")
	case len(in.named()) > atOnce:
		return protocol.Refuse("too-many", "一次最多写 %d 人，其余的请再写一次", atOnce).OnField("people")
	case in.Staff != "" && (bad != nil || worse != nil || to.Before(from)):
		return protocol.Refuse("day-wrong", "请填写从哪天到哪天").OnField("from")
	case in.Staff != "" && to.Sub(from) > longReach*day:
		return protocol.Refuse("too-long-ago", "一次最多 %d 天，更长的请分几次", longReach).OnField("from")
	}
	return nil
}

func (in Reaching) named() []string {
	return strings.FieldsFunc(in.People, func(r rune) bool { return strings.ContainsRune(" \n\r\t,，、;；", r) })
}

func reach() care.Action {
	return care.Do(act("safety.reach", "列出受影响的人", care.InCounty, care.Security), func(d *care.Deed, in Reaching) error {
		l, err := readLeak(d, in.Matter)
		if err != nil {
			return err
		}
		var people []care.ID
		for _, text := range in.named() {
			id, err := whoIs(d, text)
			if err != nil {
				return err
			}
			people = append(people, id)
		}
		if in.Staff != "" {
			l.Reach = append(l.Reach, Reach{Staff: in.Staff, From: in.From, To: in.To})
		}
		if in.Site != "" {
			l.Reach = append(l.Reach, Reach{Site: in.Site})
		}
		if len(l.Reach) > 20 {
			return protocol.Refuse("too-many", "规则太多，请新报一件事")
		}
		l.Closed = time.Time{}
		if err := putLeak(d, in.Matter, &l); err != nil {
			return err
		}
		return enlist(d, in.Matter, people)
	})
}

// whoIs finds a resident by what stands on a list: their number here, or that of their identity card.
func whoIs(d *care.Deed, text string) (care.ID, error) {
	if id := care.ID(text); id.Valid() {
		if there, err := care.Exists(d, care.ResidentKind.Ref(id)); err != nil || there {
			return id, err
		}
	}
	unknown := protocol.Refuse("no-such-person", "有一个号码查不到人，请核对").OnField("people")
	n, err := care.CardNumber(text, d.Now(), "people")
	if err != nil {
		return "", unknown
	}
	id, err := care.HolderOf(d, care.Document{Number: n.String()})
	if err != nil {
		return "", err
	}
	there, err := care.Exists(d, care.ResidentKind.Ref(id))
	if err == nil && !there {
		err = unknown
	}
	return id, err
}

// enlist puts people on the list. Somebody who is there stays as they are.
func enlist(d *care.Deed, leak care.ID, people []care.ID) error {
	for _, id := range people {
		id, err := care.Main(d, id)
		if err != nil {
			return err
		}
		ref := reachedRef(leak, id)
		there, err := care.Exists(d, ref)
		if err != nil {
			return err
		}
		p, err := care.ReadOrNone(d, care.ResidentKind, id)
		if err != nil {
			return err
		}
		if there || p.Registered.IsZero() { // or their records are over
			continue
		}
		if err := care.Put(d, ReachedKind, ref.ID, &Reached{Leak: leak, Person: id, Home: p.Home, State: Listed, At: d.Now()}); err != nil {
			return err
		}
	}
	return nil
}

// Piece is what the clerk does at once: some people of a leak, or none when a rule found everybody.
type Piece struct {
	Leak   care.ID   `json:"leak"`
	Rule   int       `json:"rule,omitzero"`
	People []care.ID `json:"people,omitempty"`
}

func listReached() care.Action {
	return care.Do(act("safety.list-reached", "记录受影响的人", care.InCounty, care.System), func(d *care.Deed, in Piece) error {
		if len(in.People) > 0 {
			return enlist(d, in.Leak, in.People)
		}
		l, err := readLeak(d, in.Leak)
		if err != nil || in.Rule >= len(l.Reach) {
			return err
		}
		l.Reach[in.Rule].Over = true
		return putLeak(d, in.Leak, &l)
	})
}

// find lists what rules still have to find.
func (s seen) find(r protocol.Reader, leak care.ID, l *Leak) (out []care.Request, err error) {
	for n := range l.Reach {
		if l.Reach[n].Over {
			continue
		}
		people, err := s.people(r, &l.Reach[n])
		if err != nil {
			return nil, err
		}
		missing, err := missing(r, leak, people)
		if err != nil {
			return nil, err
		}
		if len(missing) == 0 {
			out = append(out, ask("safety.list-reached", "", &Piece{Leak: leak, Rule: n}))
		}
		for some := range slices.Chunk(missing, atOnce) {
			if out = append(out, ask("safety.list-reached", "", &Piece{Leak: leak, People: some})); len(out) >= mostPieces {
				return out, nil
			}
		}
	}
	return out, nil
}

func (s seen) people(r protocol.Reader, rule *Reach) (out []care.ID, err error) {
	if rule.Site != "" {
		return care.IDs(r, care.ResidentsByHome.Where(string(rule.Site)))
	}
	from, err := time.ParseInLocation(time.DateOnly, rule.From, care.Zone)
	if err != nil {
		return nil, err
	}
	to, err := time.ParseInLocation(time.DateOnly, rule.To, care.Zone)
	for at := from; err == nil && !at.After(to); at = at.AddDate(0, 0, 1) {
		var some []care.ID
		some, err = s(r, rule.Staff, at)
		out = append(out, some...)
	}
	return out, err
}

// missing are those of some people who are not on the list, each once.
func missing(r protocol.Reader, leak care.ID, people []care.ID) (out []care.ID, err error) {
	known := map[care.ID]bool{}
	for _, id := range people {
		if id, err = care.Main(r, id); err != nil {
			return nil, err
		}
		if known[id] {
			continue
		}
		known[id] = true
		there, err := care.Exists(r, reachedRef(leak, id))
		if err != nil {
			return nil, err
		}
		if !there {
			if there, err = care.Exists(r, care.ResidentKind.Ref(id)); err != nil {
				return nil, err
			} else if there {
				out = append(out, id)
			}
		}
	}
	return out, nil
}
