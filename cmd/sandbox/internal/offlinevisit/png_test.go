package offlinevisit_test

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/image/draw"
)

const (
	stripGap    = 12  // pixels between two screens
	paletteSize = 128 // colours; with fewer, the edges of small coloured text change hue
)

func scaled(src image.Image, width int) image.Image {
	size := src.Bounds().Size()
	if size.X == width {
		return src
	}
	dst := image.NewRGBA(image.Rect(0, 0, width, size.Y*width/size.X))
	draw.CatmullRom.Scale(dst, dst.Bounds(), src, src.Bounds(), draw.Src, nil)
	return dst
}

// strip puts screens of one size side by side.
func strip(screens ...image.Image) image.Image {
	size := screens[0].Bounds().Size()
	step := size.X + stripGap
	dst := image.NewRGBA(image.Rect(0, 0, len(screens)*step-stripGap, size.Y))
	draw.Draw(dst, dst.Bounds(), image.White, image.Point{}, draw.Src)
	for i, screen := range screens {
		draw.Draw(dst, screen.Bounds().Add(image.Pt(i*step, 0)), screen, image.Point{}, draw.Src)
	}
	return dst
}

// writePalettePNG writes an image without dithering, which would blur text and compress badly.
func writePalettePNG(file string, src image.Image) error {
	dst := image.NewPaletted(src.Bounds(), paletteOf(src))
	draw.Draw(dst, dst.Bounds(), src, image.Point{}, draw.Src)
	var out bytes.Buffer
	encoder := png.Encoder{CompressionLevel: png.BestCompression}
	if err := encoder.Encode(&out, dst); err != nil {
		return err
	}
	return os.WriteFile(file, out.Bytes(), 0o644)
}

// paletteOf repeatedly adds the image's colour with the largest error: its pixel count times its squared distance from
// the palette. Backgrounds so keep their exact colours, and small coloured icons still get theirs.
func paletteOf(src image.Image) color.Palette {
	type candidate struct {
		colour           color.RGBA
		pixels, distance int64
	}
	var candidates []*candidate
	seen := map[color.RGBA]*candidate{}
	for y := range src.Bounds().Dy() {
		for x := range src.Bounds().Dx() {
			colour := color.RGBAModel.Convert(src.At(x, y)).(color.RGBA)
			if seen[colour] == nil {
				seen[colour] = &candidate{colour: colour, distance: 3 * 255 * 255}
				candidates = append(candidates, seen[colour])
			}
			seen[colour].pixels++
		}
	}
	var palette color.Palette
	for range min(paletteSize, len(candidates)) {
		worst := candidates[0]
		for _, c := range candidates {
			if c.pixels*c.distance > worst.pixels*worst.distance {
				worst = c
			}
		}
		palette = append(palette, worst.colour)
		for _, c := range candidates {
			c.distance = min(c.distance, squaredDistance(c.colour, worst.colour))
		}
	}
	return palette
}

func squaredDistance(a, b color.RGBA) int64 {
	red, green, blue := int64(a.R)-int64(b.R), int64(a.G)-int64(b.G), int64(a.B)-int64(b.B)
	return red*red + green*green + blue*blue
}

func TestPalettePNGKeepsBackgroundAndRareColour(t *testing.T) {
	background, red := color.RGBA{245, 243, 236, 255}, color.RGBA{200, 0, 0, 255}
	src := image.NewRGBA(image.Rect(0, 0, 256, 16))
	draw.Draw(src, src.Bounds(), image.NewUniform(background), image.Point{}, draw.Src)
	for x := range 256 { // more greys than the palette holds, each more frequent than the red
		src.Set(x, 0, color.Gray{Y: uint8(x)})
		src.Set(x, 1, color.Gray{Y: uint8(x)})
	}
	src.Set(9, 9, red)

	file := filepath.Join(t.TempDir(), "a.png")
	if err := writePalettePNG(file, src); err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	got, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	for at, want := range map[image.Point]color.RGBA{{5, 5}: background, {9, 9}: red} {
		if colour := got.At(at.X, at.Y); colour != want {
			t.Errorf("pixel %v is %v, want %v", at, colour, want)
		}
	}
}
