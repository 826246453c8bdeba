package workday

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/peer/insurer"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol/care"
)

const (
	platformName  = "province"
	insurerSecret = "workday"
)

// peers are the external systems. They answer at once.
type peers struct {
	dir       string
	hospital  *hospital.Hospital
	platform  region.Platform
	insurer   *insurer.Platform
	regulator regulator
	server    *httptest.Server // of all but the hospital
	requests  atomic.Int64     // to that server

	fhir       []string // the nodes' addresses
	fhirKey    string
	fhirPublic string
}

func openPeers(dir string, now func() time.Time) (p *peers, err error) {
	p = &peers{dir: dir}
	if p.fhir, err = loopback.Free(3); err != nil {
		return nil, err
	}
	if p.fhirKey, p.fhirPublic, err = fhirclient.NewKey(); err != nil {
		return nil, err
	}
	if err := os.WriteFile(p.secretFile(), []byte(insurerSecret), 0o600); err != nil {
		return nil, err
	}
	if p.insurer, err = insurer.Open(insurerSecret, ""); err != nil {
		return nil, err
	}
	p.insurer.Now = now
	if p.hospital, err = hospital.Open(hospital.Options{Addr: "127.0.0.1:0", Adopt: true, Quiet: true, Now: now}); err != nil {
		return nil, err
	}
	mux := http.NewServeMux()
	mux.Handle(insurer.Path, p.insurer)
	mux.Handle("/regulator/", &p.regulator)
	mux.Handle("/", &p.platform)
	p.server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.requests.Add(1)
		mux.ServeHTTP(w, r)
	}))
	return p, nil
}

func (p *peers) secretFile() string { return filepath.Join(p.dir, "insurance.secret") }

func (p *peers) close() error {
	p.server.Close()
	return p.hospital.Close()
}

// settings are the connectors' sections of a node's configuration.
func (p *peers) settings(node int) map[string]any {
	national := pay.MerchantConfig(p.dir, p.server.URL).NationalInsurance
	national.Secret = p.secretFile()
	return map[string]any{
		"hospital": input{"addr": p.hospital.Addr(), "organisation": "c1"},
		"payment":  input{"nationalInsurance": national},
		"fhir":     input{"listen": p.fhir[node], "address": "http://" + p.fhir[node]},
		"platforms": []input{{
			"name":     platformName,
			"standard": platform.WST846,
			"url":      p.server.URL,
			"sender":   "XIANGYI",
			"receiver": platformName,
			"send":     []string{"person", "note"},
		}},
	}
}

// agreements approve the platform and the regulator as recipients. The sample county has the others.
func (p *peers) agreements() []care.Request {
	config := platform.Config{ID: platformName}
	return slices.Concat(demo.Platform(config.Partner()), demo.FHIRClient(p.fhirPublic, p.server.URL+"/regulator"))
}

// subscribe has the regulator ask for every signed note. The node refuses until its FHIR index holds all residents.
func (p *peers) subscribe(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 5*patience)
	defer cancel()
	return poll(ctx, time.Second, func() (bool, error) {
		err := p.trySubscribe(ctx)
		if err != nil && strings.Contains(err.Error(), "HTTP 503") {
			return false, nil
		}
		return true, err
	})
}

func (p *peers) trySubscribe(ctx context.Context) error {
	client := &fhirclient.Client{Origin: "http://" + p.fhir[0], ID: demo.FHIRClientID, Key: p.fhirKey}
	if err := client.SignIn(ctx); err != nil {
		return fmt.Errorf("sign the regulator in: %w", err)
	}
	if _, err := client.Subscribe(ctx, "Composition", p.server.URL+"/regulator"); err != nil {
		return fmt.Errorf("subscribe the regulator: %w", err)
	}
	return nil
}

// regulator is the endpoint of a FHIR subscription. It counts each note once, although its signature and
// timestamp each give it a new version.
type regulator struct {
	notes sync.Map
	count atomic.Int64
}

func (g *regulator) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if _, err := io.Copy(io.Discard, r.Body); err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	if _, repeated := g.notes.LoadOrStore(r.URL.Path, true); !repeated {
		g.count.Add(1)
	}
}

// delivered counts the documents and settlements that the external systems hold.
type delivered struct{ hospital, platform, regulator, settlements int }

func (p *peers) delivered() delivered {
	d := delivered{hospital: len(p.hospital.Documents()), regulator: int(p.regulator.count.Load())}
	for _, m := range p.platform.Filed() {
		if m.Type != "" {
			d.platform++
		}
	}
	for _, s := range p.insurer.Books().Settlements {
		if s.Stands() {
			d.settlements++
		}
	}
	return d
}
