package stock

import (
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationdispense"
)

// A list of patients can grow after the stop, when its task is closed or was never needed. The county then follows the
// stop again, which opens the task.

// recallsLengthened names the lists that a write may have put a patient on.
func recallsLengthened(r protocol.Reader, w *protocol.Write) (out []followInput, _ error) {
	handouts, err := handoutsToList(r, w)
	if err != nil {
		return nil, err
	}
	for _, id := range handouts {
		h, err := care.ReadOrNone(r, medicationdispense.HandoutKind, id)
		if err != nil {
			return nil, err
		}
		lists, err := recallsOfHandout(r, &h)
		if err != nil {
			return nil, err
		}
		out = append(out, lists...)
	}
	return out, nil
}

// handoutsToList gives a hand-out that is new, as one that synced late or moved with its visit; one whose own task has
// ended, since its patient may hold more than the task named; and those behind a withdrawn dose.
func handoutsToList(r protocol.Reader, w *protocol.Write) ([]care.ID, error) {
	if w.Ref.Kind == medicationdispense.KindHandout && len(w.Parents) == 0 {
		return []care.ID{w.Ref.ID}, nil
	}
	if withdrawn, ok := care.RetractedRef(w.Ref); ok && withdrawn.Kind == medicationadministration.KindDose {
		return handoutsOfDose(r, withdrawn)
	}
	if w.Ref.Kind != care.KindTask || !strings.HasPrefix(string(w.Ref.ID), crossingPrefix) {
		return nil, nil
	}
	task, err := readTask(r, w.Ref.ID)
	if task.State != "done" {
		return nil, err
	}
	return []care.ID{task.About.ID}, nil
}

func handoutsOfDose(r protocol.Reader, ref protocol.Ref) (out []care.ID, _ error) {
	dose, err := care.ReadOrNone(r, medicationadministration.DoseKind, ref.ID)
	if dose.Person == "" {
		return nil, err
	}
	q := medicationdispense.HandoutsByPerson.For(dose.Person)
	handouts, err := care.All(r, medicationdispense.HandoutKind, q)
	for i := range handouts {
		if handouts[i].Value.Prescription == dose.Prescription {
			out = append(out, handouts[i].Ref.ID)
		}
	}
	return out, err
}

// recallsOfHandout names the stopped batches that a hand-out gave, or may have given.
func recallsOfHandout(r protocol.Reader, h *medicationdispense.Handout) (out []followInput, _ error) {
	for _, line := range h.Lines {
		s, err := Pharmacy{ID: h.Place, Site: h.Site}.Shelf(r, line.Medicine)
		if err != nil {
			return nil, err
		}
		given := batchesOf(&line)
		for _, site := range sorting.Sorted(maps.Keys(s.books)) {
			for _, n := range s.books[site].Notes {
				if n.Since != 0 && (slices.Contains(given, n.Batch) || slices.Contains(given, unrecordedBatch)) {
					out = append(out, followInput{h.Place, line.Medicine, n.Batch})
				}
			}
		}
	}
	return out, nil
}
