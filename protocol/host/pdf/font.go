package pdf

import (
	_ "embed"
	"fmt"
	"sync"

	"github.com/signintech/gopdf"
)

//go:embed fonts/NotoSansSC-Regular.ttf
var notoSansSC []byte

// FontLicence is the licence text of the embedded font.
//
//go:embed fonts/OFL.txt
var FontLicence string

// Font is the embedded TrueType font, so that a host can serve the same file to
// panels that have no Chinese font. The bytes must not be changed.
func Font() []byte { return notoSansSC }

const family = "XYAAAA+NotoSansSC-Regular" // six letters and a plus: PDF's mark of a subset (ISO 32000-1, 9.6.4)

// parsed is not a sync.OnceValues, whose initialiser would link the font's 10 MB into programs that print nothing.
var parsed struct {
	once  sync.Once
	fonts gopdf.FontContainer
	err   error
}

// fonts parses the font once: a document then costs about ten milliseconds.
func fonts() (*gopdf.FontContainer, error) {
	parsed.once.Do(func() { parsed.err = parsed.fonts.AddTTFFontData(family, notoSansSC) })
	if parsed.err != nil {
		return nil, fmt.Errorf("pdf: parse font: %w", parsed.err)
	}
	return &parsed.fonts, nil
}
