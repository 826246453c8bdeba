package resource

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/care/service/visits/consult"
)

// Content is what a one-time link leads to: an attachment, or one participant's stream of a call.
type Content struct {
	Case   care.ID
	Blob   care.Blob
	Call   care.ID
	Stream int
}

// Content returns nil unless rendering the version now would give the client a link.
func (r *Renderer) Content(version *Version) (*Content, error) {
	v := view{Renderer: r, Version: version}
	v.render()
	return v.content, v.err
}

var caseStatuses = map[consultation.State]string{
	consultation.Unpaid: "planned", consultation.Queued: "arrived", consultation.Active: "in-progress", consultation.Closed: "finished",
}

func onlineEncounter(v *view, c *consultation.Case) Object {
	if stop := companion[consultation.Stop](v, 0); stop.Outcome != "" && c.State != consultation.Closed {
		c.State, c.Outcome, c.Closed = consultation.Closed, stop.Outcome, stop.At
	}
	status := cmp.Or(caseStatuses[c.State], "unknown")
	if c.State == consultation.Closed && c.Accepted.IsZero() {
		status = "cancelled"
	}
	return encounter(v, status, "VR", string(c.Type), c.Doctor,
		"period", period(c.At, c.Closed),
		"serviceProvider", v.institution(c.Organisation),
		"extension", List{
			extension("consultation-mode", "valueCode", string(c.Mode)),
			extension("consultation-outcome", "valueCode", string(c.Outcome)),
		})
}

func (v *view) participant(id care.ID, role care.Role) Object {
	switch {
	case id == v.Subject:
		return v.subject()
	case slices.Contains(care.Signers, role):
		return v.clinician(id)
	}
	return nil
}

func communication(v *view, e *consult.Entry) Object {
	if v.isLocked(chart.VisitNoteKind.Ref(e.Case)) { // the conversation says what the locked note says
		return nil
	}
	category := "message"
	if e.Event {
		category = "event"
	}
	return Object{
		"extension", List{extension("sender-role", "valueCode", string(e.Role))},
		"status", "completed",
		"category", List{concept(local+"CodeSystem/communication", category, "")},
		"subject", v.subject(),
		"about", List{sharedRecord(v, e.About)},
		"topic", Object{"text", e.Label},
		"encounter", v.reference("Encounter", consultation.KindCase, e.Case),
		"sent", e.At,
		"sender", v.participant(e.By, e.Role),
		"payload", List{Object{"contentString", v.redact(e.Text)}, Object{"contentAttachment", attachmentOf(v, e)}},
	}
}

var sharedTypes = map[protocol.Kind]string{diagnosticreport.KindReport: "DiagnosticReport", observation.KindObservation: "Observation"}

func sharedRecord(v *view, ref protocol.Ref) Object {
	if typ := sharedTypes[ref.Kind]; typ != "" && !v.isLocked(ref) {
		return v.reference(typ, ref.Kind, ref.ID)
	}
	return nil
}

func attachmentOf(v *view, e *consult.Entry) Object {
	if e.Media == "" {
		return nil
	}
	ref := attachment.MediaKind.Ref(e.Media)
	m := current(v, attachment.MediaKind, e.Media)
	if !v.granted(subscribers.GrantRecordings) || m.Fault != nil || v.isLocked(ref) || v.caseLocked(e.Case) {
		return masked
	}
	if m.Blob.Ref == "" {
		return absent("unknown")
	}
	v.content = &Content{Case: e.Case, Blob: m.Blob}
	return Object{"contentType", m.Blob.Type, "url", v.link(), "size", int(m.Blob.Size)}
}

func (v *view) link() string {
	if v.identified() {
		return v.File(v.content)
	}
	return v.Link(v.ID)
}

func (v *view) caseLocked(id care.ID) bool {
	locked, err := CaseLocked(v.Reader, id)
	v.fail(err)
	return v.withhold(locked)
}

// CaseLocked reports whether a consultation has protected text. Media cannot be screened, so they are protected with it.
func CaseLocked(r protocol.Reader, id care.ID) (bool, error) {
	kinds := []protocol.Kind{chart.KindVisitNote, consult.KindInvitation, consult.KindOpinion, consult.KindInterpretation}
	for _, kind := range kinds {
		record, err := r.Get(protocol.Ref{Kind: kind, ID: id})
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return false, err
		}
		if care.Locked(&record) {
			return true, nil
		}
	}
	q := consult.EntriesByCase.For(id)
	for record, err := range care.Every(r, q) {
		if err != nil {
			return false, err
		}
		if care.Locked(&record) {
			return true, nil
		}
	}
	return false, nil
}

// recording is one stream, indexed under its first segment.
func recording(v *view, s *consult.CallSegment) Object {
	consent := current(v, consult.CallConsentKind, s.Consent)
	if consent.Case == "" || v.caseLocked(consent.Case) {
		return nil
	}
	v.content = &Content{Case: consent.Case, Call: s.Call, Stream: s.Stream}
	staff := current(v, care.StaffKind, consent.By)
	return Object{
		"identifier", List{identifier("call", v.IDs.Of("", consult.KindCall, s.Call, 0).String())},
		"status", "completed",
		"subject", v.subject(),
		"encounter", v.reference("Encounter", consultation.KindCase, consent.Case),
		"createdDateTime", s.Start,
		"operator", When(signers(&staff) > 0, v.clinician(consent.By)),
		"content", Object{"contentType", "video/webm", "url", v.link()},
	}
}
