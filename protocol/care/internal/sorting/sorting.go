// Package sorting has the sort functions of package slices, with the same results and far less machine code.
//
// Package slices compiles its whole algorithm for each element type in each package, 10 to 20 kB a time. These
// functions call package sort, which has the same algorithms compiled once. They are slower and allocate, so use
// package slices where the sort itself is the work.
package sorting

import (
	"cmp"
	"iter"
	"slices"
	"sort"
)

// Sort sorts s in ascending order.
func Sort[E cmp.Ordered](s []E) {
	if len(s) > 1 {
		sort.Slice(s, func(i, j int) bool { return cmp.Less(s[i], s[j]) })
	}
}

// SortFunc sorts s in the order of compare, which is negative if a comes before b.
func SortFunc[E any](s []E, compare func(a, b E) int) {
	if len(s) > 1 {
		sort.Slice(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
	}
}

// SortStableFunc is SortFunc, but keeps equal elements in their order.
func SortStableFunc[E any](s []E, compare func(a, b E) int) {
	if len(s) > 1 {
		sort.SliceStable(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
	}
}

// Sorted collects seq into a new slice, and sorts that with Sort.
func Sorted[E cmp.Ordered](seq iter.Seq[E]) []E {
	s := slices.Collect(seq)
	Sort(s)
	return s
}

// SortedFunc collects seq into a new slice, and sorts that with SortFunc.
func SortedFunc[E any](seq iter.Seq[E], compare func(a, b E) int) []E {
	s := slices.Collect(seq)
	SortFunc(s, compare)
	return s
}

// SortedStableFunc collects seq into a new slice, and sorts that with SortStableFunc.
func SortedStableFunc[E any](seq iter.Seq[E], compare func(a, b E) int) []E {
	s := slices.Collect(seq)
	SortStableFunc(s, compare)
	return s
}
