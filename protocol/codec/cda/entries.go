package cda

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
)

// None fills a mandatory text or local identifier that does not apply or is not recorded.
const None = "--"

//go:embed valuesets.txt
var valueSets string

// Display is the national name of a code, or empty if it is not listed.
func (t Table) Display(code string) string {
	_, rest, _ := strings.Cut(valueSets, "\n"+t.OID+" "+code+" ")
	name, _, _ := strings.Cut(rest, "\n")
	return name
}

// Text is an entry in words.
func Text(code, name, text string) Entry {
	return Entry{Code: code, Name: name, Value: Value{Text: text}}
}

// Quantity is an entry with a number and a unit.
func Quantity(code, name, number, unit string) Entry {
	return Entry{Code: code, Name: name, Value: Value{Text: number, Unit: unit}}
}

// Remark is an entry for which WS/T 363 has no closer data element.
func Remark(name, text string) Entry { return Text("DE06.00.179.00", name, text) }

// AddSection appends those entries that have a value, and no section if none has.
func (d *Document) AddSection(code, name string, entries ...Entry) {
	entries = slices.DeleteFunc(entries, func(e Entry) bool {
		return e.Value.Text == "" && e.Value.Truth == nil && len(e.Group) == 0
	})
	if len(entries) > 0 {
		d.Sections = append(d.Sections, Section{code, name, entries})
	}
}

// Withdraw replaces the body by a notice. CDA has no status, so a document is withdrawn by such a replacement.
func (d *Document) Withdraw(reason string) {
	d.Withdrawn, d.Sections = true, nil
	d.AddSection("48767-8", "Annotation comment", Remark("作废说明", "本文档已作废："+cmp.Or(reason, None)))
}
