package report

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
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

	HandledBy care.ID // the doctor who recorded a decision about this version
}

// ForOrder judges a report by its panels with a placer order number, or by all if none has it. The result is empty if
// the report is not here, is from paper, or answers an order of a visit.
func ForOrder(rd protocol.Reader, id care.ID, number string) (OrderResult, error) {
	rec, err := rd.Get(diagnosticreport.ReportKind.Ref(id))
	if isNotFound(err) {
		return OrderResult{}, nil
	} else if err != nil {
		return OrderResult{}, err
	}
	r, err := newest(&rec)
	if err != nil {
		return OrderResult{}, err
	}
	if isTranscribed(&r.Content) || r.Note != "" {
		return OrderResult{}, nil
	}
	handled, err := care.ReadOrNone(rd, HandledKind, handledRef(id, r.Version).ID)
	if err != nil {
		return OrderResult{}, err
	}
	_, sight, err := look(rd, &rec)
	out, pending := OrderResult{Person: r.Person, Released: sight != Hidden}, false
	out.Critical, out.Version = highest(reportAlerts(&r)) == diagnosticreport.AlertCritical, r.Version
	out.HandledBy = handled.By
	all := split(&r.Content, r.Panels)
	own := func(s section) bool { return number != "" && strings.EqualFold(s.Order, number) }
	named := slices.ContainsFunc(all, own)
	for _, s := range all {
		if out.Numbers = append(out.Numbers, s.Order); s.Status == diagnosticreport.Cancelled || named && !own(s) {
			continue
		}
		measured := s.Conclusion != "" || slices.ContainsFunc(s.items, func(i diagnosticreport.Item) bool { return i.Value != "" })
		out.Sampled = out.Sampled || measured || s.Status.Issued()
		pending = pending || !s.Status.Issued() || s.Reviewer == ""
	}
	out.Final = out.Sampled && !pending
	return out, err
}

// ReviewForOrder records a decision that a doctor made on an order's page as the review of a version. A critical value, a
// serious finding, and an attachment or photo, which that page does not show, are left to the report's own page.
func ReviewForOrder(d *care.Deed, id care.ID, number int64, note string) error {
	r, err := version(d, id, number)
	if err != nil {
		return err
	}
	level, err := pending(d, id, &r)
	if err != nil {
		return err
	}
	if level != diagnosticreport.AlertUnassessed || len(r.Attachments()) > 0 || r.Entry.Photo != "" {
		return nil
	}
	return markHandled(d, id, &r, note)
}
