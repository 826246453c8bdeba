package sheet

import (
	"fmt"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/host/pdf"
	"xiangyi/protocol/host/web"
)

// mountBrowserPrints serves the PDFs to which the buttons of screen.BrowserPrintButton lead.
func mountBrowserPrints(h *web.Host, address string) {
	page := func(size pdf.Paper) func(parts.Sheet) (string, *pdf.Doc) {
		return func(s parts.Sheet) (string, *pdf.Doc) { return s.FileName, layOut(&s, address, size) }
	}
	slip := func(s parts.Slip) (string, *pdf.Doc) { return "receipt.pdf", receipt(&s, h.Now()) }
	results := func(p report.Paper) (string, *pdf.Doc) { return p.FileName, Report(&p, address) }
	bags := func(all []parts.Slip) (string, *pdf.Doc) { return "labels.pdf", labels(all, h.Now()) }
	serve(h, h.ShowPDF, "GET /prescription/pdf/{print}/infusion", "print", prescription.InfusionFile, page(pdf.A4))
	serve(h, h.ShowPDF, "GET /prescription/pdf/{print}/labels", "print", prescription.LabelFile, bags)
	serve(h, h.ShowPDF, "GET /prescription/pdf/{prescription}/a4", "prescription", prescription.BrowserFile, page(pdf.A4))
	serve(h, h.ShowPDF, "GET /prescription/pdf/{prescription}/a5", "prescription", prescription.BrowserFile, page(pdf.A5))
	serve(h, h.ShowPDF, "GET /referral/pdf/{referral}", "referral", referral.BrowserFile, page(pdf.A4))
	serve(h, h.ShowPDF, "GET /report/pdf/{print}", "print", report.File, results)
	serve(h, h.ShowPDF, "GET /order/pdf/{id}", "id", order.BrowserFile, slip)
	serve(h, h.ShowPDF, "GET /payment/pdf/{order}", "order", payment.BrowserFile, slip)
	serve(h, save, "GET /payment/file/{order}", "order", payment.SavedFile, slip)
}

// receipt is 80 mm wide, so that it prints on a receipt printer as well as on a sheet.
func receipt(slip *parts.Slip, now time.Time) *pdf.Doc {
	doc := pdf.New(pdf.Meta{Title: slip.Title, Number: slip.Number, Created: now, Paper: pdf.Slip80})
	addSlip(doc, slip, now)
	return doc
}

// labels are one strip, to be cut at the marked lines.
func labels(all []parts.Slip, now time.Time) *pdf.Doc {
	doc := pdf.New(pdf.Meta{Title: fmt.Sprintf("瓶签，共 %d 张", len(all)), Created: now, Paper: pdf.Slip80})
	for i := range all {
		doc.Heading(all[i].Title + " " + all[i].Number)
		addSlip(doc, &all[i], now)
		doc.Gap(3)
		doc.Small("- - - - - - - - - - - - - 沿此剪开 - - - - - - - - - - - - -")
	}
	return doc
}

func addSlip(doc *pdf.Doc, slip *parts.Slip, now time.Time) {
	if slip.Copy > 0 {
		doc.Text(fmt.Sprintf("补打 第 %d 次", slip.Copy))
	}
	doc.Facts(slip.Facts)
	doc.Rule()
	if slip.Level != "" {
		doc.Heading(slip.Level)
	}
	for _, note := range slip.Notes {
		doc.Text(note)
	}
	doc.Small("打印时间 " + now.In(care.Zone).Format("2006-01-02 15:04"))
}
