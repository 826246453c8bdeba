package export

import (
	"context"
	"fmt"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/cloud/export/internal/ordered"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// fhirIDKey makes resource IDs that are equal in every export. They differ from the FHIR server's, so that an export
// does not undo the pseudonyms which its clients hold.
var fhirIDKey = seal.Sum([]byte(format))

func newRenderer() resource.Renderer {
	return resource.Renderer{IDs: resource.IDs{Tokens: seal.NewTokens(fhirIDKey[:])}, File: contentFile}
}

func contentFile(c *resource.Content) string {
	if c.Call != "" {
		return recordingFile(c.Call, c.Stream)
	}
	return blobFile(c.Blob)
}

// render encodes the resources of a record.
func (r *reader) render(head *protocol.Head, emit func(resourceType string, line []byte) error) error {
	r.renewRenderer()
	return r.renderer.Current(head, r.version, encoding(emit))
}

// renewRenderer replaces its readers, which remember each person whom they meet and so last for one record.
func (r *reader) renewRenderer() {
	r.renderer.Reader, r.renderer.Merged = care.Established(r.stored), r.engine.Linked(r.stored)
}

func encoding(emit func(resourceType string, line []byte) error) resource.Emit {
	return func(resourceType string, o resource.Object) error {
		return emit(resourceType, resource.Append(make([]byte, 0, 1<<10), o))
	}
}

// writeSummaries writes the resources of each resident's summary.
func (e *exporter) writeSummaries(ctx context.Context, progress *Progress) error {
	progress.set("writing the patient summaries")
	start := func(stored protocol.Reader) ordered.Prepare[protocol.Ref] {
		r := e.newReader(stored)
		return func(resident protocol.Ref, then func(ordered.Step)) error {
			r.renewRenderer()
			r.renderer.Merged = care.NewSummaryReader(r.renderer.Merged) // the facts share the lists that they read
			fault := r.renderer.CurrentSummary(resident.ID, r.version, encoding(func(resourceType string, line []byte) error {
				then(func() error { return e.writeResource(resourceType, line) })
				return nil
			}))
			then(func() error { return e.skipRecord(resident, fault) })
			return nil
		}
	}
	return ordered.Run(ctx, e.View, start, func(add func(protocol.Ref) error) error {
		for record, err := range care.Every(care.Established(e.Snapshot), care.ResidentsByRecent.Unopened()) {
			if err != nil {
				return fmt.Errorf("list the residents: %w", err)
			}
			if err := add(record.Ref); err != nil {
				return err
			}
		}
		return nil
	})
}

func (e *exporter) writeResource(resourceType string, line []byte) error {
	e.manifest.Counts.Resources++
	return e.appendLine("fhir/"+resourceType+".ndjson", line)
}
