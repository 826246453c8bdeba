package chart

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
)

// fromMarkedNote reports whether a record derives from a note that is protected although no term in it says why.
// A prescription copies the diagnosis, and would otherwise disclose what the doctor marked.
func fromMarkedNote(r protocol.Reader, v protocol.Value) (bool, error) {
	var source care.OfNote
	if (&protocol.Write{Value: v}).Decode(&source) != nil || !source.Note.Valid() {
		return false, nil
	}
	// A term in the allergies or in the reason for a correction does not explain a doctor's mark.
	return care.Marked(r, VisitNoteKind.Ref(source.Note), "allergies", "why")
}

// revealingPrescription reports whether a prescription is protected without a stored label: it follows a note that was
// marked later, or it has a medicine that points to a protected disease.
func revealingPrescription(r protocol.Reader, v protocol.Value) (bool, error) {
	var p Prescription
	if err := (&protocol.Write{Value: v}).Decode(&p); err != nil {
		return false, err
	}
	for _, line := range p.Lines {
		if clinical.ProtectedMedicine(line.Name) {
			return true, nil
		}
	}
	return fromMarkedNote(r, v)
}
