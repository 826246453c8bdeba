package report

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/helddoc"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// heldAdapter reads the key results of the held reports that name one resident. A refused message may have been misread,
// or be a test, so it only raises its task.
var heldAdapter = care.StatementAdapter{
	Facts: []summary.Fact{summary.Result},
	Kinds: []protocol.Kind{KindHeld},
	Read:  heldStatements,
	Held:  summary.ByHospital,
}

func heldStatements(rd protocol.Reader, person care.ID, _ []summary.Fact) (out []summary.Statement, _ error) {
	found, err := care.RecordsOf[Held](rd, KindHeld, person)
	if err != nil {
		return nil, err
	}
	for i := range found {
		h := &found[i].Value
		if h.State != Waiting || h.Why == heldRefused || h.Document != nil || h.Paper.Status == Cancelled {
			continue
		}
		more, err := h.results(rd, found[i].Ref)
		if err != nil {
			return nil, err
		}
		out = append(out, more...)
	}
	return out, nil
}

func (h *Held) results(rd protocol.Reader, ref protocol.Ref) (out []summary.Statement, _ error) {
	who, err := care.ReadOrNone[care.Person](rd, care.ResidentRef(h.Person))
	if err != nil {
		return nil, err
	}
	protected, err := h.protected()
	if err != nil {
		return nil, err
	}
	r := h.report()
	for _, s := range split(&r.Content, r.Panels) {
		if s.Status == Cancelled {
			continue
		}
		s.items = slices.DeleteFunc(s.items, func(i Item) bool { return i.Status == Cancelled || i.Value == "" })
		m := measurer{Patient{Birth: who.Birth, Sex: who.Sex}, map[clinical.LabResult]string{}, map[string]string{}}
		out = append(out, m.results(&specimen{s, &r, ref, protected})...)
	}
	for i := range out {
		out[i].HeldPath = helddoc.Path(ref.ID)
	}
	return out, nil
}
