package cluster

import (
	"crypto/rand"
	"strings"
	"testing"

	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/stations"
)

func TestRevokedHostIsRefusedAtOnceAfterARestore(t *testing.T) {
	c := newAgingCounty(t)
	host := stations.Claim{Site: "v01", Box: strings.Repeat("a1", 32)}
	start := func() *Node {
		n := bareNode(c)
		n.Rand, n.local = rand.Reader, c.engine
		return n
	}
	expect := func(when string, n *Node, want protocol.Code) {
		t.Helper()
		err := n.keeper.judge(t.Context(), host)
		if refusal, refused := protocol.AsRefusal(err); refused && refusal.Code == want {
			return
		}
		if err != nil || want != "" {
			t.Fatalf("%s: %v, want %q", when, err, want)
		}
	}
	_, err := c.ledger.Do(t.Context(), protocol.Order{Action: "test.seed"}, func(tx protocol.Tx) error {
		admitted := care.Admission{Site: host.Site, Standing: care.Admitted, Box: host.Box, At: c.now()}
		return care.Put(tx, care.AdmissionKind, care.AdmissionRef(host.Site).ID, &admitted)
	})
	c.must(err)
	c.auditAndBackUp()

	n := start()
	n.openRevocations(c.backup)
	input, err := protocol.Encode(stations.Ending{Site: host.Site, Reason: "机器被盗"})
	c.must(err)
	operator := care.Actor{ID: "o01", Role: care.Operator, Terminal: "portal"}
	_, err = c.engine.Do(t.Context(), care.Request{Actor: operator, Name: "stations.revoke", Input: input})
	c.must(err)
	c.must(n.syncRevocations(t.Context()))

	chains, err := ledger.Chains(t.Context(), c.backup, "")
	c.must(err)
	c.restore(chains[0])
	expect("by the restored ledger alone", start(), "")
	n = start()
	n.openRevocations(c.backup)
	expect("before any leader has acted", n, "site-revoked")
	c.must(n.syncRevocations(t.Context()))
	expect("by the mended ledger alone", start(), "site-revoked")
}
