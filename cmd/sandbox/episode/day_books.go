package episode

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/table"
)

// onShelf adds up a medicine's batches, in pieces, as its stocktake forms show them.
func (d *day) onShelf(ctx context.Context, m drug) (pieces int, err error) {
	p, err := d.page(ctx, villageDoctor, "/prescription/stock/"+m.id, m.name)
	if err != nil {
		return 0, err
	}
	for _, f := range p.Forms {
		if f.Action == "/do/prescription.stocktake" {
			packs, packsErr := strconv.Atoi(f.Get("packs"))
			loose, looseErr := strconv.Atoi(f.Get("pieces"))
			pieces, err = pieces+packs*m.perPack+loose, errors.Join(err, packsErr, looseErr)
		}
	}
	return pieces, err
}

func (d *day) checkStock(ctx context.Context) (string, error) {
	var said []string
	for _, m := range dayDrugs {
		got, err := d.onShelf(ctx, m)
		if err != nil {
			return "", err
		}
		if got != d.pieces[m.id] {
			return "", fmt.Errorf("%s: the shelf has %d pieces, want %d", m.id, got, d.pieces[m.id])
		}
		said = append(said, fmt.Sprintf("%s %d+%d/%d", m.id, got/m.perPack, got%m.perPack, m.perPack))
	}
	return "packs left: " + strings.Join(said, ", "), nil
}

// columnOf downloads a workbook and reads one column of a sheet, in hundredths.
func (d *day) columnOf(ctx context.Context, who, address, sheet, heading string) (out []care.Fen, err error) {
	file, err := d.page(ctx, who, address)
	if err != nil {
		return nil, err
	}
	sheets, err := table.Read(file.Body)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(sheets, func(s table.Sheet) bool { return s.Name == sheet })
	if at < 0 || !slices.Contains(sheets[at].Rows[0].Cells, heading) {
		return nil, fmt.Errorf("%s has no column %s in a sheet %s", address, heading, sheet)
	}
	rows := sheets[at].Rows
	for _, row := range rows[1:] {
		n, err := strconv.ParseFloat(row.Cell(slices.Index(rows[0].Cells, heading)), 64)
		if err != nil {
			return nil, fmt.Errorf("%s, row %d: %w", heading, row.Line, err)
		}
		out = append(out, care.Fen(math.Round(100*n)))
	}
	return out, nil
}

// period gives the start and the end of the run in China time, once if both read the same.
func (d *day) period(layout string) []string {
	return slices.Compact([]string{d.began.In(care.Zone).Format(layout), time.Now().In(care.Zone).Format(layout)})
}

func (d *day) checkRegister(ctx context.Context) (string, error) {
	days := d.period(time.DateOnly)
	got, err := d.columnOf(ctx, villageDoctor, "/visit/register/file?day="+days[0]+"&until="+days[len(days)-1], "门诊日志", "金额（元）")
	var want []care.Fen
	for _, v := range d.visits {
		want = append(want, v.fen)
	}
	if err == nil && !slices.Equal(got, want) {
		err = fmt.Errorf("the register has %v, want %v", got, want)
	}
	return d.soFar() + ", without the withdrawn one", err
}

// payerLabels gives the close's line for each way to pay.
var payerLabels = map[string]string{
	"现金":     "现金（元）",
	"收款码":    "收款码（元）",
	"记账":     "未缴（元）",
	"医保统筹":   "医保统筹（元）",
	"医保个人账户": "医保个人账户（元）",
	"医保终端":   "医保终端（元）",
}

// checkClose closes with the day's own count and no reason for a difference, which the station accepts only if it agrees.
func (d *day) checkClose(ctx context.Context) (string, error) {
	var rows []string
	for _, method := range slices.Sorted(maps.Keys(d.takings)) {
		if fen := d.takings[method]; fen != 0 {
			rows = append(rows, payerLabels[method]+" "+fen.Yuan())
		}
	}
	rows = append(rows, "收入合计 "+d.revenue().Yuan())
	return strings.Join(rows, ", ") + "; " + d.drawer.Yuan() + " in the drawer", inOrder(
		func() error { return d.sees(ctx, villageDoctor, "/payment/till", rows...) },
		func() error {
			return d.do(ctx, villageDoctor, "/payment/till", "payment.close-till", fields{"counted": d.drawer.Yuan()})
		},
		func() error {
			return d.sees(ctx, "finance", "/payment/closes", "账实相符", d.drawer.Yuan(), d.revenue().Yuan())
		},
	)
}

// checkReport waits for the county, which counts every ten seconds.
func (d *day) checkReport(ctx context.Context) (string, error) {
	site := string(d.county.Plan.Stations[0].Site)
	return d.soFar(), outsider.Until(ctx, func() error {
		for heading, want := range map[string]care.Fen{"诊疗人次": care.Fen(100 * len(d.visits)), "门诊收入（元）": d.revenue()} {
			var got care.Fen
			for _, month := range d.period("2006-01") {
				cells, err := d.columnOf(ctx, "supervisor", "/dashboard/export?site="+site+"&month="+month, "按站点统计", heading)
				if err != nil {
					return err
				}
				got += cells[0]
			}
			if got != want {
				return fmt.Errorf("the report's %s is %s, want %s", heading, got.Yuan(), want.Yuan())
			}
		}
		return nil
	})
}
