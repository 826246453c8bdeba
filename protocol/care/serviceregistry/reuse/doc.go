// Package reuse holds the tests and the benchmark of care.Derived under the whole roster.
package reuse
