package serviceregistry_test

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care"
)

const exceptionsFile = "../access.txt"

func exceptionsTable() string {
	const line = "%-31s %-13s %-34s %-14s %s\n"
	var rows []string
	for _, x := range care.Exceptions() {
		var waives []string
		for bit, word := range []string{"consent", "relationship", "opening", "checks", "relationship-in-alarm", "one-record"} {
			if x.Waives&(1<<bit) != 0 {
				waives = append(waives, word)
			}
		}
		if x.Unseen {
			waives = append(waives, "unseen")
		}
		for _, name := range x.For {
			rows = append(rows, fmt.Sprintf(line, name, x.Name, commas(waives), commas(x.Roles), commas(x.Kinds)))
		}
	}
	slices.Sort(rows)
	return "# Exceptions to the access rule. See docs/development/adding-a-service.md.\n" +
		fmt.Sprintf(line, "#", "exception", "waives", "roles", "kinds") + strings.Join(rows, "")
}

func commas[T ~string](list []T) string {
	var words []string
	for _, w := range list {
		words = append(words, string(w))
	}
	return cmp.Or(strings.Join(words, ","), "any")
}

func TestTheTableListsEveryException(t *testing.T) {
	want := exceptionsTable()
	if *update {
		writeTables(t, "", map[string]string{exceptionsFile: want})
	}
	if got, err := os.ReadFile(exceptionsFile); err != nil || string(got) != want {
		t.Errorf("access.txt differs from care.Exceptions (%v): run go test ./protocol/care/serviceregistry -run Table -update", err)
	}
}

func TestExceptionsApplyToARoleOfTheirAction(t *testing.T) {
	all := declared()
	for _, x := range care.Exceptions() {
		for _, name := range x.For {
			applies := func(r row) bool {
				has := func(role care.Role) bool { return slices.Contains(r.roles, role) }
				return r.name == name && (x.Roles == nil || slices.ContainsFunc(x.Roles, has))
			}
			if !slices.ContainsFunc(all, applies) {
				t.Errorf("exception %s names %s, which is no action or view of its roles", x.Name, name)
			}
		}
	}
}
