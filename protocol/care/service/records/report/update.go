package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/seal"
)

// outcome is what a message means for what is filed.
type outcome int

const (
	stale       outcome = iota // a repeat, or overtaken by what is filed
	newer                      // it becomes the current version
	conflicting                // it differs, and nothing says which is right: a doctor decides
)

// maxSeen is how many versions of a panel are recognised when they are sent again.
const maxSeen = 8

func fingerprint(parts ...any) string { return seal.Sum(fmt.Appendf(nil, "%#v", parts)).String()[:16] }

func (s *section) fingerprint() string {
	issued := cmp.Or(s.StatedIssued, s.Issued)
	sum := fingerprint(s.Status, s.Reviewer, issued.Unix(), s.Collected.Unix(), s.items, s.Conclusion, s.Comment, s.Attachments)
	if s.Study.Named() {
		return fingerprint(sum, s.Study.UID, s.Study.Accession, strings.Join(s.Study.PatientIDs, "~"))
	}
	return sum
}

// history lists the fingerprints of the versions received. A panel that was never updated stores none.
func (s *section) history() []string {
	if len(s.Seen) == 0 {
		return []string{s.fingerprint()}
	}
	return s.Seen
}

// update applies the panels of a message to a filed report, and returns the whole next version. With force, a doctor
// has accepted panels that conflict.
func update(was *diagnosticreport.Report, in diagnosticreport.Incoming, force bool) (diagnosticreport.Incoming, outcome) {
	all, result := storedPanels(was), stale
	taken := map[int]bool{}
	for _, s := range split(&in.Content, in.Panels) {
		at := counterpart(all, taken, &s, len(was.Panels) == 0)
		if at < 0 {
			taken[len(all)] = true
			all, result = append(all, s), newer
			continue
		}
		taken[at] = true
		switch o := s.against(&all[at]); {
		case o == conflicting && !force:
			return in, conflicting
		case o != stale:
			if o == conflicting && s.Status == diagnosticreport.Final {
				s.Status = diagnosticreport.Corrected
			}
			all[at], result = s.over(&all[at]), newer
		}
	}
	dropMoved(all)
	in.Category, in.Service = was.Category, was.Service
	composeIncoming(&in, all)
	in.Version = max(in.Version, was.Version+1)
	return in, result
}

// counterpart finds the filed panel of which s is a version, or -1. The same test on another specimen is another
// panel. A report filed without panels (joined) stands for each one that its title names.
func counterpart(all []section, taken map[int]bool, s *section, joined bool) int {
	best, bestScore := -1, 0
	for i := range all {
		old := &all[i]
		named := joined && slices.Contains(strings.Split(old.Title, titleSeparator), s.Title)
		if taken[i] || old.Key != s.Key && !named {
			continue
		}
		score := 0
		switch {
		case slices.Contains(old.history(), s.fingerprint()):
			score = 4
		case old.Collected.Equal(s.Collected) && slices.ContainsFunc(s.items, old.has):
			score = 3
		case old.Collected.Equal(s.Collected):
			score = 2
		case s.Status != diagnosticreport.Final || old.Status != diagnosticreport.Final, old.Collected.IsZero(), s.Collected.IsZero(), s.agrees(old):
			score = 1
		}
		if score > bestScore {
			best, bestScore = i, score
		}
	}
	return best
}

func (s *section) has(item diagnosticreport.Item) bool {
	return slices.ContainsFunc(s.items, func(own diagnosticreport.Item) bool { return own.Code == item.Code })
}

// against orders two versions of a panel: corrections by message time, others by report time and then by status.
func (s *section) against(old *section) outcome {
	seen, own := old.history(), s.fingerprint()
	sent := compareTimes(s.Sent, s.StatedSent, old.Sent, old.StatedSent)
	issued := compareTimes(s.Issued, s.StatedIssued, old.Issued, old.StatedIssued)
	rank := statusRank[s.Status] - statusRank[old.Status]
	switch {
	case own == seen[len(seen)-1]:
		return stale
	case s.Status.Revises() && sent > 0 && issued >= 0:
		return newer
	case slices.Contains(seen, own):
		return stale
	case issued > 0 && (sent >= 0 || rank >= 0), issued == 0 && rank > 0:
		return newer
	case sent < 0, sent == 0 && issued < 0:
		return stale
	case s.Status.Revises(), old.Status == diagnosticreport.Preliminary, s.Status.Issued() && old.Status.Issued() && s.agrees(old):
		return newer
	case s.Status == diagnosticreport.Preliminary && !slices.ContainsFunc(s.items, func(i diagnosticreport.Item) bool { return i.Value != "" && !old.states(i) }):
		return stale
	}
	return conflicting
}

