package printing

import (
	"context"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/medicationlist"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/host/sheet"
)

// reportPaper makes the PDF of one copy of a report, a prescription, an infusion sheet, a referral or a
// medication list.
func (p *Printing) reportPaper(ctx context.Context, j *job) ([]byte, error) {
	view, name := report.File, "print"
	switch j.About.Kind {
	case chart.KindPrescription:
		view, name = prescription.File, "prescription"
	case referral.KindLetter:
		view, name = referral.File, "referral"
	case prescription.KindPrint:
		view = prescription.InfusionFile
	case medicationlist.KindPrint:
		view = medicationlist.File
	}
	paper, err := show[parts.Sheet](ctx, p.Engine, view, name, j.About.ID)
	if err != nil {
		return nil, err
	}
	paper.MarkCopy(j.Copy) // the sheet before it may have come out
	doc := sheet.Report(&paper, p.Address)
	out, err := doc.Bytes()
	p.missing(j, len(doc.Missing()))
	return out, err
}

// show runs a view whose one input is an ID.
func show[T any](ctx context.Context, e *care.Engine, view protocol.ActionName, name string, id care.ID) (paper T, _ error) {
	input, err := protocol.Encode(map[string]care.ID{name: id})
	if err != nil {
		return paper, err
	}
	shown, err := e.Show(ctx, care.Request{Actor: self, Name: view, Input: input})
	if err != nil {
		return paper, err
	}
	paper, ok := shown.(T)
	if !ok {
		return paper, fmt.Errorf("%s shows a %T", view, shown)
	}
	return paper, nil
}
