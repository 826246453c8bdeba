package screen

import (
	"encoding/binary"
	"html/template"
	"io"
	"math"
	"reflect"
	"sync"
	"time"
)

// A template that begins with {{memoize}} is rendered once for each value of its dot, language and icon set. The cache
// key has every field that the dot reaches, so no change of value can show old HTML. Such a template stands between tags,
// and its dot is plain data, without cycles, whose methods read nothing else.
const (
	memoizeMark  = "memoize"
	callMemoized = "callMemoized" // the function that settle puts in place of calls of such a template
)

func (s *compiled) memoizer(t *template.Template, b binding) func(string, reflect.Value) (template.HTML, error) {
	return func(name string, dot reflect.Value) (template.HTML, error) {
		draw := func(w io.Writer) error { return t.ExecuteTemplate(w, name, dot) }
		key := valueKeys.Get().(*valueKey)
		defer valueKeys.Put(key)
		key.bytes, key.opaque = key.bytes[:0], false
		key.typed(dot)
		if key.opaque {
			return drawAlways(draw)
		}
		return drawOnce(&s.memoized, part{b, name, string(key.bytes)}, draw)
	}
}

// valueKey encodes a value, so that equal bytes mean equal values.
type valueKey struct {
	bytes  []byte
	opaque bool // the value has a part that cannot be encoded, such as a function
}

var valueKeys = sync.Pool{New: func() any { return new(valueKey) }}

func (k *valueKey) number(n uint64) { k.bytes = binary.AppendUvarint(k.bytes, n) }

func (k *valueKey) flag(set bool) {
	if set {
		k.bytes = append(k.bytes, 1)
	} else {
		k.bytes = append(k.bytes, 0)
	}
}

// typed encodes a value whose type the place that holds it does not fix.
func (k *valueKey) typed(v reflect.Value) {
	k.flag(v.IsValid())
	if v.IsValid() {
		k.number(uint64(reflect.ValueOf(v.Type()).Pointer()))
		k.value(v)
	}
}

func (k *valueKey) value(v reflect.Value) {
	switch kind := v.Kind(); {
	case kind == reflect.String:
		k.number(uint64(v.Len()))
		k.bytes = append(k.bytes, v.String()...)
	case kind == reflect.Bool:
		k.flag(v.Bool())
	case kind == reflect.Struct:
		k.fields(v)
	case kind == reflect.Slice, kind == reflect.Array:
		k.number(uint64(v.Len()))
		for i := range v.Len() {
			k.value(v.Index(i))
		}
	case kind == reflect.Pointer:
		k.flag(v.IsNil())
		if !v.IsNil() {
			k.value(v.Elem())
		}
	case kind == reflect.Interface:
		k.typed(v.Elem())
	case v.CanInt():
		k.number(uint64(v.Int()))
	case v.CanUint():
		k.number(v.Uint())
	case v.CanFloat():
		k.number(math.Float64bits(v.Float()))
	case !v.IsZero():
		k.opaque = true
	}
}

func (k *valueKey) fields(v reflect.Value) {
	switch {
	case v.Type() != reflect.TypeFor[time.Time]():
		for i := range v.NumField() {
			k.value(v.Field(i))
		}
	case v.CanInterface(): // its own fields would lead into the zone's tables
		t, _ := reflect.TypeAssert[time.Time](v)
		_, offset := t.Zone()
		k.number(uint64(t.Unix()))
		k.number(uint64(t.Nanosecond()))
		k.number(uint64(offset))
	default:
		k.opaque = true
	}
}
