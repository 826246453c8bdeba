package main

import (
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/install"
	"xiangyi/protocol/care/service/operations/nodes"
)

const importRoot = "Before staff use a new name or address, export the root with xyctl certs root and import it into their browsers."

// certsRoot prints the root for browsers, limited to the hosts in the nodes' certificates.
func certsRoot(out io.Writer, args []string) error {
	n, err := nodeFromFlags(args, noFlags)
	if err != nil {
		return err
	}
	secrets, err := boot.Secrets(n.Secrets, n.key)
	if err != nil {
		return err
	}
	root, err := install.NewPortalRoot(&secrets)
	if err != nil {
		return err
	}
	hosts, err := n.countyHosts()
	if err != nil {
		return err
	}
	cert, err := root.Certificate(hosts, time.Now())
	if err != nil {
		return err
	}
	fmt.Fprintln(os.Stderr, "This root is valid for", strings.Join(hosts, " "))
	fmt.Fprintln(os.Stderr, "It is for browsers. Clients of /v1/ trust the county CA instead:", n.TLS.CA)
	_, err = out.Write(cert)
	return err
}

func (n *localNode) countyHosts() ([]string, error) {
	own, err := n.TLS.Config(n.key)
	if err != nil {
		return nil, err
	}
	all, err := listed(n.Ops)
	if err != nil {
		return nil, fmt.Errorf("list the nodes: %w", err)
	}
	hosts := install.Hosts(own.Certificates[0].Leaf)
	for i := range all.Nodes {
		other := &all.Nodes[i].Node
		if string(other.Name) == n.Name || !other.Counts() {
			continue
		}
		more, err := hostsOf(other, own)
		if err != nil {
			fmt.Fprintf(os.Stderr, "warning: the root leaves out %s, which does not answer: %v\n", other.Name, err)
		}
		hosts = append(hosts, more...)
	}
	slices.Sort(hosts)
	return slices.Compact(hosts), nil
}

// hostsOf reads another node's certificate, since the ledger does not know the hosts that xyctl certs renew added.
func hostsOf(other *nodes.Node, own *tls.Config) ([]string, error) {
	config := own.Clone()
	config.ServerName = string(other.Name)
	conn, err := tls.DialWithDialer(&net.Dialer{Timeout: patience}, "tcp", other.Raft, config)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	return install.Hosts(conn.ConnectionState().PeerCertificates[0]), nil
}
