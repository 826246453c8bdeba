package counter

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// RemainderPickup offers the remainder, a course's only once the next dose is not in hand. It is nil if none is due.
func RemainderPickup(r protocol.Reader, c *rx.Case) (*pickup, error) {
	f, err := rx.ReadFulfilment(r, c)
	if err != nil {
		return nil, err
	}
	if f.Remainder == nil {
		return nil, nil
	}
	o, err := administration.ReadOrder(care.Unmasked(r), c)
	if err != nil {
		return nil, err
	}
	place, err := stock.PharmacyAt(r, c.Site)
	if err != nil {
		return nil, err
	}
	return remainderPickup(r, &o, place), nil
}

// remainderPickup applies the clock, which is all that it takes from r.
func remainderPickup(r protocol.Reader, o *administration.Order, place stock.Pharmacy) *pickup {
	p := proposeRemainder(o, place)
	if p == nil || p.Blocked != nil {
		return p
	}
	notDue := slices.DeleteFunc(slices.Clone(o.Regimens), func(g administration.Regimen) bool { return g.DrawDue(r) })
	if p.earlyFor = earlyFor(p.portions, notDue); p.earlyFor.IsZero() {
		p.leaveLaterDays(notDue, care.Midnight(r))
	}
	return p
}

func proposeRemainder(o *administration.Order, place stock.Pharmacy) *pickup {
	if o.Remainder == nil {
		return nil
	}
	c, b, rest, p := o.Case, o.Balance, slices.Clone(o.Remainder), pickupAt(o, place)
	p.rest = o.Remainder
	open := false
	for i := range rest {
		l := &b.Lines[i]
		short := slices.ContainsFunc(rx.GroupOf(&c.Prescription, i), func(j int) bool { return !b.Lines[j].CoversDose() })
		if rx.GivenByStaff(&l.PrescriptionLine) && !short {
			rest[i] = 0
		}
		part := portion{LineBalance: l, most: rest[i]}
		if rx.Unreviewed(c) {
			part.most = min(part.most, max(l.BeforeReview(b.First.Days)-l.Handed, 0))
		}
		part.proposed = min(part.most, max(l.WithRemainder(b.First.Days)-l.Handed, 0))
		if rx.GivenByStaff(&l.PrescriptionLine) {
			part.proposed = min(l.NextDay(), part.most)
		}
		p.portions, open = append(p.portions, part), open || part.most > 0
	}
	switch {
	case !rx.AnyPositive(rest):
		return nil
	case rx.DispensedUnsigned(c):
		p.Blocked = notSigned()
	case !open:
		p.Blocked = protocol.Refuse("remainder-unreviewed", "已先发 %d 天的药，余药待审核后再发", b.First.Days)
	}
	return p
}

// leaveLaterDays proposes nothing of the groups whose next dose is due on a later day.
func (p *pickup) leaveLaterDays(notDue []administration.Regimen, today time.Time) {
	for _, g := range notDue {
		if rx.DayOf(g.NextDue()) <= rx.DayOf(today) {
			continue
		}
		for i := range p.portions {
			if g.Has(p.portions[i].Medicine) {
				p.portions[i].proposed = 0
			}
		}
	}
}

// earlyFor is when the first of the proposed doses is due. It is zero if any of what is proposed is due today.
func earlyFor(portions []portion, notDue []administration.Regimen) (due time.Time) {
	for _, part := range portions {
		switch i := slices.IndexFunc(notDue, func(g administration.Regimen) bool { return g.Has(part.Medicine) }); {
		case part.proposed == 0:
		case i < 0:
			return time.Time{}
		case due.IsZero() || notDue[i].NextDue().Before(due):
			due = notDue[i].NextDue()
		}
	}
	return due
}

// forgo records that the remainder is not wanted.
func (p *pickup) forgo(d *care.Deed) error {
	if p == nil || !p.continues() {
		return protocol.Refuse("no-remainder", "这张处方现在没有待发的余药")
	}
	p.balance.First.Forgone = true
	_, err := care.Write(d, medicationdispense.HandoutKind, protocol.Draft{Ref: medicationdispense.HandoutKind.Ref(p.balance.FirstID)}, &p.balance.First)
	return err
}

// RemaindersDue lists the first hand-outs whose remainder or next day can be drawn now at this station. q selects
// hand-outs. The caller shows no medicine.
func RemaindersDue(l *care.Look, q protocol.Query) (out []medicationdispense.Handout, _ error) {
	if l.Site() == protocol.County || !slices.Contains(checkoutRoles, l.Actor.Role) {
		return nil, nil
	}
	q.From = rx.LaterOf(q.From, l.Now().AddDate(0, 0, -rx.RemainderDays-1))
	found, err := care.All(l, medicationdispense.HandoutKind, q)
	if err != nil {
		return nil, err
	}
	signedSince := q.From.AddDate(0, 0, -rx.MaxValidDays)
	courses, err := care.IDs(l, chart.PrescriptionsByRoute.Where(rx.InjectionRoutes).Since(signedSince))
	if err != nil && !errors.Is(err, protocol.ErrNoIndex) { // while it is built, only the list of injections has them
		return nil, err
	}
	for _, f := range found {
		h := f.Value
		mayRemain := h.Days > 0 || len(h.Short) > 0 || slices.Contains(courses, h.Prescription)
		if !mayRemain || h.First != "" || h.Site != l.Site() || !h.Back.IsZero() {
			continue
		}
		written, rec, err := rx.Find(care.Unmasked(l), h.Prescription)
		if _, gone := protocol.AsRefusal(err); gone {
			continue
		}
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(written.Lines, func(line chart.PrescriptionLine) bool { return !rx.CourseOver(&line, h.At, l.Now()) }) {
			continue
		}
		c := rx.Case{ID: h.Prescription, Prescription: written, Rec: rec}
		if err := rx.LoadState(care.Unmasked(l), &c); err != nil {
			return nil, err
		}
		p, err := RemainderPickup(l, &c)
		if err != nil {
			return nil, err
		}
		if p != nil && p.Blocked == nil && p.earlyFor.IsZero() {
			out = append(out, h)
		}
	}
	return out, nil
}
