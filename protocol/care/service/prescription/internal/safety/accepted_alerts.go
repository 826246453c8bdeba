package safety

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/prescription/internal/rx"
)

// AcceptedAlerts tells when a prescription was approved, and whether its reason then covered serious findings of a code.
// The time is zero if this site holds no approval. An approval after the hand-out covers none: the prescriber may never
// have seen the finding, and only a doctor decides whether the patient goes on with the medicine.
func AcceptedAlerts(r protocol.Reader, id care.ID, f *chart.Finding) (approved protocol.HLC, accepted bool, _ error) {
	if id == "" {
		return 0, false, nil
	}
	review, rec, err := care.Read[rx.Review](r, rx.ReviewRef(id))
	if errors.Is(err, protocol.ErrNotFound) {
		return 0, false, nil
	}
	if err != nil {
		return 0, false, fmt.Errorf("read a review: %w", err)
	}
	if review.Reviewer == "" {
		return 0, false, nil
	}
	protected := slices.ContainsFunc(f.Basis, func(s care.FactSource) bool { return s.Protected })
	for _, key := range review.Alerts {
		code, _, _ := strings.Cut(key, "[") // see findingKey
		accepted = accepted || code == string(f.Code) || protected && code == string(codeProtected)
	}
	issue, err := care.ReadOrNone[rx.OfflineIssue](r, rx.OfflineRef(id))
	if err != nil {
		return 0, false, fmt.Errorf("read a hand-out before review: %w", err)
	}
	accepted = accepted && !rx.IssuedOffline(&issue)
	head := rec.Head()
	if review.Crossed {
		if head, err = rx.FirstWritten(r, id, &review); err != nil {
			return 0, false, fmt.Errorf("read a review's history: %w", err)
		}
	}
	return head.HLC, accepted, nil
}
