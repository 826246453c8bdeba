// Package drafts stores unfinished forms as encrypted files on one host. Drafts are not records: they change with
// every keystroke and must be deletable, so they stay out of the journal and are not replicated.
package drafts

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Limits of the store.
const (
	Lifetime    = 7 * 24 * time.Hour // from the last save
	MaxPerOwner = 200

	SweepInterval = time.Hour

	maxClosed = 1024
)

// Errors of Save.
var (
	ErrFull   = errors.New("too many drafts")
	ErrClosed = errors.New("form was already submitted or discarded")
)

// Draft holds the fields of one form that its owner changed.
type Draft struct {
	Owner   string     `json:"owner"`
	Form    string     `json:"form"` // identifies the form across page loads
	Load    string     `json:"load"` // identifies one page load of it
	Page    string     `json:"page"`
	Title   string     `json:"title"`
	Person  string     `json:"person,omitzero"`  // the patient whom the form is about, if one
	Patient string     `json:"patient,omitzero"` // their name, for the list on the home page
	Action  string     `json:"action,omitzero"`  // that the form runs
	Prose   bool       `json:"prose,omitzero"`   // the form has a text area
	Saved   time.Time  `json:"saved,omitzero"`
	Values  url.Values `json:"values,omitzero"`
	Stamp   string     `json:"stamp,omitzero"` // of the edit form in which they were typed
}

// Store keeps one directory an owner and one file a form. Dir is created at the first save.
type Store struct {
	Dir  string
	Key  seal.Key
	Rand io.Reader
	Now  func() time.Time
	// Erased is when a patient's data was last erased. Drafts about them from before are deleted. May be nil.
	Erased func(person string) time.Time

	mu     sync.Mutex
	closed []string // page loads whose late autosaves are ignored
	swept  time.Time
}

// name is a keyed digest, so that file names reveal neither user nor patient.
func (s *Store) name(text string) string { return seal.Sum(s.Key[:], []byte(text)).String()[:32] }

func (s *Store) path(owner, form string) string {
	return filepath.Join(s.Dir, s.name(owner), s.name(form))
}

// binding ties a file to its place, so that it cannot be moved to another owner or form.
func binding(path string) []byte {
	return []byte(filepath.Base(filepath.Dir(path)) + filepath.Base(path))
}

// Save replaces a draft and syncs it to disk. A draft without values is removed.
func (s *Store) Save(d Draft) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	path := s.path(d.Owner, d.Form)
	switch {
	case slices.Contains(s.closed, d.Load):
		return ErrClosed
	case len(d.Values) == 0:
		return remove(path)
	}
	s.sweep()
	if _, err := os.Stat(path); err != nil && len(entries(filepath.Dir(path))) >= MaxPerOwner {
		return ErrFull
	}
	d.Saved = s.Now()
	if err := s.write(path, d); err != nil {
		return fmt.Errorf("save draft: %w", err)
	}
	return nil
}

func (s *Store) write(path string, d Draft) error {
	raw, err := json.Marshal(d)
	if err != nil {
		return err
	}
	sealed, err := seal.Seal(s.Key, s.Rand, raw, binding(path))
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	if err := keystore.Write(path, sealed); err != nil {
		return err
	}
	return os.Chtimes(path, d.Saved, d.Saved)
}

// Get returns a draft. One that has expired, was erased or cannot be decrypted is absent.
func (s *Store) Get(owner, form string) (Draft, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.read(owner, s.path(owner, form))
}

func (s *Store) read(owner, path string) (d Draft, ok bool) {
	sealed, err := os.ReadFile(path)
	if err != nil {
		return Draft{}, false
	}
	raw, err := seal.Open(s.Key, sealed, binding(path))
	if err != nil && owner != "" {
		raw, err = seal.Open(s.Key, sealed, ownerBinding(owner, path))
	}
	if err != nil || json.Unmarshal(raw, &d) != nil || s.Now().Sub(d.Saved) > Lifetime {
		return Draft{}, false
	}
	if d.Person != "" && s.Erased != nil && !d.Saved.After(s.Erased(d.Person)) {
		_ = remove(path) // the next read tries again
		return Draft{}, false
	}
	return d, true
}

// About returns every owner's drafts about a patient, newest first.
func (s *Store) About(person string) (out []Draft) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, dir := range entries(s.Dir) {
		for _, path := range entries(dir) {
			if d, ok := s.read("", path); ok && d.Person == person && person != "" {
				out = append(out, d)
			}
		}
	}
	slices.SortFunc(out, func(a, b Draft) int { return b.Saved.Compare(a.Saved) })
	return out
}

// List returns an owner's drafts, newest first.
func (s *Store) List(owner string) (out []Draft) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sweep()
	for _, path := range entries(filepath.Join(s.Dir, s.name(owner))) {
		if d, ok := s.read(owner, path); ok {
			out = append(out, d)
		}
	}
	slices.SortFunc(out, func(a, b Draft) int { return b.Saved.Compare(a.Saved) })
	return out
}

// Delete removes a draft. An autosave still in flight from the same page load cannot bring it back.
func (s *Store) Delete(d Draft) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = append(s.closed[max(0, len(s.closed)-maxClosed):], d.Load)
	return remove(s.path(d.Owner, d.Form))
}

// Sweep removes expired and erased drafts on a host where nobody saves or lists any.
func (s *Store) Sweep() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sweep()
}

// sweep removes everybody's expired and erased files, at most once a SweepInterval.
func (s *Store) sweep() {
	now := s.Now()
	if now.Sub(s.swept).Abs() < SweepInterval {
		return
	}
	s.swept = now
	for _, dir := range entries(s.Dir) {
		for _, path := range entries(dir) {
			if info, err := os.Stat(path); err == nil && now.Sub(info.ModTime()) > Lifetime {
				_ = remove(path) // the next sweep tries again
			} else {
				s.read("", path) // which removes an erased one
			}
		}
	}
}

func entries(dir string) (paths []string) {
	found, _ := os.ReadDir(dir) // missing until the first save
	for _, e := range found {
		paths = append(paths, filepath.Join(dir, e.Name()))
	}
	return paths
}

func remove(path string) error {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("delete draft: %w", err)
	}
	return nil
}
