package archive

import (
	"context"
	"io"
	"sync/atomic"
)

// Meter counts the traffic of a Place, for progress reports.
type Meter struct{ bytes, total, files atomic.Int64 }

// Progress is a reading of a Meter.
type Progress struct {
	Bytes int64 `json:"bytes"` // read or written
	Total int64 `json:"total"` // announced to Room; 0: unknown
	Files int64 `json:"files"` // read and closed
}

// Progress may be called while the place is in use.
func (m *Meter) Progress() Progress { return Progress{m.bytes.Load(), m.total.Load(), m.files.Load()} }

// Watch resets the meter and returns p with its traffic counted. Places within p are not counted.
func (m *Meter) Watch(p Place) Place {
	m.bytes.Store(0)
	m.total.Store(0)
	m.files.Store(0)
	return metered{p, m}
}

type metered struct {
	Place
	meter *Meter
}

func (p metered) Write(b []byte) (int, error) {
	p.meter.bytes.Add(int64(len(b)))
	return len(b), nil
}

func (p metered) Room(size int64) error {
	p.meter.total.Add(size)
	return p.Place.Room(size)
}

func (p metered) Put(ctx context.Context, name string, write func(io.Writer) error) error {
	return p.Place.Put(ctx, name, func(w io.Writer) error { return write(io.MultiWriter(w, p)) })
}

func (p metered) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	file, err := p.Place.Open(ctx, name)
	if err != nil {
		return nil, err
	}
	return meteredFile{io.TeeReader(file, p), file, p.meter}, nil
}

type meteredFile struct {
	io.Reader
	file  io.Closer
	meter *Meter
}

func (f meteredFile) Close() error {
	f.meter.files.Add(1)
	return f.file.Close()
}
