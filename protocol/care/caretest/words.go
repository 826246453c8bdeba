package caretest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/screentest"
)

// SoundScreens fails for each Chinese text of a service, in its Go files or its templates,
// that has no English, and for each template that holds what a page may not hold. sources
// is the service's folder; the files and texts of except speak Chinese alone.
func SoundScreens(t testing.TB, screens, sources fs.FS, except ...string) {
	t.Helper()
	HasEnglish(t, screens, slices.DeleteFunc(chineseIn(t, sources, except), func(text string) bool { return slices.Contains(except, text) })...)
	if found := screentest.Lint(screens); len(found) > 0 {
		t.Error(strings.Join(found, "\n"))
	}
}

// HasEnglish fails for each text of the templates, and each of texts, that has no English.
func HasEnglish(t testing.TB, screens fs.FS, texts ...string) {
	t.Helper()
	words, err := screen.LoadWords(screens)
	if err != nil {
		t.Fatal(err)
	}
	missing := words.Missing(screen.English, screens)
	for _, text := range texts {
		if text != "" && words.Text(screen.English, text) == words.Text(screen.Chinese, text) {
			missing = append(missing, text)
		}
	}
	slices.Sort(missing)
	for _, m := range slices.Compact(missing) {
		t.Errorf("no English for %q", m)
	}
}

func chineseIn(t testing.TB, dir fs.FS, except []string) (out []string) {
	t.Helper()
	names, err := Sources(dir, ".")
	if err != nil || len(names) == 0 {
		t.Fatalf("no sources: %v", err)
	}
	for _, name := range names {
		if slices.Contains(except, name) {
			continue
		}
		source, err := fs.ReadFile(dir, name)
		if err != nil {
			t.Fatal(err)
		}
		f, err := parser.ParseFile(token.NewFileSet(), name, source, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(f, func(n ast.Node) bool {
			lit, ok := n.(*ast.BasicLit)
			if !ok || lit.Kind != token.STRING {
				return true
			}
			text, err := strconv.Unquote(lit.Value)
			if err == nil && strings.IndexFunc(text, func(r rune) bool { return unicode.Is(unicode.Han, r) }) >= 0 {
				out = append(out, text)
			}
			return true
		})
	}
	return out
}

// Sources lists the Go files of the services whose folders match a pattern, with their internal packages. It leaves out
// tests, and fixtures, whose package names end in "test".
func Sources(root fs.FS, services string) (names []string, _ error) {
	for _, pattern := range []string{"*.go", "internal/*/*.go"} {
		more, err := fs.Glob(root, path.Join(services, pattern))
		if err != nil {
			return nil, err
		}
		names = append(names, more...)
	}
	return slices.DeleteFunc(names, func(name string) bool {
		return strings.HasSuffix(name, "_test.go") || strings.HasSuffix(path.Dir(name), "test")
	}), nil
}
