package order

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/servicerequest"
)

func contributions() []care.Contribution {
	timeline := chart.TimelineSource{Label: "检查申请", Icon: "flask-conical", Kind: servicerequest.KindRequest}
	return []care.Contribution{
		billing.Billable{Kind: servicerequest.KindRequest, Charge: charge, Recent: unpaid},
		billing.Billable{Kind: KindApplication, Charge: charge, Recent: unpaid},
		stepsBy(nextStep),
		parts.Bookings(stepsBy(bookedStep)),
		commitments,
		care.Cares(cares),
		care.WorkCounts{Count: unsignedCount, Live: []protocol.Kind{servicerequest.KindRequest}},
		care.WorkCounts{Count: reconcileCount, HomeOnly: true},
		care.ChartLink{Label: "检查申请", Icon: "flask-conical", Path: personPath},
		chart.PanelItems{Panel: chart.PanelDue, Items: chartDue},
		chart.Timeline(timeline, func(_ protocol.Reader, _ care.ID, s *servicerequest.ServiceRequest) (chart.Item, error) {
			return chartItem(s, s.At), nil
		}),
	}
}

// chargeOf prices the whole requisition. One of several tests is billed under its form.
func chargeOf(r protocol.Reader, s *servicerequest.ServiceRequest) (billing.Charge, error) {
	c := billing.Charge{
		About:  servicerequest.RequestKind.Ref(s.ID),
		Person: s.Person,
		Payee:  s.Org,
		Title:  "检查检验费",
		Path:   requestPath(s),
		Errand: care.ErrandBooking,
		At:     s.Start,
		Until:  s.Start,
		Sites:  []protocol.Site{s.Site},
	}
	if s.Category == servicerequest.Checkup {
		c.Title = "体检费"
	}
	members, err := membersOf(r, s)
	if err != nil {
		return c, err
	}
	c.Cancelled = leading(members).Status == servicerequest.Cancelled
	for _, m := range members {
		if m.Status != servicerequest.Cancelled || c.Cancelled {
			c.Items = append(c.Items, billing.ChargeItem{Code: m.Code, Name: m.Name, Quantity: 1, Fen: m.Price()})
		}
		c.Closed = c.Closed || m.Is(servicerequest.Requested, servicerequest.InReview, servicerequest.Cancelling)
		c.Delivered = c.Delivered || m.Delivered()
	}
	if len(members) > 1 {
		c.About = ApplicationKind.Ref(s.Ids()[0])
		// Dropping a test reverses an insurance settlement. What then falls due for the released rest must not lapse.
		if leading(members).Is(servicerequest.Active, servicerequest.Collected, servicerequest.Completed) {
			c.Until = time.Time{}
		}
	}
	return c, nil
}

func invoiceOf(r protocol.Reader, s *servicerequest.ServiceRequest) (*billing.Invoice, error) {
	c, err := chargeOf(r, s)
	if err != nil {
		return nil, err
	}
	return billing.ReadInvoice(r, c)
}

func charge(r protocol.Reader, id care.ID) (billing.Charge, error) {
	s, _, err := care.Read(r, servicerequest.RequestKind, id)
	if err != nil {
		return billing.Charge{}, err
	}
	if err := showWithdrawal(r, &s); err != nil {
		return billing.Charge{}, err
	}
	return chargeOf(r, &s)
}

// recent lists a person's orders whose slot may be ahead, or at most a month ago.
func recent(r protocol.Reader, person care.ID) ([]care.Found[servicerequest.ServiceRequest], error) {
	q := servicerequest.RequestsByPerson.For(person).Since(r.Now().AddDate(0, -1, -horizonDays))
	return care.All(r, servicerequest.RequestKind, q)
}

func unpaid(r protocol.Reader, person care.ID) (ids []care.ID, err error) {
	all, err := recent(r, person)
	for _, f := range all {
		if f.Value.Is(servicerequest.Unpaid, servicerequest.Active) {
			ids = append(ids, f.Ref.ID)
		}
	}
	return ids, err
}

// showWithdrawal displays an order as cancelling while its withdrawal is on the way to the county.
func showWithdrawal(r protocol.Reader, s *servicerequest.ServiceRequest) error {
	if !s.Cancellable() {
		return nil
	}
	gone, err := withdrawn(r, s.ID)
	if gone {
		s.Status = servicerequest.Cancelling
	}
	return err
}

func chartItem(s *servicerequest.ServiceRequest, at time.Time) chart.Item {
	return chart.Item{At: at, Title: cmp.Or(s.Name, "检查申请"), Status: s.Mark().Text, Path: requestPath(s)}
}

func chartDue(r protocol.Reader, person care.ID) (out []chart.Item, err error) {
	all, err := recent(r, person)
	for _, f := range all {
		if f.Value.Cancellable() {
			out = append(out, chartItem(&f.Value, f.Value.Start))
		}
	}
	return out, err
}

// cares ties the doctors who handle an order to its patient while it is open, and for a week after it changed. The
// hospital's other doctors need a task or a stated reason.
func cares(r protocol.Reader, who care.Actor, person care.ID) (bool, error) {
	if who.Role != care.CountyDoctor {
		return false, nil
	}
	me, readErr := staffMember(r, who.ID)
	all, err := ordersOf(r, person)
	return slices.ContainsFunc(all, func(f care.Found[servicerequest.ServiceRequest]) bool {
		s := &f.Value
		current := s.Unsigned || s.Is(servicerequest.Unpaid, servicerequest.Active, servicerequest.Cancelling) || r.Now().Sub(s.Changed) < 7*day
		named := slices.Contains([]care.ID{s.Doctor, s.Requester, s.Signer}, who.ID)
		inDepartment := s.Department == me.Department // a township centre may have none
		return current && s.Org == me.Organisation && (named || inDepartment)
	}), cmp.Or(readErr, err)
}

func unsignedCount(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.CountyDoctor {
		return nil, nil
	}
	n, err := care.Tally(l, servicerequest.RequestsByDoctor.Where(string(l.Actor.ID), "true"))
	if n == 0 {
		return nil, err
	}
	return []care.Count{{Label: "待审签的检查申请", Icon: "flask-conical", Path: workPath, Count: n}}, err
}
