package table

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestQuotationMarks(t *testing.T) {
	for written, want := range map[string]string{
		`村口“老榕树”旁`: `村口“老榕树”旁`, ` "a,""b"""`: `a,"b"`, `"a,=""b"""`: `a,="b"`, `=""`: "",
		"\"a\r\nb\"": "a\nb", `""`: "", `村口"老榕树"旁`: `村口"老榕树"旁`, `3"管`: `3"管`,
	} {
		sheets, err := Read([]byte("a,b\n" + written + ",x\nlast,row"))
		if err != nil || len(sheets[0].Rows) != 3 || !slices.Equal(sheets[0].Rows[1].Cells, []string{want, "x"}) {
			t.Errorf("%s: %v, %v", written, sheets, err)
		}
	}
}

func TestRefusalNamesTheCause(t *testing.T) {
	for text, want := range map[string]string{
		"a,b\n村口\"旁, \"x\nlast,row":                           "第 2 行的引号",
		"a,b\n\n\"老榕树\"旁,x\n\"last\",row":                     "第 3 行的引号",
		"a,b\n\"x\n" + strings.Repeat("a,b\n", 1<<19):         "第 2 行的引号",
		"\ufeffa,b\n1,2\n\xd5\xc5,3":                          "第 3 行有乱码",
		"a,b\n" + strings.Repeat(",", 2*maxRowBytes):          "第 2 行的文字超过 1 MB",
		"a,b\n" + strings.Repeat("\n", 2*maxRowBytes) + "x,y": "读不懂这个文件",
		"\xd0\xcf\x11\xe0":                                    "另存为 xlsx，不设密码",
	} {
		_, err := Read([]byte(text))
		if err == nil {
			t.Fatalf("%.30q was read", text)
		}
		why := Explain(err, ReadLimits)
		if got := fmt.Sprintf(why.Words, why.Args...); !strings.Contains(got, want) {
			t.Errorf("%.30q: %s, want %s", text, got, want)
		}
	}
}

func TestEmptyCellsBetweenTabsKeepTheirColumns(t *testing.T) {
	sheets, err := Read([]byte("a\tb\tc\n\t\tx\n"))
	if err != nil || !slices.Equal(sheets[0].Rows[1].Cells, []string{"", "", "x"}) {
		t.Errorf("%v, %v", sheets, err)
	}
}

func TestWorkbookCellsKeepTheirMeaning(t *testing.T) {
	styles := map[string]string{"xl/styles.xml": `<styleSheet
		xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">
		<cellXfs><xf numFmtId="0"/><xf numFmtId="57"/><xf numFmtId="2"/></cellXfs></styleSheet>`}
	sheets, err := Read(workbookOf(t, `<row>`+cell("A1", "x")+`</row><row>`+cell("A2", "_x5F20_三_x000D_")+
		`<c s="1"><v>15036</v></c><c s="2"><v>0.125</v></c><c><v>990101195003071000</v></c>`+
		cell("F2", " ")+`</row>`, styles))
	want := []string{"张三", "1941-03", "0.125", "9.90101195003071E+17"}
	if err != nil || !slices.Equal(sheets[0].Rows[1].Cells, want) {
		t.Errorf("%v, %v", sheets, err)
	}
}

func TestWorkbookIsNeverReadInPart(t *testing.T) {
	const row = `<row><c><v>1</v></c></row>`
	for name, c := range map[string]struct {
		rows string
		want error
	}{
		"broken XML":    {row + row + `<row><c><v>a & b</v></c></row>` + row, ErrFormat},
		"shuffled rows": {`<row r="3"/>` + row + `<row r="2"/>` + row, ErrFormat},
		"too many rows": {strings.Repeat(row, MostRows+2), ErrSize},
		"too large":     {strings.Repeat(" ", MaxUnpacked), ErrUnpacked},
	} {
		if _, err := Read(workbookOf(t, c.rows)); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}

func TestCarriageReturnsEndLines(t *testing.T) {
	for text, want := range map[string]string{
		"a,b\rx,1\rlast,2\r":              "x",
		"a,b\rx,1\rlast,2\n":              "x",
		"a,b\rx,1\r\nlast,2\r\n":          "x",
		"a,b\r\"x\ny\",1\rlast,2":         "x\ny",
		"\"a\nz\";b\rx;1\rlast;2":         "x",
		"a,b\r\r\nx\ry,1\r\r\nlast,2\r\n": "x\ry", // a stray CR splits no row of a file with other line ends
	} {
		sheets, err := Read([]byte(text))
		if err != nil || len(sheets[0].Rows) != 3 || !slices.Equal(sheets[0].Rows[1].Cells, []string{want, "1"}) {
			t.Errorf("%q: %v, %v", text, sheets, err)
		}
	}
}

func TestScanBoundsWhatItHolds(t *testing.T) {
	const row = `<row><c t="s"><v>0</v></c></row>`
	long := "<si><t>" + strings.Repeat("a", maxTokenBytes/2) + "</t></si>"
	for name, c := range map[string]struct {
		rows, shared string
		want         error
	}{
		"one huge text":      {rows: "<row>" + cell("A1", strings.Repeat("a", 2*maxTokenBytes)) + "</row>", want: ErrFormat},
		"endless runs":       {rows: "<row><c>" + strings.Repeat(long, 3) + "</c></row>", want: ErrFormat},
		"deep nesting":       {rows: strings.Repeat("<a>", 100) + strings.Repeat("</a>", 100), want: ErrFormat},
		"a text many times":  {strings.Repeat(row, 300), long, ErrUnpacked},
		"too many texts":     {row, strings.Repeat(long, 130), ErrSharedText},
		"within every limit": {row, long, nil},
	} {
		raw := workbookOf(t, c.rows, map[string]string{"xl/sharedStrings.xml": "<sst>" + c.shared + "</sst>"})
		if err := Scan(raw, Limits{Rows: 1000, Columns: 1, Unpacked: 128 << 20}, func(string, Row) {}); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}
