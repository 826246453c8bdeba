package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/boot"
)

// open opens the node with the newest shared settings. If those fail here, it falls back to the last that worked, and
// then to its own file alone, so that one mistake cannot stop every node.
func (f *file) open(log *slog.Logger) (n *cluster.Node, err error) {
	if err := boot.Load(f.path, f); err != nil {
		return nil, err
	}
	wanted, working := nodeapi.StoredSettings(f.Dir)
	fault := ""
	for _, sealed := range slices.Compact([]nodeapi.SealedSettings{wanted, working, ""}) {
		status := nodeapi.SettingsStatus{Wanted: wanted.Version(), Fault: fault}
		if n, err = f.openWith(sealed, &status, log); err == nil {
			n.FollowSettings(sealed, status, f.mergeShared)
			return n, nil
		}
		_, damaged := errors.AsType[*ledger.DamageError](err)
		if _, isFinal := errors.AsType[boot.Final](final(err)); damaged || isFinal || sealed == "" {
			break
		}
		log.Error("the node does not open with these shared settings", "version", sealed.Version(), "err", err)
		fault = cmp.Or(fault, err.Error())
	}
	return nil, err
}

func (f *file) openWith(sealed nodeapi.SealedSettings, status *nodeapi.SettingsStatus, log *slog.Logger) (*cluster.Node, error) {
	merged := &file{path: f.path}
	if sealed == "" {
		if err := boot.Load(f.path, merged); err != nil {
			return nil, err
		}
	} else {
		shared, err := f.decrypt(sealed, log)
		if err != nil {
			return nil, err
		}
		status.Sections = slices.Sorted(maps.Keys(shared.Sections))
		if status.Overridden, err = shared.Load(f.path, f.sharedDir(), false, merged); err != nil {
			return nil, err
		}
	}
	boot.NodeDependencies.Warn(log, merged)
	c, err := merged.config(log)
	if err != nil {
		return nil, err
	}
	if err := merged.sealSecrets(log); err != nil {
		return nil, err
	}
	return cluster.Open(c)
}

func (f *file) decrypt(sealed nodeapi.SealedSettings, log *slog.Logger) (shared boot.Shared, err error) {
	key, err := f.Safe.Unattended(log)
	if err != nil {
		return shared, err
	}
	secrets, err := boot.Secrets(f.Secrets, key)
	if err != nil {
		return shared, err
	}
	plain, err := sealed.Open(&secrets)
	if err != nil {
		return shared, err
	}
	return shared, json.Unmarshal(plain, &shared)
}

// sharedDir holds the files of the shared settings: in memory under systemd, otherwise beside the county's secrets.
func (f *file) sharedDir() string {
	return filepath.Join(cmp.Or(os.Getenv("RUNTIME_DIRECTORY"), filepath.Dir(f.Secrets)), "shared-settings-"+f.Node)
}

// errHospitalInClear refuses new settings. A node that has such settings already runs, and reports a fault.
var errHospitalInClear = errors.New(`is required; if the hospital has no TLS, isolate the network and set "plaintext": true`)

// mergeShared is the node's cluster.MergeSettings.
func (f *file) mergeShared(stored, given []byte) ([]byte, error) {
	var shared, change boot.Shared
	if len(stored) > 0 {
		if err := json.Unmarshal(stored, &shared); err != nil {
			return nil, fmt.Errorf("the stored settings: %w", err)
		}
	}
	if err := json.Unmarshal(given, &change); err != nil {
		return nil, fmt.Errorf("shared settings: %w", err)
	}
	merged, err := shared.With(change)
	if err != nil {
		return nil, err
	}
	c, err := f.loadShared(merged, change)
	if err != nil {
		return nil, err
	}
	givesHospital := change.Sections["hospital"] != nil && merged.Sections["hospital"] != nil
	if givesHospital && !c.Trial && c.Hospital.NeedsTLS() {
		return nil, fmt.Errorf("hospital.tls: %w", errHospitalInClear)
	}
	return json.Marshal(merged)
}

// loadShared loads new settings as a start would, without opening a port or calling anybody. It refuses a setting without
// effect only in the sections of change, so that an old one does not block the others.
func (f *file) loadShared(shared, change boot.Shared) (c cluster.Config, _ error) {
	dir, err := os.MkdirTemp(filepath.Dir(f.sharedDir()), "checking-settings-")
	if err != nil {
		return c, err
	}
	defer os.RemoveAll(dir)
	merged := &file{path: f.path}
	if _, err := shared.Load(f.path, dir, true, merged); err != nil {
		return c, err
	}
	for _, d := range boot.NodeDependencies.Unmet(merged) {
		section, _, _ := strings.Cut(d.Key, ".")
		if change.Sections[section] != nil && !change.Removes(section) {
			return c, fmt.Errorf("%s: %s", d.Key, d.Problem())
		}
	}
	return merged.config(slog.New(slog.DiscardHandler))
}
