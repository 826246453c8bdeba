package payment

import (
	"context"
	"strings"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	service "xiangyi/protocol/care/service/visits/payment"
)

// daySums are one group's settlements and cancellations.
type daySums struct {
	settled, cancelled nhsa.Sums
	in, out            care.Fen // what the insurer owes
	entries            []bookedEntry
}

func (c *channel) sumClaims(ctx context.Context, day time.Time) (map[nhsa.Group]*daySums, error) {
	groups := map[nhsa.Group]*daySums{}
	return groups, connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) error {
		for _, q := range []protocol.Query{service.ClaimsBySettled, service.ClaimsByCancelled} {
			for claim, err := range care.Each(r, service.ClaimKind, q.Since(day).Before(day.AddDate(0, 0, 1))) {
				if err != nil {
					return err
				}
				addClaim(groups, &claim.Value, q.Index == service.ClaimsByCancelled.Index)
			}
		}
		return nil
	})
}

func addClaim(groups map[nhsa.Group]*daySums, c *service.Claim, cancelled bool) {
	s := &c.Settlement
	group := nhsa.Group{
		Institution: c.Institution, InstitutionName: c.InstitutionName,
		Scheme: c.Scheme, Clearer: s.Clearer, ClearingType: s.ClearingType,
	}
	for known := range groups { // places that share a code are one institution
		if known.Institution == group.Institution {
			group.InstitutionName = known.InstitutionName
		}
	}
	if groups[group] == nil {
		groups[group] = &daySums{}
	}
	sums, booked := &groups[group].settled, &groups[group].in
	if cancelled {
		sums, booked = &groups[group].cancelled, &groups[group].out
	}
	*sums = nhsa.Sums{Count: sums.Count + 1, Total: sums.Total + s.Total, Fund: sums.Fund + s.Fund, Account: sums.Account + s.Account}
	*booked += care.Fen(s.Fund) + s.Personal()
	groups[group].entries = append(groups[group].entries, entryOf(c, cancelled))
}

// compareTotals submits a day's totals. The platform gives no figures, so the bill's side has the groups it agreed to.
func (c *channel) compareTotals(ctx context.Context, day time.Time) error {
	groups, err := c.sumClaims(ctx, day)
	if err != nil {
		return err
	}
	s := service.Statement{Method: service.NationalInsurance, Day: day.Format(time.DateOnly), Final: day.Before(care.StartOfDay(c.Now()))}
	for g, sums := range groups {
		words, err := c.National.CompareTotals(ctx, g, day, sums.settled, sums.cancelled)
		// A busy platform refuses in free text like any other, so every refusal is retried until the next day ends.
		if declined(err) && c.Now().Before(day.AddDate(0, 0, 2)) {
			s.Final, s.Again = false, true
		}
		if answer, final := finalAnswer(err); final { // one institution's refusal must not hold up the others
			words, err = "总额对账没有完成："+answer, nil
		}
		if err != nil {
			return err
		}
		add := func(t *service.Totals) {
			t.Count, t.In, t.Out = t.Count+int(sums.settled.Count+sums.cancelled.Count), t.In+sums.in, t.Out+sums.out
		}
		d := service.Difference{
			Type: service.TotalsDiffer, Day: s.Day, Ours: sums.in - sums.out, Detail: words,
			Number: care.ID(strings.Join([]string{g.Institution, g.Scheme, g.Clearer, g.ClearingType, s.Day}, " ")),
		}
		if add(&s.Books); words == "" {
			add(&s.Bill)
			err = c.clear(ctx, d.Type, d.Number)
		} else {
			s.Differences++
			err = c.flagTotals(ctx, d, g, day, groups)
		}
		if err != nil {
			return err
		}
	}
	if err := c.do(ctx, service.ActStatement, service.Reconciled{Statement: s}); err != nil {
		return err
	}
	if s.Again {
		return provider.ErrBillNotReady
	}
	return nil
}
