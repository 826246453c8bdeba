package profile

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/seal"
)

// Set is the profiles of one file. It is safe for concurrent use; a nil *Set has only the default dialect.
type Set struct {
	path string

	mu       sync.Mutex
	version  string // of the file when it was last read
	problem  error  // of that version
	profiles []*Profile
}

const maxFileBytes = 4 << 20

// Load reads and validates a file. An empty path gives nil.
func Load(path string) (*Set, error) {
	if path == "" {
		return nil, nil
	}
	s := &Set{path: path}
	return s, s.Reload()
}

// Problem says why the file is not in use as it was last read.
func (s *Set) Problem() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.problem
}

// Reload reads the file again if it has changed. An invalid file is reported once, and the previous profiles stay.
func (s *Set) Reload() (err error) {
	if s == nil || s.path == "" {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	version := "missing"
	info, err := os.Stat(s.path)
	if err == nil {
		version = fmt.Sprint(info.ModTime(), info.Size(), info.Mode())
	}
	if version == s.version {
		return nil
	}
	defer func() { s.problem = err }()
	if s.version = version; err != nil {
		return err
	}
	if info.Size() > maxFileBytes {
		return fmt.Errorf("%s is larger than %d MiB", s.path, maxFileBytes>>20)
	}
	data, err := os.ReadFile(s.path)
	if err != nil {
		return err
	}
	parsed, err := Parse(data)
	if err != nil {
		return fmt.Errorf("%s: %w", s.path, err)
	}
	s.profiles = parsed.profiles
	return nil
}

// Parse reads a JSON array of profiles. Unknown and repeated keys are errors.
func Parse(data []byte) (*Set, error) {
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	s := &Set{}
	decoder := jsontext.NewDecoder(bytes.NewReader(data))
	err := json.UnmarshalDecode(decoder, &s.profiles, json.RejectUnknownMembers(true))
	if err == nil && len(bytes.TrimSpace(data[decoder.InputOffset():])) > 0 {
		err = errors.New("text follows the array")
	}
	if err != nil {
		line := 1 + bytes.Count(data[:decoder.InputOffset()], []byte("\n"))
		return nil, fmt.Errorf("near line %d: want a JSON array of profiles in UTF-8: %w", line, err)
	}
	for i, p := range s.profiles {
		if p == nil || p.Name == "" {
			return nil, fmt.Errorf("profile %d has no name", i+1)
		}
		if err := p.check(); err != nil {
			return nil, fmt.Errorf("profile %q: %w", p.Name, err)
		}
		canonical, err := json.Marshal(p, json.Deterministic(true))
		if err != nil {
			return nil, err
		}
		p.digest = seal.Sum(canonical).String()
		for _, earlier := range s.profiles[:i] {
			if earlier.matches(p.Application, p.Facility) {
				return nil, fmt.Errorf("profile %q is never used: %q matches the same sender first", p.Name, earlier.Name)
			}
			if slices.ContainsFunc(p.Receives, func(f Feed) bool { return slices.Contains(earlier.Receives, f) }) {
				return nil, fmt.Errorf("profiles %q and %q receive the same messages", earlier.Name, p.Name)
			}
		}
	}
	return s, nil
}

func (p *Profile) matches(application, facility string) bool {
	same := func(want, got string) bool { return want == "" || strings.EqualFold(want, strings.TrimSpace(got)) }
	return same(p.Application, application) && same(p.Facility, facility)
}

func (s *Set) find(ok func(*Profile) bool) *Profile {
	if s == nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if i := slices.IndexFunc(s.profiles, ok); i >= 0 {
		return s.profiles[i]
	}
	return nil
}

// Sender is the first profile that matches the header of an undecoded message.
func (s *Set) Sender(raw []byte) *Profile {
	const maxHeader = 4 << 10
	header := bytes.TrimLeft(raw[:min(len(raw), maxHeader)], "\r\n")
	if end := bytes.IndexAny(header, "\r\n"); end >= 0 {
		header = header[:end]
	}
	return s.find(func(p *Profile) bool {
		m, err := p.Decode(header)
		if err != nil {
			m = hl7.DecodeLenient(header)
		}
		return p.matches(m.First("MSH").Text(3), m.First("MSH").Text(4))
	})
}

// Receiver is the profile that receives a feed, or nil.
func (s *Set) Receiver(feed Feed) *Profile {
	return s.find(func(p *Profile) bool { return slices.Contains(p.Receives, feed) })
}
