package cluster

import (
	"context"
	"crypto/tls"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/cloud/connect/llm"
	"xiangyi/cloud/connect/pacs"
	"xiangyi/cloud/connect/platform"
	"xiangyi/cloud/connect/regulator"
	"xiangyi/cloud/connect/sms"
	"xiangyi/cloud/connect/wst846"
	"xiangyi/cloud/nodeapi"
	"xiangyi/cloud/portal/openid"
	"xiangyi/cloud/relay"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/callers"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/seal"
	"xiangyi/replication/gmline"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

// Config of one node of a county.
type Config struct {
	Node     string
	Release  string // of this program, as the fleet page shows it
	Dir      string
	Raft     string              // address for the other nodes' logs
	Stations string              // address for stations
	Web      string              // the same over WebSocket, usually on port 443; empty: none
	Routes   string              // address for the other nodes' gateways
	Tunnel   *gmline.Door        // by which stations may come, too; nil: none
	TunnelAt string              // its address
	Portal   string              // address of the staff's pages
	Admin    string              // of those who administer; empty: they share the other
	AdminOf  callers.Machines    // from where that one is answered
	Pages    *tls.Config         // the operator's own certificate for browsers and external systems; nil: Browsers and TLS
	Browsers *tls.Config         // certificates under the portal root; nil: browsers see TLS
	Ops      string              // address of health and status, for operators
	Peers    []Peer              // the nodes that the county begins with, or those that one that joins is to find
	Via      map[string]string   // by name, where this node reaches another's log if not at the address that the county knows
	Join     bool                // this node comes to a county that is there, or lost its disk
	Announce string              // where stations reach this node; empty: they keep to what they were told by hand
	TLS      *tls.Config         // this node's certificate and the county's root
	Expiries func() []ops.Expiry // of the configured certificates; nil: none
	Secrets  seal.Secrets
	Sites    []protocol.Site // stations that are admitted by a certificate of the nodes' root, without a code
	Roots    []byte          // that root, PEM: newcomers get it

	// Mark is outside Dir, and says that this node has held records; nil: a missing Dir is taken for a new one.
	Mark store.MarkStore

	// JoinCredentials gives what a node admitted by token receives; nil: tokens are refused.
	JoinCredentials func() ([]byte, error)

	// TestRestore runs ledger.TestRestore in a child process; nil: full backups are proven in this one.
	TestRestore func(ctx context.Context, backup io.Reader, dir string) error

	// Decisions lists the protections that this node lacks; nil: none.
	Decisions func() []fleet.Problem

	// Kit compares this node's files with the recovery kit that was last exported here; nil: unknown.
	Kit func() (nodeapi.KitState, error)

	Phone      PhoneConfig
	Lectures   LectureConfig
	Hospital   HospitalConfig
	Platforms  []platform.Config // their Organisation and Now are the node's
	Pushes     []regulator.Push  // scheduled uploads to regulators
	DataAPI    string            // address of /v1/; empty: it is closed
	LLM        llm.Config
	Payment    PaymentConfig
	Calls      relay.Options
	Backups    Backups
	Neighbours Neighbours
	FHIR       FHIRConfig
	Outlet     Outlet
	Accounts   openid.Config // the hospital's own accounts, with which staff may sign in at the portal; no issuer: there are none. Now and Rand are the node's
	SMS        *sms.Gateway  // the SMS provider; nil: SMSDir applies
	SMSDir     string        // where a trial writes its messages; empty: no messages
	Trial      bool          // nobody depends on this county, and its pages say so
	Theme      string
	Small      bool           // the machine has little memory to give: a desk, a test
	Disk       store.DiskSize // of which photos leave the records their part
	Check      string         // where anybody can check a paper's code: "https://health.example"; empty: the code says only its path
	Checks     scrub.Budget   // of the background checks, a day
	Seed       []care.Request // what a new county begins with; each has a key and is done once

	Now  func() time.Time
	Rand io.Reader
	Log  *slog.Logger
}

// Backups say where a node keeps backups of its records, and how often.
type Backups struct {
	To    archive.Config // names none: there are no backups
	Every time.Duration  // the shortest time between two of all records
	Since time.Duration  // between two of what came since; 0: none of those
	Keep  int            // of this node: the newest whole ones, with what came since each

	Weekly, Monthly int // weeks and months of which the first full backup is kept too
}

// Peer is one node.
type Peer struct{ ID, Raft, Routes string }

// HospitalConfig is the join with the hospital; an empty Addr is none.
type HospitalConfig struct {
	Addr         string  // the hospital's MLLP address
	Records      string  // of the system that keeps its records; empty: the same
	Listen       string  // ours
	Organisation care.ID // which of our organisations it is
	// From are the machines that speak in its name; empty: those at Addr and Records.
	From callers.Machines
	// TLS is what both sides show and believe, in both directions; nil: messages are in clear.
	TLS *tls.Config
	// Plaintext is the operator's statement that the hospital has no TLS.
	Plaintext bool
	// Profiles translate the dialects of its systems; nil: the default dialect.
	Profiles *profile.Set
	// WST846 is the second transport; nil: MLLP only.
	WST846 *wst846.Config
	// PACS has the images of its reports; nil: none are fetched.
	PACS *pacs.Client
}

// NeedsTLS reports whether messages cross a network in clear, although the operator has not chosen that.
func (h *HospitalConfig) NeedsTLS() bool { return !h.Plaintext && len(h.Clear()) > 0 }

// Clear lists the addresses at which messages leave this machine, or come to it, in clear.
func (h *HospitalConfig) Clear() (out []string) {
	if h.TLS != nil {
		return nil
	}
	for _, addr := range append(h.WST846.Plain(), h.Addr, h.Records, h.Listen) {
		host, _, err := net.SplitHostPort(addr)
		if err != nil || host == "localhost" {
			continue // none is called
		}
		if ip, err := netip.ParseAddr(host); err != nil || !ip.IsLoopback() {
			out = append(out, addr)
		}
	}
	return out
}
