package main

import (
	"crypto/tls"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/cmd/internal/boot"
)

func TestManualsPlatformAndWST846SettingsLoad(t *testing.T) {
	var keys []string
	for _, page := range []string{"platforms", "wst846"} {
		text, err := os.ReadFile("../../docs/" + page + ".md")
		if err != nil {
			t.Fatal(err)
		}
		keys = append(keys, strings.TrimPrefix(strings.Split(string(text), "```")[1], "json"))
	}
	keys = append(keys, `"platform": {"url": "https://old.example/HIPService", "sender": "a", "receiver": "b"}`)
	path := filepath.Join(t.TempDir(), "cloud.json")
	if err := os.WriteFile(path, []byte("{"+strings.Join(keys, ",")+"}"), 0o600); err != nil {
		t.Fatal(err)
	}
	var f file
	if err := boot.Load(path, &f); err != nil || !f.Hospital.WST846.Sends() || f.Hospital.WST846.Check() != nil {
		t.Fatalf("%+v, %v", f.Hospital.WST846, err)
	}
	all, err := f.platforms(&tls.Config{}, nil)
	if err != nil || len(all) != 3 || all[0].Partner() != "platform" || all[2].Partner() != "platform.city" ||
		all[1].Mapping.Standard != "wst790" || all[2].Mapping.SOAP.Version != "1.1" {
		t.Fatalf("%+v, %v", all, err)
	}
	f.Platforms[1].Name = f.Platforms[0].Name
	if _, err := f.platforms(&tls.Config{}, nil); !strings.Contains(fmt.Sprint(err), "platforms[1]: name") {
		t.Errorf("two platforms of one name: %v", err)
	}
}