func (s *section) states(item diagnosticreport.Item) bool {
	return slices.ContainsFunc(s.items, func(own diagnosticreport.Item) bool {
		return own.Code == item.Code && own.Value == item.Value && own.Unit == item.Unit
	})
}

// agrees reports whether s only adds to old: further items, results that were pending, a reviewer, an addendum.
func (s *section) agrees(old *section) bool {
	changed := func(i diagnosticreport.Item) bool { return i.Told() && i.Value != "" && s.has(i) && !s.states(i) }
	return !slices.ContainsFunc(old.items, changed) &&
		(s.Conclusion == "" || strings.Contains(s.Conclusion, old.Conclusion)) &&
		(s.Study.UID == "" || old.Study.UID == "" || s.Study.UID == old.Study.UID) &&
		(s.Study.Accession == "" || old.Study.Accession == "" || s.Study.Accession == old.Study.Accession) &&
		(len(s.Attachments) == 0 || len(old.Attachments) == 0 || slices.Equal(s.Attachments, old.Attachments))
}

// over returns s as the successor of old. Many systems send only what changed, so results that s omits are kept, and
// the report says so. A result is removed by sending it as deleted.
func (s section) over(old *section) section {
	seen := append(slices.Clone(old.history()), s.fingerprint())
	s.Seen = seen[max(0, len(seen)-maxSeen):]
	s.Order = cmp.Or(s.Order, old.Order)
	if old.Status == diagnosticreport.Cancelled {
		return s
	}
	if !s.Study.Named() {
		s.Study = old.Study
	}
	// A correction may turn a paragraph of the conclusion into an item, or an item into a paragraph.
	paragraph := func(of *section, i diagnosticreport.Item) bool {
		return strings.Contains("\n"+of.Conclusion, "\n"+i.Name+"：")
	}
	reworded := s.Status.Revises() &&
		(s.Conclusion != "" || slices.ContainsFunc(s.items, func(i diagnosticreport.Item) bool { return paragraph(old, i) }))
	var kept []diagnosticreport.Item
	for _, item := range old.items {
		if item.Status == "" && old.Status == diagnosticreport.Preliminary {
			item.Status = diagnosticreport.Preliminary
		}
		if !s.has(item) && !paragraph(&s, item) {
			kept = append(kept, item)
		}
	}
	for _, a := range old.Attachments {
		if !s.has(diagnosticreport.Item{Code: a.Code}) {
			s.Attachments = append(slices.Clip(s.Attachments), a)
		}
	}
	s.items, s.Kept = append(s.items, kept...), len(kept)
	if old.Status.Issued() && !strings.Contains(s.Conclusion, old.Conclusion) && !reworded {
		s.Conclusion = paragraphs([]string{s.Conclusion, earlierWords + strings.TrimPrefix(old.Conclusion, earlierWords)})
	}
	return s
}

// dropMoved removes a kept item once a later panel of the same specimen reports it.
func dropMoved(all []section) {
	for i := range all {
		s := &all[i]
		own := len(s.items) - s.Kept
		kept := slices.DeleteFunc(s.items[own:], func(item diagnosticreport.Item) bool {
			return slices.ContainsFunc(all[i+1:], func(other section) bool {
				same := func(o diagnosticreport.Item) bool {
					return o.Code == item.Code && o.Name == item.Name && o.Unit == item.Unit
				}
				return other.Collected.Equal(s.Collected) && !other.Sent.Before(s.Sent) && slices.ContainsFunc(other.items, same)
			})
		})
		s.items, s.Kept = s.items[:own+len(kept)], len(kept)
	}
}
