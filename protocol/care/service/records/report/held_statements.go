package report

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/helddoc"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/clinical"
)

// heldAdapter reads the key results of the held reports that name one resident. A refused message may have been misread,
// or be a test, so it only raises its task.
var heldAdapter = care.StatementAdapter{
	Facts: []summary.Fact{summary.Result},
	Kinds: []protocol.Kind{diagnosticreport.KindHeld},
	Read:  heldStatements,
	Held:  summary.ByHospital,
}

func heldStatements(rd protocol.Reader, person care.ID, _ []summary.Fact) (out []summary.Statement, _ error) {
	found, err := care.RecordsOf(rd, diagnosticreport.HeldKind, person)
	if err != nil {
		return nil, err
	}
	for i := range found {
		h := &found[i].Value
		if h.State != diagnosticreport.Waiting || h.Why == heldRefused || h.Document != nil || h.Paper.Status == diagnosticreport.Cancelled {
			continue
		}
		more, err := heldResults(rd, h, found[i].Ref)
		if err != nil {
			return nil, err
		}
		out = append(out, more...)
	}
	return out, nil
}

func heldResults(rd protocol.Reader, h *diagnosticreport.Held, ref protocol.Ref) (out []summary.Statement, _ error) {
	who, err := care.ReadOrNone(rd, care.ResidentKind, h.Person)
	if err != nil {
		return nil, err
	}
	protected, err := heldIsProtected(h)
	if err != nil {
		return nil, err
	}
	r := h.Report()
	for _, s := range split(&r.Content, r.Panels) {
		if s.Status == diagnosticreport.Cancelled {
			continue
		}
		s.items = slices.DeleteFunc(s.items, func(i diagnosticreport.Item) bool { return i.Status == diagnosticreport.Cancelled || i.Value == "" })
		m := measurer{diagnosticreport.Patient{Birth: who.Birth, Sex: who.Sex}, map[clinical.LabResult]string{}, map[string]string{}}
		out = append(out, m.results(&specimen{s, &r, ref, protected})...)
	}
	for i := range out {
		out[i].HeldPath = helddoc.Path(ref.ID)
	}
	return out, nil
}
