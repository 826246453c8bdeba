package safety

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/seal"
)

// AlertKeys identify the findings of a prescription that need a reason.
func AlertKeys(prescription care.ID, found []chart.Finding) (keys []string) {
	for i := range found {
		if found[i].Grade == chart.GradeNeedsReason {
			keys = append(keys, alertKey(prescription, &found[i]))
		}
	}
	return keys
}

// alertKey is "findingKey#rule#content", so an approval covers a finding only as it read. Another allergen or interacting
// medicine changes the key. The last two parts are digests, and are left out if the finding rests on a protected record.
func alertKey(prescription care.ID, f *chart.Finding) string {
	if f.Code == codeProtected || f.Words == protectedConflictWords {
		return findingKey(f)
	}
	var outside []string
	for _, s := range f.Statements {
		if s.Fact == summary.Medicine && s.Order.Prescription == "" {
			outside = append(outside, s.Name)
		}
	}
	content := fmt.Sprint(f.Words, f.Args, f.With, outside)
	return strings.Join([]string{findingKey(f), keyDigest(prescription, f.Rule), keyDigest(prescription, content)}, "#")
}

func keyDigest(prescription care.ID, text string) string {
	return seal.Sum([]byte(prescription), []byte(text)).String()[:12]
}

// NeedsVerifying reports whether one of a prescription's findings is serious, and the review did not settle it. A
// pharmacist's approval does not overrule a doctor's stop or change. Protected findings can share a key, so if there
// are more than were approved, none of them is settled.
func NeedsVerifying(c *rx.Case, f chart.Finding, found []chart.Finding) bool {
	if f.Grade != chart.GradeNeedsReason {
		return false
	}
	if f.Code == rx.CodeOverruled {
		return true
	}
	key := alertKey(c.ID, &f)
	return occurrences(AlertKeys(c.ID, found), key) > occurrences(c.Review.Alerts, key)
}

func occurrences(keys []string, key string) int {
	return len(slices.DeleteFunc(slices.Clone(keys), func(k string) bool { return k != key }))
}

// AlertedSinceReview is rx.NewAlerts. Lists ask it for each row, so it repeats the check only if the chart has changed.
func (k *Checker) AlertedSinceReview(r protocol.Reader, c *rx.Case) (bool, error) {
	if k.Judge == nil {
		return false, nil
	}
	s, err := chart.CheckedSummary(r, c.Person)
	if err != nil {
		return false, err
	}
	digest, err := ChartDigest(r, c, &s)
	if err != nil {
		return false, err
	}
	if digest == c.Review.ChartDigest {
		return false, nil
	}
	return k.hasUnsettledAlert(r, c)
}

func (k *Checker) hasUnsettledAlert(r protocol.Reader, c *rx.Case) (bool, error) {
	found, err := k.Findings(r, c)
	return slices.ContainsFunc(found, func(f chart.Finding) bool { return NeedsVerifying(c, f, found) }), err
}

// ChartDigest covers the patient's summary and signed prescriptions. Dates would miss a fact that was recorded before the
// review, and arrived after it. s is the unmasked chart.CheckedSummary.
func ChartDigest(r protocol.Reader, c *rx.Case, s *summary.Summary) (string, error) {
	var parts []string
	for _, e := range slices.Concat(s.Entries(), s.CriticalResults) {
		for _, statement := range e.Current {
			content, err := protocol.Encode(statement)
			if err != nil {
				return "", fmt.Errorf("digest a statement: %w", err)
			}
			parts = append(parts, fmt.Sprint(statement.ID, string(content), statement.Sample.String()))
		}
	}
	signed, err := care.IDs(r, medicationrequest.ReviewsByPerson.For(c.Person).Since(c.At.AddDate(0, 0, -rx.MaxValidDays)))
	if err != nil {
		return "", err
	}
	for _, id := range signed {
		parts = append(parts, string(id))
	}
	sorting.Sort(parts)
	return keyDigest(c.ID, strings.Join(parts, "\n")), nil
}
