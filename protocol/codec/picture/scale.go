package picture

import (
	"image"
	"image/draw"
)

const maxLongSide = 16000 // bounds the result at 46 MB of pixels

// targetSize fits a picture into Side, unless that would make its short side too small to read. It never enlarges.
func targetSize(w, h int) (int, int) {
	long, short := max(w, h, 1), max(min(w, h), 1)
	to := min(long, max(Side, long*MinShortSide/short), maxLongSide)
	return max(1, w*to/long), max(1, h*to/long)
}

// shrink draws a picture on white at its target size. Each result pixel is the area-weighted mean of the source pixels
// that it covers, so thin strokes survive. It works row by row: the kernel scalers of x/image/draw would allocate
// 300 MB for a 50-megapixel photo.
func shrink(src image.Image) *image.RGBA {
	b := src.Bounds()
	sw, sh := b.Dx(), b.Dy()
	w, h := targetSize(sw, sh)
	out := image.NewRGBA(image.Rect(0, 0, w, h))
	line := image.NewRGBA(image.Rect(0, 0, sw, 1))
	row, sum := make([]int64, 3*(w+1)), make([]int64, 3*w)
	area := max(int64(sw)*int64(sh), 1)
	for y := range sh {
		draw.Draw(line, line.Rect, src, image.Pt(b.Min.X, b.Min.Y+y), draw.Src)
		shrinkRow(row, line.Pix, w)
		to := y * h / sh
		inside := min(h, (to+1)*sh-y*h)
		for i := range sum {
			sum[i] += row[i] * int64(inside)
		}
		if (y+1)*h < (to+1)*sh {
			continue
		}
		pix := out.Pix[to*out.Stride:]
		for i := range sum {
			pix[i/3*4+i%3], pix[i/3*4+3] = uint8((sum[i]+area/2)/area), 0xFF
			sum[i] = row[i] * int64(h-inside)
		}
	}
	return out
}

// shrinkRow sums one row of premultiplied RGBA pixels into w RGB cells, each with a total weight of the row's width.
func shrinkRow(cells []int64, pix []uint8, w int) {
	clear(cells)
	sw := len(pix) / 4
	for room := sw; len(pix) > 0; pix = pix[4:] {
		inside := min(w, room)
		for c := range 3 {
			v := int64(pix[c]) + int64(0xFF-pix[3])
			cells[c] += v * int64(inside)
			cells[3+c] += v * int64(w-inside)
		}
		if room -= w; room <= 0 {
			cells, room = cells[3:], room+sw
		}
	}
}
