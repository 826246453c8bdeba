package tables_test

import (
	"encoding/hex"
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/export/tables/tablestest"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

var hardTexts = []string{
	`他说"不疼"，又说""`,
	"一行\r\n二行\n三行\r四行\r\n",
	"\"\r\n\",\"\n",
	`C:\new\table \N \\`,
	"上\n\\.\n下",
	"上\r\n\\.\r\n\\\"\n\\.",
	`\.`,
	"=1+1",
	"  前后有空格\t ",
	"007",
	"1e3",
	"NULL",
	"\uFEFF𠮷\x1a'; --",
}

func TestSQLiteLoadsExactText(t *testing.T) { loadsExactText(t, tablestest.SQLite, "lower(hex(%s))") }

func TestInteropPostgreSQLLoadsExactText(t *testing.T) {
	loadsExactText(t, tablestest.PostgreSQL, "encode(convert_to(%s, 'UTF8'), 'hex')")
}

func loadsExactText(t *testing.T, load tablestest.Database, inHex string) {
	c := newCounty(t, "v01")
	person := c.register(c.man("何示福"))
	early := time.Date(2026, 3, 1, 7, 30, 0, 0, care.Zone) // still February in UTC
	var want []string
	for i, text := range append(hardTexts, "前\x00后") {
		note := chart.Note{Person: person, Site: "v01", By: doctor.ID, At: early.Add(time.Duration(i) * time.Second)}
		note.Illness = text
		c.station.Seed(chart.VisitNoteKind.Ref(care.ID(fmt.Sprint("n", i))), person, &note)
		want = append(want, hex.EncodeToString([]byte(strings.ReplaceAll(text, "\x00", "␀"))))
	}
	c.Settle()
	wantRows(t, load(t, c.export()), map[string]string{
		"SELECT " + fmt.Sprintf(inHex, "illness") + " FROM visits_all ORDER BY visited_at": strings.Join(want, "\n"),

		"SELECT DISTINCT day, past, corrected_at FROM visits_all":                                  "2026-03-01|NULL|NULL",
		"SELECT count(*) FROM visits_all WHERE past = '' OR protected":                             "0",
		"SELECT name, birth_date, died_on FROM residents":                                          "何示福|1950-03-07|NULL",
		"SELECT DISTINCT pack_price_fen, kilogram_price_fen FROM medicines":                        "520|NULL",
		"SELECT count(*) FROM audit_log WHERE record_kind = '" + string(chart.KindVisitNote) + "'": fmt.Sprint(len(want)),
	})
}
