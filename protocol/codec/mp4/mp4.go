// Package mp4 reads enough of an ISO base media file (ISO/IEC 14496-12) to tell whether browsers and set-top boxes can
// play it, and strips its metadata. It decodes no frames.
package mp4

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"slices"
)

// Errors of Probe.
var (
	ErrFormat  = errors.New("mp4: not an MP4 file")
	ErrDamaged = errors.New("mp4: truncated or damaged")
)

// Info describes a file.
type Info struct {
	Seconds  int  // rounded up
	Playable bool // unfragmented 8-bit 4:2:0 H.264 of at most 1920 pixels a side, with MPEG-4 audio or none
	AIGC     bool // its metadata labels it as AI-generated (GB 45438)
}

const (
	maxMovieBox = 16 << 20
	maxBoxes    = 1 << 16
)

// Probe reads the file's movie box.
func Probe(r io.ReaderAt, size int64) (Info, error) {
	var head [8]byte
	if _, err := r.ReadAt(head[:], 0); err != nil || string(head[4:]) != "ftyp" {
		return Info{}, ErrFormat
	}
	top, whole := boxes(io.NewSectionReader(r, 0, size))
	if !whole || len(top["moov"]) != 1 || len(top["mdat"]) == 0 || top["moov"][0].Size() > maxMovieBox {
		return Info{}, ErrDamaged
	}
	movie, err := io.ReadAll(top["moov"][0])
	if err != nil {
		return Info{}, err
	}
	info := Info{Seconds: seconds(find(movie, "mvhd"))}
	info.AIGC = bytes.Contains(slices.Concat(find(movie, "udta"), find(movie, "meta")), []byte("AIGC"))
	video, audio := false, true
	for _, track := range children(movie, "trak") {
		handler := skip(find(track, "mdia", "hdlr"), 8)
		entries := skip(find(track, "mdia", "minf", "stbl", "stsd"), 8)
		switch {
		case bytes.HasPrefix(handler, []byte("vide")):
			video = video || commonH264(find(entries, "avc1"))
		case bytes.HasPrefix(handler, []byte("soun")):
			audio = audio && find(entries, "mp4a") != nil
		}
	}
	info.Playable = video && audio && info.Seconds > 0 && len(top["moof"]) == 0
	return info, nil
}

// commonH264 accepts a visual sample entry of the Baseline, Main or High profile.
func commonH264(entry []byte) bool {
	config := find(skip(entry, 78), "avcC")
	return len(config) > 1 && slices.Contains([]byte{66, 77, 100}, config[1]) &&
		max(binary.BigEndian.Uint16(entry[24:]), binary.BigEndian.Uint16(entry[26:])) <= 1920
}

func seconds(header []byte) int {
	if len(header) < 32 {
		return 0
	}
	scale, length := binary.BigEndian.Uint32(header[12:]), uint64(binary.BigEndian.Uint32(header[16:]))
	if header[0] == 1 {
		scale, length = binary.BigEndian.Uint32(header[20:]), binary.BigEndian.Uint64(header[24:])
	}
	if scale == 0 {
		return 0
	}
	return int(min(math.Ceil(float64(length)/float64(scale)), math.MaxInt32))
}

// boxes gives the payloads of consecutive boxes by type, and whether the last one is complete.
func boxes(r *io.SectionReader) (map[string][]*io.SectionReader, bool) {
	all, whole := scan(r)
	found := map[string][]*io.SectionReader{}
	for _, b := range all {
		found[b.name] = append(found[b.name], io.NewSectionReader(r, b.payload, b.end-b.payload))
	}
	return found, whole
}

// box is where a box lies in its parent.
type box struct {
	name                string
	start, payload, end int64
}

// scan lists consecutive boxes, and reports whether the last one is complete.
func scan(r *io.SectionReader) (found []box, whole bool) {
	for at, n := int64(0), 0; r.Size()-at >= 8; n++ {
		var head [16]byte
		if read, _ := r.ReadAt(head[:], at); read < 8 || n == maxBoxes {
			return found, false
		}
		size, header := int64(binary.BigEndian.Uint32(head[:])), int64(8)
		switch size {
		case 0:
			size = r.Size() - at
		case 1:
			size, header = int64(binary.BigEndian.Uint64(head[8:])), 16
		}
		name := string(head[4:8])
		if size < header || size > r.Size()-at {
			// Some phones append a trailer that is no box.
			return found, !slices.Contains([]string{"moov", "moof", "mdat"}, name)
		}
		found = append(found, box{name, at, at + header, at + size})
		at += size
	}
	return found, true
}

func children(parent []byte, name string) (out [][]byte) {
	for _, b := range inMemory(parent) {
		if b.name == name {
			out = append(out, parent[b.payload:b.end])
		}
	}
	return out
}

func find(box []byte, path ...string) []byte {
	for _, name := range path {
		found := children(box, name)
		if len(found) == 0 {
			return nil
		}
		box = found[0]
	}
	return box
}

func skip(b []byte, n int) []byte { return b[min(n, len(b)):] }
