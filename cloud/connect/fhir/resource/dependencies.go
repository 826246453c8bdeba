package resource

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/visits/consult"
)

// IsInput reports whether Affected, SummaryChanges or the index reads a kind, other than as one of Sources.
func IsInput(kind protocol.Kind) bool {
	return slices.Contains(inputKinds, kind) || slices.Contains(allergyKinds(), kind)
}

var inputKinds = append([]protocol.Kind{
	record.KindProblemStatus, consult.KindInvitation, consult.KindOpinion, consult.KindInterpretation,
	consult.KindCallConsent, attestation.KindSignature,
}, prescription.ReadingKinds...)

// Affected names the resources that a write changes without being their record or a companion: those of one type and
// record, or without a record all of that type about the write's subject. The type is empty if there are none.
//
// A hand-out gives no new MedicationRequest, whose versionId would join the drug to its prescriber.
func Affected(w *protocol.Write) (typ string, of protocol.Ref) {
	switch w.Ref.Kind {
	case record.KindProblemStatus:
		return "Condition", namedBy(w, "note", chart.KindVisitNote)
	case attestation.KindSignature:
		if note := disclosure.SignedNote(w); note != "" {
			return "Composition", chart.VisitNoteKind.Ref(note)
		}
	case billing.KindSale:
		if sold := namedBy(w, "of", medicationdispense.KindHandout); sold.ID != "" {
			return "MedicationDispense", sold
		}
	case chart.KindSkinTest, chart.KindMedicationStatement, care.KindRetraction:
		if id, others := prescription.Affected(w); others {
			return "MedicationRequest", of
		} else if id != "" {
			return "MedicationRequest", chart.PrescriptionKind.Ref(id)
		}
	}
	return "", of
}

// LockedCase names the note of the consultation in which a write puts protected text, which withholds its recordings.
func LockedCase(w *protocol.Write) (note protocol.Ref, locked bool) {
	switch w.Ref.Kind {
	case consult.KindEntry:
		return namedBy(w, "case", chart.KindVisitNote), w.Class == protocol.ClassSensitive
	case consult.KindInvitation, consult.KindOpinion, consult.KindInterpretation:
		return chart.VisitNoteKind.Ref(w.Ref.ID), w.Class == protocol.ClassSensitive
	}
	return note, false
}

// Parents are the records whose protection changes a write's resources. Most kinds have none.
func Parents(w *protocol.Write) (parents []protocol.Ref) {
	switch w.Ref.Kind {
	case chart.KindPrescription:
		parents = append(parents, namedBy(w, "note", chart.KindVisitNote))
	case medicationdispense.KindHandout:
		parents = append(parents, namedBy(w, "prescription", chart.KindPrescription))
	case consult.KindEntry:
		parents = append(parents, namedBy(w, "case", chart.KindVisitNote))
		var e consult.Entry
		if w.Decode(&e) == nil && sharedTypes[e.About.Kind] != "" {
			parents = append(parents, e.About)
		}
	case servicerequest.KindRequest:
		var q servicerequest.ServiceRequest
		_ = w.Decode(&q) // rendering reports an unreadable record
		for _, id := range q.Reports {
			parents = append(parents, diagnosticreport.ReportKind.Ref(id))
		}
	}
	return parents
}

func namedBy(w *protocol.Write, field string, kind protocol.Kind) protocol.Ref {
	id, _ := w.Value.Text(field)
	return protocol.Ref{Kind: kind, ID: care.ID(id)}
}
