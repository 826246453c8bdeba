package parts

import (
	"time"

	"xiangyi/protocol/codec/mask"
)

// Slip is what a printed slip says: a model for whoever prints it, on paper or on a screen. Texts are zh-CN: paper has no language switch.
type Slip struct {
	Title  string // "预约凭条", or "预约申请单": a slip never says more than is true
	Number string // printed large
	Turn   string // the number that is called on the day, or empty
	Facts  [][2]string
	Level  string   // how safe it was when it was printed
	Notes  []string // what to do next
	QR     string   // what the code says: no personal data
	Copy   int      // 0 the first print, then which reprint
}

// PatientFact is the first of every slip's Facts. The name is masked, since slips are left in printers.
func PatientFact(name string) [2]string { return [2]string{"就诊人", mask.Call(name)} }

// Sheet is a document on A4 as texts, for whoever makes paper or a file of it. It is in
// Chinese: it goes to other doctors. The same document and copy give the same
// texts on any day.
type Sheet struct {
	Title        string
	Organisation string
	Number       string // the hospital's
	Facts        [][2]string
	Columns      []SheetColumn
	Rows         [][]string
	Sections     [][2]string // heading and text: 结论
	Footer       string
	Code         string // for people, in groups of four
	QR           string // path; the host puts its public address before it
	QRLines      []string
	Watermark    string // "" for the first copy
	FileName     string
	Created      time.Time
	LargeType    bool // for a resident with poor sight
}

// MarkCopy marks every copy but the first, whose number is 0, as a reprint.
func (s *Sheet) MarkCopy(number int) {
	if number > 0 {
		s.Watermark = "补打"
	}
}

// SheetColumn is one column of a Sheet's table.
type SheetColumn struct {
	Label string
	Width float64 // share of the width
	Right bool    // figures stand to the right
	Flag  bool    // a cell that is not empty marks its row
}
