package correction

import (
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/screen"
)

// crossedSection is a section of a moved note as another site corrected it, before that site heard of the move.
type crossedSection struct {
	chart.NoteSection
	text string
}

// crossedSections lists what the right patient's note lacks. It is empty for any other withdrawal than a note's move.
func crossedSections(t *care.Retraction, history []protocol.Head) (out []crossedSection, _ error) {
	at := slices.IndexFunc(history, func(h protocol.Head) bool { return h.Rev.String() == t.Revision })
	if t.About.Kind != chart.KindVisitNote || !t.Refiled || at < 0 {
		return nil, nil
	}
	var moved chart.Note
	if err := history[at].Decode(&moved); err != nil {
		return nil, fmt.Errorf("read a moved note: %w", err)
	}
	known := []protocol.Rev{history[at].Rev} // to whoever moved it, or replaced by a later correction
	for _, h := range slices.Backward(history) {
		var text chart.Note
		if err := h.Decode(&text); err != nil {
			return nil, fmt.Errorf("read a moved note: %w", err)
		}
		if isWithdrawal := text.Diagnosis == ""; isWithdrawal {
			continue
		}
		crossed := !slices.Contains(known, h.Rev)
		known = append(known, h.Parents...)
		for _, s := range chart.NoteSections {
			if crossed && *s.Text(&text.NoteText) != *s.Text(&moved.NoteText) {
				out = append(out, crossedSection{s, *s.Text(&text.NoteText)})
			}
		}
	}
	return out, nil
}

// askAboutCrossed leaves the correction to a doctor, who may have signed the right patient's note by now. It is urgent
// if the examination differs, since the vital signs are graded and dosed by.
func askAboutCrossed(d *care.Deed, t *care.Retraction) error {
	if t.About.Kind != chart.KindVisitNote || !t.Refiled {
		return nil
	}
	history, err := d.History(t.About)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return err
	}
	crossed, err := crossedSections(t, history)
	if err != nil {
		return err
	}
	if len(crossed) == 0 {
		return nil
	}
	moves, err := visitmove.Of(d, t.About.ID)
	if err != nil {
		return err
	}
	visit := care.DecodeOrZero[chart.Note](history[0].Value)
	cause := care.ID("corrected")
	urgent := slices.ContainsFunc(crossed, func(s crossedSection) bool { return s.Name == "findings" })
	if urgent {
		cause = "findings" // it may follow a routine one
	}
	for _, m := range slices.DeleteFunc(moves, func(m *visitmove.Move) bool { return m.Void }) {
		const words = "转给这位居民的病历，原件同时在别处被更正过。请核对，并照样更正这位居民的病历"
		task := moveTask(d, m, words)
		if visit.Site != protocol.County { // the author's station can open both notes, wherever the move was made
			task.For, task.Site, task.Path = care.Doctor, visit.Site, care.RetractionPath(t.About)
		}
		task.Now = urgent
		if err := followUpTask.Open(d, "move-"+cause+"-"+m.ID(d), task); err != nil {
			return err
		}
	}
	return nil
}

// addCrossed shows those corrections on the withdrawn note's page, to which the task leads.
func (p *RecordPage) addCrossed(t *care.Retraction, history []protocol.Head) error {
	crossed, err := crossedSections(t, history)
	if len(crossed) > 0 {
		p.Crossed = &screen.Summary{Title: "转移时没有带上的更正"}
	}
	for _, s := range crossed {
		p.Crossed.Rows = append(p.Crossed.Rows, screen.SummaryRow{Key: s.Label, Value: s.text, Recorded: true})
	}
	return err
}
