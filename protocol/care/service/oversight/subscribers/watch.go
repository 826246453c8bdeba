package subscribers

import (
	"context"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Data is the view that gives a subscriber the rows of a class.
const Data protocol.ActionName = "subscribers.data"

// Wanted is what a subscriber fetches: a class, and days inclusive. Without a class it is told which there are.
type Wanted struct {
	Name  string `json:"name"`
	Class string `json:"class,omitempty"`
	From  string `json:"from,omitempty"`
	Until string `json:"until,omitempty"`

	// Daily asks for one day of the period: the first, or the one that begins at Resume.
	Daily  bool      `json:"daily,omitzero"`
	Resume time.Time `json:"resume,omitzero"`
}

// Answer is what it gets.
type Answer struct {
	Classes []Offer    `json:"classes,omitempty"`
	Title   string     `json:"title,omitempty"`
	Columns []string   `json:"columns,omitempty"`
	Keys    []string   `json:"keys,omitempty"`
	Rows    [][]string `json:"rows,omitempty"`
	Summed  []int      `json:"-"` // as in care.Account; the caller adds up and rounds a Daily answer
	Current bool       `json:"-"`
	Next    time.Time  `json:"-"` // the Resume of the following day; zero after the last
}

// Offer is one class.
type Offer struct {
	Class string `json:"class"`
	Title string `json:"title"`
	Kept  bool   `json:"kept"` // this county has such data
	May   bool   `json:"may"`  // and the subscriber may fetch it
}

// Span reads the days; the last month without any. At most a year is given at once.
func (in *Wanted) Span(now time.Time) (from, to time.Time, err error) {
	to, from = now.Add(time.Second), now.AddDate(0, -1, 0)
	if in.Until != "" {
		if to, err = time.ParseInLocation(time.DateOnly, in.Until, care.Zone); err == nil {
			to = to.AddDate(0, 0, 1)
		}
	}
	if in.From != "" && err == nil {
		from, err = time.ParseInLocation(time.DateOnly, in.From, care.Zone)
	}
	if err != nil || !from.Before(to) || to.Sub(from) > 367*24*time.Hour {
		return from, to, protocol.Refuse("bad-span", "日期写成 2030-01-31，一次最多一年")
	}
	return from, to, nil
}

// data gives who watches over the county what they were let. Each fetch is on record like a look.
func data(roster []care.Service) care.View {
	return care.Show(care.View{
		Name: Data, Roles: []care.Role{care.System}, Purpose: care.ForOperations, Place: care.InCounty, Personal: true, Reads: 4,
	}, func(l *care.Look, in Wanted) (Answer, error) {
		s, err := care.ReadOrNone(l, SubscriberKind, care.ID(in.Name))
		if err != nil {
			return Answer{}, err
		}
		if hears, err := s.Hears(l); err != nil || !hears {
			return Answer{}, orRefuse(err, protocol.Refuse("no-subscriber", "没有这个订阅，或者已经停止"))
		}
		if err := checkBasis(l, care.SubscriberPartner(s.Name), s.Reads); err != nil {
			return Answer{}, err
		}
		from, to, err := in.Span(l.Now())
		if err != nil {
			return Answer{}, err
		}
		sources, err := sourcesOf(l, roster)
		if err != nil {
			return Answer{}, err
		}
		out := Answer{}
		for _, c := range care.Classes {
			offer := Offer{c.Name, c.Title, sources[c.Name] != nil, slices.Contains(s.Reads, c.Name)}
			switch {
			case in.Class == "":
				out.Classes = append(out.Classes, offer)
			case in.Class != c.Name:
			case !offer.May:
				return out, protocol.Refuse("not-let", "这一类没有允许您取")
			case !offer.Kept:
				return out, protocol.Refuse("not-kept", "本县的系统里没有这一类")
			default:
				return in.read(l, c, sources[c.Name], from, to)
			}
		}
		if in.Class != "" {
			return out, protocol.Refuse("no-class", "没有这一类")
		}
		return out, nil
	})
}

func (in *Wanted) read(l *care.Look, c care.Class, source care.RegulatorData, from, to time.Time) (Answer, error) {
	var next time.Time
	if in.Resume.After(from) {
		from = in.Resume
	}
	if end := from.Add(24 * time.Hour); in.Daily && end.Before(to) {
		to, next = end, end
	}
	accounts, err := source(l, from, to)
	if err != nil {
		return Answer{}, err
	}
	a := accounts[slices.IndexFunc(accounts, func(a care.Account) bool { return a.Name == c.Name })]
	if a.Sum(!in.Daily); a.Current {
		next = time.Time{}
	}
	l.Saw("", len(a.Rows))
	return Answer{
		Title: c.Title, Columns: a.Columns, Keys: a.Keys, Rows: a.Rows, Summed: a.Summed, Current: a.Current, Next: next,
	}, nil
}

// sourcesOf finds the source of each class. It asks for an empty span, which has no visits to read.
func sourcesOf(r protocol.Reader, roster []care.Service) (map[string]care.RegulatorData, error) {
	sources := map[string]care.RegulatorData{}
	for _, source := range slices.Backward(care.Contributions[care.RegulatorData](roster)) { // the first one wins
		accounts, err := source(r, r.Now(), r.Now())
		if err != nil {
			return nil, err
		}
		for _, a := range accounts {
			sources[a.Name] = source
		}
	}
	return sources, nil
}

func orRefuse(err, refusal error) error {
	if err != nil {
		return err
	}
	return refusal
}

// Unsynced lists the stations that have not synced to the end of a period. Nil: there are no stations.
type Unsynced func(context.Context, Wanted) ([]protocol.Site, error)

// List never returns nil, so that JSON has an array. Call it before reading the rows, which then hold all that the other
// stations promise.
func (f Unsynced) List(ctx context.Context, in Wanted) (sites []protocol.Site, err error) {
	if f != nil {
		sites, err = f(ctx, in)
	}
	return append([]protocol.Site{}, sites...), err
}
