package serviceregistry_test

import (
	"reflect"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

// setAll gives every exported part of a value a content that depends on n. It writes through the slices, maps and
// pointers that are there, so that whatever shares them changes too.
func setAll(v reflect.Value, n, depth int) {
	const maxDepth = 8
	switch {
	case depth > maxDepth:
		return
	case v.Type() == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Unix(int64(n), 0).UTC()))
		return
	case v.Type() == reflect.TypeFor[protocol.Rest]():
		if v.Len() == 0 {
			v.SetBytes([]byte(`{"of a later release":0}`))
		}
		v.Index(v.Len() - 2).SetUint(uint64('0' + n))
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(string(rune('0' + n)))
	case reflect.Bool:
		v.SetBool(n%2 == 1)
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() || field.Anonymous {
				setAll(value, n, depth+1)
			}
		}
	case reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(v.Type().Elem()))
		}
		setAll(v.Elem(), n, depth+1)
	case reflect.Slice:
		if v.Len() == 0 {
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		}
		setAll(v.Index(0), n, depth+1)
	case reflect.Map:
		if v.IsNil() {
			v.Set(reflect.MakeMap(v.Type()))
		}
		key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		setAll(key, 1, depth+1)
		if present := v.MapIndex(key); present.IsValid() {
			value.Set(present)
		}
		setAll(value, n, depth+1)
		v.SetMapIndex(key, value)
	default:
		if v.CanInt() {
			v.SetInt(int64(n))
		} else if v.CanUint() {
			v.SetUint(uint64(n))
		}
	}
}

func TestNoReaderCanChangeAnothersRecord(t *testing.T) {
	for _, kind := range care.AllKinds(serviceregistry.Services()) {
		record := reflect.TypeOf(kind.Record)
		filled := reflect.New(record)
		setAll(filled.Elem(), 1, 0)
		value, err := protocol.Encode(filled.Interface())
		if err != nil {
			t.Fatalf("%s: %v", kind.Kind, err)
		}
		want := reflect.New(record).Interface()
		if err := protocol.Decode(value, want); err != nil {
			t.Fatalf("%s: %v", kind.Kind, err)
		}
		for read := range 3 {
			got := reflect.New(record)
			if err := (&protocol.Write{Value: value}).Decode(got.Interface()); err != nil {
				t.Fatalf("%s: %v", kind.Kind, err)
			}
			if !reflect.DeepEqual(got.Interface(), want) {
				t.Fatalf("read %d of %s gives\n%+v, want\n%+v", read, kind.Kind, got.Interface(), want)
			}
			setAll(got.Elem(), 2, 0)
		}
	}
}
