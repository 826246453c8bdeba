package boot

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// Removes reports whether a section is null, which takes it out of the shared settings.
func (s *Shared) Removes(section string) bool { return string(s.Sections[section]) == "null" }

// With returns the settings with each section of change replaced or removed. The others stay, with their files.
func (s *Shared) With(change Shared) (Shared, error) {
	out := Shared{Sections: map[string]json.RawMessage{}, Files: map[string][]byte{}}
	for _, key := range slices.Sorted(maps.Keys(s.Sections)) {
		if change.Sections[key] != nil || change.Sections[renamedSections[key]] != nil {
			continue
		}
		files, err := s.filesOf(key)
		if err != nil {
			return out, err
		}
		for name, content := range files {
			if given, collides := change.Files[name]; collides && !bytes.Equal(given, content) {
				return out, fmt.Errorf("the section %s has another file named %s: rename yours, or give %[1]s too", key, name)
			}
			out.Files[name] = content
		}
		out.Sections[key] = s.Sections[key]
	}
	for key, section := range change.Sections {
		if !change.Removes(key) {
			out.Sections[key] = section
		}
	}
	maps.Copy(out.Files, change.Files)
	return out, nil
}

// filesOf returns the files that one section names.
func (s *Shared) filesOf(section string) (map[string][]byte, error) {
	files := map[string][]byte{}
	one := Shared{Sections: map[string]json.RawMessage{section: s.Sections[section]}}
	_, err := one.rewrite(func(key, value string) (string, error) {
		if content, found := s.Files[value]; found && !slices.Contains(labelKeys, key) {
			files[value] = content
		}
		return value, nil
	})
	return files, err
}
