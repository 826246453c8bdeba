package archive_test

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/archivetest"
)

// write is a file's content in two pieces, and what writing ends with.
func write(text string, end error) func(io.Writer) error {
	return func(w io.Writer) error {
		for _, piece := range []string{text[:len(text)/2], text[len(text)/2:]} {
			if _, err := io.WriteString(w, piece); err != nil {
				return err
			}
		}
		return end
	}
}

func TestAFileIsThereWholeOrNotAtAll(t *testing.T) {
	for name, config := range map[string]archive.Config{
		"a folder": {Dir: t.TempDir()}, "a store": {S3: archivetest.New(t).S3},
	} {
		t.Run(name, func(t *testing.T) {
			p, err := archive.Open(config)
			if err != nil {
				t.Fatal(err)
			}
			put := func(name, text string) {
				if err := p.Put(t.Context(), name, write(text, nil)); err != nil {
					t.Fatal(err)
				}
			}
			put("n1-2", "old")
			put("n1-2", "second")
			put("n1-1", strings.Repeat("first ", 3<<19)) // 9 MB: a store has it in parts
			put("n2-1", "another node's")
			torn := errors.New("the disk under the node broke")
			if err := p.Put(t.Context(), "n1-3", write("half of it", torn)); !errors.Is(err, torn) {
				t.Errorf("a file that ended early: %v", err)
			}
			if names, err := p.Names(t.Context(), "n1-"); err != nil || !slices.Equal(names, []string{"n1-1", "n1-2"}) {
				t.Errorf("there are %v, %v", names, err)
			}
			in, err := p.Open(t.Context(), "n1-1")
			if err != nil {
				t.Fatal(err)
			}
			got, err := io.ReadAll(in)
			if err := errors.Join(err, in.Close()); err != nil || !bytes.Equal(got, bytes.Repeat([]byte("first "), 3<<19)) {
				t.Errorf("read %d bytes: %v", len(got), err)
			}
			for range 2 {
				if err := p.Remove(t.Context(), "n1-1"); err != nil {
					t.Error(err)
				}
			}
			if _, err := p.Open(t.Context(), "n1-1"); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("one that was removed: %v", err)
			}
		})
	}
}

func TestWhatACrashLeftIsSweptForOneNodeAlone(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"n1-1.part", "n2-1.part"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("x"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Folder(dir).Sweep(t.Context(), "n1-"); err != nil {
		t.Fatal(err)
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) != 1 || left[0].Name() != "n2-1.part" {
		t.Errorf("left are %v, %v", left, err)
	}
	s := archivetest.New(t)
	p, err := archive.Open(archive.Config{S3: s.S3})
	if err != nil {
		t.Fatal(err)
	}
	s.Fail(func(r *http.Request) bool { // the node dies: it neither ends its upload nor takes it back
		return r.URL.Query().Has("uploadId") && r.Method != http.MethodPut
	})
	if err := p.Put(t.Context(), "n1-1", write(strings.Repeat("x", 9<<20), nil)); err == nil {
		t.Error("an upload that the store did not end passes")
	}
	s.Fail(nil)
	if keys, unfinished := s.Keys(); len(keys) != 0 || unfinished != 1 {
		t.Fatalf("there are %v, and %d unfinished", keys, unfinished)
	}
	if err := p.Sweep(t.Context(), "n1-"); err != nil {
		t.Fatal(err)
	}
	if _, unfinished := s.Keys(); unfinished != 0 {
		t.Errorf("%d uploads stay for ever", unfinished)
	}
}

func TestAStoreThatRefusesSaysWhatToDo(t *testing.T) {
	good := archivetest.New(t).S3
	for want, spoil := range map[string]func(*archive.S3){
		"check it":           func(s *archive.S3) { s.Secret = "another" },
		"InvalidAccessKeyId": func(s *archive.S3) { s.Key = "nobody" },
		"make it, or name":   func(s *archive.S3) { s.Bucket = "gone" },
	} {
		bad := good
		spoil(&bad)
		p, err := archive.Open(archive.Config{S3: bad})
		if err != nil {
			t.Fatal(err)
		}
		if err := p.Put(t.Context(), "n1-1", write("text", nil)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q in it", err, want)
		}
	}
	if _, err := archive.Open(archive.Config{}); err == nil {
		t.Error("no place is one")
	}
}

func TestEveryUploadCarriesADigest(t *testing.T) {
	s := archivetest.New(t)
	s.Fail(func(r *http.Request) bool { return r.Method == http.MethodPut && r.Header.Get("Content-Md5") == "" })
	p, err := archive.Open(archive.Config{S3: s.S3})
	if err != nil {
		t.Fatal(err)
	}
	for _, size := range []int{10, 9 << 20} {
		if err := p.Put(t.Context(), "n1-1", write(strings.Repeat("x", size), nil)); err != nil {
			t.Errorf("%d bytes: %v", size, err)
		}
	}
}
