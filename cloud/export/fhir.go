package export

import (
	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/seal"
)

// fhirIDKey makes resource IDs that are equal in every export. They differ from the FHIR server's, so that an export
// does not undo the pseudonyms which its clients hold.
var fhirIDKey = seal.Sum([]byte(format))

type fhirWriter struct {
	*exporter
	engine   *care.Engine
	renderer resource.Renderer
	line     []byte
}

func newFHIRWriter(e *exporter) (*fhirWriter, error) {
	engine, err := care.NewEngine(nil, care.InCounty, nil, e.Services) // it only links records, and runs nothing
	if err != nil {
		return nil, err
	}
	renderer := resource.Renderer{IDs: resource.IDs{Tokens: seal.NewTokens(fhirIDKey[:])}, File: contentFile}
	return &fhirWriter{exporter: e, engine: engine, renderer: renderer}, nil
}

func contentFile(c *resource.Content) string {
	if c.Call != "" {
		return recordingFile(c.Call, c.Stream)
	}
	return blobFile(c.Blob)
}

func (w *fhirWriter) write(head *protocol.Head) error {
	if head.Ref.Kind == consult.KindCallSegment { // writeRecordings renders one for each stream
		return nil
	}
	return w.render(head)
}

func (w *fhirWriter) render(head *protocol.Head) error {
	// These readers remember each person whom they meet, so they last for one record.
	w.renderer.Reader, w.renderer.Merged = care.Established(w.Snapshot), w.engine.Linked(w.Snapshot)
	at := resource.Version{Cursor: w.Backup.Position, Updated: w.Backup.At}
	return w.renderer.Current(head, at, func(resourceType string, r resource.Object) error {
		w.manifest.Counts.Resources++
		w.line = resource.Append(w.line[:0], r)
		return w.appendLine("fhir/"+resourceType+".ndjson", w.line)
	})
}
