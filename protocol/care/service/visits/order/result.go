package order

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/care/records/servicerequest"
)

// Result is what an order needs to know of a report.
type Result struct {
	Person   care.ID
	Numbers  []string // placer order number of each panel; empty where it has none
	Sampled  bool
	Final    bool // and reviewed by the hospital
	Released bool // the resident may read it
	Critical bool
	Version  int64

	HandledBy care.ID // the doctor who recorded a decision about this version
}

// matching is the orders that a report answers.
type matching struct {
	Result
	orders  []care.ID
	unclear bool // a person must look
}

// matches goes by placer order number and patient only. A report without one of our numbers is the hospital's own,
// unless the patient is waiting for a result.
func (p Ports) matches(r protocol.Reader, report care.ID) (m matching, err error) {
	if m.Result, err = p.Result(r, report, ""); err != nil || m.Person == "" {
		return m, err
	}
	own, err := ordersOf(r, m.Person)
	waiting := false
	for _, f := range own {
		if waiting = waiting || f.Value.AwaitsResult(); slices.Contains(f.Value.Reports, report) {
			m.orders = append(m.orders, f.Ref.ID)
		}
	}
	for _, number := range m.Numbers {
		s, err := ByNumber(r, number)
		fits := false
		if err == nil && s != nil {
			fits, err = s.IsFor(r, m.Person)
		}
		if err != nil {
			return m, err
		}
		if fits && !slices.Contains(m.orders, s.ID) {
			m.orders = append(m.orders, s.ID)
		}
		m.unclear = m.unclear || !fits && OwnNumber(number)
	}
	m.unclear = m.unclear || waiting && len(m.orders) == 0
	return m, err
}

func matchTask(report care.ID) care.ID { return "order-match-" + report }

func (p Ports) match(d *care.Deed, in ByID) error {
	m, err := p.matches(d, in.ID)
	for _, id := range m.orders {
		err = cmp.Or(err, p.attach(d, id, in.ID))
	}
	if err != nil {
		return err
	} else if !m.unclear {
		return nil
	}
	return care.Task{
		Reason: "order", For: care.CountyDoctor, About: protocol.Ref{Kind: p.ReportKind, ID: in.ID}, Person: m.Person,
		Words: "有一份报告没有对上检查申请，请核对", Path: "/order/match/" + string(in.ID),
	}.Open(d, matchTask(in.ID))
}

// attach adds a report to an order. The order reopens if its only final report is withdrawn.
func (p Ports) attach(d *care.Deed, id, report care.ID) error {
	s, err := load(d, id)
	if err != nil {
		return err
	}
	return updateRequest(d, s, func() error {
		if !slices.Contains(s.Reports, report) {
			s.Reports = append(s.Reports, report)
		}
		sampled, status := s.Delivered(), servicerequest.Collected
		for _, id := range s.Reports {
			result, err := p.Result(d, id, s.Number)
			if err != nil {
				return err
			}
			if id == report {
				if err := announceResult(d, s, id, result); err != nil {
					return err
				}
			}
			if sampled = sampled || result.Sampled; result.Final {
				status = servicerequest.Completed
			}
		}
		if !sampled {
			return nil
		}
		err := applyEvent(d, s, EventCollected)
		if s.Delivered() {
			s.Status = status
		}
		return err
	})
}

// LinkInput is the input of order.link. Without an ID the report answers no order.
type LinkInput struct {
	ByID
	Report care.ID `json:"report"`
}

func (p Ports) link(d *care.Deed, in LinkInput) error {
	if in.ID == "" {
		return care.DecideTask(d, matchTask(in.Report), "unrelated")
	}
	s, readErr := managed(d, d.Actor, in.ID)
	result, err := p.Result(d, in.Report, "")
	if err := cmp.Or(readErr, err); err != nil {
		return err
	}
	if fits, err := s.IsFor(d, result.Person); err != nil {
		return err
	} else if !fits {
		return protocol.Refuse("other-person", "报告和申请单不是同一位居民的")
	}
	if err := p.attach(d, in.ID, in.Report); err != nil {
		return err
	}
	return care.DecideTask(d, matchTask(in.Report), "matched")
}

// findTest implements bedside.Requester.
func (p Ports) findTest(r protocol.Reader, who care.Actor, t bedside.Target) (*bedside.Test, error) {
	if t.Order == "" {
		return nil, nil
	}
	s, err := managed(r, who, t.Order)
	if err != nil {
		return nil, err
	}
	if !s.TakesEntry() || r.Site() != protocol.County || who.Role != care.CountyDoctor {
		return nil, protocol.Refuse("changed", "这张申请单现在不能录入结果").Offer(requestPath(s))
	}
	category := cmp.Or(map[servicerequest.Category]string{servicerequest.Laboratory: "lab", servicerequest.Checkup: "exam"}[s.Category], "imaging")
	// An offering states no type. The proposed one only chooses which items the form shows unfolded.
	return &bedside.Test{
		Person: s.Person, Organisation: s.Org, Name: s.Name, Type: feetype.Propose(s.Name, "").Code,
		Category: category, Collected: s.Collected, Back: requestPath(s),
		Fulfil: func(d *care.Deed, report care.ID) error { return p.attach(d, s.ID, report) },
	}, nil
}
