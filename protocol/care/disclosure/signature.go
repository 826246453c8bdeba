package disclosure

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/codec/cda"
)

// Signer is who first signed this content of a record; zero if nobody has. Protecting and releasing a note write new
// revisions of the same content, which keep its signature.
func Signer(r protocol.Reader, ref protocol.Ref, content protocol.Value) (cda.Person, error) {
	history, err := r.History(ref)
	if err != nil {
		return cda.Person{}, err
	}
	return signerIn(r, ref, history, content)
}

func signerIn(r protocol.Reader, ref protocol.Ref, history []protocol.Head, content protocol.Value) (cda.Person, error) {
	found, err := care.All(r, attestation.SignatureKind, attestation.SignaturesByRecord.Where(ref.String()))
	if err != nil {
		return cda.Person{}, err
	}
	for i := range found {
		s := &found[i].Value
		covers := func(h protocol.Head) bool { return h.String() == s.Revision && bytes.Equal(h.Value, content) }
		if slices.ContainsFunc(history, covers) {
			return cda.Person{ID: string(s.Signer), Name: s.Name}, nil
		}
	}
	return cda.Person{}, nil
}

// SignedNote names the note that a write signs; it is empty for any other write.
func SignedNote(w *protocol.Write) care.ID {
	if w.Ref.Kind != attestation.KindSignature {
		return ""
	}
	record, _ := w.Value.Text("record") // an erased signature has none
	id, isNote := strings.CutPrefix(record, string(chart.KindVisitNote)+"/")
	if !isNote {
		return ""
	}
	return care.ID(id)
}

// awaitsSignature concerns notes alone. Prescriptions, referrals and consultations get their document by being signed.
func awaitsSignature(r protocol.Reader, ref protocol.Ref) (bool, error) {
	if ref.Kind != chart.KindVisitNote {
		return false, nil
	}
	history, err := r.History(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	signer, err := signerIn(r, ref, history, history[len(history)-1].Value)
	return signer.ID == "", err
}
