package referral

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

// mentionAdapter reads the medicines that a signed 回转小结 names only in its free text.
var mentionAdapter = care.StatementAdapter{
	Facts: []summary.Fact{summary.Medicine},
	Kinds: []protocol.Kind{KindProgress, KindSummary},
	Read:  mentionStatements,
}

func mentionStatements(r protocol.Reader, person care.ID, _ []summary.Fact) (out []summary.Statement, _ error) {
	referrals, err := care.RecordsOf(r, ProgressKind, person)
	if err != nil {
		return nil, err
	}
	for i := range referrals {
		p := &referrals[i].Value
		if p.State != Returned {
			continue
		}
		withdrawn, err := care.Retracted(r, referrals[i].Ref) // a reaction's reader does not hide it
		if err != nil {
			return nil, err
		}
		if withdrawn {
			continue
		}
		if out, err = p.appendMentions(out, r); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func (p *Progress) appendMentions(out []summary.Statement, r protocol.Reader) ([]summary.Statement, error) {
	ref := SummaryKind.Ref(p.ID)
	doc, rec, err := care.Read(r, SummaryKind, p.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return out, nil
	}
	if err != nil {
		return nil, err
	}
	for i, m := range doc.Mentions {
		s, err := m.Statement(r)
		if err != nil {
			return nil, err
		}
		s.ID, s.Position = summary.DerivedID(ref.ID, string(summary.Medicine), m.Name, m.Sentence), i
		s.Person, s.By, s.At, s.Source, s.Protected = doc.Person, doc.By, doc.At, ref, care.Locked(&rec)
		out = append(out, s)
	}
	return out, nil
}
