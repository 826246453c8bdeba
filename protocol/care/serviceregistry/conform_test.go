package serviceregistry_test

import (
	"io/fs"
	"strings"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/serviceregistry"
)

func TestEveryServiceConforms(t *testing.T) {
	root, _ := caretest.Repository(t)
	for _, s := range serviceregistry.Services() {
		for _, err := range caretest.Nonconformities(root, "protocol/care/"+caretest.ServiceFolder(t, s.Name), s) {
			t.Error(err)
		}
	}
}

func TestTheArchitectureNamesEveryService(t *testing.T) {
	root, _ := caretest.Repository(t)
	text, err := fs.ReadFile(root, "docs/architecture.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(text), "| Area | Services |")
	table, _, _ = strings.Cut(table, "\n\n")
	for _, service := range serviceregistry.Services() {
		if !strings.Contains(table, "`"+service.Name+"`") {
			t.Errorf("the table of services in docs/architecture.md lacks `%s`", service.Name)
		}
	}
}
