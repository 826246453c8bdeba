package boot

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
)

// Report collects the problems of a configuration file, each with its line and key.
type Report struct {
	path     string
	raw      []byte
	settings []setting
	problems []problem
}

type setting struct {
	key  string // "peers[0].raft"
	line int
	text string // the value, if it is a string
	file bool   // it names a file or directory
}

type problem struct {
	line      int
	key, what string
}

// Inspect reads a configuration into v as far as possible, and reports all unknown, repeated and mistyped keys. The
// error is for a file that is not JSON at all.
func Inspect(path string, v any) (*Report, error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	r := &Report{path: path, raw: editorText(raw)}
	err = json.Unmarshal(r.raw, new(any))
	r.walk(setting{line: 1}, 0, r.raw, reflect.TypeOf(v))
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		at := problem{line: r.lineAt(int(syntax.Offset) - 1), key: "syntax", what: err.Error()}
		if last := r.settings[len(r.settings)-1].key; last != "" {
			at.key += " near " + last
		}
		r.problems = []problem{at}
		return nil, r.Err()
	}
	if err := Load(path, v); err != nil && len(r.problems) == 0 {
		return nil, err
	}
	return r, nil
}

func (r *Report) lineAt(offset int) int {
	return 1 + bytes.Count(r.raw[:min(max(offset, 0), len(r.raw))], []byte("\n"))
}

// walk records the value raw, which starts at offset, and compares it with its Go type.
func (r *Report) walk(s setting, offset int, raw []byte, t reflect.Type) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	_ = json.Unmarshal(raw, &s.text) // other values have no text
	r.settings = append(r.settings, s)
	d := json.NewDecoder(bytes.NewReader(raw))
	open, _ := d.Token() // Inspect reports syntax errors
	object := open == json.Delim('{') && (t.Kind() == reflect.Struct || t.Kind() == reflect.Map)
	list := open == json.Delim('[') && t.Kind() == reflect.Slice
	target := reflect.New(t).Interface()
	if _, custom := target.(json.Unmarshaler); custom || !object && !list {
		if err := json.Unmarshal(raw, target); err != nil {
			r.add(s, describe(err))
		}
		return
	}
	seen := map[string]int{}
	for i := 0; d.More(); i++ {
		child, name := setting{key: fmt.Sprintf("%s[%d]", s.key, i), file: s.file}, ""
		if object {
			token, err := d.Token()
			if err != nil {
				return
			}
			name = fmt.Sprint(token)
			child.key, child.line = strings.TrimPrefix(s.key+"."+name, "."), r.lineAt(offset+int(d.InputOffset()))
		}
		var value json.RawMessage
		if d.Decode(&value) != nil {
			r.settings = append(r.settings, child)
			return
		}
		start := offset + int(d.InputOffset()) - len(value)
		child.line = cmp.Or(child.line, r.lineAt(start))
		if first, repeated := seen[child.key]; repeated {
			r.add(child, fmt.Sprintf("already set on line %d", first))
		}
		seen[child.key] = child.line
		if t.Kind() != reflect.Struct {
			r.walk(child, start, value, t.Elem())
		} else if field, err := fieldNamed(t, name); err != nil {
			r.add(child, err.Error())
		} else {
			child.file = field.Tag.Get("is") == "file"
			r.walk(child, start, value, field.Type)
		}
	}
}

func fieldNamed(t reflect.Type, name string) (reflect.StructField, error) {
	hint := ""
	for _, f := range reflect.VisibleFields(t) {
		key, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if !f.IsExported() || key == "-" || f.Anonymous && key == "" {
			continue
		}
		if key = cmp.Or(key, f.Name); strings.EqualFold(key, name) {
			return f, nil
		}
		if similar(strings.ToLower(key), strings.ToLower(name)) {
			hint = fmt.Sprintf("; did you mean %q?", key)
		}
	}
	return reflect.StructField{}, errors.New("unknown key" + hint)
}

// similar reports whether two keys differ by one letter or by a swap of neighbours.
func similar(a, b string) bool {
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return len(a) <= 1 && len(b) <= 1 || len(a) == 2 && b == a[1:]+a[:1]
}

// describe words a type error without Go's type names.
func describe(err error) string {
	mistyped, ok := errors.AsType[*json.UnmarshalTypeError](err)
	if !ok {
		return err.Error()
	}
	want := map[reflect.Kind]string{
		reflect.String: "a string in quotes", reflect.Bool: "true or false", reflect.Slice: "a list in [ ]",
		reflect.Struct: "an object in { }", reflect.Map: "an object in { }", reflect.Float64: "a number",
	}[mistyped.Type.Kind()]
	return fmt.Sprintf("want %s, found %s", cmp.Or(want, "a whole number"), mistyped.Value)
}

// add keeps the first problem of each setting.
func (r *Report) add(s setting, what string) {
	key := cmp.Or(s.key, "configuration")
	if !slices.ContainsFunc(r.problems, func(p problem) bool { return p.key == key }) {
		r.problems = append(r.problems, problem{s.line, key, what})
	}
}

// Err lists the problems as "FILE:LINE: KEY: PROBLEM", or is nil.
func (r *Report) Err() (err error) {
	slices.SortStableFunc(r.problems, func(a, b problem) int { return a.line - b.line })
	for _, p := range r.problems {
		err = errors.Join(err, fmt.Errorf("%s:%d: %s: %s", r.path, p.line, p.key, p.what))
	}
	return err
}
