package layout

import (
	"fmt"
	"go/ast"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care/service/oversight/compliance"
)

// asked lists every row of the checklists and every rule, in order: a row that
// is taken off the page is missed here.
func asked() []string {
	var out []string
	count := func(form string, from, to int) {
		for n := from; n <= to; n++ {
			out = append(out, fmt.Sprintf(form, n))
		}
	}
	count("L3-%02d", 1, 19)
	count("P-%02d", 1, 17)
	count("C3-%d", 1, 6)
	for _, field := range []string{"name", "id", "phone", "bank", "insurance", "address", "passport", "birth", "result", "reveal"} {
		out = append(out, "C4-"+field)
	}
	for item := 'a'; item <= 'h'; item++ {
		out = append(out, "C5-"+string(item))
	}
	for _, r := range [][2]int{{1, 6}, {10, 15}, {20, 34}, {40, 45}, {50, 51}, {60, 64}, {70, 72}, {80, 86}} {
		count("R-%02d", r[0], r[1])
	}
	return out
}

// notYet are the rows that are open, and those that are only partly kept. Take
// a row off when it is built; none comes back without somebody writing it here.
var notYet = map[compliance.Status]string{
	compliance.Open:   `R-45`,
	compliance.Partly: `R-84`,
}

func TestEveryRowOfTheChecklistsHasItsProof(t *testing.T) {
	proofs := proofs(t)
	var ids []string
	now := map[compliance.Status][]string{}
	for _, r := range compliance.Rows() {
		ids = append(ids, r.ID)
		now[r.Status] = append(now[r.Status], r.ID)
		switch {
		case r.Asks == "":
			t.Errorf("%s does not say what is asked", r.ID)
		case r.Status == compliance.Open && len(r.Proof) > 0:
			t.Errorf("%s is open and names a proof: is it partly kept?", r.ID)
		case r.Status != compliance.Open && len(r.Proof) == 0:
			t.Errorf("%s has neither a test nor a paper: name one, or call it open", r.ID)
		case !slices.Contains([]compliance.Status{compliance.Tested, compliance.Paper, compliance.Partly, compliance.Open}, r.Status):
			t.Errorf("%s has the unknown status %q", r.ID, r.Status)
		}
		for _, p := range r.Proof {
			if !proofs[p] {
				t.Errorf("%s is proven by %s, which does not exist", r.ID, p)
			}
			if r.Status == compliance.Tested && strings.HasPrefix(p, "deploy/") {
				t.Errorf("%s is tested, says its row, by a paper: %s", r.ID, p)
			}
		}
	}
	if !slices.Equal(ids, asked()) {
		t.Errorf("the rows are\n%v, asked are\n%v", ids, asked())
	}
	for status, pinned := range notYet {
		if want := strings.Fields(pinned); !slices.Equal(now[status], want) {
			t.Errorf("%d rows are %q, pinned are %d; if that is meant, write here:\n%s", len(now[status]), status, len(want), strings.Join(now[status], " "))
		}
	}
}

// proofs finds every test of the tree, by folder and name, and every heading of
// a paper in deploy.
func proofs(t *testing.T) map[string]bool {
	t.Helper()
	out := map[string]bool{}
	for _, f := range tree(t) {
		if !f.test {
			continue
		}
		for _, d := range f.syntax.Decls {
			if fn, ok := d.(*ast.FuncDecl); ok && fn.Recv == nil {
				out[f.pkg+"."+fn.Name.Name] = strings.HasPrefix(fn.Name.Name, "Test") || strings.HasPrefix(fn.Name.Name, "Fuzz")
			}
		}
	}
	papers, err := filepath.Glob(filepath.Join(root(t), "deploy", "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range papers {
		text, err := os.ReadFile(p)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range strings.Split(string(text), "\n") {
			if head, ok := strings.CutPrefix(line, "## "); ok {
				out["deploy/"+filepath.Base(p)+"#"+anchor(head)] = true
			}
		}
	}
	return out
}
