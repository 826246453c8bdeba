package table

import (
	"math"
	"regexp"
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
	monthNumber // a date shown without its day
)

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
	if k == plainNumber || n < 1 || n > lastSerial {
		return number(n)
	}
	// 23:59:59.997 must not round to the next day.
	switch at, err := excelize.ExcelDateToTime(min(n, math.Trunc(n)+lastSecond), from1904); {
	case err != nil:
		return number(n)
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
