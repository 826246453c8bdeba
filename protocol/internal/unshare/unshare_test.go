package unshare

import (
	"reflect"
	"testing"
	"time"
)

type inner struct{ Routes []string }

type sample struct {
	inner
	At     time.Time
	Lines  []inner
	Pair   [2]inner
	Stop   *inner
	ByName map[string]inner
	Empty  []int
	Absent *inner
	count  int
}

func newSample() sample {
	po := func() inner { return inner{[]string{"po"}} }
	return sample{
		inner:  po(),
		At:     time.Unix(1, 0),
		Lines:  []inner{po()},
		Pair:   [2]inner{po(), po()},
		Stop:   new(po()),
		ByName: map[string]inner{"a": po()},
		Empty:  []int{},
		count:  1,
	}
}

func TestACopySharesNothing(t *testing.T) {
	run, ok := For(reflect.TypeFor[sample]())
	if !ok {
		t.Fatal("no plan")
	}
	original := newSample()
	own := original
	run(reflect.ValueOf(&own).Elem())
	if !reflect.DeepEqual(own, original) {
		t.Fatalf("the copy is %+v", own)
	}
	for _, part := range []inner{own.inner, own.Lines[0], own.Pair[1], *own.Stop, own.ByName["a"]} {
		part.Routes[0] = "iv"
	}
	own.Lines[0], *own.Stop, own.ByName["b"] = inner{}, inner{}, inner{}
	if !reflect.DeepEqual(original, newSample()) {
		t.Errorf("the original became %+v", original)
	}
}

func TestTypesThatCannotBeCopiedHaveNoPlan(t *testing.T) {
	type tree struct{ Children []tree }
	for _, v := range []any{tree{}, map[string]any{}, struct{ hidden []int }{}, struct{ *inner }{}} {
		if _, ok := For(reflect.TypeOf(v)); ok {
			t.Errorf("%T has a plan", v)
		}
	}
}
