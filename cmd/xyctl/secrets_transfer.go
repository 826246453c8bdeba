package main

import (
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Each node seals secrets.json under a key of its own, so new secrets travel in a file that any node of the county opens.

const passOn = "xyctl keys export here, xyctl keys import on each other node, and start them again one after the other"

func transferKey(s *seal.Secrets) seal.Key { return seal.Derive(s.Site[:], "xiangyi secrets transfer") }

func keysExport(out io.Writer, args []string) error {
	var to string
	n, err := nodeFromFlags(args, func(f *flag.FlagSet) { f.StringVar(&to, "out", "", "") })
	if err != nil {
		return err
	}
	if to == "" {
		return errors.New("--out is missing")
	}
	if _, err := os.Lstat(to); err == nil {
		return fmt.Errorf("%s exists", to)
	}
	s, err := boot.Secrets(n.Secrets, n.key)
	if err != nil {
		return err
	}
	s.Persons = nil // each node keeps its own up to date
	plain, err := boot.MarshalSecrets(s)
	if err != nil {
		return err
	}
	sealed, err := seal.Seal(transferKey(&s), rand.Reader, plain, nil)
	if err != nil {
		return err
	}
	if err := keystore.Write(to, sealed); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "Run xyctl keys import --in %s on each other node, and then delete the file.\n", to)
	return err
}

func keysImport(out io.Writer, args []string) error {
	var from string
	_, node, err := installedNode(args, func(f *flag.FlagSet) { f.StringVar(&from, "in", "", "") })
	if err != nil {
		return err
	}
	if from == "" {
		return errors.New("--in is missing: the file from xyctl keys export")
	}
	sealed, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	if err := install.ChangeSecrets(node.Secrets, node.Safe, func(own *seal.Secrets) error {
		return importSecrets(own, sealed)
	}); err != nil {
		return err
	}
	_, err = fmt.Fprintln(out, "Imported. Restart this node with xyctl stop and xyctl start, one node at a time.")
	return err
}

// importSecrets never drops or replaces a secret, since records may rest under it.
func importSecrets(own *seal.Secrets, sealed []byte) error {
	plain, err := seal.Open(transferKey(own), sealed, nil)
	if err != nil {
		return errors.New("the file is damaged, or is not from xyctl keys export on a node of this county")
	}
	other, err := boot.UnmarshalSecrets(plain)
	if err != nil {
		return err
	}
	if len(other.Later) < len(own.Later) || len(other.Next) < len(own.Next) {
		return errors.New("the file is older than this node's secrets: export it again where they were changed")
	}
	for i := range own.Later {
		if own.Later[i].Lines != other.Later[i].Lines {
			return fmt.Errorf("this node has another secret %d, so xyctl keys rotate ran on two nodes: replace one of them", own.Later[i].Number)
		}
	}
	own.Later, own.Next = other.Later, other.Next
	return nil
}
