// Package dictionary describes every kind of record, from its Go type, its rows in fields.txt and its names.json.
package dictionary

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/datanames"
)

// Kind describes the records of one kind.
type Kind struct {
	Kind    protocol.Kind    `json:"kind"`
	Name    string           `json:"name,omitempty"` // zh-CN
	Owner   care.Role        `json:"owner"`
	Kept    string           `json:"kept"`
	Purpose protocol.Purpose `json:"purpose"`
	Fields  []Field          `json:"fields"`
}

// Field describes one field.
type Field struct {
	Path     string     `json:"path"`
	Name     string     `json:"name,omitempty"` // zh-CN
	Type     string     `json:"type"`
	Level    care.Level `json:"level"` // GB/T 39725
	Category string     `json:"category"`
	Secret   bool       `json:"secret,omitzero"`
}

// Of describes all kinds that a county with this roster stores, sorted by kind.
func Of(roster []care.Service) (out []Kind) {
	holdings := map[protocol.Kind]care.Holding{}
	for _, h := range care.Holdings() {
		holdings[h.Kind] = h
	}
	names := datanames.All()
	for _, k := range care.AllKinds(roster) {
		kind := Kind{
			Kind:    k.Kind,
			Name:    cmp.Or(names.Kinds[k.Kind], care.KindLabelOf(k.Kind).Name),
			Owner:   holdings[k.Kind].Owner,
			Kept:    care.Keeps[k.Retention],
			Purpose: holdings[k.Kind].Purpose,
		}
		Walk(k.Record, func(path string, t reflect.Type) {
			row, _ := care.FieldOf(k.Kind, path) // the roster's tests require a row for every field
			kind.Fields = append(kind.Fields, Field{
				Path:     path,
				Name:     names.Field(k.Kind, path),
				Type:     typeName(t),
				Level:    row.Level,
				Category: row.Sort,
				Secret:   row.Secret(),
			})
		})
		out = append(out, kind)
	}
	slices.SortFunc(out, func(a, b Kind) int { return cmp.Compare(a.Kind, b.Kind) })
	return out
}

// namedTypes are one field each, whatever they are made of.
var namedTypes = map[reflect.Type]string{
	reflect.TypeFor[time.Time]():        "time",
	reflect.TypeFor[protocol.Ref]():     "ref",
	reflect.TypeFor[protocol.ID]():      "id",
	reflect.TypeFor[protocol.Decimal](): "decimal",
	reflect.TypeFor[care.Fen]():         "fen",
	reflect.TypeFor[care.Blob]():        "blob",
}

func typeName(t reflect.Type) string {
	if name, named := namedTypes[t]; named {
		return name
	}
	switch zero := reflect.Zero(t); {
	case zero.CanInt(), zero.CanUint():
		return "integer"
	case zero.CanFloat():
		return "decimal"
	case t.Kind() == reflect.Bool:
		return "boolean"
	case t.Kind() == reflect.String:
		return "string"
	case t == reflect.TypeFor[protocol.Rest]():
		return "json"
	case t.Kind() == reflect.Slice:
		return "bytes"
	}
	return "json"
}

// Walk visits the fields of a record's type, by the paths that fields.txt gives them.
func Walk(record any, visit func(path string, t reflect.Type)) {
	if record != nil {
		walk(reflect.TypeOf(record), "", visit)
	}
}

func walk(t reflect.Type, path string, visit func(string, reflect.Type)) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch {
	case t.Kind() == reflect.Struct && namedTypes[t] == "":
		for i := range t.NumField() {
			f := t.Field(i)
			name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
			switch {
			case name == "-" || strings.Contains(options, "unknown"):
			case f.Anonymous && name == "":
				walk(f.Type, path, visit)
			case f.IsExported():
				walk(f.Type, strings.TrimPrefix(path+"."+cmp.Or(name, f.Name), "."), visit)
			}
		}
	case t.Kind() == reflect.Slice && t.Elem().Kind() != reflect.Uint8:
		walk(t.Elem(), path+"[]", visit)
	default: // of a map the names are data, and part of the field
		visit(path, t)
	}
}
