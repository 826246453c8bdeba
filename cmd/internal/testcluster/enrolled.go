package testcluster

import (
	"context"
	"crypto/tls"
	"log/slog"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication"
	"xiangyi/replication/link"
)

// Enrolled is a light station with the secrets that an enrolment gave it. It has no line before Dial.
func (g *Group) Enrolled(site protocol.Site, secrets seal.Secrets) *Station {
	s := g.newStation(site)
	s.keys = seal.Derived(secrets)
	return s
}

// Dial connects a station that has no line.
func (g *Group) Dial(s *Station, own *tls.Config) (err error) {
	c := link.Config{Site: s.Site, Name: "clinical", TLS: own, Log: slog.New(slog.DiscardHandler)}
	for _, n := range g.Nodes {
		c.Servers = append(c.Servers, n.Stations)
	}
	s.link, err = link.Dial(c)
	return err
}

// Report sends a pull with a health report. The pull asks for nothing, and its answer is not awaited.
func (s *Station) Report(ctx context.Context, health []byte) {
	const beyondTheLedger = 1 << 40
	pull := replication.Pull{Site: s.Site, Incarnation: s.inc, Position: beyondTheLedger, Health: health}
	s.link.Ask(ctx, replication.AppendPull(nil, &pull))
}
