package main

import (
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/connect/fhir"
	"xiangyi/cloud/connect/regulator"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
)

// oversight is the "regulator" section of the configuration, see docs/reference/province.md.
type oversight struct {
	Listen    string `json:"listen"` // of the data API
	Pseudonym struct {
		Key     string   `json:"key" is:"file"`
		Clients []string `json:"clients"`
	} `json:"pseudonym"`
	Push []struct {
		Subscriber string `json:"subscriber"`
		County     string `json:"county"`
		URL        string `json:"url"`
		CA         string `json:"ca" is:"file"`   // empty: the system's roots
		Cert       string `json:"cert" is:"file"` // empty: the node's own
		Key        string `json:"key" is:"file"`
		regulator.Timetable
	} `json:"push"`
}

// dataAPI is the address of /v1/. The older key outlet.data opens it only beside outlet.listen, as in release 0.7: an
// upgrade must not open a port that was closed.
func (f *file) dataAPI() string {
	if f.Regulator.Listen == "" && f.Outlet.Listen != "" {
		return f.Outlet.Data
	}
	return f.Regulator.Listen
}

func (f *file) regulator(c *cluster.Config, key *keystore.Key) (err error) {
	if c.FHIR.Pseudonyms, err = f.pseudonyms(key); err != nil {
		return fmt.Errorf("configuration: regulator.pseudonym: %w", err)
	}
	for i, p := range f.Regulator.Push {
		push, identity := regulator.Push{Subscriber: p.Subscriber, County: p.County, URL: p.URL, Timetable: p.Timetable}, c.TLS
		if err = push.Check(); err == nil && (p.Cert != "" || p.Key != "") {
			identity, err = boot.TLSFiles{CA: f.TLS.CA, Cert: p.Cert, Key: p.Key}.Config(key)
		}
		if err == nil {
			push.Road, err = transport(identity, p.CA)
		}
		if slices.ContainsFunc(c.Pushes, func(o regulator.Push) bool { return o.Subscriber == p.Subscriber }) {
			err = errors.New("subscriber: it has a push already")
		}
		if err != nil {
			return fmt.Errorf("configuration: regulator.push[%d]: %w", i, err)
		}
		c.Pushes = append(c.Pushes, push)
	}
	return nil
}

func (f *file) pseudonyms(key *keystore.Key) (*fhir.Pseudonyms, error) {
	switch s := f.Regulator.Pseudonym; {
	case s.Key == "" && len(s.Clients) == 0:
		return nil, nil
	case s.Key == "" || len(s.Clients) == 0:
		return nil, errors.New("want both the key's file and the FHIR clients that are shown the pseudonyms")
	case f.FHIR.Listen == "":
		return nil, errors.New("they are served over FHIR, which is not configured")
	}
	text, err := key.ReadFile(f.Regulator.Pseudonym.Key)
	if err != nil {
		return nil, fmt.Errorf("key: %w", err)
	}
	secret, err := hex.DecodeString(strings.TrimSpace(string(text)))
	if err != nil || len(secret) != 32 {
		return nil, errors.New("key: want a file of 64 hexadecimal digits")
	}
	return &fhir.Pseudonyms{Key: secret, Clients: f.Regulator.Pseudonym.Clients}, nil
}
