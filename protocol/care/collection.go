package care

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"xiangyi/protocol"
)

// Collection is the one declaration of a kind whose records are a T. Read, All, Put and the others take it.
//
// Its operations are fields, not methods: Go compiles each method of a generic type four times, in every package that
// names the type.
type Collection[T any] struct {
	// Ref names a record.
	Ref func(ID) protocol.Ref
	// Index adds an index, and gives the query for all its rows. Call it where the collection is declared.
	Index func(protocol.Index) protocol.Query
	// Kind gives the declaration, for Service.Kinds.
	Kind func() Kind

	declared *declaration
}

// Declare makes a collection. rules has what is optional: its subject, custody, and how conflicts end. Whose the records
// are is a method of T; see Owned.
func Declare[T any](name protocol.Kind, class protocol.Class, retention protocol.Retention, rules Kind) Collection[T] {
	return Collection[T](declare(name, class, retention, rules, reflect.TypeFor[T]()))
}

// As reads the records of a kind as a T that it does not declare. It is for code that handles any kind, such as a rule
// that needs only a record's time.
func As[T any](name protocol.Kind) Collection[T] {
	return Collection[T](collectionOf(&declaration{kind: Kind{KindSpec: protocol.KindSpec{Kind: name}}}))
}

// untyped has the fields of every Collection, so that they are made by code that compiles once.
type untyped = Collection[struct{}]

type declaration struct {
	kind    Kind
	subject []int // the field that Kind.Subject names
}

func declare(name protocol.Kind, class protocol.Class, retention protocol.Retention, k Kind, record reflect.Type) untyped {
	k.Kind, k.Class, k.Retention, k.Record = name, class, retention, reflect.Zero(record).Interface()
	d := &declaration{kind: k}
	if k.Subject != "" {
		d.subject = subjectField(record, k.Subject)
	}
	return collectionOf(d)
}

func collectionOf(d *declaration) untyped {
	return untyped{Ref: d.ref, Index: d.addIndex, Kind: d.list, declared: d}
}

func subjectField(record reflect.Type, name string) []int {
	for _, f := range reflect.VisibleFields(record) {
		if tagged, _, _ := strings.Cut(f.Tag.Get("json"), ","); tagged == name && f.Type == reflect.TypeFor[ID]() {
			return f.Index
		}
	}
	panic(fmt.Sprintf("%s has no ID %q for its subject", record, name))
}

func (d *declaration) ref(id ID) protocol.Ref { return protocol.Ref{Kind: d.kind.Kind, ID: id} }

func (d *declaration) addIndex(index protocol.Index) protocol.Query {
	d.kind.Indexes = append(d.kind.Indexes, index)
	return protocol.Query{Kind: d.kind.Kind, Index: index.Name}
}

func (d *declaration) list() Kind {
	k := d.kind
	k.Indexes = slices.Clip(k.Indexes)
	return k
}

// holds refuses a query or a draft of another kind, whose records would be taken for this collection's.
func (d *declaration) holds(kind protocol.Kind) error {
	if kind != d.kind.Kind {
		return fmt.Errorf("the collection %s does not hold %q", d.kind.Kind, kind)
	}
	return nil
}
