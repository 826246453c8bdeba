package main

import (
	"slices"
	"strings"
)

// paths is a set of files. An entry is a prefix of their path or, after "*", a suffix.
type paths []string

func (p paths) match(file string) bool {
	return slices.ContainsFunc(p, func(entry string) bool {
		if suffix, ok := strings.CutPrefix(entry, "*"); ok {
			return strings.HasSuffix(file, suffix)
		}
		return strings.HasPrefix(file, entry)
	})
}

var (
	// inert files select nothing: the steps that always run check them.
	inert = paths{"*.md", "docs/images/", ".ci/passed"}
	// tooling selects every pass.
	tooling = paths{"go.mod", "go.sum", "Makefile", ".ci/", "cmd/internal/gateplan/"}

	everything = paths{""}
	testFiles  = paths{"*_test.go"}
	appearance = paths{"*.css", "*.js", "*.svg", "*.png"}
	walkTests  = paths{"cmd/sandbox/e2e/", "cmd/sandbox/internal/offlinevisit/"}
	pageHost   = paths{"protocol/care/screen/", "protocol/host/web/"}
	storage    = paths{"replication/store/", "cloud/ledger/", "cloud/archive/"}
	operations = paths{"cmd/xyctl/", "cmd/bench/", "cmd/simulate/", "deploy/"}
	// domain is the code above the store. It takes no part in raft, and only the full run has it under the race detector.
	domain = paths{"protocol/care/", "protocol/clinical/", "protocol/triage/"}
)

// pass is a part of the gate that can be skipped. .ci/run, the Makefile and the walk know it by its name.
type pass struct {
	name   string
	covers paths // a change to these selects it,
	except paths // unless it is to one of these
	tests  paths // its own tests, which select it in any case
}

func (p pass) selectedBy(file string) bool {
	switch {
	case inert.match(file):
		return false
	case tooling.match(file), p.tests.match(file):
		return true
	}
	return p.covers.match(file) && !p.except.match(file)
}

var passes = []pass{
	{name: "replay", covers: everything}, // tests too, since it replays their requests
	{
		name:   "race",
		covers: everything,
		except: slices.Concat(domain, paths{"cmd/sandbox/", "cmd/bench/", "deploy/", "docs/"}),
	},

	{name: "walk", covers: everything, except: slices.Concat(testFiles, storage, operations), tests: walkTests},
	{
		name:   "accessibility",
		covers: slices.Concat(pageHost, appearance, paths{"*.html"}),
		except: testFiles,
		tests:  walkTests,
	},
	{
		name:   "english",
		covers: slices.Concat(pageHost, paths{"*.html", "*.json"}), // the translations are JSON
		except: testFiles,
		tests:  walkTests,
	},
	{
		name:   "elder",
		covers: slices.Concat(pageHost, paths{"*.html", "*.css", "edge/kiosk/"}),
		except: testFiles,
		tests:  walkTests,
	},
	{
		name:   "old-browser",
		covers: slices.Concat(pageHost, paths{"*.js", "protocol/host/drafts/", "edge/desk/"}),
		except: testFiles,
		tests:  walkTests,
	},
	{
		name: "lectures",
		covers: slices.Concat(pageHost, paths{
			"protocol/care/service/education/lecture/", "protocol/host/video/", "cloud/lectures/", "cloud/tv/", "edge/station/", "replication/blobs/",
		}),
		except: testFiles,
		tests:  walkTests,
	},
	{
		name: "start-page", // the demo's: it writes a visit and follows it to the province
		covers: paths{
			"cmd/sandbox/", "cmd/internal/demo/", "cloud/connect/", "protocol/care/service/records/visit/", "protocol/care/service/records/record/",
			"protocol/care/service/records/vitalsigns/", "protocol/care/service/people/signature/", "protocol/care/service/operations/delivery/",
		},
		except: testFiles,
		tests:  walkTests,
	},
}
