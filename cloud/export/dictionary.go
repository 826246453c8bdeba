package export

import (
	"bytes"
	_ "embed"
	"text/template"

	"xiangyi/protocol/care/dictionary"
)

//go:embed dictionary.md.tmpl
var dictionaryText string

var dictionaryPage = template.Must(template.New("dictionary").Parse(dictionaryText))

// dataDictionary is the content of dictionary.json.
type dataDictionary struct {
	Format string            `json:"format"`
	Kinds  []dictionary.Kind `json:"kinds"`
	Tables []tableEntry      `json:"tables"`
}

type tableEntry struct {
	Name    string        `json:"name"`
	File    string        `json:"file"`
	Key     string        `json:"key,omitempty"`
	Meaning string        `json:"meaning"`
	Filter  string        `json:"filter,omitempty"`
	Columns []columnEntry `json:"columns"`
}

type columnEntry struct {
	Name    string `json:"name"`
	Type    string `json:"type"`
	Meaning string `json:"meaning"`
}

func (e *exporter) writeDictionary(kinds []dictionary.Kind) error {
	d := dataDictionary{Format: format, Kinds: kinds}
	for _, t := range e.tables {
		entry := tableEntry{Name: t.Name, File: t.File, Key: t.Key, Meaning: t.Meaning, Filter: t.Filter}
		for _, column := range t.Columns {
			entry.Columns = append(entry.Columns, columnEntry(column))
		}
		d.Tables = append(d.Tables, entry)
	}
	if err := e.writeJSON("dictionary.json", &d); err != nil {
		return err
	}
	var page bytes.Buffer
	if err := dictionaryPage.Execute(&page, &d); err != nil {
		return err
	}
	return e.writeFile("dictionary.md", &page)
}
