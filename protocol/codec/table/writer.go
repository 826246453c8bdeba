package table

import (
	"archive/zip"
	"bufio"
	"encoding/xml"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Excel's limits.
const (
	maxSheetRows = 1 << 20
	maxSheetName = 31
	maxCellRunes = 32767
)

const (
	schemas   = "http://schemas.openxmlformats.org/"
	mainNS    = ` xmlns="` + schemas + `spreadsheetml/2006/main"`
	relations = schemas + "officeDocument/2006/relationships"
	relation  = `<Relationship Id="r%d" Type="` + relations + `/%s" Target="%s"/>`
	relsPart  = `<Relationships xmlns="` + schemas + `package/2006/relationships">%s</Relationships>`
	override  = `<Override PartName="/xl/%s" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.%s+xml"/>`
	typesPart = `<Types xmlns="` + schemas + `package/2006/content-types"><Default Extension="rels" ` +
		`ContentType="application/vnd.openxmlformats-package.relationships+xml"/>%s</Types>`

	sheetStart = `<worksheet` + mainNS + `><sheetViews><sheetView workbookViewId="0"><pane xSplit="1" ySplit="1" ` +
		`topLeftCell="B2" activePane="bottomRight" state="frozen"/></sheetView></sheetViews>` +
		`<sheetFormatPr defaultColWidth="20" defaultRowHeight="15"/><sheetData>`

	// Style 1 is text, and 2 a percentage.
	stylesPart = `<styleSheet` + mainNS + `><numFmts count="1"><numFmt numFmtId="164" formatCode="0.0%"/></numFmts>` +
		`<fonts count="1"><font><sz val="11"/><name val="Calibri"/></font></fonts>` +
		`<fills count="1"><fill><patternFill patternType="none"/></fill></fills><borders count="1"><border/></borders>` +
		`<cellStyleXfs count="1"><xf/></cellStyleXfs><cellXfs count="3"><xf numFmtId="0"/>` +
		`<xf numFmtId="49" applyNumberFormat="1"/><xf numFmtId="164" applyNumberFormat="1"/></cellXfs>` +
		`<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>`
)

// Writer streams a workbook whose first rows and columns are frozen. Close reports the first error.
// excelize's stream writer bounds its memory by writing residents' data to an unencrypted temporary file above 16 MiB.
type Writer struct {
	archive *zip.Writer
	out     *bufio.Writer
	sheets  []string
	rows    int
	err     error
}

// NewWriter starts a workbook.
func NewWriter(to io.Writer) *Writer {
	return &Writer{archive: zip.NewWriter(to), out: bufio.NewWriter(io.Discard)}
}

// Sheet starts the next sheet. Its name is made one that Excel accepts.
func (w *Writer) Sheet(name string) {
	w.endSheet()
	name = strings.Join(strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune(`[]:*?/\'`, r) }), " ")
	name = fmt.Sprintf("%.*s", maxSheetName, name)
	if name == "" || slices.ContainsFunc(w.sheets, func(s string) bool { return strings.EqualFold(s, name) }) {
		w.fail(fmt.Errorf("sheet name %q is empty or taken", name))
	}
	w.sheets, w.rows = append(w.sheets, name), 0
	w.part(fmt.Sprintf("xl/worksheets/sheet%d.xml", len(w.sheets)), sheetStart)
}

// Row adds a row of strings, numbers and Percents. A string never becomes a formula.
func (w *Writer) Row(cells []any) {
	if w.rows++; w.rows > maxSheetRows {
		w.fail(ErrSize)
	}
	fmt.Fprintf(w.out, `<row r="%d">`, w.rows)
	for x, value := range cells {
		fmt.Fprintf(w.out, `<c r="%s%d"`, ColumnName(x), w.rows)
		switch v := value.(type) {
		case Percent:
			fmt.Fprintf(w.out, ` s="2"><v>%v</v></c>`, v/100)
		case nil:
			fmt.Fprint(w.out, "/>")
		case int, int8, int16, int32, int64, uint, uint8, uint16, uint32, uint64, float32, float64:
			fmt.Fprintf(w.out, `><v>%v</v></c>`, v)
		default:
			text := fmt.Sprint(v)
			if utf8.RuneCountInString(text) > maxCellRunes {
				w.fail(ErrSize)
			}
			fmt.Fprintf(w.out, ` s="1" t="inlineStr"><is><t xml:space="preserve">%s</t></is></c>`, escapeText(text))
		}
	}
	fmt.Fprint(w.out, "</row>")
}

// Close writes the parts that name the sheets.
func (w *Writer) Close() error {
	w.endSheet()
	types := fmt.Sprintf(override+override, "workbook.xml", "sheet.main", "styles.xml", "styles")
	sheets, targets := "", fmt.Sprintf(relation, 0, "styles", "styles.xml")
	for i, name := range w.sheets {
		part := fmt.Sprintf("worksheets/sheet%d.xml", i+1)
		sheets += fmt.Sprintf(`<sheet name="%s" sheetId="%d" r:id="r%[2]d"/>`, escapeText(name), i+1)
		targets += fmt.Sprintf(relation, i+1, "worksheet", part)
		types += fmt.Sprintf(override, part, "worksheet")
	}
	w.part("[Content_Types].xml", fmt.Sprintf(typesPart, types))
	w.part("_rels/.rels", fmt.Sprintf(relsPart, fmt.Sprintf(relation, 0, "officeDocument", workbookPart)))
	w.part(workbookPart, `<workbook`+mainNS+` xmlns:r="`+relations+`"><bookViews><workbookView/></bookViews><sheets>`+
		sheets+`</sheets></workbook>`)
	w.part("xl/_rels/workbook.xml.rels", fmt.Sprintf(relsPart, targets))
	w.part("xl/styles.xml", stylesPart)
	w.fail(w.out.Flush())
	w.fail(w.archive.Close())
	return w.err
}

func (w *Writer) endSheet() { fmt.Fprint(w.out, "</sheetData></worksheet>") }

func (w *Writer) part(name, start string) {
	w.fail(w.out.Flush())
	file, err := w.archive.Create(name)
	if err != nil {
		w.fail(err)
		return
	}
	w.out.Reset(file)
	fmt.Fprint(w.out, xml.Header, start)
}

func (w *Writer) fail(err error) {
	if w.err == nil {
		w.err = err
	}
}

// escapeStart is text that Excel could take for an escape of its own.
var escapeStart = regexp.MustCompile(`_x[0-9A-Fa-f]{4}`)

func escapeText(text string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(escapeStart.ReplaceAllString(text, "_x005F$0"))) // a Builder never fails
	return b.String()
}

// Percent is a cell from 0 to 100. It is stored as a fraction and shown as a percentage.
type Percent float64
