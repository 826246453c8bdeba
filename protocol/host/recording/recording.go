// Package recording reads the recording of a call from the blob store, for playback, FHIR and the export.
package recording

import (
	"fmt"
	"io"
	"slices"
	"sync"

	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/codec/webm"
)

// BlobReader is the reading half of web.Blobs.
type BlobReader interface {
	Read(ref string) (mediaType string, data []byte, err error)
}

// recordingFile is a header followed by segments, of which it holds one in memory. The blob store verifies each against
// the digest in the journal; a failure cuts the response short.
type recordingFile struct {
	blobs    BlobReader
	header   []byte
	segments []consult.CallSegment
	starts   []int64

	mu     sync.Mutex
	loaded int
	data   []byte
}

// File joins the segments of one stream into a WebM file. The caller checks access.
func File(blobs BlobReader, segments []consult.CallSegment) (io.ReadSeeker, error) {
	parts := make([]webm.Part, len(segments))
	for i, s := range segments {
		parts[i] = webm.Part{Size: s.Blob.Size, From: s.From, To: s.To, KeyFrame: s.KeyFrame, Width: s.Width, Height: s.Height}
	}
	f := &recordingFile{blobs: blobs, header: webm.Header(parts), segments: segments}
	size := int64(len(f.header))
	for _, p := range parts {
		f.starts, size = append(f.starts, size), size+p.Size
	}
	return io.NewSectionReader(f, 0, size), f.load(len(segments) - 1) // the last to be replicated
}

func (f *recordingFile) load(i int) error {
	if f.data != nil && f.loaded == i {
		return nil
	}
	_, data, err := f.blobs.Read(f.segments[i].Blob.Ref)
	if err == nil && int64(len(data)) != f.segments[i].Blob.Size {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return fmt.Errorf("read segment %d: %w", i, err)
	}
	f.loaded, f.data = i, data
	return nil
}

// ReadAt relies on the SectionReader to stay within the file.
func (f *recordingFile) ReadAt(p []byte, offset int64) (n int, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if offset < int64(len(f.header)) {
		n = copy(p, f.header[offset:])
	}
	for n < len(p) {
		at := offset + int64(n)
		next, _ := slices.BinarySearch(f.starts, at+1)
		if err := f.load(next - 1); err != nil {
			return n, err
		}
		n += copy(p[n:], f.data[at-f.starts[next-1]:])
	}
	return n, nil
}
