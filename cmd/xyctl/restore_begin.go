package main

import (
	"context"
	"errors"
	"flag"
	"io"
	"net/http"

	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
)

// restoreBegin starts the recovery of a running county that went back to an older disk image.
func restoreBegin(out io.Writer, args []string) error {
	var node string
	if err := options("restore begin", args, func(f *flag.FlagSet) { f.StringVar(&node, "node", "", "") }); err != nil {
		return err
	}
	if node == "" {
		return errors.New("--node (the local node's ops address) is needed")
	}
	var c ledger.Comeback
	if err := request(context.Background(), http.MethodPost, node, nodeapi.BeginRestorePath, &c); err != nil {
		return err
	}
	return line(out, c)
}
