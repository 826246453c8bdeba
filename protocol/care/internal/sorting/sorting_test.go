package sorting

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
)

type item struct{ key, position int }

func byKey(a, b item) int { return a.key - b.key }

// Keys repeat, so the test also compares where the unstable sorts leave equal elements.
func TestResultsEqualThoseOfPackageSlices(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, size := range []int{0, 1, 2, 12, 13, 21, 50, 1000} {
		var items []item
		var keys []int
		for i := range size {
			key := random.IntN(size/3 + 2)
			items, keys = append(items, item{key, i}), append(keys, key)
		}
		check := func(name string, got, want any) {
			if !reflect.DeepEqual(got, want) {
				t.Errorf("%s of %d elements: got %v, want %v", name, size, got, want)
			}
		}
		all := slices.Values(items)
		check("Sorted", Sorted(slices.Values(keys)), slices.Sorted(slices.Values(keys)))
		check("SortedFunc", SortedFunc(all, byKey), slices.SortedFunc(all, byKey))
		check("SortedStableFunc", SortedStableFunc(all, byKey), slices.SortedStableFunc(all, byKey))
	}
}
