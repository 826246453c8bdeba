package main

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/cloud/connect/pacs"
	"xiangyi/cloud/connect/wst846"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/callers"
	"xiangyi/protocol/host/keystore"
)

// clinic is the join with the hospital.
type clinic struct {
	Addr         string           `json:"addr"`
	Records      string           `json:"records"`
	Listen       string           `json:"listen"`
	WST846       *wst846.Config   `json:"wst846"`
	PACS         pacs.Config      `json:"pacs"`
	Organisation care.ID          `json:"organisation"`
	Profiles     string           `json:"profiles"`  // file of mapping profiles
	From         callers.Machines `json:"from"`      // who speaks in its name at listen; empty: the machines of addr and records
	TLS          boot.TLSFiles    `json:"tls"`       // ca signed what the hospital shows; without cert and key this node shows its own; without ca all is in clear
	Plaintext    bool             `json:"plaintext"` // the hospital has no TLS
}

func (h *clinic) config(own boot.TLSFiles, key *keystore.Key) (c cluster.HospitalConfig, err error) {
	c = cluster.HospitalConfig{Addr: h.Addr, Records: h.Records, Listen: h.Listen, Organisation: h.Organisation, From: h.From}
	c.Plaintext = h.Plaintext
	if c.Profiles, err = profile.Load(h.Profiles); err != nil {
		return c, fmt.Errorf("hospital.profiles: %w", err)
	}
	if c.PACS, err = pacs.Open(h.PACS); err != nil {
		return c, fmt.Errorf("hospital.pacs.%w", err)
	}
	c.WST846 = h.WST846
	if err := h.WST846.Check(); err != nil {
		return c, fmt.Errorf("configuration: hospital.wst846: %w", err)
	}
	if h.TLS == (boot.TLSFiles{}) {
		return c, nil
	}
	if h.WST846.Sends() && !strings.HasPrefix(h.WST846.URL, "https:") {
		return c, errors.New("configuration: with hospital.tls, hospital.wst846.url must be https")
	}
	if h.TLS.CA == "" || (h.TLS.Cert == "") != (h.TLS.Key == "") {
		return c, errors.New("configuration: hospital.tls needs ca, and cert and key or neither")
	}
	files := boot.TLSFiles{CA: h.TLS.CA, Cert: cmp.Or(h.TLS.Cert, own.Cert), Key: cmp.Or(h.TLS.Key, own.Key)}
	if c.TLS, err = files.Config(key); err != nil {
		return c, fmt.Errorf("hospital.tls: %w", err)
	}
	return c, nil
}
