package compliance

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

var auditor = protocol.Actor{ID: "a01", Role: care.Auditor, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}

func TestEveryRowIsShownWithoutTestNamesOrAVerdict(t *testing.T) {
	county := caretest.New(t, Service(nil)).County()
	var rows []screen.Row
	for n := 1; n <= 1+(len(Rows())-len(duties())-1)/rowsShown; n++ {
		page := caretest.Show[Page](county, auditor, "compliance.page", typed{Page: n}).Checklist
		rows = slices.Concat(rows, page.Duties.Rows, page.Others.Rows)
	}
	if len(rows) != len(Rows()) {
		t.Fatalf("%d of %d rows are shown", len(rows), len(Rows()))
	}
	english := regexp.MustCompile(`[a-z]{3}`)
	for _, r := range rows {
		last := r.Cells[len(r.Cells)-1]
		if r.Cells[2].Mark.Kind == screen.Good || r.Cells[2].Mark.Text == "" || english.MatchString(last.Text) {
			t.Errorf("%s reads %+v, %q", r.Cells[0].Text, r.Cells[2].Mark, last.Text)
		}
	}
	county.ShowRefused("role", protocol.Actor{ID: "d", Role: care.Doctor}, "compliance.page", nil)
}

func TestWhatTheSoftwareDoesNotProvideHasADuty(t *testing.T) {
	unused := duties()
	for _, r := range Rows() {
		if r.Status != Tested && unused[r.ID].words == "" {
			t.Errorf("%s does not say what the county has to do", r.ID)
		}
		delete(unused, r.ID)
	}
	if len(unused) > 0 {
		t.Errorf("duties without a row: %v", unused)
	}
}

func TestThePageIsWholeInEnglish(t *testing.T) {
	var texts []string
	for _, r := range Rows() {
		texts = append(texts, r.Asks)
	}
	caretest.HasEnglish(t, screens, texts...)
	set := caretest.Templates(t, screens)
	body := caretest.Show[Page](caretest.New(t, Service(nil)).County(), auditor, "compliance.page", nil)
	var out strings.Builder
	english := screen.Page{Chrome: screen.Chrome{Title: "合规审计", Channel: screen.Portal, Lang: screen.English}, Body: body}
	if err := set.Render(&out, "compliance/page", english); err != nil {
		t.Fatal(err)
	}
	caretest.OnlyEnglish(t, "compliance/page", out.String(), "")
}
