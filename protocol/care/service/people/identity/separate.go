package identity

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Separation is the input of identity.apart.
type Separation struct {
	Two
	Deceased string `json:"deceased,omitzero"` // whose death was recorded while they were linked: a record's ID
}

// part separates two linked records, or says of two that look alike that they are two people.
func part() care.Action {
	return care.Do(care.Action{
		Name: "identity.apart", Title: "两份资料是两个人", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Separation) error {
		c, err := readCandidates(d, in.Two)
		if err != nil {
			return err
		}
		if in.Person == in.Other {
			return protocol.Refuse("same-already", "这两份已经是同一个人")
		}
		if c.linked {
			return in.separate(d, c.records)
		}
		for _, pair := range []Two{in.Two, {in.Other, in.Person}} {
			s, err := care.ReadOrNone(d, care.SameKind, pair.Other)
			if err != nil {
				return err
			}
			if s.On {
				continue // it is somebody else's second, and stays so
			}
			if err := say(d, pair, false); err != nil {
				return err
			}
			return closeTwins(d, idsOf(c.records)...)
		}
		return linkedElsewhere()
	})
}

func linkedElsewhere() error {
	return protocol.Refuse("same-others", "这两份各自和别的资料是同一个人，请打开那两份再选")
}

func (in *Separation) separate(d *care.Deed, records []care.Found[care.Person]) error {
	period, err := linkPeriodOf(d, in.Two)
	if err != nil {
		return err
	}
	if len(period.links) == 0 {
		return linkedElsewhere()
	}
	for _, link := range period.links {
		if err := say(d, link, false); err != nil {
			return err
		}
		if err := restoreEarlierLinks(d, link, records); err != nil {
			return err
		}
	}
	if err := period.askForReview(d, in.Two); err != nil {
		return err
	}
	if err := in.assignDeath(d, period.deaths(records, in.Two), records); err != nil {
		return err
	}
	for _, f := range records {
		if err := editSuperseded(d, f.Ref.ID, func([]care.ID) []care.ID { return nil }); err != nil {
			return err
		}
	}
	if err := closeTwins(d, in.Person, in.Other); err != nil {
		return err
	}
	if err := limitSeparated(d, in.Two); err != nil {
		return err
	}
	return endSessionsOf(d, idsOf(records)...) // one of them may be signed in as the other
}

// restoreEarlierLinks gives link.Other back its own second records, which linking had pointed at link.Person. Another
// station's link would not count, so there they are only separated.
func restoreEarlierLinks(d *care.Deed, link Two, records []care.Found[care.Person]) error {
	authority, err := care.AuthorityOver(d, d.Site(), d.Actor, link.Person)
	if err != nil {
		return err
	}
	for _, id := range idsOf(records) {
		brought, err := broughtBy(d, link, id)
		if err != nil {
			return err
		}
		if !brought {
			continue
		}
		ended := Two{link.Person, id}
		if authority == care.AuthorityOutside {
			err = say(d, ended, false)
		} else {
			err = say(d, Two{link.Other, id}, true)
		}
		if err != nil {
			return err
		}
		if err := limitSeparated(d, ended); err != nil {
			return err
		}
	}
	return nil
}

// broughtBy reports whether a record is linked to link.Person, and was linked to link.Other just before.
func broughtBy(r protocol.Reader, link Two, record care.ID) (bool, error) {
	history, err := care.IdentityHistory(r, care.SameKind.Ref(record))
	if err != nil {
		return false, ignoreMissing(err)
	}
	var before, now care.ID
	for i := range history {
		var s care.Same
		if err := protocol.Decode(history[i].Value, &s); err != nil {
			return false, err
		}
		switch {
		case !history[i].Counts:
		case !s.On:
			before, now = "", ""
		case s.Person != now:
			before, now = now, s.Person
		}
	}
	return before == link.Other && now == link.Person, nil
}

// assignDeath leaves a death that was recorded during the link with one of the two. If both records have it,
// only the doctor can tell.
func (in *Separation) assignDeath(d *care.Deed, dead, records []care.Found[care.Person]) error {
	whose := care.ID(in.Deceased)
	if len(dead) == 0 || len(dead) == 1 && whose == "" {
		return nil
	}
	if whose != in.Person && whose != in.Other {
		return protocol.Refuse("whose-death", "关联期间登记过死亡，请选择去世的是哪一位").OnField("deceased").Offer(in.path("separate"))
	}
	for _, f := range records {
		p, day := f.Value, ""
		if f.Ref.ID == whose {
			day = dead[0].Value.Died
		}
		wrong := slices.Contains(idsOf(dead), f.Ref.ID) && day == ""
		if missing := day != "" && p.Died == ""; !wrong && !missing {
			continue
		}
		if err := writeDeath(d, &f, day); err != nil {
			return err
		}
	}
	return nil
}

// linkPeriod is the last time during which two records were linked to each other.
type linkPeriod struct {
	links       []Two // that stand: two if sites linked them in opposite directions
	from, until protocol.HLC
	pair        Two
	start, end  linkEvent
	late        map[protocol.Rev]bool // written by a site that had not heard of the separation; filled by written
}

// linkEvent is a link or a separation.
type linkEvent struct {
	site protocol.Site
	hlc  protocol.HLC
	at   time.Time
}

