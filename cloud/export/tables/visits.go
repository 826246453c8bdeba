package tables

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/serviceregistry"
)

type note = charted[chart.Note]

var notes = chartRecords[chart.Note](chart.KindVisitNote)

type visitNote struct {
	note
	counted bool
}

var visits = table[visitNote]{
	name:    "visits",
	key:     "note_id",
	meaning: "One row for each visit note. Each visit that the dashboard counts has one note that is counted.",
	filter:  notInError + " AND counted",
	rows: expand(notes, func(s *snapshot, n *note) ([]visitNote, error) {
		counted, err := serviceregistry.CountsAsVisit(s.stored, n.id)
		return []visitNote{{*n, counted}}, err
	}),
	cells: func(r *visitNote) []cell {
		n := &r.value
		var sections []cell
		for _, s := range chart.NoteSections {
			meaning := "A section of the note, WS 445 " + s.Element.Code + ": " + strings.ToLower(s.LOINC.Label) + "."
			sections = append(sections, text(s.Name, *s.Text(&n.NoteText), meaning))
		}
		return r.clinical(slices.Concat([]cell{
			visitCell(cmp.Or(n.Continues, r.id)),
			text("note_id", r.id, "The note. It equals visit_id unless it continues a visit."),
			boolean("counted", r.counted, "It is the visit's first note that is signed or has an issued prescription, and stands."),
			instant("visited_at", n.At, "The time of the visit."),
			day(n.At),
			boolean("time_doubtful", n.ClockSuspect, "The station's clock was wrong, and nobody has checked the time."),
			siteCell(n.Site),
			text("doctor_id", n.By, "The author, in staff."),
			boolean("first_visit", n.First, "A first visit for this complaint."),
			instant("corrected_at", n.Changed, "The last correction."),
			text("correction_reason", n.Why, "Its reason."),
		}, sections)...)
	},
}

type diagnosis = part[note, record.Diagnosis]

var diagnoses = table[diagnosis]{
	name:    "diagnoses",
	key:     "note_id, position",
	meaning: "One row for each diagnosis of a visit note.",
	filter:  notInError,
	rows: expand(notes, func(s *snapshot, n *note) ([]diagnosis, error) {
		all, err := record.Diagnoses(s.all, n.id, &n.value)
		return partsOf(n, all), err
	}),
	cells: func(r *diagnosis) []cell {
		n, about := &r.of.value, r.of.subject
		about.inError = about.inError || r.value.InError
		return about.clinical(
			visitCell(cmp.Or(n.Continues, r.of.id)),
			text("note_id", r.of.id, "The note that states it."),
			integer("position", r.position, "Its place in the note, from 1."),
			instant("visited_at", n.At, "The time of the visit."),
			day(n.At),
			siteCell(n.Site),
			text("name", r.value.Name, "As the doctor wrote it."),
			text("icd10", r.value.Code, "ICD-10 code."),
		)
	},
}

func visitCell(id care.ID) cell { return text("visit_id", id, "The visit, in visits.") }

// visitOf gives the visit that a note belongs to, and whether the note is protected.
func (s *snapshot) visitOf(note care.ID) (visit care.ID, protected bool, err error) {
	if note == "" {
		return "", false, nil
	}
	n, rec, err := care.Read(s.all, chart.VisitNoteKind, note)
	if errors.Is(err, protocol.ErrNotFound) {
		return note, false, nil
	}
	return cmp.Or(n.Continues, note), care.Locked(&rec), err
}
