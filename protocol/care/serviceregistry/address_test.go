package serviceregistry_test

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
)

// What a view takes stands in addresses, and those stand in logs and histories: no secret is among it.
func TestNoSecretStandsInAnAddress(t *testing.T) {
	tried := 0
	for _, s := range serviceregistry.Services() {
		for _, v := range s.Views {
			if slices.Equal(v.Roles, []care.Role{care.System}) {
				continue // hosts ask it, no address
			}
			for i := range v.Input().NumField() {
				tried++
				name, _, _ := strings.Cut(v.Input().Field(i).Tag.Get("json"), ",")
				for _, secret := range []string{"password", "secret", "pin", "salt", "seed"} {
					if name == secret {
						t.Errorf("%s takes %s", v.Name, name)
					}
				}
			}
		}
	}
	if tried == 0 {
		t.Error("no view takes anything")
	}
}

func TestNoFormWritesAPersonIntoAnAddress(t *testing.T) {
	form := regexp.MustCompile(`<form[^>]*method="get"[^>]*>`)
	action := regexp.MustCompile(`action="([^"]*)"`)
	found := map[string]bool{}
	for _, folder := range serviceregistry.Screens(serviceregistry.Services()) {
		files, err := fs.Glob(folder, "screens/*.html")
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range files {
			text, err := fs.ReadFile(folder, name)
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range form.FindAllString(string(text), -1) {
				to := action.FindStringSubmatch(f)
				if to == nil || policy.QueryForms[to[1]] == "" {
					t.Errorf("%s: what is typed stands in the address: %s", name, f)
					continue
				}
				found[to[1]] = true
			}
		}
	}
	if len(found) != len(policy.QueryForms) {
		t.Errorf("only %v send what is typed in the address", found)
	}
}
