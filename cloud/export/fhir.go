package export

import (
	"xiangyi/cloud/connect/fhir/resource"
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
	// These readers remember each person whom they meet, so they last for one record.
	r.renderer.Reader, r.renderer.Merged = care.Established(r.stored), r.engine.Linked(r.stored)
	if head.Ref.Kind == care.KindResident { // the facts of their summary share the lists that they read
		r.renderer.Merged = care.NewSummaryReader(r.renderer.Merged)
	}
	return r.renderer.Current(head, r.version, func(resourceType string, o resource.Object) error {
		return emit(resourceType, resource.Append(make([]byte, 0, 1<<10), o))
	})
}

func (e *exporter) writeResource(resourceType string, line []byte) error {
	e.manifest.Counts.Resources++
	return e.appendLine("fhir/"+resourceType+".ndjson", line)
}
