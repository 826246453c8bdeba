package main

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/cluster"
	"xiangyi/cmd/sandbox/formclient"
)

func TestANewCountyHasNoAccountUntilItsFirstPeopleAreNamed(t *testing.T) {
	c := county(t, func(*cluster.Config) {})
	founds := func(args ...string) (int, string) {
		code, _, text := ctl(append([]string{"found", "--node", c.Ops, "--hospital", "示例县人民医院", "--operator", "liang=梁示例"}, args...)...)
		return code, text
	}
	if code, text := founds(); code != 2 || !strings.Contains(text, "--security") {
		t.Errorf("without a security officer: %d %s", code, text)
	}
	code, text := founds("--security", "qin=覃示例")
	for try := 0; code != 0 && strings.Contains(text, "no node leads") && try < 100; try++ {
		time.Sleep(50 * time.Millisecond) // the county has just begun
		code, text = founds("--security", "qin=覃示例")
	}
	first := regexp.MustCompile(`liang +(A7\S+)`).FindStringSubmatch(text)
	if code != 0 || first == nil {
		t.Fatalf("%d %s", code, text)
	}
	b, err := formclient.NewBrowser(c.Portal)
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	p, err := b.Press(t.Context(), "/identity/signin", "/identity/enter", map[string]string{"login": "liang", "password": first[1]})
	if err != nil || p.URL.Path != "/identity/password" {
		t.Fatalf("the first password leads to %s, %v", p.Short(), err)
	}
	b.EnrolWith(regexp.MustCompile(`liang: (\S+)`).FindStringSubmatch(text)[1])
	if err := b.EnterStaff(t.Context(), "liang", first[1], "Chosen-by-me-1"); err != nil {
		t.Fatal(err)
	}
	if p, err = b.Open(t.Context(), "/identity/staff"); err != nil || !p.Says("覃示例") {
		t.Errorf("the operator sees %s, %v", p.Short(), err)
	}
	if code, text := founds("--security", "other=另一位"); code != 2 || !strings.Contains(text, "has people already") || strings.Contains(text, "A7") {
		t.Errorf("a second founding: %d %s", code, text)
	}
}
