// Package jsontree walks and masks a record's JSON by field path, keeping the digits of numbers. It knows no policy.
package jsontree

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
)

// Parse reads a value as maps, lists, texts, yes or no, and numbers with their digits.
func Parse(v protocol.Value) (any, error) {
	numbers := json.UnmarshalFromFunc(func(dec *jsontext.Decoder, into *any) error {
		if dec.PeekKind() != '0' {
			return json.SkipFunc
		}
		raw, err := dec.ReadValue()
		*into = protocol.Decimal(raw)
		return err
	})
	var tree any
	err := json.Unmarshal(v, &tree, json.WithUnmarshalers(numbers))
	return tree, err
}

// Mask is a tree with less in it where less is to be shown.
func Mask(v any, path string, less func(path, text string) (string, bool)) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for name, member := range v {
			out[name] = Mask(member, strings.TrimPrefix(path+"."+name, "."), less)
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i := range v {
			out[i] = Mask(v[i], path+"[]", less)
		}
		return out
	case nil:
		return nil
	}
	if text, is := less(path, fmt.Sprint(v)); is {
		return text
	}
	return v
}

// Prune is a tree without the members and list elements for which drop reports true.
func Prune(v any, path string, drop func(path string, member any) bool) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for name, member := range v {
			if at := strings.TrimPrefix(path+"."+name, "."); !drop(at, member) {
				out[name] = Prune(member, at, drop)
			}
		}
		return out
	case []any:
		out := []any{}
		for _, element := range v {
			if !drop(path+"[]", element) {
				out = append(out, Prune(element, path+"[]", drop))
			}
		}
		return out
	}
	return v
}

// Walk visits every text, number and yes or no of a decoded value, in order of
// the names.
func Walk(v any, path string, visit func(path string, leaf any)) {
	switch v := v.(type) {
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(v)) {
			Walk(v[name], strings.TrimPrefix(path+"."+name, "."), visit)
		}
	case []any:
		for _, each := range v {
			Walk(each, path+"[]", visit)
		}
	case nil:
	default:
		visit(path, v)
	}
}
