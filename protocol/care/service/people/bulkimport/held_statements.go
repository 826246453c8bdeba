package bulkimport

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

// heldAdapter reads the undecided rows that have a resident's number and other details. A namesake's row has another
// number, and counts for nobody.
var heldAdapter = care.StatementAdapter{
	Facts: historyFacts,
	Kinds: []protocol.Kind{KindImportedRow},
	Read:  heldStatements,
	Held:  summary.ByImport,
}

func heldStatements(r protocol.Reader, person care.ID, wanted []summary.Fact) (out []summary.Statement, _ error) {
	all, err := readImportsOf(r, person)
	if err != nil {
		return nil, err
	}
	for _, f := range all.disputed() {
		row := &f.Value
		p, err := care.ReadOrNone(r, care.ResidentKind, row.Person)
		if err != nil {
			return nil, err
		}
		if p.Document.Number == "" || row.Claim.Number != p.Document.Number {
			continue
		}
		protected := protectionAmong(row.Items, nil)
		for _, item := range row.Items {
			read, err := item.statements(r, wanted)
			if err != nil {
				return nil, err
			}
			for _, s := range read {
				s.ID, s.HeldPath = importedID(f.Ref.ID, &s), disputePrefix+string(row.Person)
				s.Person, s.Source, s.At, s.Position = row.Person, f.Ref, item.statedAt(row.At), len(out)
				s.Passage, s.Protected = item.Words, row.Protected || protected(item)
				out = append(out, s)
			}
		}
	}
	return out, nil
}
