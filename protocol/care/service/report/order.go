package report

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// OrderResult is how far a report answers an order.
type OrderResult struct {
	Person   care.ID
	Numbers  []string // placer order number of each panel
	Sampled  bool
	Final    bool // and reviewed
	Released bool // the person may read the report
	Critical bool // in any panel
	Version  int64
}

// ForOrder judges a report by its panels with a placer order number, or by all if none has it. The result is empty if
// the report is not here, is from paper, or answers an order of a visit.
func ForOrder(rd protocol.Reader, id care.ID, number string) (OrderResult, error) {
	rec, err := rd.Get(Ref(id))
	if isNotFound(err) {
		return OrderResult{}, nil
	} else if err != nil {
		return OrderResult{}, err
	}
	r, err := newest(&rec)
	if err != nil {
		return OrderResult{}, err
	}
	if r.transcribed() || r.Note != "" {
		return OrderResult{}, nil
	}
	_, sight, err := look(rd, &rec)
	out, pending := OrderResult{Person: r.Person, Released: sight != Hidden}, false
	out.Critical, out.Version = highest(r.alerts()) == AlertCritical, r.Version
	all := split(&r.Content, r.Panels)
	own := func(s section) bool { return number != "" && strings.EqualFold(s.Order, number) }
	named := slices.ContainsFunc(all, own)
	for _, s := range all {
		if out.Numbers = append(out.Numbers, s.Order); s.Status == Cancelled || named && !own(s) {
			continue
		}
		measured := s.Conclusion != "" || slices.ContainsFunc(s.items, func(i Item) bool { return i.Value != "" })
		out.Sampled = out.Sampled || measured || s.Status.issued()
		pending = pending || !s.Status.issued() || s.Reviewer == ""
	}
	out.Final = out.Sampled && !pending
	return out, err
}
