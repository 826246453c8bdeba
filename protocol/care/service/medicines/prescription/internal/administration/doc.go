// Package administration records what staff perform: skin tests, doses of injections and infusions, treatments and
// bedside tests.
package administration
