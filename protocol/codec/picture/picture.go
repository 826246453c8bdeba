// Package picture makes photos fit to keep: upright, of bounded size, and
// without what a telephone writes into them beside the picture (the place, the
// owner).
package picture

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	_ "image/png" // phones and scanners send both

	_ "golang.org/x/image/webp" // pictures saved from chat apps
)

// What is refused.
var (
	ErrFormat = errors.New("picture: not JPEG, PNG or WebP, or damaged")
	ErrLarge  = errors.New("picture: too many pixels")
)

const (
	// Side is the longest side of what Normal makes, in pixels: a page of A4
	// photographed whole stays readable. Long screenshots stay longer.
	Side = 1600
	// MinShortSide keeps the text of a long screenshot legible.
	MinShortSide = 720
	// Quality of what Normal makes, on libjpeg's scale.
	Quality = 82
	// MediaType of what Normal makes.
	MediaType = "image/jpeg"
)

// Normal decodes a JPEG, PNG or WebP photo, turns it upright, scales it down,
// and encodes it as JPEG. Nothing of the original's metadata stays.
// It takes up to 220 MB, so callers do one at a time. Errors: ErrFormat, ErrLarge.
func Normal(data []byte) ([]byte, error) {
	config, format, err := image.DecodeConfig(bytes.NewReader(data))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrFormat, err)
	}
	if err := checkSize(data, format, config); err != nil {
		return nil, err
	}
	src, _, err := image.Decode(bytes.NewReader(data))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrFormat, err)
	}
	var out bytes.Buffer
	if err := jpeg.Encode(&out, upright(shrink(src), orientation(data)), &jpeg.Options{Quality: Quality}); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrFormat, err)
	}
	return out.Bytes(), nil
}

// upright turns a picture by its EXIF orientation, 1 to 8.
func upright(src *image.RGBA, orientation int) *image.RGBA {
	w, h := src.Bounds().Dx(), src.Bounds().Dy()
	from := map[int]func(x, y int) (int, int){ // where the pixel at x, y comes from
		2: func(x, y int) (int, int) { return w - 1 - x, y },
		3: func(x, y int) (int, int) { return w - 1 - x, h - 1 - y },
		4: func(x, y int) (int, int) { return x, h - 1 - y },
		5: func(x, y int) (int, int) { return y, x },
		6: func(x, y int) (int, int) { return y, h - 1 - x },
		7: func(x, y int) (int, int) { return w - 1 - y, h - 1 - x },
		8: func(x, y int) (int, int) { return w - 1 - y, x },
	}[orientation]
	if from == nil {
		return src
	}
	size := image.Rect(0, 0, w, h)
	if orientation >= 5 {
		size = image.Rect(0, 0, h, w)
	}
	out := image.NewRGBA(size)
	for y := range size.Dy() {
		for x := range size.Dx() {
			sx, sy := from(x, y)
			out.SetRGBA(x, y, src.RGBAAt(sx, sy))
		}
	}
	return out
}
