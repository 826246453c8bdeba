package caretest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"testing"
)

func TestNoticeTextsAreFoundInTheSource(t *testing.T) {
	const source = `package p

const named = "constant"

func direct(d *care.Deed) {
	care.Notify(d, care.Notice{Reason: "not a text", Text: "literal"})
	care.Notify(d, care.Notice{Text: named})
	care.Notify(d, care.Notice{Text: fmt.Sprintf("format %s", code)})
	c.tell(d, "not a text", "argument")
	use(screen.Notice{Text: "not a notice"})
}

func (c *Case) tell(d *care.Deed, reason, text string) { care.Notify(d, care.Notice{Text: text}) }
`
	f, err := parser.ParseFile(token.NewFileSet(), "p.go", source, 0)
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"argument", "constant", "format %s", "literal"}
	if got := noticeTexts([]*ast.File{f}); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
