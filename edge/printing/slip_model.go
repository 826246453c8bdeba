package printing

import (
	"fmt"
	"image"
	"image/draw"
	"slices"

	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"

	"xiangyi/devices/printer/escpos"
	"xiangyi/devices/printer/raw9100"
	"xiangyi/protocol/host/pdf"
)

// SlipModel describes a receipt printer. The zero value has status, 58 mm paper, GB 18030 and a full cut.
type SlipModel struct {
	NoStatus   bool           `json:"noStatus"` // it does not answer DLE EOT
	NoFence    bool           `json:"noFence"`  // it does not answer GS r
	Columns    int            `json:"columns"`
	Charset    escpos.Charset `json:"charset"`
	PartialCut bool           `json:"partialCut"`
}

// UseSlipPrinter configures the receipt printer at an address. It does not connect.
func (c *Config) UseSlipPrinter(address string, m SlipModel) error {
	if m.Columns != 0 && (m.Columns < 24 || m.Columns > 64) {
		return fmt.Errorf("columns is %d, want 24 to 64", m.Columns)
	}
	if !slices.Contains([]escpos.Charset{"", escpos.GB18030, escpos.GBK, escpos.GB2312}, m.Charset) {
		return fmt.Errorf("charset is %q, want gb18030, gbk or gb2312", m.Charset)
	}
	c.Slips = raw9100.New(raw9100.Options{Addr: address, Mute: m.NoStatus, NoFence: m.NoFence})
	c.Unconfirmed = m.NoStatus || m.NoFence
	c.Profile = escpos.Profile{Columns: m.Columns, Charset: m.Charset, Partial: m.PartialCut, Draw: drawLine}
	return nil
}

// columnDots is the width of a half-width character in the printer's own font.
const columnDots = 12

// drawLine draws a line on the printer's character grid, or returns nil if the embedded font lacks a character too.
func drawLine(line string) image.Image {
	parsed, err := opentype.Parse(pdf.Font())
	if err != nil {
		return nil
	}
	face, err := opentype.NewFace(parsed, &opentype.FaceOptions{Size: 2 * columnDots, DPI: 72})
	if err != nil {
		return nil
	}
	out := image.NewGray(image.Rect(0, 0, escpos.Width(line)*columnDots, 30))
	draw.Draw(out, out.Rect, image.White, image.Point{}, draw.Src)
	for i, r := range line {
		if _, ok := face.GlyphAdvance(r); !ok {
			return nil
		}
		at := fixed.P(escpos.Width(line[:i])*columnDots, 2*columnDots-1)
		(&font.Drawer{Dst: out, Src: image.Black, Face: face, Dot: at}).DrawString(string(r))
	}
	return out
}
