package chart

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
)

// DiagnosisErrors is the Contribution of the service that keeps a doctor's marks on a note's diagnoses.
type DiagnosisErrors func(r protocol.Reader, note care.ID) ([]int, error)

func (DiagnosisErrors) IsContribution() {}

// CodesInError gives the ascending positions of a note's ICD-10 codes that are marked as entered in error.
func CodesInError(r protocol.Reader, roster []care.Service, note care.ID) ([]int, error) {
	readers := care.Contributions[DiagnosisErrors](roster)
	if len(readers) == 0 {
		return nil, nil
	}
	return readers[0](r, note)
}

// ClaimedCodes are the codes that were written in a note, without those of CodesInError.
func ClaimedCodes(r protocol.Reader, roster []care.Service, note care.ID, written string) (string, error) {
	inError, err := CodesInError(r, roster, note)
	if err != nil {
		return "", err
	}
	if len(inError) == 0 {
		return written, nil
	}
	codes, _ := clinical.ParseICD10(written)
	var claimed []string
	for i, code := range codes {
		if !slices.Contains(inError, i) {
			claimed = append(claimed, code)
		}
	}
	return strings.Join(claimed, ","), nil
}

// EverCoded joins the codes of all revisions of a note.
func EverCoded(r protocol.Reader, note care.ID) (string, error) {
	history, err := r.History(VisitNoteKind.Ref(note))
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", fmt.Errorf("read a note's history: %w", err)
	}
	var all []string
	for _, h := range history {
		text, _ := h.Value.Text("code") // a revision may have none
		codes, _ := clinical.ParseICD10(text)
		all = append(all, codes...)
	}
	slices.Sort(all)
	return strings.Join(slices.Compact(all), ","), nil
}

// FutureDated reports whether a record of something that has happened was dated by a clock that was ahead. The margin
// keeps a reader's slightly slow clock from accusing new records.
func FutureDated(at, now time.Time) bool { return at.Sub(now) > time.Hour }
