package serviceregistry_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/serviceregistry"
)

func TestMisspeltReferencesAreFound(t *testing.T) {
	if err := care.CheckReferences(serviceregistry.Services()); err != nil {
		t.Fatal(err)
	}
	for name, s := range map[string]care.Service{
		"record.wirte":  {Reactions: []care.Reaction{{On: []protocol.ActionName{"record.wirte"}}}},
		"visit-nose":    {Pages: []care.Page{{Live: []protocol.Kind{"visit-nose"}}}},
		"/exam/mien":    {Pages: []care.Page{{Back: "/exam/mien"}}},
		"/exam/persom/": {Contributes: []care.Contribution{care.ChartLink{Path: "/exam/persom/"}}},
		"unregistered":  {Kinds: []care.Kind{{KindSpec: protocol.KindSpec{Kind: "unregistered"}}}},
	} {
		if err := care.CheckReferences(append(serviceregistry.Services(), s)); !strings.Contains(fmt.Sprint(err), name) {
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
		"no kind":      {Fields: fields, Protections: map[protocol.Kind]care.Protection{"diary": {Source: care.Source{SameID: true}}}},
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

// kitNames are the names that the kit declares for services to use. Do not add to them.
var kitNames = []protocol.ActionName{
	screening.DoubtAction, care.ErasedView, care.FamilyView, care.OutsideAsks, care.RaiseAlarmAction, care.SettleAction,
	screening.UnansweredAction, parts.WaitingView,
}

func TestTheKitNamesNoActionOfAService(t *testing.T) {
	services := serviceregistry.Services()
	forbidden := map[string]bool{}
	for _, r := range declared() {
		forbidden[string(r.name)] = !slices.Contains(kitNames, r.name)
	}
	var paths []string
	for _, s := range services {
		for _, k := range s.Kinds {
			forbidden[string(k.Kind)] = true
		}
		for _, p := range s.Pages {
			paths = append(paths, p.Path)
		}
		for _, a := range s.Actions {
			paths = append(paths, "/do/"+string(a.Name))
		}
	}
	permitted := permittedLiterals(t)
	unused := maps.Clone(permitted)
	for file, literals := range kitLiterals(t) {
		pkg := strings.TrimPrefix(filepath.Join("care", filepath.Dir(file)), "care/")
		for _, literal := range literals {
			if !forbidden[literal] && !leadsTo(literal, paths) {
				continue
			}
			delete(unused, packageLiteral{pkg, literal})
			if !permitted[packageLiteral{pkg, literal}] {
				t.Errorf("%s names %q: let the service declare it", file, literal)
			}
		}
	}
	for entry := range unused {
		t.Errorf("%s does not name %q: remove it from kit_literals.txt", entry.pkg, entry.literal)
	}
}

// leadsTo reports whether a literal is an address under the first segment of one of the paths.
func leadsTo(literal string, paths []string) bool {
	firstSegment := func(path string) string {
		path, _, _ = strings.Cut(path, "?")
		first, _, _ := strings.Cut(path[1:], "/")
		return first
	}
	if !strings.HasPrefix(literal, "/") || firstSegment(literal) == "" {
		return false
	}
	return slices.ContainsFunc(paths, func(path string) bool { return firstSegment(path) == firstSegment(literal) })
}

type packageLiteral struct{ pkg, literal string }

// permittedLiterals reads what each package may name although a service declares it. The file gives the reasons.
func permittedLiterals(t *testing.T) map[packageLiteral]bool {
	text, err := os.ReadFile("testdata/kit_literals.txt")
	if err != nil {
		t.Fatal(err)
	}
	out := map[packageLiteral]bool{}
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		pkg, literals, _ := strings.Cut(line, ":")
		for _, literal := range strings.Fields(literals) {
			out[packageLiteral{pkg, literal}] = true
		}
	}
	return out
}

// kitLiterals lists the string literals of the engine and the layers above it, by file within care.
func kitLiterals(t *testing.T) map[string][]string {
	var files []string
	for _, dir := range []string{".", "chart", "screening", "billing", "parts"} {
		more, _ := filepath.Glob(filepath.Join("..", dir, "*.go")) // the pattern is valid
		if len(more) == 0 {
			t.Fatalf("found no source file in %s", dir)
		}
		files = append(files, more...)
	}
	out := map[string][]string{}
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			literal, ok := node.(*ast.BasicLit)
			if !ok || literal.Kind != token.STRING {
				continue
			}
			text, err := strconv.Unquote(literal.Value)
			if err != nil {
				t.Fatal(err)
			}
			inKit := strings.TrimPrefix(filepath.ToSlash(name), "../")
			out[inKit] = append(out[inKit], text)
		}
	}
	return out
}
