// Package sheet makes the PDF of a document that a service gives as a model,
// and serves it to whoever may have it. What stands on it and who may is the
// service's; how it looks is pdf's.
package sheet

import (
	"fmt"
	"net/http"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/host/pdf"
	"xiangyi/protocol/host/web"
)

// Report puts a report's texts on A4. address stands before the path in its
// code: where anybody can check it.
func Report(paper *report.Paper, address string) *pdf.Doc { return layOut(paper, address, pdf.A4) }

// ReportFile is the signed PDF of a saved report.
func ReportFile(h *web.Host, paper *report.Paper, address string) (care.File, error) {
	return signedFile(h, paper.FileName, Report(paper, address))
}

func signedFile(h *web.Host, name string, doc *pdf.Doc) (care.File, error) {
	b, err := doc.Bytes()
	if err != nil {
		return care.File{}, err
	}
	return care.File{Name: name, Type: "application/pdf", Data: signed(h, b)}, nil
}

func layOut(paper *parts.Sheet, address string, size pdf.Paper) *pdf.Doc {
	doc := pdf.New(pdf.Meta{
		Title: paper.Title, Organisation: paper.Organisation, Number: paper.Number, Footer: paper.Footer, Code: paper.Code,
		Watermark: paper.Watermark, Created: paper.Created, Paper: size, LargeType: paper.LargeType,
	})
	doc.Facts(paper.Facts)
	if len(paper.Columns) > 0 {
		var columns []pdf.Column
		for _, c := range paper.Columns {
			column := pdf.Column{Label: c.Label, Width: c.Width, Flag: c.Flag}
			if c.Right {
				column.Align = pdf.Right
			}
			columns = append(columns, column)
		}
		doc.Table(columns, paper.Rows)
	}
	for _, s := range paper.Sections {
		if size == pdf.A5 { // without headings, a prescription of five medicines fits on one sheet
			doc.Text(s[0] + "：" + s[1])
			continue
		}
		doc.Heading(s[0])
		doc.Text(s[1])
	}
	if paper.QR != "" {
		doc.QR(address+paper.QR, 28, paper.QRLines...)
	}
	return doc
}

// Mount serves saved reports at the address to which report.save leads, and copies of what
// is held about a person.
func Mount(h *web.Host, address string) {
	mountAttachments(h)
	mountBrowserPrints(h, address)
	h.Handle("GET /document-ca.cer", serveRoot(h))
	h.Handle("GET /privacy/file/{person}/zip", serveArchive(h))
	serve(h, save, "GET /report/file/{print}", "print", report.File, func(p report.Paper) (string, *pdf.Doc) { return p.FileName, Report(&p, address) })
	serve(h, save, "GET /privacy/pdf/{person}", "person", privacy.PaperView, func(p privacy.Paper) (string, *pdf.Doc) { return "我的信息.pdf", Copy(&p) })
}

func save(w http.ResponseWriter, _ *http.Request, file care.File) { web.Save(w, file) }

// serve makes a PDF of what a view gives for one segment of an address, and answers with send.
func serve[Paper any](h *web.Host, send func(http.ResponseWriter, *http.Request, care.File), path, input string,
	view protocol.ActionName, lay func(Paper) (string, *pdf.Doc),
) {
	h.Handle(path, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		in, err := protocol.Encode(map[string]string{input: r.PathValue(input)})
		if err != nil {
			h.Fail(w, r, err)
			return
		}
		shown, err := h.Engine.Show(r.Context(), care.Request{Actor: h.Actor(h.Sessions.Of(r)), Name: view, Input: in})
		if err != nil {
			h.Fail(w, r, err)
			return
		}
		paper, ok := shown.(Paper)
		if !ok {
			h.Fail(w, r, fmt.Errorf("%s shows a %T", view, shown))
			return
		}
		name, doc := lay(paper)
		file, err := signedFile(h, name, doc)
		if err != nil {
			h.Fail(w, r, err)
			return
		}
		send(w, r, file)
	}))
}

// Copy puts what is held about a person on A4.
func Copy(paper *privacy.Paper) *pdf.Doc {
	doc := pdf.New(pdf.Meta{Title: paper.Title, Created: paper.Made, Paper: pdf.A4, Footer: "本人保存，请勿交给陌生人"})
	doc.Facts(paper.Facts)
	for _, s := range paper.Parts {
		if len(s.Lines) == 0 {
			doc.Heading(s.Heading)
			continue
		}
		doc.Small(s.Heading)
		doc.Facts(s.Lines)
	}
	return doc
}
