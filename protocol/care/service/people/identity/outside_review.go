package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var changeReviewers = []care.Role{care.Doctor, care.Supervisor}

type changeInput struct {
	Task care.ID `json:"task"`
}

// read gives a task with the changes that the actor may decide. A doctor must be of its station or of the resident's,
// so that the author of a change can neither accept nor dismiss it.
func (in changeInput) read(r protocol.Reader, who care.Actor) (care.Task, []care.Found[care.IdentityChange], error) {
	unknown := protocol.Refuse("no-such-task", "本站没有这项待核实的变更").Offer("/")
	t, err := care.ReadOrNone(r, care.TaskKind, in.Task)
	if err != nil {
		return t, nil, err
	}
	if t.Reason != outsideChange {
		return t, nil, unknown
	}
	open, err := undecidedChanges(r, t.Person)
	if err != nil {
		return t, nil, err
	}
	if who.Role == care.Supervisor && r.Site() == protocol.County {
		return t, open, nil
	}
	station, err := stationOf(r, r.Site(), who.ID)
	if err != nil {
		return t, nil, err
	}
	p, err := care.ReadOrNone(r, care.ResidentKind, t.Person)
	if err != nil {
		return t, nil, err
	}
	open = slices.DeleteFunc(open, func(f care.Found[care.IdentityChange]) bool { return !decidesAt(station, &f.Value, &p) })
	if t.For != who.Role || who.Role != care.Doctor || t.Site != station && len(open) == 0 {
		return t, nil, unknown
	}
	return t, open, nil
}

func decidesAt(station protocol.Site, c *care.IdentityChange, p *care.Person) bool {
	return !c.ForCounty && station == p.Home && station != c.Station
}

// ChangeReview is the input of identity.review-change. What was shown and is not accepted is rejected; a change that
// arrived since stays open.
type ChangeReview struct {
	Task   care.ID  `json:"task"`
	Shown  []string `json:"shown,omitempty"`
	Accept []string `json:"accept,omitempty"`
}

// maxReviewed keeps one review within protocol.MaxWrites. The page then shows the rest.
const maxReviewed = 12

func (in ChangeReview) state(change care.ID) string {
	if slices.Contains(in.Accept, string(change)) {
		return care.ChangeAccepted
	}
	return care.ChangeRejected
}

func reviewChange() care.Action {
	return care.Do(care.Action{
		Name: "identity.review-change", Title: "核实资料变更", Roles: changeReviewers,
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in ChangeReview) error {
		_, open, err := changeInput{in.Task}.read(d, d.Actor)
		if err != nil {
			return err
		}
		shown := slices.DeleteFunc(slices.Clone(open), func(f care.Found[care.IdentityChange]) bool {
			return !slices.Contains(in.Shown, string(f.Ref.ID))
		})
		if len(shown) != len(in.Shown) || len(shown) > maxReviewed || len(shown) == 0 && len(open) > 0 {
			return protocol.Refuse("changes-differ", "待核实的内容有了变化，请重新打开再核实").Offer(outsideChangePath + string(in.Task))
		}
		var altering []care.IdentityChange
		for i := range shown {
			if shown[i].Value.State = in.state(shown[i].Ref.ID); care.AltersRecord(&shown[i].Value) {
				altering = append(altering, shown[i].Value)
			}
		}
		if err := checkAltering(altering); err != nil {
			return err
		}
		if err := applyChanges(d, altering); err != nil {
			return err
		}
		for i := range shown {
			if err := decideChange(d, &shown[i], shown[i].Value.State); err != nil {
				return err
			}
		}
		if len(shown) < len(open) {
			return nil
		}
		return care.DecideTask(d, in.Task, "checked")
	})
}

func isLink(c care.IdentityChange) bool { return c.Detail == string(care.KindSame) }

func checkAltering(changes []care.IdentityChange) error {
	for i, c := range changes {
		linked := slices.ContainsFunc(changes, func(o care.IdentityChange) bool { return isLink(o) && o.Other == c.Other })
		if c.Other != "" && !linked {
			return protocol.Refuse("link-needed", "要采用另一份档案里的资料，请同时勾选“关联档案”").OnField("accept")
		}
		twice := func(o care.IdentityChange) bool { return o.Detail == c.Detail && o.Target == c.Target }
		if slices.ContainsFunc(changes[:i], twice) {
			return protocol.Refuse("detail-twice", "同一项有两个不同的内容，只能采用一个").OnField("accept")
		}
	}
	return nil
}

