package ipp

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/OpenPrinting/goipp"

	"xiangyi/devices/printer"
)

const (
	typePDF    = "application/pdf"
	typeRaster = "image/pwg-raster"
	usualDPI   = 300
)

// wish is the form in which a printer takes documents.
type wish struct {
	format  string
	dpi     int  // of raster
	expires bool // it knows job-cancel-after
}

// wishes asks the printer once.
func (c *Client) wishes(ctx context.Context) (*wish, error) {
	if w := c.wish.Load(); w != nil {
		return w, nil
	}
	w, err := c.ask(ctx)
	if err != nil {
		return nil, err
	}
	c.wish.Store(w)
	return w, nil
}

// as gives a PDF in the form that the printer takes. Every error is a *printer.Fault, and nothing was sent.
func (c *Client) as(ctx context.Context, w *wish, pdf []byte) ([]byte, error) {
	if w.format == typePDF {
		return pdf, nil
	}
	if c.o.Raster == nil {
		return nil, fault(printer.NeedsService, printer.NotSent, errors.New("printer takes only raster, and nobody draws it"))
	}
	document, err := c.o.Raster(ctx, pdf, w.dpi)
	if err != nil {
		return nil, fault(printer.NeedsService, printer.NotSent, fmt.Errorf("draw for a printer without PDF: %w", err))
	}
	return document, nil
}

// ask finds out what the printer takes. One that does not say is sent PDF: it refuses what it cannot print.
func (c *Client) ask(ctx context.Context) (*wish, error) {
	const expiries = "job-cancel-after-supported"
	m := c.request(goipp.OpGetPrinterAttributes)
	m.Operation.Add(goipp.MakeAttr("requested-attributes", goipp.TagKeyword, goipp.String("document-format-supported"),
		goipp.String("pwg-raster-document-resolution-supported"), goipp.String(expiries)))
	answer, err := c.do(ctx, m, nil)
	if err != nil {
		return nil, err
	}
	expires := slices.ContainsFunc(answer.Printer, func(a goipp.Attribute) bool { return a.Name == expiries })
	formats := texts(answer.Printer, "document-format-supported")
	if slices.Contains(formats, typePDF) || len(formats) == 0 {
		return &wish{format: typePDF, expires: expires}, nil
	}
	if !slices.Contains(formats, typeRaster) {
		err := fmt.Errorf("printer takes neither PDF nor PWG raster, only %q: print through a CUPS queue", formats)
		return nil, fault(printer.NeedsService, printer.NotSent, err)
	}
	return &wish{format: typeRaster, dpi: resolution(answer.Printer), expires: expires}, nil
}

// resolution is the usual one where the printer has it, else the finest below, else the coarsest.
func resolution(attrs goipp.Attributes) int {
	var all []int
	for _, a := range attrs {
		if a.Name != "pwg-raster-document-resolution-supported" {
			continue
		}
		for _, v := range a.Values {
			if r, ok := v.V.(goipp.Resolution); ok && r.Xres == r.Yres && r.Units == goipp.UnitsDpi && r.Xres > 0 {
				all = append(all, r.Xres)
			}
		}
	}
	slices.Sort(all)
	if len(all) == 0 {
		return usualDPI
	}
	at, found := slices.BinarySearch(all, usualDPI)
	if !found && at > 0 {
		at--
	}
	return all[at]
}
