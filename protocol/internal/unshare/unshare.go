// Package unshare turns a shallow copy of decoded data into a deep one, in place. General libraries for deep copies
// allocate for every struct and time, and cost nearly as much as parsing a record again.
package unshare

import (
	"reflect"
	"sync"
	"time"
)

// Func replaces every slice, map and pointer within an addressable value by a copy. Strings and times are immutable.
type Func func(reflect.Value)

type plan struct {
	run Func
	ok  bool
}

var plans sync.Map // by reflect.Type

// For gives the Func of a type. There is none for a type that contains itself, an interface, or an unexported field that
// refers to anything.
func For(t reflect.Type) (_ Func, ok bool) {
	known, found := plans.Load(t)
	if !found {
		p := planner{within: map[reflect.Type]bool{}}
		run := p.of(t)
		if run == nil {
			run = func(reflect.Value) {}
		}
		known, _ = plans.LoadOrStore(t, plan{run, !p.impossible})
	}
	return known.(plan).run, known.(plan).ok
}

type planner struct {
	within     map[reflect.Type]bool
	impossible bool
}

// of is nil for a type that refers to nothing.
func (p *planner) of(t reflect.Type) Func {
	if p.within[t] {
		p.impossible = true
		return nil
	}
	p.within[t] = true
	defer delete(p.within, t)
	switch t.Kind() {
	case reflect.Struct:
		return p.ofStruct(t)
	case reflect.Slice:
		return copySlice(p.of(t.Elem()))
	case reflect.Pointer:
		return copyPointer(p.of(t.Elem()))
	case reflect.Map:
		return copyMap(p.of(t.Elem()))
	case reflect.Array:
		return eachElement(p.of(t.Elem()))
	case reflect.Interface, reflect.Func, reflect.Chan, reflect.UnsafePointer:
		p.impossible = true
	}
	return nil
}

func (p *planner) ofStruct(t reflect.Type) Func {
	if t == reflect.TypeFor[time.Time]() {
		return nil
	}
	type field struct {
		index int
		run   Func
	}
	var fields []field
	for f := range t.Fields() {
		run := p.of(f.Type)
		if run == nil {
			continue
		}
		if embedded := f.Anonymous && f.Type.Kind() == reflect.Struct; !f.IsExported() && !embedded {
			p.impossible = true
		}
		fields = append(fields, field{f.Index[0], run})
	}
	if len(fields) == 0 {
		return nil
	}
	return func(v reflect.Value) {
		for _, f := range fields {
			f.run(v.Field(f.index))
		}
	}
}

func eachElement(element Func) Func {
	if element == nil {
		return nil
	}
	return func(v reflect.Value) {
		for i := range v.Len() {
			element(v.Index(i))
		}
	}
}

func copySlice(element Func) Func {
	elements := eachElement(element)
	return func(v reflect.Value) {
		if v.Cap() == 0 {
			return
		}
		own := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		reflect.Copy(own, v)
		v.Set(own)
		if elements != nil {
			elements(own)
		}
	}
}

func copyPointer(target Func) Func {
	return func(v reflect.Value) {
		if !v.IsNil() {
			v.Set(copyOf(v.Elem(), target).Addr())
		}
	}
}

func copyMap(element Func) Func {
	return func(v reflect.Value) {
		if v.IsNil() {
			return
		}
		own := reflect.MakeMapWithSize(v.Type(), v.Len())
		for key, value := range v.Seq2() {
			own.SetMapIndex(key, copyOf(value, element))
		}
		v.Set(own)
	}
}

func copyOf(v reflect.Value, parts Func) reflect.Value {
	own := reflect.New(v.Type()).Elem()
	own.Set(v)
	if parts != nil {
		parts(own)
	}
	return own
}
