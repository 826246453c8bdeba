package table

import (
	"fmt"
	"strings"
	"testing"
)

func TestLimitsAreCheckedBeforeTheFirstRow(t *testing.T) {
	const (
		row, tooMany = `<row><c><v>1</v></c></row>`, "最多 3 行"
		sharedRow    = `<row r="%d"><c t="s"><v>%d</v></c></row>`
		tooLong      = "第 4 行的文字超过 1 MB"
	)
	huge := strings.Repeat("长\n", maxRowBytes/3)
	shared := func(texts ...string) map[string]string {
		return map[string]string{"xl/sharedStrings.xml": "<sst><si><t>" + strings.Join(texts, "</t></si><si><t>") + "</t></si></sst>"}
	}
	for name, c := range map[string]struct {
		file []byte
		want string // empty: four rows are read
	}{
		"text at the limit":    {[]byte("a,b\n1,2\n,\n\n\"3\n3\",4\n5,6\n , \n"), ""},
		"text over the limit":  {[]byte(strings.Repeat("a,b\n", 5)), tooMany},
		"huge cell":            {[]byte("a,b\n1,2\n\n3," + strings.Repeat("长", maxRowBytes/2) + "\n4,5"), tooLong},
		"huge quoted cell":     {[]byte("a,b\n1,2\n\n3,\"" + huge + "\"\"x\"\"\"\n4,5"), tooLong},
		"unclosed quotation":   {[]byte("a,b\n1,2\n\n3,\"" + huge + "\"4\",5"), "第 4 行的引号"},
		"sheet over the limit": {workbookOf(t, strings.Repeat(row, 5)), tooMany},
		"sheet with blank rows": {workbookOf(t, strings.Repeat(row, 4)+`<row><c s="1"/></row><row><c t="str"><f>A1</f><v/></c></row>`+
			fmt.Sprintf(sharedRow, 7, 0), shared(" ")), ""},
		"huge inline text": {workbookOf(t, row+row+row+"<row>"+cell("A4", huge)+"</row>"), tooLong},
		"huge shared text": {workbookOf(t, fmt.Sprintf(sharedRow+sharedRow, 1, 0, 4, 1), shared("a", huge, "b")), tooLong},
	} {
		limits, visited, got := Limits{Rows: 3, Columns: 2, Unpacked: MaxUnpacked}, 0, ""
		wantVisited := 4
		if err := Scan(c.file, limits, func(string, Row) { visited++ }); err != nil {
			why := Explain(err, limits)
			got, wantVisited = fmt.Sprintf(why.Words, why.Args...), 0
		}
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") || visited != wantVisited {
			t.Errorf("%s: %q after %d rows, want %q", name, got, visited, c.want)
		}
	}
}