// wall is its HLC without the lead that an HLC keeps after a fast clock was corrected. Other sites follow no such lead.
func (e linkEvent) wall() protocol.HLC {
	if !e.at.IsZero() && e.hlc.Time().Sub(e.at) > 5*time.Minute {
		return protocol.MakeHLC(e.at, 0)
	}
	return e.hlc
}

// seenFrom places the event among the HLCs of a site.
func (e linkEvent) seenFrom(site protocol.Site) protocol.HLC {
	if site == e.site {
		return e.hlc
	}
	return e.wall()
}

func linkPeriodOf(r protocol.Reader, in Two) (p linkPeriod, err error) {
	p.pair, p.late = in, map[protocol.Rev]bool{}
	for _, pair := range []Two{in, {in.Other, in.Person}} {
		history, err := care.IdentityHistory(r, care.SameKind.Ref(pair.Other))
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return p, err
		}
		var start, end linkEvent
		for i := range history {
			var s care.Same
			if err := protocol.Decode(history[i].Value, &s); err != nil {
				return p, err
			}
			event := linkEvent{site: history[i].Site, hlc: history[i].HLC, at: s.At}
			switch on := s.On && s.Person == pair.Person; {
			case !history[i].Counts: // a link that waits for the other station
			case on && (start.hlc == 0 || end.hlc != 0):
				start, end = event, linkEvent{}
			case !on && start.hlc != 0 && end.hlc == 0:
				end = event
			}
		}
		if start.hlc != 0 && end.hlc == 0 {
			p.links = append(p.links, pair)
		}
		if start.wall() > p.start.wall() {
			p.start, p.end, p.from, p.until = start, end, start.hlc, end.hlc
		}
	}
	if len(p.links) > 0 {
		p.until = 0
	}
	return p, nil
}

func (p *linkPeriod) began(h *protocol.Head) bool {
	return p.from != 0 && h.HLC > p.start.seenFrom(h.Site)
}

func (p *linkPeriod) covers(h *protocol.Head) bool {
	return p.began(h) && (p.until == 0 || h.HLC < p.end.seenFrom(h.Site) || p.late[h.Rev])
}

// deaths are those of the two that were recorded during the link.
func (p *linkPeriod) deaths(records []care.Found[care.Person], in Two) []care.Found[care.Person] {
	return slices.DeleteFunc(slices.Clone(records), func(f care.Found[care.Person]) bool {
		either := f.Ref.ID == in.Person || f.Ref.ID == in.Other
		return !either || !isDead(f) || !p.covers(f.Head()) || f.Value.DeathNoted.Before(p.start.wall().Time())
	})
}

// bookkeeping are the kinds that say nothing of which twin was meant.
var bookkeeping = []protocol.Kind{
	care.KindSame, care.KindSuperseded, care.KindTask, KindMatch, KindPortrait, care.KindProvenance, care.KindIdentityChange,
}

// written gives the last revision, without its value, of each lasting record of the two that was written during the link.
func (p *linkPeriod) written(r protocol.Reader, in Two) (out []protocol.Head, err error) {
	for _, person := range slices.Compact([]care.ID{in.Person, in.Other}) {
		all, err := r.AllAbout(person)
		if err != nil {
			return nil, err
		}
		p.markLate(r, all)
		for _, h := range all {
			if h.Subject != person || h.Retention != protocol.RetainClinical || slices.Contains(bookkeeping, h.Ref.Kind) || !p.covers(&h) {
				continue
			}
			if n := len(out) - 1; n < 0 || out[n].Ref != h.Ref {
				out = append(out, h)
			} else if h.HLC > out[n].HLC {
				out[n] = h
			}
		}
	}
	return out, nil
}

const separationReview = "separated"

// askForReview opens a task if anything was written during the link: only a doctor knows whose it is.
func (p *linkPeriod) askForReview(d *care.Deed, in Two) error {
	written, err := p.written(d, in)
	if err != nil || len(written) == 0 {
		return err
	}
	who, _, err := care.StoredPerson(d, in.Person)
	if err != nil {
		return err
	}
	t := care.Task{
		Reason: separationReview, For: care.Doctor, Site: d.Site(), About: care.ResidentKind.Ref(in.Person), Person: in.Person,
		Path: in.path("separate"), Words: "两份资料已经分开。关联期间写下的记录不会自动改回，请逐条核对是谁的",
	}
	if t.Site == protocol.County {
		t.Site = who.Home
	}
	return t.Open(d, p.task(d, in))
}

func (p *linkPeriod) task(r protocol.Reader, in Two) care.ID {
	pair := string(min(in.Person, in.Other) + " " + max(in.Person, in.Other))
	return "separated-" + r.PersonID("separation", pair+" "+p.from.Time().String())
}

func closeSeparation() care.Action {
	return care.Do(care.Action{
		Name: "identity.review-separation", Title: "核对分开的档案", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Two) error {
		if _, _, err := resident(d, in.Person); err != nil {
			return err
		}
		period, err := linkPeriodOf(d, in)
		if err != nil {
			return err
		}
		open, err := period.openReviews(d, in)
		if err != nil {
			return err
		}
		for _, id := range open {
			if err := care.DecideTask(d, id, "decided"); err != nil {
				return err
			}
		}
		return limitSeparated(d, in)
	})
}
