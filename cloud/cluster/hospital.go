package cluster

import (
	"crypto/tls"
	"fmt"
	"net"
	"time"

	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/wst846"
	"xiangyi/protocol/host/web"
)

// inboxConfig is shared by the hospital's two transports.
func (n *Node) inboxConfig() hospital.InboxConfig {
	h := &n.Hospital
	c := hospital.InboxConfig{
		Addr: h.Listen, TLS: h.TLS, From: h.From, Profiles: h.Profiles, Hospital: []string{h.Addr, h.Records},
		Organisation: h.Organisation, Engine: n.engine, Store: n.ledger, Now: n.Now, Log: n.Log,
	}
	c.Journal = hospital.NewConsole(c)
	return c
}

// listenForHospital runs after listen, whose listeners come first.
func (n *Node) listenForHospital() (err error) {
	if n.Hospital.Listen != "" {
		n.inbox, err = hospital.Listen(n.inboxConfig())
	}
	if err != nil || !n.Hospital.WST846.Receives() {
		return err
	}
	l, err := net.Listen("tcp", n.Hospital.WST846.Listen)
	if err != nil {
		return fmt.Errorf("hospital.wst846.listen: %w", err)
	}
	if n.Hospital.TLS != nil {
		l = tls.NewListener(l, n.Hospital.TLS)
	}
	n.listeners = append(n.listeners, l)
	n.serveSOAP = web.Serve(l, wst846.Handler(n.Hospital.WST846, n.inboxConfig()), 5*time.Second)
	return nil
}
