package visiting

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// unreviewed is a person of another station whom a station follows without a recorded basis.
type unreviewed struct {
	care.Person
	id    care.ID
	until time.Time // zero: no end
}

func (u unreviewed) permanent() bool { return u.until.IsZero() }

func unreviewedAt(r protocol.Reader, site protocol.Site) (out []unreviewed, _ error) {
	all, err := care.All(r, care.FollowKind, protocol.FollowsBySite.Where(string(site)))
	if err != nil {
		return nil, err
	}
	for _, each := range all {
		_, person := partsOf(each.Ref)
		p, visitor, err := visitorOf(r, site, person)
		if err != nil {
			return nil, err
		}
		if !visitor {
			continue
		}
		f, err := care.FollowOf(r, site, person)
		if err != nil {
			return nil, err
		}
		if b, found := f.Basis(care.FollowEarlier); found && b.Stands(r.Now()) {
			out = append(out, unreviewed{p, person, b.Until})
		}
	}
	return out, nil
}

func stations(r protocol.Reader) ([]care.Found[care.Organisation], error) {
	all, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	return slices.DeleteFunc(all, func(o care.Found[care.Organisation]) bool {
		return o.Value.Site == "" || o.Value.Site == protocol.County
	}), err
}

type siteInput struct {
	Site protocol.Site `json:"site"`
}

type decision struct {
	care.AboutPerson
	Site protocol.Site `json:"site"`
	Keep bool          `json:"keep,omitzero"` // for a year
}

func review(d *care.Deed, in decision) error {
	open, err := unreviewedAt(d, in.Site)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(open, func(u unreviewed) bool { return u.id == in.Person }) {
		return protocol.Refuse("reviewed", "这份存档已经核查过，或不需要核查").Offer(reviewPath)
	}
	err = editFollows(d, in.Site, in.Person, func(f *care.Follow) bool {
		f.Drop(care.FollowEarlier)
		if in.Keep {
			f.Set(care.NewFollowBasis(d, care.FollowApproved, d.Now().AddDate(1, 0, 0)))
		}
		return true
	})
	if err != nil {
		return err
	}
	names, err := care.Names(d, in.Person)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(open, func(u unreviewed) bool { return u.permanent() && !slices.Contains(names, u.id) }) {
		return nil
	}
	return care.DecideTask(d, reviewTaskID(in.Site), "reviewed")
}

var reviewTask = care.TaskType{
	Reason:       "follow-review",
	Label:        "跨站存档核查",
	For:          []care.Role{care.Supervisor},
	Paths:        []string{reviewPath + "/{site}"},
	ClosedByHand: true, // a move can empty the list
	ClosedBy:     []protocol.ActionName{actReview},
}

func reviewTaskID(site protocol.Site) care.ID { return "follow-review-" + care.ID(site) }

func askReview(d *care.Deed, in siteInput) error {
	name, err := care.PlaceName(d, in.Site)
	if err != nil {
		return err
	}
	station, _, err := care.OrganisationAt(d, in.Site)
	if err != nil {
		return err
	}
	return reviewTask.Open(d, reviewTaskID(in.Site), care.Task{
		Site:    protocol.County,
		Subject: name,
		About:   care.OrganisationKind.Ref(station),
		Path:    reviewPath + "/" + string(in.Site),
		Words:   "这个卫生站长期保存着外站居民的档案，没有登记依据，请核查",
	})
}

var reviewPass = care.UpgradePass{
	Name:    "visiting.follows",
	Effect:  "a supervisor gets a task to review the records that the station holds for good without a basis",
	Pending: stationsToReview,
}

// stationsToReview leaves out follows that end by themselves.
func stationsToReview(r protocol.Reader) (out []care.UpgradeItem, _ error) {
	all, err := stations(r)
	if err != nil {
		return nil, err
	}
	for _, o := range all {
		open, err := unreviewedAt(r, o.Value.Site)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(open, unreviewed.permanent) {
			continue
		}
		q, err := request(actAskReview, &siteInput{o.Value.Site})
		if err != nil {
			return nil, err
		}
		q.Key = string(reviewTaskID(o.Value.Site))
		out = append(out, care.UpgradeItem{About: o.Ref, Note: fmt.Sprintf("records to review: %d", len(open)), Request: q})
	}
	return out, nil
}
