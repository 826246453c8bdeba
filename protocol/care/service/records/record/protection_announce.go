package record

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
)

const announceProtection protocol.ActionName = "record.announce-protection"

type announcementInput struct {
	care.AboutPerson
	Note care.ID   `json:"note"`
	At   time.Time `json:"at"`
}

// withAnnouncement sends word of a note's later protection in the urgent lane. After an outage the county would
// otherwise upload the note before the protected revision arrives. It takes a Change of its own, since the one that
// revises the note waits for its parent.
func withAnnouncement(s care.Service) care.Service {
	s.Reactions = append(s.Reactions, care.Reaction{
		Name:   string(announceProtection),
		Kinds:  []protocol.Kind{chart.KindVisitNote},
		Place:  care.AtStation,
		Unread: true,
		Do:     announcementsOf,
	})
	s.Actions = append(s.Actions, care.Do(care.Action{
		Name:    announceProtection,
		Title:   "向县中心预告特别保护",
		Roles:   care.Roles(care.System),
		Purpose: care.ForCare,
		Lane:    protocol.Urgent,
		Place:   care.AtStation,
	}, func(d *care.Deed, in announcementInput) error {
		draft := protocol.Draft{Ref: disclosure.AnnouncementRef(in.Note), Subject: in.Person}
		_, err := care.Write(d, chart.NoteProtectionKind, draft, &chart.NoteProtection{Protected: true, At: in.At})
		return err
	}))
	return s
}

func announcementsOf(r protocol.Reader, c protocol.Change) (requests []care.Request, _ error) {
	for _, w := range c.Writes {
		protectsLater := w.Ref.Kind == chart.KindVisitNote && w.Class == protocol.ClassSensitive && len(w.Parents) > 0
		if !protectsLater || c.Site != r.Site() {
			continue
		}
		history, err := r.History(w.Ref)
		if err != nil {
			return nil, err
		}
		openParent := func(h protocol.Head) bool { return !care.Protected(&h) && slices.Contains(w.Parents, h.Rev) }
		if !slices.ContainsFunc(history, openParent) {
			continue
		}
		input, err := protocol.Encode(announcementInput{care.AboutPerson{Person: w.Subject}, w.Ref.ID, c.HLC.Time()})
		if err != nil {
			return nil, err
		}
		requests = append(requests, care.Request{Actor: care.Machine("record"), Name: announceProtection, Input: input})
	}
	return requests, nil
}
