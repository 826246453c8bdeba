package record

import (
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// withdrawnEarlier lists the allergies of dependants that were withdrawn by themselves before the record, unless a doctor
// kept them for this patient. Somebody who notices the wrong chart often stops the prescription first.
func (w *withdrawal) withdrawnEarlier(r protocol.Reader) (out []string, _ error) {
	q := care.RetractionsByPerson.For(w.person)
	earlier, err := care.All(r, care.RetractionKind, q)
	if err != nil {
		return nil, fmt.Errorf("list earlier withdrawals: %w", err)
	}
	for _, f := range earlier {
		review, err := care.ReadOrNone(r, AllergyReviewKind, f.Value.About.ID)
		if err != nil {
			return nil, err
		}
		if len(review.Items) == 0 {
			continue
		}
		depends, err := w.isSourceOf(r, f.Value.About)
		if err != nil {
			return nil, err
		}
		if depends {
			out = append(out, wordsExcept(review.Items, AllergyKeep)...)
		}
	}
	return out, nil
}

// isSourceOf reports whether a record depends on the withdrawn one, at any depth. It reads History, which hides nothing.
func (w *withdrawal) isSourceOf(r protocol.Reader, ref protocol.Ref) (bool, error) {
	kinds := care.Retractables(w.roster)
	for ref != w.Record.Ref {
		i := slices.IndexFunc(kinds, func(k care.Retractable) bool { return k.Kind == ref.Kind })
		if i < 0 || kinds[i].DependsBy == "" || !ref.ID.Valid() {
			return false, nil
		}
		history, err := r.History(ref)
		if errors.Is(err, protocol.ErrNotFound) {
			return false, nil
		}
		if err != nil {
			return false, fmt.Errorf("read a withdrawn %s: %w", ref.Kind, err)
		}
		if len(history) == 0 {
			return false, nil
		}
		source, err := history[0].Value.Text(kinds[i].DependsBy)
		if err != nil {
			return false, fmt.Errorf("read the source of a %s: %w", ref.Kind, err)
		}
		ref = protocol.Ref{Kind: kinds[i].DependsOn, ID: care.ID(source)}
	}
	return true, nil
}
