package care

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

// A Detail is something that a person has one of, although each of their linked records can hold a value.
type Detail struct {
	Name  string
	Label string                 // zh-CN
	Value func(*Person) string   // for comparing; empty: the record says nothing
	Copy  func(to, from *Person) // copies the fields that make it up
	Card  bool                   // an identity card settles it
}

// DetailWishes names the detail that is combined rather than chosen: a wish to be left alone on any record holds.
const DetailWishes = "wishes"

// Details lists them.
var Details = []Detail{
	{
		Name: "name", Label: "姓名", Card: true, Value: func(p *Person) string { return p.Name },
		Copy: func(to, from *Person) { to.Name, to.Keys, to.Given = from.Name, from.Keys, from.Given },
	},
	{
		Name: "sex", Label: "性别", Card: true, Value: func(p *Person) string { return p.Sex },
		Copy: func(to, from *Person) { to.Sex = from.Sex },
	},
	{
		Name: "birth", Label: "出生日期", Card: true, Value: (*Person).KnownBirth,
		Copy: func(to, from *Person) { to.Birth, to.BirthEstimate = from.Birth, from.BirthEstimate },
	},
	{
		Name: "phone", Label: "手机号", Value: func(p *Person) string { return p.Phone },
		Copy: func(to, from *Person) { to.Phone = from.Phone },
	},
	{
		Name: "address", Label: "住址", Value: presentAddress,
		Copy: func(to, from *Person) { to.Address = from.Address },
	},
	{
		Name: "household", Label: "户号", Value: func(p *Person) string { return p.Household },
		Copy: func(to, from *Person) { to.Household = from.Household },
	},
	{
		Name: "group", Label: "村民小组", Value: func(p *Person) string { return p.Group },
		Copy: func(to, from *Person) { to.Group = from.Group },
	},
	{
		Name: "occupation", Label: "职业", Value: func(p *Person) string { return p.Occupation },
		Copy: func(to, from *Person) { to.Occupation = from.Occupation },
	},
	{
		Name: "home", Label: "所属站点", Value: func(p *Person) string { return string(p.Home) },
		Copy: func(to, from *Person) { to.Home, to.Moved = from.Home, from.Moved },
	},
	{
		Name: DetailWishes, Label: "接收消息", Value: func(p *Person) string { return fmt.Sprint(p.Notices, p.Muted) },
		Copy: func(to, from *Person) { to.Notices, to.Muted = from.Notices, from.Muted },
	},
}

// presentAddress leaves out the address of a card, which any other address beats.
func presentAddress(p *Person) string {
	if p.Address == p.CardAddress {
		return ""
	}
	return p.Address
}

// Digest names one record's value of the detail without revealing it.
func (d *Detail) Digest(r protocol.Reader, record ID, p *Person) ID {
	return r.PersonID("detail", fmt.Sprint(record, " ", d.Name, " ", d.Value(p)))
}

// KindSuperseded is the kind of Superseded records.
const KindSuperseded protocol.Kind = "superseded-details"

// Superseded lists the values of a record that do not count while it is linked, because a doctor chose those of another
// record or newer ones were entered there. The record itself stays as it is, so separating restores it. A value that
// changes afterwards counts again. ID: the record's.
type Superseded struct {
	Person  ID            `json:"person"`
	Digests []ID          `json:"digests,omitempty"` // see Detail.Digest
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

var SupersededKind = Declare[Superseded](KindSuperseded, protocol.ClassPersonal, protocol.RetainClinical,
	Kind{Merge: mergeSuperseded})

// mergeSuperseded keeps what either site set aside.
var mergeSuperseded = merge.Decoded(func(x, y *Superseded) (*Superseded, bool) {
	x.Digests = slices.Compact(slices.Sorted(slices.Values(append(x.Digests, y.Digests...))))
	return x, true
})

// Current gives the linked records whose value of the detail is not superseded. If sites that were apart superseded
// them all, all count again.
func (d *Detail) Current(r protocol.Reader, records []Found[Person]) ([]Found[Person], error) {
	var out []Found[Person]
	for _, f := range records {
		s, err := ReadOrNone(r, SupersededKind, f.Ref.ID)
		if err != nil {
			return nil, err
		}
		if len(s.Digests) == 0 || !slices.Contains(s.Digests, d.Digest(r, f.Ref.ID, &f.Value)) {
			out = append(out, f)
		}
	}
	if len(out) == 0 {
		out = slices.Clone(records)
	}
	return out, nil
}

// Ages between which pregnancy is unknown, rather than absent, when nothing is recorded.
const (
	minChildbearingAge = 12
	maxChildbearingAge = 55
)

// MayBePregnant reports whether sex and age leave pregnancy possible. Unknown sex or age does.
func (p *Person) MayBePregnant(at time.Time) bool {
	age := p.Age(at)
	return p.Sex != "1" && (age < 0 || age >= minChildbearingAge && age <= maxChildbearingAge)
}
