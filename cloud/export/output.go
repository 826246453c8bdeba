package export

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/go-json-experiment/json"
)

// output makes the files of an export. Names are relative and use slashes.
type output struct {
	dir   string
	lines map[string]*lineFile // one for each kind, resource type and index
}

func (o *output) path(name string) string { return filepath.Join(o.dir, filepath.FromSlash(name)) }

// file is buffered. writeManifest syncs all files at the end.
type file struct {
	*bufio.Writer
	os *os.File
}

func (f *file) Close() error { return errors.Join(f.Flush(), f.os.Close()) }

func (o *output) create(name string) (*file, error) {
	if err := os.MkdirAll(filepath.Dir(o.path(name)), 0o700); err != nil {
		return nil, err
	}
	f, err := os.OpenFile(o.path(name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return nil, err
	}
	return &file{bufio.NewWriterSize(f, 16<<10), f}, nil
}

func (o *output) writeFile(name string, content io.Reader) error {
	f, err := o.create(name)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, content)
	return errors.Join(err, f.Close())
}

// lineFile holds one JSON value a line.
type lineFile struct {
	*file
	count int64
}

func (o *output) lineFile(name string) (*lineFile, error) {
	if o.lines[name] == nil {
		f, err := o.create(name)
		if err != nil {
			return nil, err
		}
		o.lines[name] = &lineFile{file: f}
	}
	return o.lines[name], nil
}

func (o *output) appendLine(name string, line []byte) error {
	f, err := o.lineFile(name)
	if err != nil {
		return err
	}
	f.count++
	_, err = f.Write(append(line, '\n'))
	return err
}

func (o *output) appendJSON(name string, v any) error {
	line, err := json.Marshal(v)
	if err != nil {
		return fmt.Errorf("encode a line of %s: %w", name, err)
	}
	return o.appendLine(name, line)
}

func (o *output) close() (err error) {
	for _, f := range o.lines {
		err = errors.Join(err, f.Close())
	}
	return err
}
