package caretest

import (
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"

	"github.com/go-json-experiment/json"
)

// sharedWords match the translations that a program loads into one table with those of the services.
var sharedWords = []string{
	"protocol/care/screen/words/en*.json", "protocol/care/service/*/*/words/en*.json",
	"protocol/host/*/words/en*.json", "edge/*/words/en*.json", "cloud/*/words/en*.json",
}

// nameTable is a names.json. Fields are named by the last part of their path, for all kinds alike.
type nameTable struct {
	Codes  map[string]string `json:"codes"`
	Kinds  map[string]string `json:"kinds"`
	Fields map[string]string `json:"fields"`
}

// jsonFile is a decoded file of the repository.
type jsonFile[T any] struct {
	name  string
	value T
}

// readJSON decodes the files that match any pattern, each once.
func readJSON[T any](root fs.FS, patterns ...string) ([]jsonFile[T], error) {
	var names []string
	for _, pattern := range patterns {
		matches, err := fs.Glob(root, pattern)
		if err != nil {
			return nil, err
		}
		names = append(names, matches...)
	}
	slices.Sort(names)
	var files []jsonFile[T]
	for _, name := range slices.Compact(names) {
		raw, err := fs.ReadFile(root, name)
		if err != nil {
			return nil, err
		}
		f := jsonFile[T]{name: name}
		if err := json.Unmarshal(raw, &f.value, json.RejectUnknownMembers(true)); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		files = append(files, f)
	}
	return files, nil
}

func (c *conformance) readWords() ([]jsonFile[map[string]string], error) {
	patterns := append([]string{path.Join(c.dir, "words/en*.json")}, sharedWords...)
	return readJSON[map[string]string](c.root, patterns...)
}

// checkNames looks at what a resident's copy of their data would show.
func (c *conformance) checkNames() error {
	own := path.Join(c.dir, "names.json")
	tables, err := readJSON[nameTable](c.root, own, "protocol/care/service/*/*/names.json")
	if err != nil {
		return err
	}
	named := map[string]string{}
	var ownNames []string
	for _, f := range tables {
		maps.Copy(named, f.value.Kinds)
		if f.name == own {
			ownNames = slices.AppendSeq(slices.Collect(maps.Values(f.value.Kinds)), maps.Values(f.value.Fields))
		}
	}
	for _, k := range c.service.Kinds {
		if slices.Contains(PathsOf(k.Record), "person") && named[string(k.Kind)] == "" {
			c.report(own, `residents would see the code %s: give it a Chinese name under "kinds"`, k.Kind)
		}
	}
	words, err := c.readWords()
	if err != nil {
		return err
	}
	slices.Sort(ownNames)
	for _, name := range slices.Compact(ownNames) {
		key := name + "||data"
		if !slices.ContainsFunc(words, func(f jsonFile[map[string]string]) bool { return f.value[key] != "" }) {
			c.report(own, "%s has no English: add the key %q to words/en.data.json", name, key)
		}
	}
	return nil
}

// checkWords finds the contradictions with which a program would refuse to start.
func (c *conformance) checkWords() error {
	words, err := c.readWords()
	if err != nil {
		return err
	}
	for _, own := range words {
		if path.Dir(own.name) != path.Join(c.dir, "words") {
			continue
		}
		for _, key := range slices.Sorted(maps.Keys(own.value)) {
			for _, other := range words {
				if text, has := other.value[key]; has && text != own.value[key] {
					c.report(own.name, "%s is %q, but %q in %s: use that, or a key of its own such as %q",
						key, own.value[key], text, other.name, key+"||"+c.service.Name)
					break
				}
			}
		}
	}
	return nil
}
