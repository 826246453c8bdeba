package hospital

import (
	"cmp"
	"context"
	"slices"

	"xiangyi/protocol/codec/hl7"
)

// reportDocuments maps the TXA-2 of a diagnostic report (table 0270, WS/T 500) to its title and OBR-24.
var reportDocuments = map[string][2]string{
	"DI": {"影像报告", "IMG"}, "CD": {"心电报告", "EC"}, "SP": {"病理报告", "IMG"},
	"C0006": {"检查报告", "IMG"}, "C0007": {"检验报告", "LAB"},
}

// reportDocument reads an MDM that carries a diagnostic report as the equivalent ORU, so that its findings are assessed.
func (in *Inbox) reportDocument(ctx context.Context, m *hl7.Message, event string) ([]deed, error) {
	txa, ordered := m.First("TXA"), m.First("OBR")
	kind := reportDocuments[code(txa, 2)]
	status, reviewer := "P", ""
	switch availability := code(txa, 19); {
	case txa.Text(12) == "":
		return nil, wrong(hl7.RequiredFieldMissing, "TXA", 12, "缺少报告编号 TXA-12")
	case event == "T10" && txa.Text(13) == "":
		return nil, wrong(hl7.RequiredFieldMissing, "TXA", 13, "缺少被替换病历的编号 TXA-13")
	case event == "T11" || availability == "CA" || availability == "OB":
		status = "X"
	case slices.Contains([]string{"AU", "LA"}, code(txa, 17)) && availability != "UN":
		status, reviewer = "F", cmp.Or(txa.Text(22), txa.Text(10), m.First("MSH").Text(3))
		if event == "T08" || event == "T10" {
			status = "C"
		}
	}
	_, title := coded(ordered, 4)
	obr := func(number, status string) hl7.Segment {
		return segmentOf("OBR", map[int]hl7.Field{
			2:  hl7.Text(cmp.Or(txa.Text(14), ordered.Text(2))),
			3:  hl7.Text(number),
			4:  hl7.Parts(code(txa, 2), cmp.Or(title, txa.At(2, 1, 2, 1), kind[0])),
			7:  txa.Field(4),
			18: ordered.Field(18),
			22: m.First("EVN").Field(2),
			24: hl7.Text(kind[1]),
			25: hl7.Text(status),
			32: hl7.Text(reviewer),
		})
	}
	oru := &hl7.Message{Segments: []hl7.Segment{*m.First("MSH"), *m.First("PID"), obr(txa.Text(12), status)}}
	for _, s := range m.Segments {
		if s.Name == "OBX" || s.Name == "NTE" || s.Name == "IPC" || s.Name[0] == 'Z' {
			oru.Add(s)
		}
	}
	out, err := in.reports(ctx, oru)
	if err != nil || event != "T10" || txa.Text(13) == txa.Text(12) {
		return out, err
	}
	oru.Segments = append(oru.Segments[:2], obr(txa.Text(13), "X"))
	replaced, err := in.reports(ctx, oru)
	return append(out, replaced...), err
}
