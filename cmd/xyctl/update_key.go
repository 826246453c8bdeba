package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/seal"
)

// updateKey registers the county's update signer. The key is stored before the county hears of it, so that running the
// command again completes it.
func updateKey(out io.Writer, args []string) error {
	var node, kit, certFile string
	var replace bool
	if err := options("update key", args, func(f *flag.FlagSet) {
		f.StringVar(&node, "node", "", "")
		f.StringVar(&kit, "kit", "", "")
		f.StringVar(&certFile, "cert", "", "")
		f.BoolVar(&replace, "replace", false, "")
	}); err != nil {
		return err
	}
	if node == "" || (kit == "") == (certFile == "") {
		return errors.New("--node (the local node's ops address) and one of --kit and --cert are needed")
	}
	_, err := kitUpdateKey(kit)
	heldKey := err == nil // signerCertificate reports a kit that cannot be read
	cert, err := signerCertificate(node, kit, certFile, replace)
	if err != nil {
		return err
	}
	in := fleet.NewSigner{Certificate: string(cert.MarshalPEM()), Replace: replace}
	if _, err := fromConsole(node, nodeapi.UpdateSignerPath, in); err != nil {
		return err
	}
	fmt.Fprintf(out, "Only packages that %s signs can be approved. Each station pins the first signer that it sees.\n", cert.Subject())
	if kit != "" {
		fmt.Fprintf(out, "Its key is in %s alone. Replace every copy of the kit with this file, and keep it off-site.\n", kit)
	}
	if replace && heldKey {
		fmt.Fprintf(out, "Warning: no new key was made, since %s holds one. To retire a leaked key, export a kit without\n"+
			"--from, and run this command on that kit.\n", kit)
	}
	if replace {
		fmt.Fprintln(out, "A station that pinned another key refuses updates until programs/signer.pem in its data directory is deleted.")
	}
	return nil
}

// signerCertificate makes a key in a kit that has none, unless the county has a signer that is to stay.
func signerCertificate(node, kit, certFile string, replace bool) (seal.Certificate, error) {
	if certFile != "" {
		return readCertificate(certFile)
	}
	a, err := kitUpdateKey(kit)
	if !errors.Is(err, install.ErrNoUpdateKey) {
		return a.Cert, err
	}
	var status nodeapi.Status
	if err := ask(node, "/status", &status); err != nil {
		return a.Cert, err
	}
	if !status.NoUpdateSigner && !replace {
		return a.Cert, fmt.Errorf("%s holds no update key, and the county has one already or this node runs an earlier release: "+
			"use the kit that holds it; if that is lost, see --replace in runbook/upgrade.md#升级密钥", kit)
	}
	if a, err = install.NewUpdateKey(time.Now()); err != nil {
		return a.Cert, err
	}
	return a.Cert, install.AddUpdateKey(kit, a)
}

func kitUpdateKey(path string) (seal.Authority, error) {
	kit, err := install.ReadKit(path)
	if err != nil {
		return seal.Authority{}, err
	}
	a, err := kit.UpdateKey()
	if err != nil {
		return a, fmt.Errorf("%s: %w", path, err)
	}
	return a, nil
}

// checkCurrentKey refuses a kit whose update key the county does not use. It only warns if the node cannot tell, since
// a stopped node must still be able to export its keys.
func checkCurrentKey(out io.Writer, node, kit string, cert seal.Certificate) error {
	var status nodeapi.Status
	switch err := ask(node, "/status", &status); {
	case err != nil:
		fmt.Fprintf(out, "Warning: the update key in %s was not compared with the county's: %v\n", kit, err)
	case status.UpdateSigner == "":
		fmt.Fprintf(out, "Warning: the update key in %s was not compared with the county's: this node names none\n", kit)
	case status.UpdateSigner != cert.Digest().String():
		return fmt.Errorf("--from: the update key in %s was replaced, or is another county's\n"+
			"  name the kit that holds the current key; leave --from out if that is lost or was registered with --cert", kit)
	}
	return nil
}

// ofUpdateSigner reports an upgraded county that has yet to make its key.
func ofUpdateSigner(all []answer) []finding {
	for i := range all {
		if n := all[i].node; n != nil && n.Leader && n.NoUpdateSigner {
			return []finding{{
				Where:  "county",
				Code:   "update-signer",
				What:   "the county has no update key: its stations cannot be updated remotely",
				Do:     "on a node, run xyctl update key --node ADDR --kit FILE with the recovery kit",
				WhatZH: "本县还没有升级密钥：不能远程升级卫生站",
				DoZH:   "带上恢复包，在节点上运行 xyctl update key --node 地址 --kit 恢复包",
			}}
		}
	}
	return nil
}
