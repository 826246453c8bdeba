package homevisit

import (
	"cmp"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/internal/summary"
)

// heldAdapter makes an undecided entry count in its resident's checks, as what they told the doctor at the door.
var heldAdapter = care.StatementAdapter{
	Facts: []summary.Fact{summary.Allergy, summary.Medicine},
	Kinds: []protocol.Kind{KindHeld},
	Read:  heldStatements,
	Held:  summary.ByResident,
}

func heldStatements(r protocol.Reader, person care.ID, _ []summary.Fact) (out []summary.Statement, _ error) {
	found, err := care.RecordsOf(r, HeldKind, person)
	if err != nil {
		return nil, err
	}
	for i := range found {
		f, h := &found[i], &found[i].Value
		if h.Outcome != "" {
			continue
		}
		stated, err := offlineform.Statements(r, h.Form, h.typed())
		if err != nil {
			return nil, fmt.Errorf("read a held %s entry: %w", h.Form, err)
		}
		source, err := care.SourceOf(r, &f.Record)
		if err != nil {
			return nil, err
		}
		for position, s := range stated {
			s.ID, s.Position = summary.DerivedID(f.Ref.ID, string(s.Fact), s.Key), position
			s.Person, s.By, s.Site, s.At = h.Person, h.Doctor, h.site(), cmp.Or(h.Visited, h.Received)
			s.Source, s.Protected, s.HeldPath = source.Ref, source.Protected, heldPath+string(f.Ref.ID)
			out = append(out, s)
		}
	}
	return out, nil
}

func (e *Entry) statesSevereAllergy(r protocol.Reader) (bool, error) {
	stated, err := offlineform.Statements(r, e.Form, e.typed())
	return slices.ContainsFunc(stated, func(s summary.Statement) bool { return s.Holds() && s.Severe }), err
}
