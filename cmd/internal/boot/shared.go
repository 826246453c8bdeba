package boot

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"xiangyi/protocol/host/keystore"
)

// Sharable lists the keys of cloud.json that can be the same on every node.
var Sharable = []string{
	"accounts", "calls", "check", "fhir", "hospital", "lectures", "llm", "payment", "phone", "platforms", "regulator",
	"sms", "tv",
}

// Shared are integration settings with the files that they name, as they travel between nodes.
type Shared struct {
	Sections map[string]json.RawMessage `json:"sections"`
	Files    map[string][]byte          `json:"files,omitempty"` // by the value that names them
}

// labelKeys never name a file, whatever lies beside the settings.
var labelKeys = []string{"name", "title", "provider", "model", "organisation", "signature", "sender", "receiver", "client", "ffmpeg"}

// ReadShared reads a file of integration settings. Every value that names a file, from that file's folder, brings it along.
func ReadShared(path string) (Shared, error) {
	s := Shared{Files: map[string][]byte{}}
	if err := Look(path, &s.Sections); err != nil {
		return s, err
	}
	if err := s.checkKeys(); err != nil {
		return s, fmt.Errorf("%s: %w", path, err)
	}
	_, err := s.rewrite(func(key, value string) (string, error) {
		name := from(filepath.Dir(path), value)
		if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() || slices.Contains(labelKeys, key) {
			return value, nil
		}
		content, err := (*keystore.Key)(nil).ReadFile(name)
		if err != nil {
			return "", fmt.Errorf("%s: want a readable file that is not in a keystore: %w", key, err)
		}
		s.Files[value] = content
		return value, nil
	})
	return s, err
}

func (s *Shared) checkKeys() error {
	for _, key := range slices.Sorted(maps.Keys(s.Sections)) {
		if key == "outlet" {
			return errors.New(`"outlet" cannot be shared, since each node has its own routes; to open /v1/, set regulator.listen`)
		}
		if !slices.Contains(Sharable, key) && renamedSections[key] == "" {
			return fmt.Errorf("%q cannot be shared; these can: %s", key, strings.Join(Sharable, ", "))
		}
	}
	return nil
}

// rewrite gives the sections with every string replaced.
func (s *Shared) rewrite(replace func(key, value string) (string, error)) (map[string]any, error) {
	var walk func(key string, v any) (any, error)
	walk = func(key string, v any) (_ any, err error) {
		switch v := v.(type) {
		case string:
			return replace(key, v)
		case []any:
			for i := 0; i < len(v) && err == nil; i++ {
				v[i], err = walk(key, v[i])
			}
		case map[string]any:
			for k := range v {
				if v[k], err = walk(k, v[k]); err != nil {
					break
				}
			}
		}
		return v, err
	}
	out := map[string]any{}
	for key, raw := range s.Sections {
		d := json.NewDecoder(bytes.NewReader(raw))
		d.UseNumber()
		var v any
		err := d.Decode(&v)
		if err == nil {
			out[key], err = walk(key, v)
		}
		if err != nil {
			return nil, err
		}
	}
	return out, nil
}

// Load is the function Load with the shared sections added. Their files are written to dir, which is emptied first.
// A section of the node's own file wins and is named in overridden, unless force is set or it holds only "listen".
func (s *Shared) Load(path, dir string, force bool, v any) (overridden []string, err error) {
	var own map[string]json.RawMessage
	if err := Look(path, &own); err != nil {
		return nil, err
	}
	sections, err := s.unpack(dir)
	if err != nil {
		return nil, err
	}
	for _, key := range slices.Sorted(maps.Keys(sections)) {
		var local map[string]any
		_ = json.Unmarshal(own[key], &local) // not every section is an object
		shared, isObject := sections[key].(map[string]any)
		switch {
		case isObject && len(local) == 1 && local["listen"] != nil:
			shared["listen"] = local["listen"]
		case own[key] != nil && !force:
			overridden = append(overridden, key)
			continue
		}
		if own[key], err = json.Marshal(sections[key]); err != nil {
			return nil, err
		}
	}
	raw, err := json.Marshal(own)
	if err != nil {
		return nil, err
	}
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields()
	if err := d.Decode(v); err != nil {
		return nil, fmt.Errorf("shared settings: %w", err)
	}
	here(filepath.Dir(path), reflect.ValueOf(v).Elem())
	migrate(v)
	return overridden, nil
}

func (s *Shared) unpack(dir string) (map[string]any, error) {
	dir, err := filepath.Abs(dir)
	if err == nil {
		err = s.checkKeys()
	}
	if err == nil {
		err = os.RemoveAll(dir)
	}
	if err == nil {
		err = os.MkdirAll(dir, 0o700)
	}
	if err != nil {
		return nil, err
	}
	names := slices.Sorted(maps.Keys(s.Files))
	return s.rewrite(func(key, value string) (string, error) {
		at := slices.Index(names, value)
		if at < 0 || slices.Contains(labelKeys, key) {
			return value, nil
		}
		path := filepath.Join(dir, fmt.Sprintf("%d-%s", at, filepath.Base(value)))
		return path, os.WriteFile(path, s.Files[value], 0o600)
	})
}
