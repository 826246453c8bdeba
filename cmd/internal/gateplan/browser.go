package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// selectBrowserTests returns test names by package directory. A changed service selects its own browser tests, and
// those that its coverage files name in other packages: the walk leaves their pages out.
func selectBrowserTests(tree fs.FS, changed []string) (map[string][]string, error) {
	services := changedServices(changed)
	dirs, covering := slices.Clone(services), map[string][]string{}
	for _, service := range services {
		if err := readCoverage(tree, service, covering); err != nil {
			return nil, err
		}
	}
	for test := range covering {
		dir, _, _ := strings.Cut(test, ".")
		dirs = append(dirs, dir)
	}
	slices.Sort(dirs)
	selected := map[string][]string{}
	for _, dir := range slices.Compact(dirs) {
		if runsInFull.match(dir + "/") {
			continue
		}
		tests, err := browserTests(tree, dir)
		if err != nil {
			return nil, err
		}
		for _, test := range tests {
			if slices.Contains(services, dir) || covering[dir+"."+test] != nil {
				selected[dir] = append(selected[dir], test)
			}
		}
	}
	return selected, nil
}

// runsInFull are the packages of which the walk and the replay run every test.
var runsInFull = paths{"cmd/sandbox/e2e/", "protocol/care/serviceregistry/"}

const (
	assets   = "protocol/care/screen/assets/"
	services = "protocol/care/service"
)

// hostTests gives the hosts and shared scripts that a package's browser tests cover.
var hostTests = map[string]paths{
	"cmd/internal/phonetest":                 {"cmd/internal/phonetest/", "cloud/mobile/", assets + "upload"},
	"cloud/tv":                               {"cloud/tv/"},
	"protocol/care/service/visits/consult":   {assets + "consult"},
	"protocol/care/service/records/followup": {assets + "followup"},
	"edge/desk":                              {"edge/desk/"},
	"edge/kiosk":                             {"edge/kiosk/", assets + "dictation", assets + "microphone", assets + "speech"},
	"protocol/host/web":                      {"protocol/host/web/"},
	"protocol/host/round":                    {"protocol/host/round/", "protocol/care/service/records/homevisit/", "protocol/care/internal/offlineform/"},
	"protocol/care/service/records/visit": {
		assets + "visit", assets + "combobox", assets + "day", assets + "checkout", "protocol/care/service/medicines/prescription/screens/",
	},
}

// changedServices returns each directory below protocol/care that holds a changed file, at any depth. The hosts
// that have browser tests count as services.
func changedServices(changed []string) (dirs []string) {
	for _, file := range changed {
		for dir, covered := range hostTests {
			if covered.match(file) && !inert.match(file) && !slices.Contains(dirs, dir) {
				dirs = append(dirs, dir)
			}
		}
		for dir := path.Dir(file); strings.HasPrefix(dir, "protocol/care/") && path.Dir(dir) != services; dir = path.Dir(dir) {
			if !inert.match(file) && !slices.Contains(dirs, dir) {
				dirs = append(dirs, dir)
			}
		}
	}
	return dirs
}

// readCoverage adds a service's coverage files to tests. caretest.CoveredElsewhere describes them.
func readCoverage(tree fs.FS, service string, tests map[string][]string) error {
	files, err := fs.Glob(tree, service+"/testdata/coverage*.json")
	if err != nil {
		return err
	}
	for _, file := range files {
		raw, err := fs.ReadFile(tree, file)
		if err != nil {
			return err
		}
		if err := json.Unmarshal(raw, &tests); err != nil {
			return fmt.Errorf("parse %s: %w", file, err)
		}
	}
	return nil
}

// browserTests lists the tests of a package that reach webtest.Browser, directly or through the package's helpers.
// Helpers are matched by name alone, which can only add tests.
func browserTests(tree fs.FS, dir string) (tests []string, _ error) {
	users, err := usersByName(tree, dir)
	if err != nil {
		return nil, err
	}
	reached := []string{"webtest.Browser"}
	for i := 0; i < len(reached); i++ {
		for _, user := range users[reached[i]] {
			if !slices.Contains(reached, user) {
				reached = append(reached, user)
			}
		}
		if strings.HasPrefix(reached[i], "Test") {
			tests = append(tests, reached[i])
		}
	}
	slices.Sort(tests)
	return tests, nil
}

// usersByName maps each identifier and selector in a package's test files to the functions that mention it.
func usersByName(tree fs.FS, dir string) (map[string][]string, error) {
	files, err := fs.Glob(tree, dir+"/*_test.go")
	if err != nil {
		return nil, err
	}
	users := map[string][]string{}
	for _, file := range files {
		source, err := fs.ReadFile(tree, file)
		if err != nil {
			return nil, err
		}
		syntax, err := parser.ParseFile(token.NewFileSet(), file, source, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		for _, decl := range syntax.Decls {
			function, ok := decl.(*ast.FuncDecl)
			if !ok {
				continue
			}
			for node := range ast.Preorder(function) {
				switch node.(type) {
				case *ast.Ident, *ast.SelectorExpr:
					name := types.ExprString(node.(ast.Expr))
					users[name] = append(users[name], function.Name.Name)
				}
			}
		}
	}
	return users, nil
}
