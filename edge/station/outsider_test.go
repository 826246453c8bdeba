package station

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"xiangyi/devices/printer/ipp"
	"xiangyi/devices/printer/ipptest"
	watch "xiangyi/edge/equipment"
	"xiangyi/edge/printing"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/host/pdf"
)

// From the tray of a printer that we did not write to the county's page.
func TestAnEmptyTrayReachesThePortal(t *testing.T) {
	p := ipptest.Start(t, "application/pdf")
	pages, err := ipp.New(ipp.Options{URL: p.URL})
	if err != nil {
		t.Fatal(err)
	}
	w := caretest.New(t, equipment.Service())
	v01 := w.Station("v01")
	w.At(time.Date(2030, 1, 7, 10, 0, 0, 0, care.Zone))
	s := &Station{Config: Config{Site: "v01", Terminal: "v01-kiosk"}, printing: printing.New(printing.Config{Pages: pages})}
	seen := func() string {
		t.Helper()
		looks := 0
		look := watch.Watch{Site: "v01", Engine: v01.Engine, Store: v01.Model, Now: w.Now, Log: slog.New(slog.DiscardHandler),
			Look: func(ctx context.Context) ([]equipment.Said, error) { return s.others(ctx), nil },
			Pause: func(context.Context) error {
				if looks++; looks == 2 {
					return context.Canceled
				}
				return nil
			}}
		if err := look.Run(t.Context()); !errors.Is(err, context.Canceled) {
			t.Fatal(err)
		}
		w.Settle()
		page := caretest.Show[equipment.ListPage](w.County(), protocol.Actor{ID: "o1", Role: care.Operator, Method: care.ByPassword, Assurance: 2}, "equipment.list", nil)
		var out []string
		for _, row := range page.Open.Rows {
			for _, c := range row.Cells {
				out = append(out, c.Text)
			}
		}
		return strings.Join(out, " ")
	}
	if got := seen(); got != "" {
		t.Errorf("with paper the portal lists %q", got)
	}
	p.Empty(t)
	doc, err := pdf.New(pdf.Meta{Title: "测试页", Created: w.Now(), Paper: pdf.A4}).Bytes()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := pages.Print(t.Context(), "trial", doc, 1, 0); err != nil {
		t.Fatal(err)
	}
	for late := time.Now().Add(20 * time.Second); ; time.Sleep(10 * time.Millisecond) { // another program has to act
		if st, err := pages.Status(t.Context()); err == nil && !st.CanPrint() {
			break
		}
		if time.Now().After(late) {
			t.Fatal("the printer never says that its tray is empty")
		}
	}
	if got := seen(); !strings.Contains(got, "缺纸") && !strings.Contains(got, "没有纸") {
		t.Errorf("with an empty tray the portal lists %q", got)
	}
	p.Fill(t)
}
