package fhir

import (
	"context"
	"net/http"
	"slices"
	"time"

	"xiangyi/cloud/connect/fhir/internal/index"
	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
)

// Restore is one recovery of the county from a backup.
type Restore = index.Restore

const warningsFile = "warnings"

var errRestored = fail(http.StatusGone, "expired", "the county was restored from a backup; start this search again")

// checkBookmark refuses a result that began in a lost part of the ledger: its other pages would silently lack that part.
func (s *Server) checkBookmark(ctx context.Context, at protocol.Cursor) error {
	all, err := s.config.Restores(ctx)
	if slices.ContainsFunc(all, func(r Restore) bool { return r.Kept < at && at < r.Resumed }) {
		return errRestored
	}
	return err
}

// restoreWarnings is an export's warnings file. The county cannot list as deleted what it has lost, so it tells a
// client whose incremental export spans a restore.
func (s *Server) restoreWarnings(ctx context.Context, since time.Time) (lines []byte, err error) {
	all, err := s.config.Restores(ctx)
	for _, r := range all {
		if !since.IsZero() && since.Before(r.At) {
			text := "the county was restored from a backup at " + r.At.UTC().Format(time.RFC3339) +
				" and may have lost versions that you hold; export without _since and compare"
			lines = append(resource.Append(lines, outcome("warning", "incomplete", text)), '\n')
		}
	}
	return lines, err
}
