package main

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"xiangyi/cloud/cluster"
	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/prover"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/protocol"
)

func TestMain(m *testing.M) {
	prover.Main()
	m.Run()
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// sampleNode is the configuration of a county of one node, with the sample data.
func sampleNode(t *testing.T) *file {
	t.Helper()
	if testing.Short() {
		t.Skip("runs a node")
	}
	dir, passwords := t.TempDir(), map[string]string{}
	for _, p := range demo.People() {
		passwords[p.Login] = "Sample-password-1"
	}
	_, err := testcluster.Open(testcluster.Options{Dir: dir, Nodes: 1, Sites: []protocol.Site{"v01"}, Demo: passwords})
	must(t, err)
	f := &file{path: filepath.Join(dir, "n1.json")}
	must(t, boot.Load(f.path, f))
	f.Small = true
	return f
}

// runNode runs a node until the test or the returned context ends.
func runNode(t *testing.T, c cluster.Config) context.Context {
	t.Helper()
	n, err := cluster.Open(c)
	must(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	ended := make(chan error)
	go func() { ended <- n.Run(ctx) }()
	t.Cleanup(func() { cancel(); <-ended; must(t, n.Close()) })
	return ctx
}
