package care

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
)

// IdentityDetails lists the details of a resident that another station can only propose.
var IdentityDetails = append(slices.Clone(Details), Detail{
	Name:  "document",
	Label: "证件号码",
	Value: func(p *Person) string { return p.Document.Type + p.Document.Number },
	Copy: func(to, from *Person) {
		to.Document, to.Last4, to.WrongNumber = from.Document, from.Last4, from.WrongNumber
	},
})

func (s RequestScope) judgeResident(l *lineage, v *judged) (err error) {
	if err := protocol.Decode(v.Value, &v.stored); err != nil {
		return err
	}
	v.person = v.stored
	counting, outside := frontier(v.parents)
	if v.authority == "" {
		v.authority = AuthorityHome
		if !l.mayRevise(v, counting) {
			v.authority = AuthorityOutside
		}
		if v.authority == AuthorityOutside && len(counting) > 0 {
			if v.earlier, err = s.predatesRule(&v.Head); err != nil {
				return err
			}
		}
	}
	tainted := slices.DeleteFunc(slices.Clone(v.parents), func(p *judged) bool {
		return p.counts && !p.cleaned || p.authority == AuthorityCorrection
	})
	v.counts = v.authority == AuthorityHome || v.earlier || v.authority == AuthorityPerson && len(tainted) == 0
	bySite := v.authority == AuthorityHome && v.stated.Authority == "" && v.Site != protocol.County
	if !bySite || len(tainted) == 0 || len(counting) == 0 {
		return nil
	}
	// The home station's revision may merely copy what an outsider stored. That is no acceptance.
	earlier, err := s.predatesRule(&v.Head)
	if err != nil {
		return err
	}
	screened := slices.ContainsFunc(tainted, func(p *judged) bool { return p.cleaned || p.stated.Authority != "" })
	if earlier && !screened {
		return nil
	}
	before := mergeOutside(counting[0], outside)
	for _, d := range IdentityDetails {
		copied := slices.ContainsFunc(tainted, func(p *judged) bool { return d.Value(&p.stored) == d.Value(&v.stored) })
		if copied && d.Value(&before) != d.Value(&v.stored) {
			d.Copy(&v.person, &before)
			v.cleaned = true
		}
	}
	return nil
}

// mayRevise reports whether a revision's site was the resident's home in the revisions that it was written upon.
func (l *lineage) mayRevise(v *judged, counting []*judged) bool {
	if len(v.parents) == 0 {
		return speaksFor(v.Site, l.homeAt(v.HLC))
	}
	home := func(c *judged) bool { return speaksFor(v.Site, c.person.Home) }
	return v.Site == protocol.County || slices.ContainsFunc(counting, home)
}

// homeAt is a resident's station just before a time, or their first one.
func (l *lineage) homeAt(at protocol.HLC) protocol.Site {
	var p *Person
	for _, v := range l.revisions {
		if v.counts && (p == nil || v.HLC < at && !v.person.Moved.Before(p.Moved)) {
			p = &v.person
		}
	}
	if p == nil {
		return ""
	}
	return p.Home
}

// changes reports whether a revision set a detail, rather than kept it or left it blank.
func (v *judged) changes(d *Detail) bool {
	if len(v.parents) == 0 {
		return d.Value(&v.stored) != "" && d.Name != DetailWishes
	}
	return !slices.ContainsFunc(v.parents, func(p *judged) bool {
		// A station that took a visitor for its own records a move there by its time alone.
		moved := d.Name == "home" && !p.stored.Moved.Equal(v.stored.Moved)
		return !moved && d.Value(&p.stored) == d.Value(&v.stored)
	})
}

// mergeOutside adds to an established resident what counts at once, wherever it was written: a death, what their card
// says, a wish to get fewer messages, and their own proven changes.
func mergeOutside(base *judged, outside []*judged) Person {
	p := base.person
	for _, v := range outside {
		now, was := &v.stored, &Person{}
		if len(v.parents) > 0 {
			was = &v.parents[0].stored
		}
		if now.DeathNoted.After(p.DeathNoted) {
			p.Died, p.DeathNoted = now.Died, now.DeathNoted
		}
		if cardRead := !was.SeenOnCard() || was.Name != now.Name || was.CardAddress != now.CardAddress; cardRead {
			p.takeCard(now)
		}
		p.takeWishes(was, now)
		for _, d := range IdentityDetails {
			overtaken := base.HLC.Time().After(v.HLC.Time()) && base.changes(&d)
			if v.authority == AuthorityPerson && v.changes(&d) && !overtaken {
				d.Copy(&p, now)
			}
		}
	}
	if p.Phone != base.stored.Phone || !slices.Equal(p.Keys, base.stored.Keys) {
		p.indexPhone()
	}
	return p
}

// takeCard takes what a card reader gave, unless it contradicts a typed name: that record may be somebody else's.
func (p *Person) takeCard(card *Person) {
	agrees := p.SeenOnCard() || FoldName(p.Name) == FoldName(card.Name)
	if !card.SeenOnCard() || card.Document != p.Document || !agrees {
		return
	}
	for _, d := range Details {
		if d.Card {
			d.Copy(p, card)
		}
	}
	if presentAddress(p) == "" {
		p.Address = cmp.Or(card.CardAddress, p.Address)
	}
	p.Vouched, p.Ethnic, p.CardAddress = "", cmp.Or(card.Ethnic, p.Ethnic), cmp.Or(card.CardAddress, p.CardAddress)
}

func (p *Person) takeWishes(was, now *Person) {
	if was.Notices.SMS && !now.Notices.SMS && was.Phone == now.Phone {
		p.Notices.SMS, p.Muted = false, p.Muted || now.Muted
	}
	if was.Notices.Lectures != now.Notices.Lectures {
		p.Notices.Lectures = now.Notices.Lectures
	}
	if was.Notices.Plain != now.Notices.Plain {
		p.Notices.Plain = now.Notices.Plain
	}
}

// indexPhone renews the search key of the number's last four digits, which is stored among those of the name.
func (p *Person) indexPhone() {
	p.Keys = p.nameKeys()
	if n := len(p.Phone); n >= 8 {
		p.Keys = append(p.Keys, p.Phone[n-4:])
	}
}

func (p *Person) nameKeys() []string {
	return slices.DeleteFunc(slices.Clone(p.Keys), func(key string) bool { return strings.Trim(key, "0123456789") == "" })
}
