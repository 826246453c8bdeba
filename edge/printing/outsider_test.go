package printing

import (
	"bytes"
	"strings"
	"testing"

	"xiangyi/devices/printer"
	"xiangyi/devices/printer/ipp"
	"xiangyi/devices/printer/ipptest"
	"xiangyi/devices/printer/raster"
	"xiangyi/protocol/care/service/operations/printing"
)

// The printer of the CUPS project is nobody's of ours.
func TestAPrinterThatWeDidNotWritePrintsTheReport(t *testing.T) {
	for takes, begins := range map[string]string{"application/pdf": "%PDF-", "image/pwg-raster": "RaS2"} {
		t.Run(takes, func(t *testing.T) {
			p := ipptest.Start(t, takes)
			v := open(t)
			pages, err := ipp.New(ipp.Options{URL: p.URL, Raster: raster.FromPDF})
			must(t, err)
			v.config.Pages = pages
			v.lab()
			p.Empty(t)
			job, _ := v.print("")
			v.run()
			v.until(job, printing.WaitingPaper)
			if c, ok := New(v.config).Stands(t.Context(), printing.Report); !ok || c != printer.OutOfPaper {
				t.Errorf("it stands as %q", c)
			}
			p.Fill(t)
			v.until(job, printing.Printed)
			out := p.Printed(t)
			if len(out) != 1 || !bytes.HasPrefix(out[0], []byte(begins)) {
				t.Fatalf("%d sheets came out", len(out))
			}
			if takes == "application/pdf" && !strings.Contains(text(t, out[0]), "血红蛋白") {
				t.Error("the report does not stand on it")
			}
		})
	}
}
