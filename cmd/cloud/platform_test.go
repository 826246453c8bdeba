package main

import (
	"bytes"
	"crypto/tls"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect/wst846"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/codec/hip/hiptest"
)

func TestManualsPlatformAndWST846SettingsLoad(t *testing.T) {
	var keys []string
	for _, page := range []string{"platforms", "hospital"} {
		text, err := os.ReadFile("../../docs/reference/" + page + ".md")
		if err != nil {
			t.Fatal(err)
		}
		keys = append(keys, strings.TrimPrefix(strings.Split(string(text), "```")[1], "json"))
	}
	path := filepath.Join(t.TempDir(), "cloud.json")
	if err := os.WriteFile(path, []byte("{"+strings.Join(keys, ",")+"}"), 0o600); err != nil {
		t.Fatal(err)
	}
	var f file
	if err := boot.Load(path, &f); err != nil || !f.Hospital.WST846.Sends() || f.Hospital.WST846.Check() != nil {
		t.Fatalf("%+v, %v", f.Hospital.WST846, err)
	}
	all, err := f.platforms(&tls.Config{}, nil)
	if err != nil || len(all) != 2 || all[1].Partner() != "platform.city" ||
		all[0].Mapping.Standard != "wst790" || all[1].Mapping.SOAP.Version != "1.1" {
		t.Fatalf("%+v, %v", all, err)
	}
	f.Platforms[1].Name = f.Platforms[0].Name
	if _, err := f.platforms(&tls.Config{}, nil); !strings.Contains(fmt.Sprint(err), "platforms[1]: name") {
		t.Errorf("two platforms of one name: %v", err)
	}
}

func TestNodeUploadsAndHearsWST846OverMutualTLS(t *testing.T) {
	f := sampleNode(t)
	city := &region.Platform{}
	peer, spare := httptest.NewUnstartedServer(city), httptest.NewUnstartedServer(nil)
	listen := spare.Listener.Addr().String()
	f.Hospital.Organisation, f.Hospital.TLS.CA = "c1", f.TLS.CA
	f.Hospital.WST846 = &wst846.Config{Listen: listen, Sender: "XIANGYI-01", Receiver: "HOSPITAL"}
	f.Platforms = []province{{Name: "city", URL: "https://" + peer.Listener.Addr().String(), Sender: "a", Receiver: "b", CA: f.TLS.CA}}
	f.Platforms[0].Standard = "wst790"
	c, err := f.config(slog.New(slog.DiscardHandler))
	must(t, err)
	c.Seed, peer.TLS = append(c.Seed, demo.Platform("platform.city")...), c.Hospital.TLS
	peer.StartTLS()
	t.Cleanup(peer.Close)
	spare.Close()
	ctx := runNode(t, c)
	for !slices.ContainsFunc(city.Filed(), func(m region.Message) bool { return m.Service == "PractitionerFeed" }) {
		must(t, ctx.Err())
		time.Sleep(50 * time.Millisecond)
	}

	message, err := os.ReadFile("../../docs/examples/national/PatientInfoUpdate.xml")
	must(t, err)
	for identity, want := range map[*tls.Config]bool{c.Hospital.TLS: true, {RootCAs: c.Hospital.TLS.RootCAs}: false} {
		client := http.Client{Transport: &http.Transport{TLSClientConfig: identity, DisableKeepAlives: true}}
		var body []byte
		resp, err := client.Post("https://"+listen, hip.ContentType, bytes.NewReader(hip.Request{Body: message}.SOAP()))
		if err == nil {
			body, err = io.ReadAll(resp.Body)
			must(t, resp.Body.Close())
		}
		if a, _ := hiptest.ReadAnswer(body); a.Accepted != want {
			t.Errorf("with a client certificate %v: %s, %v", want, body, err)
		}
	}
}
