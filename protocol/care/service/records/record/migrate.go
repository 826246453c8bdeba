package record

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/clinical"
)

// isCopy reports a review in which release 0.6 repeated a statement for older stations. It is no source of its own.
func (v *AllergyReview) isCopy() bool { return strings.HasPrefix(string(v.Note), "statement-") }

// ofCorrection reports whether release 0.5 opened the review after a note was corrected.
func (v *AllergyReview) ofCorrection() bool { return strings.HasPrefix(string(v.Note), "corrected-") }

// listedAllergies gives the histories of a stored Allergies record.
func listedAllergies(value protocol.Value) (histories []string) {
	for _, said := range care.DecodeOrZero[Allergies](value).Said {
		histories = append(histories, said.Words)
	}
	return histories
}

// onlyInAllergyList lists what the Allergies record says beyond the known histories and the copies of statements. After
// a withdrawal it lists nothing, since merging that record can bring back what the withdrawn note said.
func (all allergyReviews) onlyInAllergyList(r protocol.Reader, person care.ID, known []allergyHistory) (out []allergyHistory, _ error) {
	if len(all) > 0 {
		return nil, nil
	}
	records, err := care.ReadLinked(r, AllergiesKind, person)
	if err != nil {
		return nil, err
	}
	copies, err := everyReviewOf(r, person)
	if err != nil {
		return nil, err
	}
	if len(copies) > 0 {
		copied, err := copies.allergyHistories(r, person)
		if err != nil {
			return nil, err
		}
		known = slices.Concat(known, copied)
	}
	for _, f := range records {
		for _, said := range f.Value.Said {
			from := origin{ref: f.Ref, person: f.Ref.ID, at: said.At}
			if !slices.ContainsFunc(known, func(h allergyHistory) bool { return h.words == said.Words }) {
				out = append(out, allergyHistory{origin: from, words: said.Words})
			}
			for _, code := range f.Value.coding(said.Words).Allergens { // its writer may have understood more
				if !slices.Contains(prose.Allergens(said.Words).Allergens, code) {
					out = append(out, allergyHistory{origin: from, words: clinical.Drugs().Name(code)})
				}
			}
		}
	}
	return out, nil
}

// pruneAllergyLists removes from the stored Allergies records what their sources no longer say, because those were
// corrected, withdrawn or separated. It would otherwise pass for an allergy that only the list has. Each of a person's
// linked records is compared with its own sources, so that a separation leaves nobody with a stranger's allergies.
func pruneAllergyLists(d *care.Deed, person care.ID) error {
	names, err := care.Names(d, person)
	if err != nil {
		return err
	}
	for _, name := range names {
		if err := pruneAllergyList(d, name); err != nil {
			return err
		}
	}
	return nil
}

func pruneAllergyList(d *care.Deed, person care.ID) error {
	list, err := care.ReadOrNone(d, AllergiesKind, person)
	if err != nil {
		return err
	}
	if len(list.Said) == 0 {
		return nil
	}
	reviews, err := everyReviewOf(d, person)
	if err != nil {
		return err
	}
	histories, err := reviews.allergyHistories(d, person)
	if err != nil {
		return err
	}
	stated := func(s Said) bool {
		return slices.ContainsFunc(histories, func(h allergyHistory) bool { return h.person == person && h.words == s.Words })
	}
	sole, err := withoutSource(d, person, slices.DeleteFunc(slices.Clone(list.Said), stated))
	if err != nil {
		return err
	}
	before := len(list.Said)
	list.Said = slices.DeleteFunc(list.Said, func(s Said) bool { return !stated(s) && !slices.Contains(sole, s) })
	if len(list.Said) == before {
		return nil
	}
	list.Coded = slices.DeleteFunc(list.Coded, func(c CodedAllergy) bool {
		return !slices.ContainsFunc(list.Said, func(s Said) bool { return s.Words == c.Words })
	})
	_, err = care.Write(d, AllergiesKind, protocol.Draft{Ref: AllergiesKind.Ref(person), Subject: person}, &list)
	return err
}

// withoutSource keeps the statements whose source this site lacks: it may be under way, or past its retention. A
// statement names its source by the time of that revision.
func withoutSource(r protocol.Reader, person care.ID, said []Said) ([]Said, error) {
	if len(said) == 0 {
		return nil, nil
	}
	sources, err := everySource(r, person)
	if err != nil {
		return nil, fmt.Errorf("list the sources of allergies: %w", err)
	}
	for _, ref := range sources {
		history, err := r.History(ref)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return nil, fmt.Errorf("read a source of allergies: %w", err)
		}
		for _, h := range history {
			var v care.Revised
			if err := h.Decode(&v); err != nil {
				return nil, err
			}
			said = slices.DeleteFunc(said, func(s Said) bool { return s.At.Equal(later(v.At, v.Changed)) })
		}
	}
	return said, nil
}

// everySource includes withdrawn records, and those of whoever was once linked to the person: releases up to 0.4
// copied them into the list.
func everySource(r protocol.Reader, person care.ID) (out []protocol.Ref, _ error) {
	people := []care.ID{person}
	for _, index := range []protocol.Query{care.SameRecordsByPerson, care.SameRecordsByOther} {
		links, err := care.All(r, care.SameKind, index.For(person))
		if err != nil {
			return nil, err
		}
		for _, link := range links {
			people = append(people, link.Value.Person, link.Value.Other)
		}
	}
	sorting.Sort(people)
	for _, id := range slices.Compact(people) {
		revisions, err := r.AllAbout(id)
		if err != nil {
			return nil, err
		}
		for _, h := range revisions {
			if slices.Contains(allergySources, h.Ref.Kind) {
				out = append(out, h.Ref)
			}
		}
	}
	return slices.Compact(out), nil
}
