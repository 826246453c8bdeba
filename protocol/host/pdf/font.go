package pdf

import (
	"bytes"
	"compress/bzip2"
	_ "embed"
	"fmt"
	"io"
	"sync"

	"github.com/signintech/gopdf"
)

// bzip2 packs the font 0.8 MB smaller than an update package's deflate does. That keeps the package within the
// 32 MiB that stations of the first release accept.
//
//go:embed fonts/NotoSansSC-Regular.ttf.bz2
var packedFont []byte

var notoSansSC = sync.OnceValue(func() []byte {
	font, err := io.ReadAll(bzip2.NewReader(bytes.NewReader(packedFont)))
	if err != nil {
		panic(fmt.Errorf("pdf: unpack the embedded font: %w", err))
	}
	return font
})

// FontLicence is the licence text of the embedded font.
//
//go:embed fonts/OFL.txt
var FontLicence string

// Font is the embedded TrueType font, so that a host can serve the same file to
// panels that have no Chinese font. The bytes must not be changed.
func Font() []byte { return notoSansSC() }

const family = "XYAAAA+NotoSansSC-Regular" // six letters and a plus: PDF's mark of a subset (ISO 32000-1, 9.6.4)

// fonts is parsed once: a document then costs about ten milliseconds.
var fonts = sync.OnceValues(func() (*gopdf.FontContainer, error) {
	c := &gopdf.FontContainer{}
	if err := c.AddTTFFontData(family, Font()); err != nil {
		return nil, fmt.Errorf("pdf: parse font: %w", err)
	}
	return c, nil
})
