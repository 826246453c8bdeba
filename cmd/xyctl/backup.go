package main

import (
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"io"
	"net/http"
	"net/url"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
)

// backupNow has a node make a backup, and waits for it.
func backupNow(out io.Writer, args []string) error {
	var node string
	var whole, stale bool
	if err := options("backup now", args, func(f *flag.FlagSet) {
		f.StringVar(&node, "node", "", "")
		f.BoolVar(&whole, "whole", false, "")
		f.BoolVar(&stale, "allow-stale", false, "")
	}); err != nil {
		return err
	}
	if node == "" {
		return errors.New("--node is missing: the \"ops\" address of a node")
	}
	query := url.Values{}
	if whole {
		query.Set("whole", "1")
	}
	if stale {
		query.Set("stale", "1")
	}
	path := "/backup?" + query.Encode()
	var made nodeapi.BackupAnswer
	if err := withProgress("backup", func() string { return backupProgress(node) }, func() error {
		return request(context.Background(), http.MethodPost, node, path, &made) // as long as the disk takes
	}); err != nil {
		return err
	}
	said := map[string]any{"path": made.Path, "bytes": made.Size, "at": made.Head.At, "size": made.Head.Size, "photosMissing": made.Photos.Missing}
	if made.Stale != "" {
		said["stale"] = made.Stale
	}
	if made.Photos.Damaged > 0 {
		said["photosDamaged"] = made.Photos.Damaged
	}
	if made.Photos.Rewritten > 0 {
		said["photosRewritten"] = made.Photos.Rewritten
	}
	if made.Photos.Fault != "" {
		said["photosFault"] = made.Photos.Fault
	}
	return line(out, said)
}

// backupProve is the drill: it restores a backup and what came since aside, audits all of
// it, and leaves nothing behind.
func backupProve(out io.Writer, args []string) error {
	var in, config, secrets, keyFile, dir string
	if err := options("backup prove", args, func(f *flag.FlagSet) {
		f.StringVar(&in, "in", "", "")
		f.StringVar(&config, "config", "", "")
		f.StringVar(&secrets, "secrets", "", "")
		f.StringVar(&keyFile, "key", "", "")
		f.StringVar(&dir, "aside", "", "")
	}); err != nil {
		return err
	}
	if in == "" && config == "" || secrets == "" || keyFile == "" {
		return errors.New("--in (a backup, or the folder of them) or --config (the node's, that says where they lie), --secrets (the county's) and --key (the county's public key) are needed")
	}
	trust, err := trustOf(secrets, keyFile)
	if err != nil {
		return err
	}
	from, chain, err := findChain(context.Background(), in, config, trust.County)
	if err != nil {
		return err
	}
	photos := &album{from: from, keys: trust.Keys, until: chain.Until()}
	var head proof.Head
	var size uint64
	from, state := watchChain(from, chain)
	err = withProgress("test restore", state, func() (err error) {
		head, size, err = ledger.ProveChain(context.Background(), from, chain, dir, trust, photos.look)
		return err
	})
	said := map[string]any{"backup": chain.Whole, "links": len(chain.Links), "at": head.At, "size": size, "photos": photos.whole, "photosComing": photos.coming, "ok": true}
	if err == nil {
		err = photos.verdict()
	}
	if err == nil || badBackup(err) {
		return judged(out, said, err)
	}
	return err
}

func badBackup(err error) bool {
	var fault *ledger.Fault
	return errors.As(err, &fault) || errors.Is(err, proof.ErrHead) || errors.Is(err, ledger.ErrBackup) || errors.Is(err, ledger.ErrLink) || errors.Is(err, errPhotos)
}

func trustOf(secrets, keyFile string) (t ledger.Trust, err error) {
	t.Rand = rand.Reader
	if t.County, err = boot.PublicKey(keyFile); err != nil {
		return t, err
	}
	s, err := countySecrets(secrets)
	t.Keys = seal.Derived(s)
	return t, err
}
