package serviceregistry_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/serviceregistry"
)

const undecided = 9

// listed is the ledger as it should stand: the rows that are there, in the order of
// the types, and new ones without a level.
func listed() []care.Holding {
	var out []care.Holding
	for _, k := range care.AllKinds(serviceregistry.Services()) {
		h := care.Holding{Kind: k.Kind, Owner: cmp.Or(k.Decider, care.Operator), Kept: care.Keeps[k.Retention], Purpose: "?"}
		if at := slices.IndexFunc(care.Holdings(), func(h care.Holding) bool { return h.Kind == k.Kind }); at >= 0 {
			h.Owner, h.Purpose = care.Holdings()[at].Owner, care.Holdings()[at].Purpose
		}
		for _, path := range caretest.PathsOf(k.Record) {
			f, known := care.FieldOf(k.Kind, path)
			if !known || f.Path != path {
				f = care.Field{Path: path, Level: undecided, Sort: "?", Shown: "?"}
			}
			h.Fields = append(h.Fields, f)
		}
		out = append(out, h)
	}
	return out
}

const fieldsHead = `# Field table: the classification of each stored field. See docs/development/adding-a-service.md.
# kind owner kept purpose
#   field                      level category shown to those who are not cleared for the whole
`

// fieldsFile is the field table of the service that declares a kind, or the kit's own.
func fieldsFile(t *testing.T, services []care.Service, kind protocol.Kind) string {
	for _, s := range services {
		if slices.ContainsFunc(s.Kinds, func(k care.Kind) bool { return k.Kind == kind }) {
			return "../" + caretest.ServiceFolder(t, s.Name) + "/fields.txt"
		}
	}
	return "../fields.txt"
}

func TestEveryFieldOfEveryKindIsInTheDataLedger(t *testing.T) {
	want := listed()
	if *update {
		files, services := map[string]string{}, serviceregistry.Services()
		for i := range want {
			files[fieldsFile(t, services, want[i].Kind)] += tableRows(&want[i])
		}
		writeTables(t, fieldsHead, files)
		return
	}
	for _, k := range care.AllKinds(serviceregistry.Services()) {
		if k.Record == nil {
			t.Errorf("kind %s does not say what its records hold (care.Kind.Record)", k.Kind)
		}
	}
	have := care.Holdings()
	for i := range want {
		at := slices.IndexFunc(have, func(h care.Holding) bool { return h.Kind == want[i].Kind })
		switch {
		case at < 0:
			t.Fatalf("kind %s has no rows in fields.txt: go test ./protocol/care/serviceregistry -run Ledger -update, then decide the new ones", want[i].Kind)
		case tableRows(&have[at]) != tableRows(&want[i]):
			t.Errorf("rows of %s are not its fields: go test ./protocol/care/serviceregistry -run Ledger -update, then decide the new ones. They should be\n%s", want[i].Kind, tableRows(&want[i]))
		}
	}
	if len(have) != len(want) {
		t.Errorf("fields.txt has %d kinds, the services %d", len(have), len(want))
	}
}

// What is shown, exported and opened follows the level, so the rows must make sense.
func TestTheRowsOfTheDataLedgerAreDecidedAndFitTheirLabels(t *testing.T) {
	kinds := map[protocol.Kind]care.Kind{}
	for _, k := range care.AllKinds(serviceregistry.Services()) {
		kinds[k.Kind] = k
	}
	for _, h := range care.Holdings() {
		for _, err := range caretest.CheckHolding(h, kinds[h.Kind]) {
			t.Error(err)
		}
	}
}

// Names and numbers that identify people must not pass as harmless because somebody
// typed a 2.
func TestWhatIdentifiesAPersonIsLevelFour(t *testing.T) {
	for _, h := range care.Holdings() {
		about := h.Kind == care.KindResident || strings.HasPrefix(string(h.Kind), "report-held")
		for _, f := range h.Fields {
			leaf := f.Path[strings.LastIndexByte(f.Path, '.')+1:]
			if about && slices.Contains([]string{"name", "number", "phone", "address", "birth"}, leaf) && f.Level < 4 {
				t.Errorf("%s.%s has level %d", h.Kind, f.Path, f.Level)
			}
		}
	}
}

func TestNoViewOpensMoreThanItsLookersAreClearedFor(t *testing.T) {
	for _, s := range serviceregistry.Services() {
		for _, v := range s.Views {
			if (v.Reads > 0) != (policy.ShowsLess[v.Name] != "") {
				t.Errorf("%s reads up to level %d: say in testdata/policy.json (showsLess) why what it shows is less, or take it out", v.Name, v.Reads)
			}
		}
	}
}

// tableRows writes a kind as fields.txt has it.
func tableRows(h *care.Holding) string {
	text := fmt.Sprintf("%s %s %s %s\n", h.Kind, h.Owner, h.Kept, h.Purpose)
	for _, f := range h.Fields {
		text += fmt.Sprintf("  %-28s %d %-9s %s\n", f.Path, f.Level, f.Sort, f.Shown)
	}
	return text
}