// applyChanges writes what was accepted, and undoes what counted unscreened and was rejected. Links are left
// to the county, which holds both records.
func applyChanges(d *care.Deed, changes []care.IdentityChange) error {
	details := slices.DeleteFunc(slices.Clone(changes), func(c care.IdentityChange) bool {
		return c.Target.Kind != care.KindResident
	})
	if len(details) > 0 {
		if err := applyDetails(d, details); err != nil {
			return err
		}
	}
	for _, c := range changes {
		if c.Target.Kind == care.KindResident || c.Other != "" {
			continue
		}
		if err := applyRecord(d, &c); err != nil {
			return err
		}
	}
	return nil
}

func sourceOf(r protocol.Reader, c *care.IdentityChange) (care.IdentityRevision, error) {
	v, err := revisionOf(r, c.Target, c.Revision)
	if err != nil {
		return v, err
	}
	if v.Value == nil {
		return v, protocol.Refuse("not-synced", "这项资料尚未同步到本站，请联网后再试")
	}
	return v, nil
}

func detailNamed(name string) *care.Detail {
	at := slices.IndexFunc(care.IdentityDetails, func(d care.Detail) bool { return d.Name == name })
	if at < 0 {
		return nil
	}
	return &care.IdentityDetails[at]
}

func applyDetails(d *care.Deed, changes []care.IdentityChange) error {
	person := changes[0].Person
	p, rec, err := resident(d, person)
	if err != nil {
		return err
	}
	if rec.Conflicted() {
		return conflictOpen()
	}
	phone, doc := p.Phone, p.Document
	for _, c := range changes {
		v, err := sourceOf(d, &c)
		if err != nil {
			return err
		}
		was, from, err := decodeBoth[care.Person](&v)
		if err != nil {
			return err
		}
		detail := detailNamed(c.Detail)
		if detail == nil || c.Earlier && detail.Value(&p) != detail.Value(&from) { // corrected since it was listed
			continue
		}
		if c.Earlier {
			from = was
		} else if p.SeenOnCard() && (detail.Card || c.Detail == "document") {
			return protocol.Refuse("from-card", "姓名、性别和出生日期取自身份证，如需更正请重新读卡").OnField("accept")
		}
		switch c.Detail {
		case "phone":
			phone = from.Phone
		case "document":
			doc = from.Document
		case "home":
			p.Home, p.Moved = from.Home, stampAfter(d, p.Moved)
		case care.DetailWishes:
			p.Muted = false
			if p.Notices.SMS, err = care.Consented(d, person, care.ConsentNotice); err != nil {
				return err
			}
		default:
			detail.Copy(&p, &from)
		}
	}
	return putWithPhone(d, person, &p, phone, doc)
}

func applyRecord(d *care.Deed, c *care.IdentityChange) error {
	v, err := sourceOf(d, c)
	if err != nil {
		return err
	}
	if c.Earlier {
		return undoRecord(d, &v)
	}
	if c.Target.Kind == care.KindRelation {
		if err := care.NeedNoDeath(d, c.Person); err != nil {
			return err
		}
	}
	_, err = d.Put(protocol.Draft{Ref: v.Ref, Subject: v.Subject, Scopes: v.Scopes, Value: v.Value})
	return err
}

// undoRecord restores what counted before a revision. A replaced PIN is not restored: it may have been given away.
func undoRecord(d *care.Deed, v *care.IdentityRevision) error {
	stands, err := stillStands(d, v)
	if err != nil {
		return err
	}
	if !stands {
		return nil
	}
	value, secret := v.Before, v.Ref.Kind == KindCredential || v.Ref.Kind == KindTrait
	if value == nil || secret {
		if value, err = care.RevokedValue(v.Ref.Kind, v.Value, d.Now()); err != nil {
			return err
		}
	}
	if _, err := d.Put(protocol.Draft{Ref: v.Ref, Value: value}); err != nil {
		return err
	}
	if !secret {
		return nil
	}
	return endSessions(d, v.Subject)
}
