package serviceregistry_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

func TestEveryPassAndReactionIsInTheMigrationList(t *testing.T) {
	services := serviceregistry.Services()
	unlisted := map[string]bool{}
	declare := func(kind, name string) {
		line := fmt.Sprintf("%-9s %s", kind, name)
		if unlisted[line] {
			t.Errorf("two declare the %s %s", kind, name)
		}
		unlisted[line] = true
	}
	for _, pass := range care.UpgradePasses(services) {
		declare("pass", pass.Name)
		if pass.Effect == "" {
			t.Errorf("the pass %s does not tell the operator its effect", pass.Name)
		}
	}
	for _, re := range care.Reactions(services, care.Everywhere) {
		declare("reaction", re.Name)
	}

	list, err := os.ReadFile("../migrations.txt")
	if err != nil {
		t.Fatal(err)
	}
	for text := range strings.Lines(string(list)) {
		fields := strings.Fields(text)
		if len(fields) == 0 || strings.HasPrefix(text, "#") {
			continue
		}
		kind, name := fields[1], fields[2]
		if kind == "feature" || kind == "late" { // care.MigrationNamed checks these at start
			continue
		}
		line := fmt.Sprintf("%-9s %s", kind, name)
		if !unlisted[line] {
			t.Errorf("no service declares this, so remove it from migrations.txt: %s", line)
		}
		delete(unlisted, line)
	}
	for line := range unlisted {
		t.Errorf("add to migrations.txt: %-3d %s", protocol.SupportedLevel(), line)
	}
}
