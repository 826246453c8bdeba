package table

import (
	"fmt"
	"html"
	"testing"
)

func TestDeliveryNoteKeepsItsTotalAndBatchNumbers(t *testing.T) {
	const styles = `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="000000"/></numFmts>
		<cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs></styleSheet>`
	for _, count := range []string{"数量", "数量（盒）", "入库数量*", "库存数量", "期初数量", "实收数量", "拆零数量", "盒数", "库存"} {
		sheet := `<worksheet><sheetData>
			<row>` + cell("A1", "编号") + cell("B1", "生产批号") + cell("C1", count) + `</row>
			<row><c s="1"><v>7</v></c><c s="1"><v>52549</v></c><c><v>30</v></c></row>
			<row><c/><c><v>52550</v></c></row>
			</sheetData><mergeCells><mergeCell ref="A2:A3"/><mergeCell ref="C2:C3"/></mergeCells></worksheet>`
		sheets, err := Read(workbookOf(t, "", map[string]string{"xl/worksheets/sheet1.xml": sheet, "xl/styles.xml": styles}))
		if err != nil {
			t.Fatal(err)
		}
		rows := sheets[0].Rows
		if got, want := fmt.Sprint(rows[1].Cells, rows[2].Cells), "[7 052549 30] [7 52550]"; got != want {
			t.Errorf("%s: got %s, want %s", count, got, want)
		}
	}
}

func TestAFormatKeepsItsWordsAndABatchItsZeros(t *testing.T) {
	for _, c := range []struct{ heading, format, content, want string }{
		{"数量", `0"片"`, "<v>200</v>", "200片"},
		{"数量", `#,##0\ \件;[Red]\-#,##0\ \件`, "<v>2</v>", "2件"},
		{"数量", `General"盒"`, "<v>2</v>", "2盒"},
		{"数量", `G/通用格式`, "<v>2</v>", "2"},
		{"数量", `0.00E+00`, "<v>2</v>", "2"},
		{"数量", `0"片"`, "<f>1+1</f><v/>", "#N/A"},
		{"价格", `0.00"万元"`, "<v>0.125</v>", "0.125万元"},
		{"价格", `_ "¥"* #,##0.00_ ;_ "¥"* \-#,##0.00_ ;_ "¥"* "-"??_ ;_ @_ `, "<v>3.5</v>", "3.5"},
		{"批号", `0.00_ `, "<v>260301.1</v>", "260301.10"},
		{"批号", `"B"0000`, "<v>52</v>", "B0052"},
		{"有效期", `m"月"d"日"`, "<v>47057</v>", "#DATE!"},
		{"有效期", `[$-409]d\-mmm;@`, "<v>47057</v>", "#DATE!"},
		{"批号", `yyyy\-m`, "<v>256766</v>", "#DATE!"},
		{"规格", `0.0%`, "<v>0.009</v>", "0.9%"},
		{"规格", `0"%"`, "<v>2</v>", "2%"},
		{"有效期", `yyyy-mm-dd`, "<v>47057.99999997</v>", "2028-10-31 23:59:59"},
	} {
		styles := `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="` + html.EscapeString(c.format) + `"/></numFmts>
			<cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs></styleSheet>`
		rows := "<row>" + cell("A1", c.heading) + `</row><row><c s="1">` + c.content + "</c></row>"
		sheets, err := Read(workbookOf(t, rows, map[string]string{"xl/styles.xml": styles}))
		if err != nil {
			t.Fatal(err)
		}
		if got := sheets[0].Rows[1].Cell(0); got != c.want {
			t.Errorf("%s as %s: got %s, want %s", c.content, c.format, got, c.want)
		}
	}
}

func TestWhatTheSpreadsheetGuessedIsNoValue(t *testing.T) {
	const styles = `<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="16"/><xf numFmtId="58"/><xf numFmtId="9"/></cellXfs></styleSheet>`
	for xml, want := range map[string]string{
		`s="1"><v>47057</v>`:        "#DATE!",
		`s="2"><v>47057</v>`:        "#DATE!",
		`s="3"><v>0.07</v>`:         "7%",
		`t="str"><f>B9</f>`:         "#N/A",
		`t="str"><f>B9</f><v/>`:     "",
		`t="str"><f>B9</f><v>无</v>`: "无",
	} {
		rows := "<row>" + cell("A1", "x") + "</row><row><c " + xml + "</c>" + cell("B2", "y") + "</row>"
		sheets, err := Read(workbookOf(t, rows, map[string]string{"xl/styles.xml": styles}))
		if err != nil {
			t.Fatal(err)
		}
		if got := sheets[0].Rows[1].Cell(0); got != want {
			t.Errorf("%s: got %q, want %q", xml, got, want)
		}
	}
}

func TestAYearInADateCellRefusesItsRow(t *testing.T) {
	const styles = `<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="17"/></cellXfs></styleSheet>`
	for xml, want := range map[string]string{
		`s="1"><v>1952</v>`:   guessedDate,
		`s="1"><v>1900</v>`:   guessedDate,
		`s="1"><v>2100</v>`:   guessedDate,
		`s="2"><v>1952.3</v>`: guessedDate,
		`s="1"><v>2101</v>`:   "1905-10-01",
		`s="1"><v>19000</v>`:  "1952-01-07",
		`s="0"><v>1952</v>`:   "1952",
	} {
		rows := "<row>" + cell("A1", "出生日期") + "</row><row><c " + xml + "</c></row><row>" + cell("A3", "1952") + "</row>"
		sheets, err := Read(workbookOf(t, rows, map[string]string{"xl/styles.xml": styles}))
		if err != nil {
			t.Fatal(err)
		}
		row, next := sheets[0].Rows[1], sheets[0].Rows[2]
		no := row.Refusal()
		refused := no != nil && no.Code == "year-as-date" && no.Args[0] == "A2"
		if row.Cell(0) != want || refused != (want == guessedDate) || next.Refusal() != nil {
			t.Errorf("%s: got %s and %v, want %s", xml, row.Cell(0), no, want)
		}
	}
}
