package main

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/cluster"
	"xiangyi/cmd/sandbox/formclient"
)

func TestTheOnlySecurityOfficerIsResetOnTheNode(t *testing.T) {
	c := county(t, func(*cluster.Config) {})
	for try := 0; ; try++ {
		code, _, text := ctl("found", "--node", c.Ops, "--hospital", "示例县人民医院", "--operator", "liang=梁示例", "--security", "qin=覃示例")
		if code == 0 {
			break
		}
		if !strings.Contains(text, "no node leads") || try == 200 {
			t.Fatal(text)
		}
		time.Sleep(50 * time.Millisecond)
	}
	if code, _, text := ctl("admin", "reset", "--node", c.Ops, "--account", "nobody"); code != 2 || !strings.Contains(text, "qin") {
		t.Errorf("an unknown login: %d %s", code, text)
	}
	code, _, text := ctl("admin", "reset", "--node", c.Ops, "--account", "qin")
	printed := regexp.MustCompile(`(?s)shown once: (\S+).*entry: (\S+)`).FindStringSubmatch(text)
	if code != 0 || printed == nil {
		t.Fatalf("%d %s", code, text)
	}
	if code, _, text := ctl("audit", "prove", "--node", c.Ops, "--change", printed[2]); code != 0 {
		t.Errorf("the reset is not in the proof log: %s", text)
	}
	b, err := formclient.NewBrowser(c.Portal)
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	b.EnrolWith(regexp.MustCompile(`second factor: (\S+)`).FindStringSubmatch(text)[1])
	if err := b.EnterStaff(t.Context(), "qin", printed[1], "Chosen-by-me-1"); err != nil {
		t.Error(err)
	}
}
