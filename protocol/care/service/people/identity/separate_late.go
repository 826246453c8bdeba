package identity

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// A site treats two records as one person until a separation reaches it. It then opens a task for what it wrote. That
// task's first revision marks the end of the link among the site's own HLCs, so no two clocks are compared.

func hearSeparation() care.Reaction {
	return care.Reaction{
		Name:   "separation-heard",
		Kinds:  []protocol.Kind{care.KindSame},
		Place:  care.AtStation | care.InCounty,
		Unread: true,
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
			for _, w := range c.Writes {
				if w.Ref.Kind != care.KindSame || c.Site == r.Site() {
					continue
				}
				pair := Two{w.Subject, w.Ref.ID}
				period, err := linkPeriodOf(r, pair)
				if err != nil {
					return nil, err
				}
				if period.until == c.HLC {
					out = append(out, request(care.Machine("identity"), "identity.review-late", &pair, ""))
				}
			}
			return out, nil
		},
	}
}

func reviewLate() care.Action {
	return care.Do(care.Action{
		Name: "identity.review-late", Title: "补查分开前后写的记录", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Two) error {
		period, err := linkPeriodOf(d, in)
		if err != nil {
			return err
		}
		if period.until == 0 {
			return nil
		}
		if err := period.askForLateReview(d, in); err != nil {
			return err
		}
		return period.askForLateReview(d, Two{in.Other, in.Person})
	})
}

// askForLateReview tells the home station of in.Person if the first review may have missed a chart entry of this site.
func (p *linkPeriod) askForLateReview(d *care.Deed, in Two) error {
	all, err := d.AllAbout(in.Person)
	if err != nil {
		return err
	}
	first, err := care.ReadOrNone(d, care.TaskKind, p.task(d, in))
	if err != nil {
		return err
	}
	inTime := first.State == "open" && d.Now().Sub(p.end.at) < time.Minute
	sources := care.Contributions[chart.TimelineSource](d.Roster())
	missed := func(h protocol.Head) bool {
		charted := slices.ContainsFunc(sources, func(s chart.TimelineSource) bool { return s.Kind == h.Ref.Kind })
		own := h.Site == d.Site() && h.Subject == in.Person
		listed := inTime && p.covers(&h)
		return charted && own && p.began(&h) && !listed
	}
	if !slices.ContainsFunc(all, missed) {
		return nil
	}
	home, err := storedHome(d, in.Person)
	if err != nil {
		return err
	}
	return care.Task{
		Reason: separationReview,
		For:    care.Doctor,
		Site:   home,
		About:  care.ResidentKind.Ref(in.Person),
		Person: in.Person,
		Path:   in.path("separate"),
		Words:  "有记录是在得知档案分开之前写的，可能记错了人或带入了另一位的过敏史，请逐条核对",
	}.Open(d, p.lateTask(d, d.Site(), in.Person))
}

func (p *linkPeriod) lateTask(r protocol.Reader, site protocol.Site, person care.ID) care.ID {
	return "separated-" + r.PersonID("separation", string(p.task(r, p.pair))+" "+string(site)+" "+string(person))
}

// markLate notes which of a person's revisions precede their site's task.
func (p *linkPeriod) markLate(r protocol.Reader, all []protocol.Head) {
	for _, task := range all {
		opened := task.Ref.Kind == care.KindTask && len(task.Parents) == 0
		if !opened || task.Ref.ID != p.lateTask(r, task.Site, task.Subject) {
			continue
		}
		for _, h := range all {
			if h.Site == task.Site && h.HLC < task.HLC {
				p.late[h.Rev] = true
			}
		}
	}
}

// openReviews lists the tasks that the page of in.Person finishes. The first review leads, as releaseSeparated expects.
func (p *linkPeriod) openReviews(r protocol.Reader, in Two) (ids []care.ID, _ error) {
	first := p.task(r, in)
	task, err := care.ReadOrNone(r, care.TaskKind, first)
	if err != nil && !unavailable(err) {
		return nil, err
	}
	if task.State == "open" {
		ids = append(ids, first)
	}
	q := care.TasksByAbout.For(in.Person)
	tasks, err := care.All(r, care.TaskKind, q)
	for _, t := range tasks {
		if t.Value.State == "open" && t.Value.Path == in.path("separate") && t.Ref.ID != first {
			ids = append(ids, t.Ref.ID)
		}
	}
	return ids, err
}
