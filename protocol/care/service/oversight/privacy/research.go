package privacy

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindExtract is the kind of records that say what was taken out for research, on whose word.
const KindExtract protocol.Kind = "research-extract"

// Extract is measurements without their people, for one project of the register. It is made anew each time that
// somebody takes it (sample.go): nothing of it is kept here.
type Extract struct {
	Use      care.ID       `json:"use"`
	Title    string        `json:"title"`  // of the project
	Sort     string        `json:"sort"`   // one of sources
	From     string        `json:"from"`   // yyyy-mm-dd
	To       string        `json:"to"`     // the last day
	Years    int           `json:"years"`  // of one age band
	Places   string        `json:"places"` // station, county
	Least    int           `json:"least"`  // k: how many people a group has at least
	Asked    care.ID       `json:"asked"`
	At       time.Time     `json:"at"`
	Approver care.ID       `json:"approver,omitempty"`
	Approved time.Time     `json:"approved,omitzero"`
	People   int           `json:"people,omitzero"` // in it when it was approved
	Rest     protocol.Rest `json:",unknown"`
}

var (
	ExtractKind = care.Declare[Extract](KindExtract, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Supervisor})
	AllExtracts = ExtractKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// takenWithin is how long an approval counts.
const takenWithin = 30 * 24 * time.Hour

// leastPeople is the smallest k that anybody may ask for.
const leastPeople = 5

// Wish is the input of privacy.extract.
type Wish struct {
	Use    care.ID `json:"use"`
	Sort   string  `json:"sort"`
	From   string  `json:"from" form:"day"`
	To     string  `json:"to" form:"day"`
	Years  int     `json:"years"`
	Places string  `json:"places"`
	Least  int     `json:"least"`
}

// Check implements care.Checked.
func (in Wish) Check() error {
	from, err1 := time.Parse(time.DateOnly, in.From)
	to, err2 := time.Parse(time.DateOnly, in.To)
	switch {
	case err1 != nil:
		return protocol.Refuse("from-missing", "请填写从哪一天起").OnField("from")
	case err2 != nil || to.Before(from):
		return protocol.Refuse("to-missing", "请填写到哪一天为止，不能早于开始那天").OnField("to")
	case sources[in.Sort].all.Kind == "":
		return protocol.Refuse("sort-missing", "请选择要哪一种数据").OnField("sort")
	case !slices.Contains(ageBands, in.Years) || !slices.Contains(placeBands, in.Places):
		return protocol.Refuse("bands-missing", "请选择年龄段和地区").OnField("years")
	case in.Least < leastPeople || in.Least > 1000:
		return protocol.Refuse("least-wrong", "每组至少要有 %d 个人", leastPeople).OnField("least")
	}
	return nil
}

// projectOf gives a use that is registered, assessed and approved, and not over.
func projectOf(r protocol.Reader, id care.ID) (care.Use, error) {
	u, _, err := care.Read(r, care.UseKind, id)
	if err != nil {
		return u, notHere(err)
	}
	if u.InForce(r.Now()) == nil {
		err = protocol.Refuse("no-project", "这个用途尚未批准，或者已经停止。请先登记、评估并批准").Offer("/privacy/register")
	}
	return u, err
}

func extract() care.Action {
	return care.Do(care.Action{Name: "privacy.extract", Title: "申请研究用的去标识化数据", Roles: []care.Role{care.Supervisor}, Purpose: care.ForOperations,
		Lane: protocol.Administrative, Place: care.InCounty}, func(d *care.Deed, in Wish) error {
		u, err := projectOf(d, in.Use)
		if err != nil {
			return err
		}
		e := Extract{Use: in.Use, Title: u.Title, Sort: in.Sort, From: in.From, To: in.To, Years: in.Years, Places: in.Places, Least: in.Least, Asked: d.Actor.ID, At: d.Now()}
		return care.Put(d, ExtractKind, d.NewID(), &e)
	})
}

// Taking names an extract.
type Taking struct {
	Extract care.ID `json:"extract"`
}

// Approving is the input of privacy.approve-extract, with how many people the approver saw that it has.
type Approving struct {
	Extract care.ID `json:"extract"`
	People  int     `json:"people,omitzero"`
}

func approveExtract() care.Action {
	return care.Do(care.Action{Name: "privacy.approve-extract", Title: "批准研究用的去标识化数据", Roles: []care.Role{care.Security}, Purpose: care.ForOperations,
		Lane: protocol.Administrative, Place: care.InCounty, Assured: 2}, func(d *care.Deed, in Approving) error {
		e, _, err := care.Read(d, ExtractKind, in.Extract)
		switch {
		case err != nil:
			return notHere(err)
		case e.Asked == d.Actor.ID:
			return protocol.Refuse("two-people", "申请和批准的必须是两个人")
		case !e.Approved.IsZero():
			return protocol.Refuse("approved", "这份申请已经批准过").Offer("/privacy/research")
		}
		if _, err := projectOf(d, e.Use); err != nil {
			return err
		}
		e.Approver, e.Approved, e.People = d.Actor.ID, d.Now(), in.People
		return care.Put(d, ExtractKind, in.Extract, &e)
	})
}

// takeable refuses what was not approved, or too long ago.
func (e *Extract) takeable(r protocol.Reader) error {
	switch {
	case e.Approved.IsZero():
		return protocol.Refuse("not-approved", "安全管理员尚未批准").Offer("/privacy/research")
	case r.Now().Sub(e.Approved) > takenWithin:
		return protocol.Refuse("approval-over", "批准已经超过 30 天，请重新申请").Offer("/privacy/research")
	}
	_, err := projectOf(r, e.Use)
	return err
}

// researched lists for the sharing ledger what may have left for research.
func researched(r protocol.Reader, from, to time.Time) ([]care.Share, error) {
	all, err := care.All(r, ExtractKind, AllExtracts.Since(from.Add(-takenWithin)).Before(to))
	var out []care.Share
	for _, f := range all {
		if e := &f.Value; !e.Approved.Before(from) && e.Approved.Before(to) {
			out = append(out, care.Share{At: e.Approved, To: e.Title, What: "去标识化的研究数据", People: e.People, Purpose: care.ForOperations, By: e.Asked})
		}
	}
	return out, err
}
