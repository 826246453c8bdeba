package administration

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// returnListDays is how long after a course's last possible day the lists look for its unused doses. By then they have
// a returnTask, which stays until they are returned.
const returnListDays = 30

const returnWords = "待退药退费"

// saleToReturn is the latest sale that holds unused doses of a stopped regimen, or empty. A refund without
// goods, as of a bag that was already mixed, settles a line too.
func (g *Regimen) saleToReturn(r protocol.Reader, c *rx.Case, b *rx.Balance, group []int) (care.ID, error) {
	stopped := g.Hold == rx.HoldPositive || g.stopped || revoked(c)
	if !stopped || g.Next() == 0 {
		return "", nil
	}
	for _, i := range group {
		id := b.Lines[i].LastHeld()
		if id == "" {
			continue
		}
		sale, err := billing.ReadSale(care.Unmasked(r), id)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return "", err
		}
		ofLine := func(l billing.BillLine) bool { return l.Key == string(rx.TakingID(id, i)) }
		refunded := func(back billing.Sale) bool { return back.NoGoods && slices.ContainsFunc(back.Lines, ofLine) }
		if !slices.ContainsFunc(sale.Returns, refunded) {
			return id, nil
		}
	}
	return "", nil
}

// revoked reports whether a prescription was cancelled, or sent back by its reviewer.
func revoked(c *rx.Case) bool {
	return !c.Stop.At.IsZero() || c.Review.State == medicationrequest.Returned
}

// mayBeListed reports whether a prescription has an injection that can still be running, or be listed for its return.
func mayBeListed(c *rx.Case, now time.Time) bool {
	return slices.ContainsFunc(c.Lines, func(line chart.PrescriptionLine) bool {
		return rx.GivenByStaff(&line) && now.Before(c.Until().AddDate(0, 0, line.Days+returnListDays))
	})
}

// returnRows has a row for each prescription whose unused doses the station's counter is to take back.
func returnRows(l *care.Look) ([]care.Task, error) {
	return unreturned(l, time.Time{}, func(f *care.Found[chart.Prescription]) (bool, error) {
		return mayBeListed(&rx.Case{Prescription: f.Value}, l.Now()), nil
	})
}

// prescriptionFilter says which prescriptions are worth the reading of their regimens.
type prescriptionFilter func(*care.Found[chart.Prescription]) (bool, error)

// unreturned leaves out what was prescribed from a time on, unless that is zero.
func unreturned(l protocol.Reader, before time.Time, wanted prescriptionFilter) (out []care.Task, _ error) {
	if l.Site() == protocol.County {
		return nil, nil
	}
	r, since := care.Unmasked(l), l.Now().AddDate(0, 0, -rx.MaxDays-rx.MaxValidDays-1)
	found, err := care.All(l, chart.PrescriptionKind, chart.PrescriptionsByRoute.Where(rx.InjectionRoutes).Since(since).Before(before))
	if errors.Is(err, protocol.ErrNoIndex) { // while it is built, only the list of injections has them
		return nil, nil
	}
	if err != nil {
		return nil, forms.UnlessRefusal(err)
	}
	for _, f := range found {
		ok, err := wanted(&f)
		if err != nil {
			return nil, err
		}
		if !ok {
			continue
		}
		sale, err := firstSaleToReturn(r, f.Ref.ID)
		if err := forms.UnlessRefusal(err); err != nil {
			return nil, err
		}
		if sale != "" {
			p := &f.Value
			out = append(out, care.Task{About: f.Ref, Person: p.Person, Words: returnWords, Path: paths.Sale(sale), Opened: p.At})
		}
	}
	return out, nil
}

func firstSaleToReturn(r protocol.Reader, prescription care.ID) (care.ID, error) {
	_, regimens, err := findRegimens(r, prescription)
	if i := slices.IndexFunc(regimens, func(g Regimen) bool { return g.toReturn != "" }); i >= 0 {
		return regimens[i].toReturn, nil
	}
	return "", err
}

// returnCount leads a doctor to those rows, since a visit of an earlier day is not among today's patients.
func returnCount(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Doctor {
		return nil, nil
	}
	rows, err := returnRows(l)
	if len(rows) == 0 {
		return nil, err
	}
	return []care.Count{{Label: returnWords, Icon: "undo-2", Path: "/prescription/injections", Count: len(rows)}}, nil
}
