package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/cmd/internal/storeddata"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/attestation"
)

// lastNotes is how many of the station's newest notes a manifest lists. The sample's last visits are ordinary ones.
const lastNotes = 2

// addFacts reads the frozen station's notes, allergies, signatures and debts from some Changes.
func addFacts(facts *storeddata.Facts, changes []protocol.Change) error {
	notes, err := created[chart.Note](changes, chart.KindVisitNote)
	if err != nil {
		return err
	}
	signatures, err := created[attestation.Signature](changes, attestation.KindSignature)
	if err != nil {
		return err
	}
	sales, err := created[billing.Sale](changes, billing.KindSale)
	if err != nil {
		return err
	}
	for _, n := range notes[max(0, len(notes)-lastNotes):] {
		facts.Notes = append(facts.Notes, storeddata.Note{ID: n.id, Says: []string{n.value.Complaint, n.value.Findings}})
		if strings.Contains(n.value.Allergies, "青霉素") {
			warning := storeddata.Warning{Person: n.value.Person, Order: "阿莫西林胶囊 0.5 tid", Says: []string{"过敏"}}
			facts.Warnings = append(facts.Warnings, warning)
		}
		note := chart.VisitNoteKind.Ref(n.id).String()
		if slices.ContainsFunc(signatures, func(s stored[attestation.Signature]) bool { return s.value.Record == note }) {
			facts.Signatures = append(facts.Signatures, storeddata.Signatures{Record: note, Valid: 1})
		}
	}
	for _, s := range sales {
		if s.value.Paid == billing.SoldOnAccount {
			facts.Debts = append(facts.Debts, storeddata.Debt{Order: s.value.Order, Fen: s.value.Takings.Debt})
		}
	}
	if min(len(facts.Warnings), len(facts.Signatures), len(facts.Debts)) == 0 {
		return errors.New("the sample data lack an allergy, a signature or a debt")
	}
	return nil
}

type stored[T any] struct {
	id    care.ID
	value T
}

// created lists the records of a kind that the frozen station created, oldest first.
func created[T any](changes []protocol.Change, kind protocol.Kind) (all []stored[T], _ error) {
	for _, c := range changes {
		for _, w := range c.Writes {
			if c.Site != frozenSite || w.Ref.Kind != kind || len(w.Parents) > 0 {
				continue
			}
			s := stored[T]{id: w.Ref.ID}
			if err := w.Decode(&s.value); err != nil {
				return nil, fmt.Errorf("read %s: %w", w.Ref, err)
			}
			all = append(all, s)
		}
	}
	return all, nil
}
