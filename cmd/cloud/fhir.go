package main

import (
	"errors"
	"fmt"
	"strings"

	"xiangyi/cloud/cluster"
	"xiangyi/cmd/internal/demo"
)

// fhirInterface is the "fhir" section of the configuration, see docs/reference/fhir.md.
type fhirInterface struct {
	Listen  string   `json:"listen"`
	Address string   `json:"address"`
	Rate    int      `json:"rate"`
	Demo    struct { // the client that a demonstration registers
		Keys     string `json:"keys"`
		Endpoint string `json:"endpoint"`
	} `json:"demo"`
}

func (f *file) fhir(c *cluster.Config) error {
	s := f.FHIR
	c.FHIR = cluster.FHIRConfig{Listen: s.Listen, Address: strings.TrimSuffix(s.Address, "/"), Rate: s.Rate}
	switch err := secureOrigin(c.FHIR.Address); {
	case s == fhirInterface{}:
	case s.Listen == "":
		return errors.New("configuration: fhir.listen: missing")
	case err != nil:
		return fmt.Errorf("configuration: fhir.address: %w", err)
	case s.Rate < 0 || s.Rate > 100_000:
		return errors.New("configuration: fhir.rate: want 1 to 100000 requests a second")
	case len(f.Demo) > 0 && s.Demo.Keys != "":
		c.Seed = append(c.Seed, demo.FHIRClient(s.Demo.Keys, s.Demo.Endpoint)...)
	}
	return nil
}
