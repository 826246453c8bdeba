package visit

import (
	"cmp"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/reception"
)

// unsavedTask takes over from the queue, which lapses at midnight, a patient who was called and got no note.
var unsavedTask = care.TaskType{
	Reason:        "visit-unsaved",
	Label:         "叫号后未写病历",
	For:           []care.Role{care.Doctor},
	Paths:         []string{"/visit/new/{person}"},
	Within:        24 * time.Hour,
	OpensChart:    true,
	ClosesAtDeath: true,
	OpenWhile:     care.TaskRule{Reads: []protocol.Kind{chart.KindVisitNote}, Result: unsavedResult},
	ClosedByHand:  true, // the patient never came in
}

func unsavedTaskID(arrival care.ID) care.ID { return "unsaved-" + arrival }

func unsavedResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	a, _, err := care.Read(r, reception.ArrivalKind, t.About.ID)
	if err != nil {
		return "", err
	}
	unsaved, err := lacksNote(r, a)
	if err != nil {
		return "", err
	}
	if unsaved {
		return "", nil
	}
	return "seen", nil
}

// lacksNote reports whether a doctor called the patient, and no note was saved since.
func lacksNote(r protocol.Reader, a reception.Arrival) (bool, error) {
	if a.State != reception.Called && !a.Returned {
		return false, nil
	}
	a.Claimed = cmp.Or(a.Claimed, a.At)
	seen, err := a.Seen(r)
	return !seen, err
}

// unsavedChores looks at the last day before today on which the station gave out numbers, since it may have been off
// in between.
func unsavedChores(r protocol.Reader) (out []care.Request, _ error) {
	if r.Site() == protocol.County {
		return nil, nil
	}
	q := reception.ArrivalsBySite.Where(string(r.Site())).Before(care.Midnight(r)).NewestFirst()
	var lastDay string
	for f, err := range care.Each(r, reception.ArrivalKind, q) {
		if errors.Is(err, protocol.ErrNoIndex) {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		day := f.Value.At.In(care.Zone).Format(time.DateOnly)
		if lastDay = cmp.Or(lastDay, day); day != lastDay {
			break
		}
		due, err := needsUnsavedTask(r, &f)
		if err != nil {
			return nil, err
		}
		if !due {
			continue
		}
		input, err := protocol.Encode(&calledInput{Arrival: f.Ref.ID})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("visit"), Name: remindUnsaved.Name, Input: input})
	}
	return out, nil
}

func needsUnsavedTask(r protocol.Reader, f *care.Found[reception.Arrival]) (bool, error) {
	unsaved, err := lacksNote(r, f.Value)
	if err != nil {
		return false, err
	}
	if !unsaved {
		return false, nil
	}
	opened, err := care.Exists(r, care.TaskKind.Ref(unsavedTaskID(f.Ref.ID)))
	return !opened, err
}

var remindUnsaved = care.Do(care.Action{
	Name: "visit.remind-unsaved", Title: "提醒补写病历", Roles: care.Roles(care.System),
	Place: care.AtStation, Purpose: care.ForCare, Lane: protocol.Clinical,
}, func(d *care.Deed, in calledInput) error {
	a, rec, err := care.Read(d, reception.ArrivalKind, in.Arrival)
	if err != nil {
		return err
	}
	return unsavedTask.Open(d, unsavedTaskID(in.Arrival), care.Task{
		Site:   a.Site,
		Staff:  a.Doctor,
		About:  rec.Ref,
		Person: a.Person,
		Path:   calledPatient(a.Person).RedirectPath(),
		Words:  "叫号后没有保存病历。已接诊的请补写，没有接诊的请标记办结",
	})
})
