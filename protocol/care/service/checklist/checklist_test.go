package checklist

import (
	"os"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

var auditor = protocol.Actor{ID: "a01", Role: care.Auditor, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}

// all turns the pages of the list.
func all(t *testing.T, c *caretest.Site) (rows []screen.Row) {
	t.Helper()
	for n := range 10 {
		rows = append(rows, caretest.Show[Page](c, auditor, "checklist.page", pageInput{n + 1}).Table.Rows...)
		if len(rows) >= len(Rows()) {
			break
		}
	}
	return rows
}

func TestAnAuditorReadsEveryRowWithItsProof(t *testing.T) {
	w := caretest.New(t, Service())
	rows := all(t, w.County())
	if len(rows) != len(Rows()) {
		t.Fatalf("%d of %d rows are shown", len(rows), len(Rows()))
	}
	at := slices.IndexFunc(rows, func(r screen.Row) bool { return r.Cells[0].Text == "L3-06" })
	if c := rows[at].Cells; c[2].Mark.Text != "有测试" || !strings.Contains(c[3].Text, "the three are kept apart (protocol/care/roster)") {
		t.Errorf("L3-06 reads %+v", c)
	}
	sum := caretest.Show[Page](w.County(), auditor, "checklist.page", nil).Counts.Rows
	if len(sum) != 4 || sum[3].Key != "未完成" || sum[3].Value == "0" {
		t.Errorf("the count is %+v", sum)
	}
	w.County().ShowRefused("role", protocol.Actor{ID: "d", Role: care.Doctor}, "checklist.page", nil)
}

func TestAProofIsPutIntoWords(t *testing.T) {
	for proof, want := range map[string]string{
		"protocol/care/roster.TestTheFullMatrix":                     "the full matrix (protocol/care/roster)",
		"protocol/care/service/identity.TestAPINThatAnybodyGuesses":  "a PIN that anybody guesses (protocol/care/service/identity)",
		"protocol/seal.TestSM3GivesTheAnswers":                       "SM3 gives the answers (protocol/seal)",
		"protocol/care/service/identity.TestAtFourteenAChildDecides": "at fourteen a child decides (protocol/care/service/identity)",
		"protocol.FuzzDecodeFrame":                                   "protocol.FuzzDecodeFrame",
		"deploy/compliance.md#logs":                                  "deploy/compliance.md#logs",
	} {
		if got := said(proof); got != want {
			t.Errorf("%s is said %q, want %q", proof, got, want)
		}
	}
}

func TestThePageIsWholeInEnglish(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."))
	var texts []string
	for _, r := range Rows() {
		texts = append(texts, r.Asks)
	}
	caretest.HasEnglish(t, screens, texts...)
	set := caretest.Templates(t, screens)
	body := caretest.Show[Page](caretest.New(t, Service()).County(), auditor, "checklist.page", pageInput{2})
	var out strings.Builder
	english := screen.Page{Chrome: screen.Chrome{Title: "合规清单", Channel: screen.Portal, Lang: screen.English}, Body: body}
	if err := set.Render(&out, "checklist/page", english); err != nil {
		t.Fatal(err)
	}
	caretest.OnlyEnglish(t, "checklist/page", out.String(), "")
}
