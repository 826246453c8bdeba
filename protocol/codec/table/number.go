package table

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"
)

// numberKind is what a cell's format makes of its number.
type numberKind uint8

const (
	notNumber numberKind = iota
	plainNumber
	dayNumber
	monthNumber    // a date shown without its day
	yearlessNumber // a date shown without its year, which the spreadsheet has supplied: 26-6 becomes 26 June
	percentNumber
)

// guessedDate stands for a date that a spreadsheet made of something else. Like a failed formula, it is no valid value.
const guessedDate = "#DATE!"

// yearlessFormats are built in. From 28 on they are those of zh-CN.
var yearlessFormats = []int{16, 28, 29, 51, 53, 54, 58}

func (k numberKind) isDate() bool { return k == dayNumber || k == monthNumber || k == yearlessNumber }

// holdsYear reports whether a date's number is a year that was typed alone: 1952 is shown as 1905-05-05.
func (k numberKind) holdsYear(raw string) bool {
	if !k.isDate() {
		return false
	}
	n, _ := strconv.ParseFloat(raw, 64) // zero if it is no number
	return n >= 1900 && n < 2101
}

// literals are the quoted words, colours and conditions of a number format.
var literals = regexp.MustCompile(`\[.*?\]|\\.|".*?"`)

type stylesXML struct {
	Formats []struct {
		ID   int    `xml:"numFmtId,attr"`
		Code string `xml:"formatCode,attr"`
	} `xml:"numFmts>numFmt"`
	Cells []struct {
		Format int `xml:"numFmtId,attr"`
		Font   int `xml:"fontId,attr"`
		Fill   int `xml:"fillId,attr"`
	} `xml:"cellXfs>xf"`
	Fonts []fontXML `xml:"fonts>font"`
	Fills []fillXML `xml:"fills>fill"`
}

// numberKinds classifies each cell style.
func (s *stylesXML) numberKinds() (kinds []numberKind) {
	custom := map[int]string{}
	for _, format := range s.Formats {
		custom[format.ID] = literals.ReplaceAllString(strings.ToLower(format.Code), "")
	}
	for _, style := range s.Cells {
		id, kind := style.Format, plainNumber
		switch code, own := custom[id]; {
		case showsDateWithoutYear(code), !own && slices.Contains(yearlessFormats, id):
			kind = yearlessNumber
		case strings.Contains(code, "%"), !own && (id == 9 || id == 10):
			kind = percentNumber
		case strings.ContainsAny(code, "dhs"):
			kind = dayNumber
		case strings.ContainsAny(code, "ym"):
			kind = monthNumber
		case own:
		case id == 17, id == 27, id == 36, id == 50, id == 52, id == 57: // built in; from 27 on, those of zh-CN
			kind = monthNumber
		case id >= 14 && id <= 22, id >= 27 && id <= 36, id >= 45 && id <= 47, id >= 50 && id <= 58:
			kind = dayNumber
		}
		kinds = append(kinds, kind)
	}
	return kinds
}

// showsDateWithoutYear reads a format without its literals. Beside h or s, m is a minute; e is the year of an era.
func showsDateWithoutYear(code string) bool {
	hasMonth := strings.Contains(code, "m") && !strings.ContainsAny(code, "hs")
	return (hasMonth || strings.Contains(code, "d")) && !strings.ContainsAny(code, "ye")
}

const (
	lastSerial = 2_958_465         // 9999-12-31
	lastSecond = 86_399 / 86_400.0 // of a day
)

func (k numberKind) format(raw string, from1904 bool) string {
	if k == notNumber {
		return raw
	}
	n, err := strconv.ParseFloat(raw, 64)
	if err != nil {
		return raw
	}
	if k == percentNumber {
		return number(n*100) + "%"
	}
	if k == plainNumber || n < 1 || n > lastSerial {
		return number(n)
	}
	// 23:59:59.997 must not round to the next day.
	switch at, err := excelize.ExcelDateToTime(min(n, math.Trunc(n)+lastSecond), from1904); {
	case err != nil:
		return number(n)
	case k == yearlessNumber:
		return guessedDate
	case n != math.Trunc(n):
		return at.Format(time.DateTime)
	case k == monthNumber && at.Day() == 1: // a typed 1941年3月 is stored as the first of the month
		return at.Format("2006-01")
	default:
		return at.Format(time.DateOnly)
	}
}

// number keeps the 15 digits that spreadsheets do: 18.4 is stored as 18.399999999999999. A longer number has lost
// digits, and is given with an exponent so that the caller notices.
func number(n float64) string {
	if math.Abs(n) >= 1e15 {
		return strconv.FormatFloat(n, 'E', -1, 64)
	}
	if short, err := strconv.ParseFloat(strconv.FormatFloat(n, 'g', 15, 64), 64); err == nil {
		n = short
	}
	return strconv.FormatFloat(n, 'f', -1, 64)
}
