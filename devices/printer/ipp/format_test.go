package ipp

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/OpenPrinting/goipp"

	"xiangyi/devices/printer"
)

func TestAPrinterGetsWhatItTakes(t *testing.T) {
	keyword := func(name string, tag goipp.Tag, values ...goipp.Value) goipp.Attribute {
		a := goipp.Attribute{Name: name}
		for _, v := range values {
			a.Values.Add(tag, v)
		}
		return a
	}
	dpi := func(n int) goipp.Value { return goipp.Resolution{Xres: n, Yres: n, Units: goipp.UnitsDpi} }
	for name, tt := range map[string]struct {
		says []goipp.Attribute
		want string
		dpi  int
	}{
		"both":         {[]goipp.Attribute{keyword("document-format-supported", goipp.TagMimeType, goipp.String(typeRaster), goipp.String(typePDF))}, typePDF, 0},
		"does not say": {nil, typePDF, 0},
		"raster": {[]goipp.Attribute{keyword("document-format-supported", goipp.TagMimeType, goipp.String(typeRaster)),
			keyword("pwg-raster-document-resolution-supported", goipp.TagResolution, dpi(600), dpi(300), dpi(150))}, typeRaster, 300},
		"coarse raster": {[]goipp.Attribute{keyword("document-format-supported", goipp.TagMimeType, goipp.String(typeRaster)),
			keyword("pwg-raster-document-resolution-supported", goipp.TagResolution, dpi(600), dpi(180))}, typeRaster, 180},
	} {
		asked, drawn, got := 0, 0, ""
		c := serve(t, func(m *goipp.Message, document []byte) *goipp.Message {
			r := reply(m, goipp.StatusOk)
			if goipp.Op(m.Code) == goipp.OpGetPrinterAttributes {
				asked++
				for _, a := range tt.says {
					r.Printer.Add(a)
				}
				return r
			}
			got = texts(m.Operation, "document-format")[0] + " " + string(document)
			r.Job.Add(goipp.MakeAttr("job-id", goipp.TagInteger, goipp.Integer(1)))
			return r
		})
		c.wish.Store(nil)
		c.o.Raster = func(_ context.Context, pdf []byte, n int) ([]byte, error) {
			drawn = n
			return append([]byte("drawn "), pdf...), nil
		}
		for range 2 {
			if _, err := c.Print(t.Context(), "a", []byte("page"), 1, 0); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
		}
		want := tt.want + " page"
		if tt.dpi > 0 {
			want = tt.want + " drawn page"
		}
		if got != want || drawn != tt.dpi || asked != 1 {
			t.Errorf("%s: sent %q at %d dpi, asked %d times, want %q at %d", name, got, drawn, asked, want, tt.dpi)
		}
		if tt.dpi == 0 {
			continue
		}
		c.o.Raster = func(context.Context, []byte, int) ([]byte, error) { return nil, errors.New("no program") }
		_, err := c.Print(t.Context(), "b", []byte("page"), 1, 0)
		var fault *printer.Fault
		if !errors.As(err, &fault) || fault.Outcome != printer.NotSent || fault.Condition != printer.NeedsService {
			t.Errorf("%s, and nobody draws: %v", name, err)
		}
	}
}

func TestUnsupportedFormatIsReportedAndNothingSent(t *testing.T) {
	c := serve(t, func(m *goipp.Message, document []byte) *goipp.Message {
		if len(document) > 0 {
			t.Error("a document was sent")
		}
		r := reply(m, goipp.StatusOk)
		r.Printer.Add(goipp.MakeAttr("document-format-supported", goipp.TagMimeType, goipp.String("image/urf")))
		return r
	})
	c.wish.Store(nil)
	if _, err := c.Print(t.Context(), "a", []byte("page"), 1, 0); err == nil || !strings.Contains(err.Error(), "CUPS") {
		t.Error(err)
	}
}

func TestAJobWithAnExpiryGoesOnlyToAPrinterThatOffersIt(t *testing.T) {
	for offers, want := range map[bool]int{true: 120, false: 0} {
		got := -1
		c := serve(t, func(m *goipp.Message, _ []byte) *goipp.Message {
			r := reply(m, goipp.StatusOk)
			if offers {
				r.Printer.Add(goipp.MakeAttr("job-cancel-after-supported", goipp.TagRange, goipp.Range{Upper: 3600}))
			}
			got, _ = integer(m.Job, "job-cancel-after")
			r.Job.Add(goipp.MakeAttr("job-id", goipp.TagInteger, goipp.Integer(1)))
			return r
		})
		c.wish.Store(nil)
		_, err := c.Print(t.Context(), "a", []byte("page"), 1, 2*time.Minute)
		if (err == nil) != offers || errors.Is(err, ErrNoExpiry) == offers || got != want {
			t.Errorf("offered: %v; the job expires after %d s, want %d: %v", offers, got, want, err)
		}
	}
}
