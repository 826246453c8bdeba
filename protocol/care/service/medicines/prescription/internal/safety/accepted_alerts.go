package safety

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// AcceptedAlerts tells when an order's prescription was approved, and how many serious findings like f its reason then
// covered for that medicine. The time is zero if this site holds no approval. An approval after the hand-out covers
// none: the prescriber may never have seen the finding, and only a doctor decides whether the patient goes on.
func AcceptedAlerts(r protocol.Reader, order summary.Order, f *chart.Finding) (approved protocol.HLC, covered int, _ error) {
	id := order.Prescription
	if id == "" {
		return 0, 0, nil
	}
	review, rec, err := care.Read(r, medicationrequest.ReviewKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return 0, 0, nil
	}
	if err != nil {
		return 0, 0, fmt.Errorf("read a review: %w", err)
	}
	if review.Reviewer == "" {
		return 0, 0, nil
	}
	if len(review.Alerts) > 0 {
		p, err := care.ReadOrNone(r, chart.PrescriptionKind, id)
		if err != nil {
			return 0, 0, fmt.Errorf("read an approved prescription: %w", err)
		}
		covered = countLike(id, review.Alerts, f, rx.LineIndex(&p, order.Medicine))
	}
	issue, err := care.ReadOrNone(r, rx.OfflineKind, id)
	if err != nil {
		return 0, 0, fmt.Errorf("read a hand-out before review: %w", err)
	}
	if rx.IssuedOffline(&issue) {
		covered = 0
	}
	head := rec.Head()
	if review.Crossed {
		if head, err = rx.FirstWritten(r, id, &review); err != nil {
			return 0, 0, fmt.Errorf("read a review's history: %w", err)
		}
	}
	return head.HLC, covered, nil
}

// countLike counts the keys of alertKey that have f's code and rule, and concern a line. A formula is one order, and has
// line -1.
func countLike(prescription care.ID, keys []string, f *chart.Finding, line int) (n int) {
	protected := slices.ContainsFunc(f.Basis, func(s care.FactSource) bool { return s.Protected })
	for _, key := range keys {
		finding, digests, detailed := strings.Cut(key, "#")
		if detailed && !strings.HasPrefix(digests, keyDigest(prescription, f.Rule)) {
			continue
		}
		code, lines, _ := strings.Cut(strings.TrimSuffix(finding, "]"), "[")
		like := code == string(f.Code) || protected && code == string(codeProtected)
		ofLine := line < 0 || lines == "" || slices.Contains(strings.Fields(lines), strconv.Itoa(line))
		if like && ofLine {
			n++
		}
	}
	return n
}
