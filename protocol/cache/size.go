package cache

import (
	"reflect"
	"time"
)

// SizeOf estimates the bytes of an entry by walking it. It counts all that the entry points to, so it suits only plain
// data that nobody changes meanwhile. It does not look into functions and channels.
func SizeOf[K, V any](key K, value V) int {
	s := sizer{}
	return s.total(reflect.ValueOf(&key).Elem()) + s.total(reflect.ValueOf(&value).Elem())
}

// sizer has the addresses that were counted.
type sizer map[uintptr]bool

func (s sizer) total(v reflect.Value) int { return int(v.Type().Size()) + s.indirect(v) }

// indirect is the size of what v refers to, without v itself.
func (s sizer) indirect(v reflect.Value) (bytes int) {
	switch v.Kind() {
	case reflect.String:
		return v.Len()
	case reflect.Interface:
		if !v.IsNil() {
			return s.total(v.Elem())
		}
	case reflect.Pointer:
		if v.Type() != reflect.TypeFor[*time.Location]() && s.isNew(v) {
			return s.total(v.Elem())
		}
	case reflect.Struct:
		for i := range v.NumField() {
			bytes += s.indirect(v.Field(i))
		}
	case reflect.Slice:
		return v.Cap()*int(v.Type().Elem().Size()) + s.elements(v)
	case reflect.Array:
		return s.elements(v)
	case reflect.Map:
		if !s.isNew(v) {
			return 0
		}
		// A map has up to as many free slots as used ones.
		bytes = 2 * v.Len() * int(v.Type().Key().Size()+v.Type().Elem().Size())
		for entry := v.MapRange(); entry.Next(); {
			bytes += s.indirect(entry.Key()) + s.indirect(entry.Value())
		}
	}
	return bytes
}

func (s sizer) elements(v reflect.Value) (bytes int) {
	if isNumber := v.Type().Elem().Kind() <= reflect.Complex128; isNumber {
		return 0
	}
	for i := range v.Len() {
		bytes += s.indirect(v.Index(i))
	}
	return bytes
}

func (s sizer) isNew(v reflect.Value) bool {
	if v.IsNil() || s[v.Pointer()] {
		return false
	}
	s[v.Pointer()] = true
	return true
}
