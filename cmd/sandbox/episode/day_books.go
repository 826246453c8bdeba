package episode

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/table"
)

// onShelf adds up a medicine's batches, in pieces, as its stocktake forms show them.
func (d *day) onShelf(m drug) (pieces int) {
	for _, f := range d.As(villageDoctor).Sees("/prescription/stock/"+m.id, m.name).Forms {
		if f.Action == "/do/prescription.stocktake" {
			pieces += scripted.Must(strconv.Atoi(f.Get("packs")))*m.perPack + scripted.Must(strconv.Atoi(f.Get("pieces")))
		}
	}
	return pieces
}

func (d *day) checkStock() string {
	var said []string
	for _, m := range dayDrugs {
		got := d.onShelf(m)
		scripted.Expect("pieces of "+m.id+" on the shelf", got, d.pieces[m.id])
		said = append(said, fmt.Sprintf("%s %d+%d/%d", m.id, got/m.perPack, got%m.perPack, m.perPack))
	}
	return "packs left: " + strings.Join(said, ", ")
}

// columnOf downloads a workbook and reads one column of a sheet, in hundredths.
func (d *day) columnOf(who, address, sheet, heading string) (out []care.Fen) {
	sheets := scripted.Must(table.Read(d.As(who).Sees(address).Body))
	at := slices.IndexFunc(sheets, func(s table.Sheet) bool { return s.Name == sheet })
	if at < 0 || !slices.Contains(sheets[at].Rows[0].Cells, heading) {
		scripted.Failf("%s has no column %s in a sheet %s", address, heading, sheet)
	}
	rows := sheets[at].Rows
	for _, row := range rows[1:] {
		n := scripted.Must(strconv.ParseFloat(row.Cell(slices.Index(rows[0].Cells, heading)), 64))
		out = append(out, care.Fen(math.Round(100*n)))
	}
	return out
}

// period gives the start and the end of the run in China time, once if both read the same.
func (d *day) period(layout string) []string {
	return slices.Compact([]string{d.began.In(care.Zone).Format(layout), time.Now().In(care.Zone).Format(layout)})
}

func (d *day) checkRegister() string {
	days := d.period(time.DateOnly)
	got := d.columnOf(villageDoctor, "/visit/register/file?day="+days[0]+"&until="+days[len(days)-1], "门诊日志", "金额（元）")
	var want []care.Fen
	for _, v := range d.visits {
		want = append(want, v.fen)
	}
	if !slices.Equal(got, want) {
		scripted.Failf("the register has %v, want %v", got, want)
	}
	return d.soFar() + ", without the withdrawn one"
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
func (d *day) checkClose() string {
	var rows []string
	for _, method := range slices.Sorted(maps.Keys(d.takings)) {
		if fen := d.takings[method]; fen != 0 {
			rows = append(rows, payerLabels[method]+" "+fen.Yuan())
		}
	}
	rows = append(rows, "收入合计 "+d.revenue().Yuan())
	d.As(villageDoctor).Sees("/payment/till", rows...)
	d.As(villageDoctor).Do("/payment/till", "payment.close-till", fields{"counted": d.drawer.Yuan()})
	d.As("finance").Sees("/payment/closes", "账实相符", d.drawer.Yuan(), d.revenue().Yuan())
	return strings.Join(rows, ", ") + "; " + d.drawer.Yuan() + " in the drawer"
}

// checkReport waits for the county, which counts every ten seconds.
func (d *day) checkReport() string {
	d.Eventually(func() {
		for heading, want := range map[string]care.Fen{"诊疗人次": care.Fen(100 * len(d.visits)), "门诊收入（元）": d.revenue()} {
			var got care.Fen
			for _, month := range d.period("2006-01") {
				got += d.columnOf("supervisor", "/dashboard/export?site="+string(d.Site)+"&month="+month, "按站点统计", heading)[0]
			}
			scripted.Expect("the report's "+heading, got.Yuan(), want.Yuan())
		}
	})
	return d.soFar()
}
