package screen

import (
	"io/fs"
)

// MetricCSS is the stylesheet of a panel of which only the width is known.
func MetricCSS(widthPx int, widthMM float64) []byte {
	return Metric{WidthPx: widthPx, WidthMM: widthMM}.CSS()
}

// Assets is a file system of the embedded files under their hashed names.
func Assets() fs.FS { return Static(nil, nil) }
