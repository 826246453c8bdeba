package install

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"regexp"
	"strconv"
	"syscall"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/enrol"
)

const loopback = "127.0.0.1"

// Node is a node's name and addresses, under their keys in cloud.json.
type Node struct {
	Name     string `json:"node"`
	Raft     string `json:"raft"`
	Routes   string `json:"routes"`
	Stations string `json:"stations"`
	Announce string `json:"announce"`
	Portal   string `json:"portal"`
	Ops      string `json:"ops"`
}

// Placement is what an operator may choose about a node. Every field is optional.
type Placement struct {
	Name     string
	Address  string // at which the other nodes reach this machine
	Announce string // HOST or HOST:PORT at which stations do, if it differs
	PortBase int    // the first of five consecutive ports; 0: the standard ones
}

var (
	nodeName = regexp.MustCompile(`^[a-z0-9][a-z0-9.-]{0,31}$`)
	hostName = regexp.MustCompile(`^[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?$`)
)

func checkHost(host string) error {
	if ip := net.ParseIP(host); ip.IsUnspecified() || ip == nil && !hostName.MatchString(host) {
		return fmt.Errorf("%q is not a machine's name or IP address: write 10.0.0.1 or n1.county.example", host)
	}
	return nil
}

func hostOf(address string) string {
	host, _, _ := net.SplitHostPort(address)
	return host
}

func isLoopback(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }

// Place gives a node its addresses and checks that it can listen on them. What p leaves open stays as in former,
// which is zero for a new node.
func (m Machine) Place(p Placement, former Node) (Node, error) {
	if p.Name != "" && !nodeName.MatchString(p.Name) {
		return Node{}, fmt.Errorf("--name %q: use up to 32 lower-case letters, digits, dots and hyphens", p.Name)
	}
	n := former
	if host := hostOf(former.Raft); host == "" || p.PortBase != 0 || p.Address != "" && p.Address != host {
		var err error
		if n, err = m.addresses(cmp.Or(p.Address, host), p.PortBase); err != nil {
			return n, err
		}
	}
	n.Name = cmp.Or(p.Name, former.Name)
	if n.Announce = cmp.Or(p.Announce, n.Announce, hostOf(n.Raft)); !enrol.Address(n.Announce) {
		_, port, _ := net.SplitHostPort(n.Stations)
		n.Announce = net.JoinHostPort(n.Announce, port)
	}
	if err := checkHost(hostOf(n.Announce)); err != nil {
		return n, fmt.Errorf("--announce: %w", err)
	}
	if m.Units != "" {
		if err := checkResolution(n.Raft); err != nil {
			return n, err
		}
	}
	return n, available(n.Raft, n.Routes, n.Stations, n.Portal, n.Ops)
}

// checkResolution refuses a name that this machine resolves to loopback, as Debian's /etc/hosts does with the machine's
// own. The node would run, but listen where no other node can reach it.
func checkResolution(address string) error {
	host := hostOf(address)
	resolved, err := net.ResolveTCPAddr("tcp", address)
	if err != nil {
		return fmt.Errorf("%w\n  add %s to DNS or /etc/hosts, or give an IP address as --address", err, host)
	}
	if resolved.IP.IsLoopback() && !isLoopback(host) {
		return fmt.Errorf("%s resolves to %s here, which other nodes cannot reach\n"+
			"  correct its line in /etc/hosts, or give this machine's IP address as --address", host, resolved.IP)
	}
	return nil
}

func (m Machine) addresses(host string, base int) (n Node, err error) {
	if host == "" && m.Units != "" {
		if host, err = onlyAddress(); err != nil {
			return n, err
		}
	}
	host = cmp.Or(host, loopback)
	port, err := ports(base, 8090, 8091, 4222, 7400, 6222)
	if err = errors.Join(err, checkHost(host)); err != nil {
		return n, err
	}
	public, local := "0.0.0.0", loopback
	if isLoopback(host) {
		public, local = host, host
	}
	return Node{
		Portal:   net.JoinHostPort(public, port[0]),
		Ops:      net.JoinHostPort(local, port[1]),
		Stations: net.JoinHostPort(public, port[2]),
		Raft:     net.JoinHostPort(host, port[3]),
		Routes:   net.JoinHostPort(host, port[4]),
	}, nil
}

func ports(base int, standard ...int) (out []string, err error) {
	if base != 0 && (base < 1024 || base > 65530) {
		return nil, errors.New("--port-base must be between 1024 and 65530")
	}
	for i, port := range standard {
		if base != 0 {
			port = base + i
		}
		out = append(out, strconv.Itoa(port))
	}
	return out, nil
}

// onlyAddress is the machine's IPv4 address if there is no doubt about it.
func onlyAddress() (string, error) {
	all, err := net.InterfaceAddrs()
	var found []string
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && n.IP.IsGlobalUnicast() {
			found = append(found, n.IP.String())
		}
	}
	if len(found) != 1 {
		return "", errors.Join(err, fmt.Errorf("this machine has the addresses %v: choose one with --address", found))
	}
	return found[0], nil
}

func available(addresses ...string) error {
	for _, address := range addresses {
		l, err := net.Listen("tcp", address)
		if err != nil {
			return fmt.Errorf("%w\n  choose free ports with --port-base; a node's --address must be this machine's", err)
		}
		_ = l.Close() // it accepted nothing
	}
	return nil
}

// CheckPorts finds a port of a stopped program that another one holds. That one could otherwise answer the health
// check in its place.
func (m Machine) CheckPorts(p Program) error {
	var config map[string]any
	if err := boot.Look(m.Config(p), &config); err != nil {
		return err
	}
	for _, key := range []string{"ops", "portal", "stations", "raft", "routes", "kiosk", "desk", "mqtt"} {
		if address, _ := config[key].(string); address != "" && errors.Is(available(address), syscall.EADDRINUSE) {
			return fmt.Errorf("%s is in use: stop what listens there, or change %q in %s", address, key, m.Config(p))
		}
	}
	return nil
}

// PortalURL is where staff open the portal. Only local browsers are served without TLS.
func (n Node) PortalURL() string {
	host, port, _ := net.SplitHostPort(n.Portal)
	if isLoopback(host) {
		return "http://" + n.Portal
	}
	return "https://" + net.JoinHostPort(hostOf(n.Raft), port)
}

// Gateway is where another node reaches this one to join.
func (n Node) Gateway() string {
	host, port, _ := net.SplitHostPort(n.Stations)
	if checkHost(host) != nil {
		host = hostOf(n.Raft)
	}
	return net.JoinHostPort(host, port)
}

// Reaches refuses a loopback node in a county on other machines, where its admission would block further changes.
func (n Node) Reaches(server string) error {
	if isLoopback(hostOf(n.Raft)) && !isLoopback(hostOf(server)) {
		return fmt.Errorf("the county at %s cannot reach %s: give this machine's --address", server, n.Raft)
	}
	return nil
}

// StationConfig is the configuration of a station that enrols with a code.
func (m Machine) StationConfig(portBase int) (map[string]any, error) {
	port, err := ports(portBase, 8081, 8082, 8083, 1883)
	if err != nil {
		return nil, err
	}
	config := map[string]any{
		"papers":        m.ref("papers.json"),
		"dir":           m.ref("station-data"),
		"screenWidthPx": 1080,
		"screenWidthMM": 398,
	}
	for i, key := range []string{"kiosk", "desk", "ops", "mqtt"} {
		address := net.JoinHostPort(loopback, port[i])
		if err := available(address); err != nil {
			return nil, err
		}
		config[key] = address
	}
	return config, nil
}
