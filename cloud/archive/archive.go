// Package archive keeps files where a fire at the nodes does not reach: in a folder of
// another disk, or in a store that speaks S3. It knows names and bytes, not what is in
// them.
package archive

import (
	"context"
	"errors"
	"io"
)

// Place keeps files. A file is there when all of it is there to stay, never before.
type Place interface {
	// Room is protocol.ErrSpace when so many bytes are known not to fit.
	Room(size int64) error
	// Put keeps what write writes under a name. A file of that name is replaced in one step.
	Put(ctx context.Context, name string, write func(io.Writer) error) error
	// Open reads a file. fs.ErrNotExist: there is none.
	Open(ctx context.Context, name string) (io.ReadCloser, error)
	// Names lists the files whose names begin so, sorted.
	Names(ctx context.Context, prefix string) ([]string, error)
	// Remove takes a file away, if it is there.
	Remove(ctx context.Context, name string) error
	// Sweep removes what a Put of such a name left behind that never came to its end.
	// One that is under way fails.
	Sweep(ctx context.Context, prefix string) error
	// Within is a place in this one, whose files Names of this one does not list. It begins
	// with its first file.
	Within(name string) Place
	// String says to people where this is.
	String() string
}

// Sizes lists the files whose names begin so, with their sizes. It returns nil for a place that does not tell them.
func Sizes(ctx context.Context, p Place, prefix string) (map[string]int64, error) {
	sized, ok := p.(interface {
		sizes(ctx context.Context, prefix string) (map[string]int64, error)
	})
	if !ok {
		return nil, nil
	}
	return sized.sizes(ctx, prefix)
}

// Config names a place: a folder or a store.
type Config struct {
	Dir string
	S3  S3
}

// Configured reports whether a place is named.
func (c *Config) Configured() bool { return c.Dir != "" || c.S3.Bucket != "" }

// Open makes a place ready. A store is asked nothing yet: it may be away when a node begins.
func Open(c Config) (Place, error) {
	switch {
	case c.Dir != "" && c.S3.Bucket != "":
		return nil, errors.New("archive: name a folder or a bucket, not both")
	case c.Dir != "":
		return Folder(c.Dir), nil
	case c.S3.Bucket != "":
		return c.S3.open()
	}
	return nil, errors.New("archive: name a folder or a bucket")
}
