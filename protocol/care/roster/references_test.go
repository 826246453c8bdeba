package roster_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/roster"
)

func TestMisspeltReferencesAreFound(t *testing.T) {
	if err := care.CheckReferences(roster.Services()); err != nil {
		t.Fatal(err)
	}
	for name, s := range map[string]care.Service{
		"record.wirte":  {Reactions: []care.Reaction{{On: []protocol.ActionName{"record.wirte"}}}},
		"visit-nose":    {Pages: []care.Page{{Live: []protocol.Kind{"visit-nose"}}}},
		"/exam/mien":    {Pages: []care.Page{{Back: "/exam/mien"}}},
		"/exam/persom/": {Contributes: []care.Contribution{care.ChartLink{Path: "/exam/persom/"}}},
		"unregistered":  {Kinds: []care.Kind{{KindSpec: protocol.KindSpec{Kind: "unregistered"}}}},
	} {
		if err := care.CheckReferences(append(roster.Services(), s)); !strings.Contains(fmt.Sprint(err), name) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestAPolicyDeclaresOnlyWhatIsItsOwn(t *testing.T) {
	const fields = "diary doctor 15-years care\n  text 4 health text\n"
	for name, p := range map[string]care.Policy{
		"txet":         {Fields: fields, Protections: map[protocol.Kind]care.Protection{"diary": {Also: []string{"txet"}}}},
		"visit-note":   {Protections: map[protocol.Kind]care.Protection{"visit-note": {Addressed: true}}},
		"dairy":        {Fields: fields, Labels: map[protocol.Kind]care.KindLabel{"dairy": {}}},
		"resident":     {Fields: "resident doctor 15-years care\n"},
		"record.write": {Exceptions: []care.Exception{{For: []protocol.ActionName{"record.write"}}}},
	} {
		t.Run(name, func(t *testing.T) {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, name) {
					t.Errorf("got %s", got)
				}
			}()
			p.Service = "diary"
			care.Register(p)
		})
	}
}

// releasedNames are exported constants of a release, so they stay in the kit. Do not add to them.
var releasedNames = []protocol.ActionName{
	care.DoubtAction, care.ErasedView, care.FamilyView, care.OutsideAsks, care.RaiseAlarmAction, care.SettleAction,
	care.UnansweredAction, care.WaitingView,
}

func TestTheKitNamesNoActionOfAService(t *testing.T) {
	forbidden := map[string]bool{}
	for _, r := range declared() {
		forbidden[fmt.Sprintf("%q", r.name)] = !slices.Contains(releasedNames, r.name)
	}
	files, _ := filepath.Glob("../*.go") // the pattern is valid
	if len(files) == 0 {
		t.Fatal("found no source file")
	}
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			if literal, ok := node.(*ast.BasicLit); ok && forbidden[literal.Value] {
				t.Errorf("%s names %s: let the service declare it", name, literal.Value)
			}
		}
	}
}
