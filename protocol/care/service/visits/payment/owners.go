package payment

import (
	"cmp"
	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Whose each kind's records are: see care.Owned.

func (c *Close) BelongsTo(care.ID) care.Owner { return care.Owner{Site: c.Site, Author: c.By} }

func (f *Filing) BelongsTo(care.ID) care.Owner { return care.Owner{Place: f.Place} }

func (*Claim) BelongsTo(id care.ID) care.Owner { return care.With(billing.PaymentKind.Ref(id)) }

func (u *Upload) BelongsTo(care.ID) care.Owner { return care.With(billing.SaleKind.Ref(u.Sale)) }

func (*stationSync) BelongsTo(id care.ID) care.Owner { return care.Owner{Site: protocol.Site(id)} }

func (*monthCheckpoint) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }

// A tally and an entry hold several counters, and reachesTally and reachesCounter filter their rows.
func (*monthEntry) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }

func (*tallyTotal) BelongsTo(care.ID) care.Owner { return care.Owner{Public: true} }

func (d *Difference) BelongsTo(care.ID) care.Owner {
	owners := care.Owner{With: []protocol.Ref{care.WholeCounty}, InCare: true}
	if d.Type == CashCount {
		owners.With = append(owners.With, CloseKind.Ref(d.Number))
	} else if d.Order != "" {
		owners.With = append(owners.With, care.OrderSource(d.Order))
	}
	return owners
}

func (*monthTotal) BelongsTo(id care.ID) care.Owner {
	_, site, _ := strings.Cut(string(id), ".")
	if place, found := pharmacyOf(protocol.Site(site)); found {
		return care.Owner{Place: place}
	}
	return care.Owner{Site: protocol.Site(site)}
}

// reachesCounter filters the rows of a record that sums several sites, which the access rule cannot divide.
func reachesCounter(r protocol.Reader, site protocol.Site) (bool, error) {
	reach := care.ReachHere(r)
	if reach == nil {
		return true, nil
	}
	if place, found := pharmacyOf(site); found {
		return reach.Has(place), nil
	}
	place, _, err := care.OrganisationAt(r, cmp.Or(site, protocol.County))
	return reach.Has(place), err
}

// reachesTally finds a settlement's place by its name and code, since that is all its row has. Either may be a former one.
func reachesTally(r protocol.Reader, t *tally) (bool, error) {
	reach := care.ReachHere(r)
	isSettlement := strings.HasPrefix(t.Report, claimsReport) && t.sum(terminalSum) == 0
	if !isSettlement {
		return reachesCounter(r, protocol.Site(t.Row))
	}
	for place := range reach {
		named, err := everHad(r, care.OrganisationKind.Ref(place), "name", t.Name)
		if err != nil {
			return false, err
		}
		if !named {
			continue
		}
		coded, err := everHad(r, MappingKind.Ref(mappingID(CodeInstitution, string(place))), "code", t.Row)
		if err != nil {
			return false, err
		}
		if coded {
			return true, nil
		}
	}
	return reach.Has(care.WholeCounty.ID), nil
}

// everHad reports whether a revision of a record has a value in a field. A missing record has "".
func everHad(r protocol.Reader, at protocol.Ref, field, value string) (bool, error) {
	history, err := r.History(at)
	if errors.Is(err, protocol.ErrNotFound) {
		return value == "", nil
	}
	if err != nil {
		return false, err
	}
	for _, h := range history {
		had, err := h.Value.Text(field)
		if err != nil {
			return false, err
		}
		if had == value {
			return true, nil
		}
	}
	return false, nil
}
