package table

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// workbook streams the cells of an xlsx file. excelize exceeds the 32 MiB that an import of 120,000 rows may hold: its row
// iterator gives no cell styles, and asking for one (struck text, dates) loads the whole sheet, about 490 MiB.
type workbook struct {
	parts    archive
	limits   Limits
	shared   sharedStrings
	kinds    []numberKind            // by style
	formats  map[string]numberFormat // by style
	marks    map[string]cellMarks    // by style
	from1904 bool
	budget   int // bytes of cells that may still be read; shared strings multiply a small file
}

type workbookXML struct {
	Properties struct {
		From1904 bool `xml:"date1904,attr"`
	} `xml:"workbookPr"`
	Sheets []struct {
		Name  string `xml:"name,attr"`
		State string `xml:"state,attr"`
		ID    string `xml:"id,attr"`
	} `xml:"sheets>sheet"`
}

type relationshipsXML struct {
	All []relationshipXML `xml:"Relationship"`
}

type relationshipXML struct {
	ID     string `xml:"Id,attr"`
	Type   string `xml:"Type,attr"`
	Target string `xml:"Target,attr"`
}

// part resolves the target against the directory of the part that has the relationship.
func (r relationshipXML) part(dir string) string {
	if strings.HasPrefix(r.Target, "/") {
		return partName(r.Target)
	}
	return partName(dir + r.Target)
}

func scanWorkbook(raw []byte, limits Limits, visit func(string, Row)) error {
	err := scanVisibleSheets(raw, limits, visit)
	if err == nil || errors.Is(err, ErrSize) || errors.Is(err, ErrNamed) {
		return err
	}
	return fmt.Errorf("%w: %w", ErrFormat, err)
}

func scanVisibleSheets(raw []byte, limits Limits, visit func(string, Row)) error {
	parts, err := openArchive(raw, limits.Unpacked)
	if err != nil {
		return err
	}
	var book workbookXML
	if err := parts.decode(workbookPart, &book); err != nil {
		return err
	}
	targets, err := parts.targets()
	if err != nil {
		return err
	}
	var styles stylesXML
	if err := parts.decode("xl/styles.xml", &styles); err != nil {
		return err
	}
	b := &workbook{
		parts:    parts,
		limits:   limits,
		kinds:    styles.numberKinds(),
		formats:  styles.numberFormats(),
		marks:    styles.marks(),
		from1904: book.Properties.From1904,
		budget:   limits.Unpacked,
		shared:   sharedStrings{item: cellText{element: "t"}, struck: map[int]bool{}},
	}
	var visible []sheetPart
	named := map[string]bool{}
	for _, s := range book.Sheets {
		part := targets[s.ID]
		if parts[part] == nil || cmp.Or(s.State, "visible") != "visible" {
			continue
		}
		if !named[part] { // a part that many sheets name would multiply the work
			visible, named[part] = append(visible, sheetPart{s.Name, part}), true
		}
	}
	return b.scanSheets(visible, visit)
}

type sheetPart struct{ name, part string }

func (b *workbook) scanSheets(sheets []sheetPart, visit func(string, Row)) error {
	unread := b.parts.stream("xl/sharedstrings.xml", b.shared.take)
	if errors.Is(unread, errXMLSize) { // the check of the limits finds the row that has this text
		b.shared.oversized = strconv.Itoa(len(b.shared.ends))
	} else if unread != nil {
		return unread
	}
	for _, s := range sheets {
		if err := b.checkLimits(b.parts[s.part]); err != nil {
			return err
		}
	}
	if unread != nil {
		return unread
	}
	for _, s := range sheets {
		if err := b.scanSheet(s.part, &rowSink{sheet: s.name, limits: b.limits, visit: visit}); err != nil {
			return err
		}
	}
	return nil
}

// targets gives the part of each relationship ID.
func (a archive) targets() (map[string]string, error) {
	var rels relationshipsXML
	if err := a.decode("xl/_rels/workbook.xml.rels", &rels); err != nil {
		return nil, err
	}
	out := map[string]string{}
	for _, r := range rels.All {
		out[r.ID] = r.part("xl/")
	}
	return out, nil
}
