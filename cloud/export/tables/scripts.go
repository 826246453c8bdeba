package tables

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"strings"
)

// dialect is how one database's command-line program loads the tables.
type dialect struct {
	file  string
	start string
	types map[string]string // that differ from Column.Type
	load  func(t *Table) string
}

var sqlite = dialect{
	file: "tables/load-sqlite.sql",
	start: `-- In this directory, run: sqlite3 /path/to/new.db ".read load-sqlite.sql"
.bail on
`,
	types: map[string]string{typeInteger: "integer", typeBoolean: "integer", typeDate: "text", typeTime: "text"},
	load: func(t *Table) string {
		var nulls []string // .import knows no NULL
		for _, c := range t.Columns {
			nulls = append(nulls, fmt.Sprintf("%s = NULLIF(%[1]s, '')", c.Name))
		}
		const commands = ".import --csv --skip 1 %s %s\nUPDATE %[2]s SET\n  %s;\n"
		return fmt.Sprintf(commands, path.Base(t.File), t.stored(), strings.Join(nulls, ",\n  "))
	},
}

var postgreSQL = dialect{
	file: "tables/load-postgresql.sql",
	start: `-- In this directory, run: psql -X -d DATABASE -f load-postgresql.sql
\set ON_ERROR_STOP on
\encoding UTF8
`,
	load: func(t *Table) string {
		from := "'" + path.Base(t.File) + "'"
		if t.endMarker {
			// Before version 18, psql stops at a line \. even within quotes. The server reads the same text if the
			// quotes close before the backslash and open after it.
			from = `PROGRAM 'sed ''s/^\\/"\\"/'' ` + path.Base(t.File) + "'"
		}
		return fmt.Sprintf("\\copy %s FROM %s (FORMAT csv, HEADER)\n", t.stored(), from)
	},
}

// stored names the SQL table that has all rows.
func (t *Table) stored() string {
	if t.Filter == "" {
		return t.Name
	}
	return t.Name + "_all"
}

func writeScripts(tables []Table, create createFunc) error {
	for _, d := range []dialect{sqlite, postgreSQL} {
		err := writeFile(create, d.file, func(w io.Writer) error {
			_, err := io.WriteString(w, d.script(tables))
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// script is one transaction, so that a failed load leaves no table.
func (d *dialect) script(tables []Table) string {
	var b strings.Builder
	b.WriteString(d.start + "BEGIN;\n")
	for _, t := range tables {
		var columns []string
		for _, c := range t.Columns {
			columns = append(columns, fmt.Sprintf("  -- %s\n  %s %s", c.Meaning, c.Name, cmp.Or(d.types[c.Type], c.Type)))
		}
		fmt.Fprintf(&b, "\n-- %s\n-- Key: %s\n", t.Meaning, t.Key)
		fmt.Fprintf(&b, "CREATE TABLE %s (\n%s\n);\n", t.stored(), strings.Join(columns, ",\n"))
		b.WriteString(d.load(&t))
		if t.Filter != "" {
			fmt.Fprintf(&b, "CREATE VIEW %s AS SELECT * FROM %s WHERE %s;\n", t.Name, t.stored(), t.Filter)
		}
	}
	return b.String() + "\nCOMMIT;\n"
}
