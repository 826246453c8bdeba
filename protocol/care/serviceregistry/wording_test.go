package serviceregistry_test

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template/parse"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/serviceregistry"
)

const staffGlossary = "../../../docs/guides/terms.md"

// forResidents are the beginnings of texts that staff pages and services hold for residents to read or say, and of a
// registered SMS template.
var forResidents = []string{
	"另一个卫生站登记了您", "看病记录", "评价看病", "您的健康档案在另一个县", "我可以不同意", "看病的记录法律规定", "%s有紧急呼叫",
}

// TestStaffPagesFollowTheGlossary checks the titles and templates of pages that only staff open, and
// all text of services without a page for residents. It cannot tell who reads a Go string of any other service.
func TestStaffPagesFollowTheGlossary(t *testing.T) {
	rejected, services := rejectedPhrases(t), serviceregistry.Services()
	check := func(where, text string) {
		begins := func(known string) bool { return strings.HasPrefix(text, `"`+known) }
		if slices.ContainsFunc(forResidents, begins) {
			return
		}
		for _, phrase := range rejected {
			if strings.Contains(text, phrase) {
				t.Errorf("%s says %q; see docs/guides/terms.md for %q", where, text, phrase)
			}
		}
	}
	trees := parseTemplates(t, append(serviceregistry.Screens(services), os.DirFS("../screen/templates")))
	staff, residents := map[string][]string{}, map[string][]string{}
	for _, s := range services {
		servesResidents := false
		for _, p := range s.Pages {
			texts := staff
			if p.Channels.Has(care.Kiosk) || p.Channels.Has(care.Phone) {
				texts, servesResidents = residents, true
			} else if check(p.Path, p.Title); p.Entry != nil {
				check(p.Path, p.Entry.Label+" "+p.Entry.Detail)
			}
			collectTexts(trees, p.Template, texts)
			collectTexts(trees, p.Template+"-live", texts)
		}
		if !servesResidents {
			for _, text := range stringLiterals(t, filepath.Join("..", caretest.ServiceFolder(t, s.Name))) {
				check(s.Name, text)
			}
		}
	}
	if len(staff) < len(services) {
		t.Fatalf("only %d staff templates were found", len(staff))
	}
	for name, texts := range staff {
		if _, shared := residents[name]; !shared {
			for _, text := range texts {
				check(name, text)
			}
		}
	}
}

// rejectedPhrases reads the code spans of the glossary's last column.
func rejectedPhrases(t *testing.T) (out []string) {
	doc, err := os.ReadFile(staffGlossary)
	if err != nil {
		t.Fatal(err)
	}
	span := regexp.MustCompile("`([^`]+)`")
	for line := range strings.Lines(string(doc)) {
		if cells := strings.Split(line, "|"); len(cells) == 5 {
			for _, m := range span.FindAllStringSubmatch(cells[3], -1) {
				out = append(out, m[1])
			}
		}
	}
	if !slices.Contains(out, "办不了") {
		t.Fatalf("the glossary was not understood: %q", out)
	}
	return out
}

func parseTemplates(t *testing.T, folders []fs.FS) map[string]*parse.Tree {
	trees := map[string]*parse.Tree{}
	for _, folder := range folders {
		err := fs.WalkDir(folder, ".", func(name string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(name, ".html") {
				return err
			}
			source, err := fs.ReadFile(folder, name)
			if err != nil {
				return err
			}
			tree := parse.New(name)
			tree.Mode = parse.SkipFuncCheck
			_, err = tree.Parse(string(source), "", "", trees)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return trees
}

var (
	quotedText   = regexp.MustCompile(`"[^"{}<>]*\p{Han}[^"{}<>]*"`)
	templateCall = regexp.MustCompile(`\{\{template "([^"]+)"`)
)

// collectTexts adds the Chinese strings of a template, and of those that it calls, by template.
func collectTexts(trees map[string]*parse.Tree, name string, texts map[string][]string) {
	if _, seen := texts[name]; seen || trees[name] == nil {
		return
	}
	source := trees[name].Root.String()
	texts[name] = quotedText.FindAllString(source, -1)
	for _, call := range templateCall.FindAllStringSubmatch(source, -1) {
		collectTexts(trees, call[1], texts)
	}
}

// stringLiterals lists those of a package's own Go files.
func stringLiterals(t *testing.T, dir string) (out []string) {
	files, err := caretest.Sources(os.DirFS(dir), ".")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range files {
		source, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile(name, -1, len(source)), source, nil, 0)
		for _, kind, text := s.Scan(); kind != token.EOF; _, kind, text = s.Scan() {
			if kind == token.STRING {
				out = append(out, text)
			}
		}
	}
	return out
}
