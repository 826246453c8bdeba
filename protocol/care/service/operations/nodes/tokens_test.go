package nodes

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
)

func TestTokenAdmitsOneMachine(t *testing.T) {
	first := Admission{Token: "t1", Machine: "a", Node: "n4", Raft: "n4:7400"}
	otherMachine, otherName, unknown := first, first, first
	otherMachine.Machine, otherName.Node, unknown.Token = "b", "n5", "t2"
	member := Admission{Token: "t1", Machine: "a", Node: "n3", Raft: "n3:7400"}

	type event func(*caretest.World, *caretest.Site)
	used := func(_ *caretest.World, c *caretest.Site) { c.Do(steward, Admit, first) }
	revoked := func(_ *caretest.World, c *caretest.Site) { c.Do(steward, RevokeToken, WhichToken{"t1"}) }
	expired := func(w *caretest.World, _ *caretest.Site) { w.Advance(TokenValidity + time.Second) }
	noted := func(s Seen) event { return func(_ *caretest.World, c *caretest.Site) { c.Do(steward, Note, s) } }
	removed := func(_ *caretest.World, c *caretest.Site) { c.Do(operator, Remove, Which{Node: "n4"}) }

	for name, c := range map[string]struct {
		before []event
		asks   Admission
		want   protocol.Code
	}{
		"unused":                      {nil, first, ""},
		"never issued":                {nil, unknown, "no-token"},
		"revoked":                     {[]event{revoked}, first, "token-revoked"},
		"expired":                     {[]event{expired}, first, "token-expired"},
		"resumed":                     {[]event{used}, first, ""},
		"by another machine":          {[]event{used}, otherMachine, "token-used"},
		"for a second node":           {[]event{used}, otherName, "token-used"},
		"resumed after revocation":    {[]event{used, revoked}, first, "token-revoked"},
		"resumed after expiry":        {[]event{used, expired}, first, "token-expired"},
		"resumed after removal":       {[]event{used, removed}, first, "token-used"},
		"resumed while the node runs": {[]event{used, noted(at("n4", Votes))}, first, "still-answers"},
		"as a member that answers":    {nil, member, "still-answers"},
		"as a silent member":          {[]event{noted(silent(at("n3", Votes)))}, member, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w, county := three(t, 1)
			county.Do(steward, IssueToken, WhichToken{"t1"})
			for _, happen := range c.before {
				happen(w, county)
			}
			_, err := county.Try(steward, Admit, c.asks)
			if c.want != "" {
				if refusal, refused := protocol.AsRefusal(err); !refused || refusal.Code != c.want {
					t.Fatalf("got %v, want %s", err, c.want)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			county.Look(func(r protocol.Reader) error {
				all, err := Tokens(r)
				if len(all) != 1 || all[0].Node != c.asks.Node || all[0].Returned != (c.asks == member) {
					t.Errorf("the ledger has %+v", all)
				}
				return err
			})
		})
	}
}
