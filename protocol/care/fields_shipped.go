package care

import (
	"embed"
	"fmt"
	"io/fs"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/jsontree"
	"xiangyi/protocol/clinical"
)

// A program may classify records without importing the services that own them, as an export does. The kit therefore
// embeds the services' own field tables, and reads them for a kind that no Policy has registered.

//go:embed service/*/*/fields.txt
var serviceTables embed.FS

// shippedTables are the field tables of this module's services.
type shippedTables struct {
	rows     []Holding
	holdings map[protocol.Kind]holding
}

var shipped = sync.OnceValue(func() shippedTables {
	tables, err := readShippedTables()
	if err != nil {
		panic(err)
	}
	return tables
})

func readShippedTables() (shippedTables, error) {
	out := shippedTables{holdings: map[protocol.Kind]holding{}}
	names, err := fs.Glob(serviceTables, "service/*/*/fields.txt")
	if err != nil {
		return out, fmt.Errorf("list field tables: %w", err)
	}
	for _, name := range names {
		text, err := serviceTables.ReadFile(name)
		if err != nil {
			return out, fmt.Errorf("read %s: %w", name, err)
		}
		rows, err := ParseHoldings(string(text))
		if err != nil {
			return out, fmt.Errorf("parse %s: %w", name, err)
		}
		out.rows = append(out.rows, rows...)
	}
	for _, h := range out.rows {
		out.holdings[h.Kind] = newHolding(h)
	}
	return out, nil
}

// termsWithoutPolicy screens a kind whose Protection is not registered. To find all that it would, it reads every text,
// every field of level 4 and above, and every field without a row as if it were a diagnosis.
func termsWithoutPolicy(kind protocol.Kind, v protocol.Value) (terms []string) {
	tree, err := jsontree.Parse(v)
	if err != nil {
		return nil // no store takes it
	}
	jsontree.Walk(tree, "", func(path string, leaf any) {
		f, known := FieldOf(kind, path)
		screened := !known || f.Shown == "text" || f.Level >= 4
		if text, ok := leaf.(string); ok && screened {
			terms = append(terms, clinical.ProtectedTerms(text, true)...)
		}
	})
	return terms
}
