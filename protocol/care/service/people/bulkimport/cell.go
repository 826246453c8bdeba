package bulkimport

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/normal"
)

// A cell that a spreadsheet rounded, or whose formula failed, is refused: nobody would notice it among a thousand rows.
var (
	whole   = regexp.MustCompile(`^(\d+)\.0+$`)
	rounded = regexp.MustCompile(`^[+-]?\d+([.,]\d+)?[Ee][+-]?\d+$`)
	failed  = regexp.MustCompile(`^#(N/A|REF!|VALUE!|DIV/0!|NAME\?|NUM!|NULL!|DATE!|#+)$`)
)

// zeroDays are how spreadsheets and databases show a date that is empty.
var zeroDays = []string{"1899-12-30", "1899-12-31", "1900-01-01"}

// plain undoes what spreadsheets add: a leading apostrophe, and .0 after a whole number.
func plain(text string) string {
	return whole.ReplaceAllString(normal.Alphanumerics(strings.TrimPrefix(text, "'")), "$1")
}

// read returns the form values of a cell; nil if it is empty.
func (c *Column) read(text string) ([]string, error) {
	text = plain(text)
	// An unknown skin test or drug class must not become "none". An unknown sex comes from the identity number.
	unknown := c.Words != nil && c.Field != "sex" && wordings()["cell"][text] != ""
	switch {
	case rounded.MatchString(text) || failed.MatchString(text):
		return nil, protocol.Refuse("cell-altered", "“%s”被表格软件改动过，请把这一列设成文本格式，再填一次", c.Head).OnField(c.Field)
	case text == "", !c.Must && !unknown && normal.Blank(text):
		return nil, nil
	case c.Words != nil:
		return c.codes(text)
	case c.Day:
		if d, err := normal.Date(text); err == nil { // otherwise the action refuses it with an example
			text = d.String()
		}
		if slices.Contains(zeroDays, text) {
			return nil, nil
		}
	}
	return []string{text}, nil
}
