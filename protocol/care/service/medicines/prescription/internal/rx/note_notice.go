package rx

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// NoteNotice warns that the note no longer says what the prescription was written from.
func NoteNotice(r protocol.Reader, c *Case) (*screen.Notice, error) {
	if gone, err := care.Retracted(r, c.Rec.Ref); gone || err != nil {
		return &screen.Notice{Kind: screen.Bad, Title: "这张处方录入有误，已经作废"}, err
	}
	revision, err := RevisedBasis(r, c)
	if _, refused := protocol.AsRefusal(err); refused {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return RevisionNotice(revision), nil
}

// RevisionNotice shows what RevisedBasis says. It is nil if that is nothing.
func RevisionNotice(revision string) *screen.Notice {
	if revision == "" {
		return nil
	}
	return &screen.Notice{Kind: screen.Warn, Title: "开方以后病历有更正", Text: revision}
}

// These name the section and not its content, which the reader may not be allowed to see.
const (
	diagnosisRevised = "诊断改过。处方上的诊断和用药是按更正前的病历写的，请先向开方医生核实。"
	noteWithdrawn    = "病历已经作废，请先向开方医生核实。"
	historyRevised   = "过敏史或既往史改过，请先向开方医生核实。"
)

// RevisedBasis says that the note was withdrawn, or its diagnosis, allergies or past history were corrected after the
// prescription. A certificate, a result or another plan changes none of them, and gives "".
func RevisedBasis(r protocol.Reader, c *Case) (words string, _ error) {
	note := chart.VisitNoteKind.Ref(c.Note)
	if gone, err := care.Retracted(r, note); gone || err != nil {
		return noteWithdrawn, err
	}
	history, err := care.Unmasked(r).History(note)
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	differ := func(a, b string) bool { return !slices.Equal(strings.Fields(a), strings.Fields(b)) }
	var before chart.Note
	for i, h := range history {
		var text chart.Note
		if err := h.Decode(&text); err != nil {
			return "", err
		}
		// The date tells of a correction that came before the prescription's last revision. One Change can write both records.
		prescribed := c.Rec.Head().HLC
		later := i > 0 && (h.HLC > prescribed || h.HLC < prescribed && care.DateOf(&h).After(c.At))
		rediagnosed := differ(text.Diagnosis, before.Diagnosis) && differ(text.Diagnosis, c.Diagnosis)
		recoded := c.Code != "" && text.Code != before.Code && text.Code != c.Code
		if later && (rediagnosed || recoded) {
			return diagnosisRevised, nil
		}
		if later && (differ(text.Allergies, before.Allergies) || differ(text.Past, before.Past)) {
			words = historyRevised
		}
		before = text
	}
	return words, nil
}
