package cluster

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/compliance"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/seal"
)

// registrarTime is how long something that nobody stirred waits: a list that grows old.
const registrarTime = time.Hour

// certify does what the service of electronic signatures needs the county's key for. It runs on
// the leader, whenever somebody signs or is approved.
func (n *Node) certify(ctx context.Context) {
	cursor := n.ledger.Last()
	for try := 0; ctx.Err() == nil; {
		more, err := n.certifyOnce(ctx, signature.Registrar{Key: n.signing(), Rand: n.Rand})
		switch {
		case err != nil:
			n.Log.Warn("signatures are looked at again", "err", err)
			_ = backOff(ctx, try) // the loop's condition says when to end
			try++
		case !more:
			try = 0
			waiting, cancel := context.WithTimeout(ctx, registrarTime)
			cursor, _ = protocol.News(waiting, n.ledger, cursor, signature.Stirs) // who waited long enough looks too
			cancel()
		}
	}
}

// certifyOnce reports whether anything was done, so that more may be due.
func (n *Node) certifyOnce(ctx context.Context, registrar signature.Registrar) (bool, error) {
	var due []care.Request
	err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		due, err = registrar.Due(r)
		return err
	})
	if err != nil {
		return false, err
	}
	var done atomic.Bool
	do := func(q care.Request) error {
		_, err := n.local.Do(ctx, q)
		if _, refused := protocol.AsRefusal(err); refused {
			return nil
		}
		if err == nil {
			done.Store(true)
		}
		return err
	}
	var stamps errgroup.Group // independent of each other, so they can share a raft round
	for _, q := range due {
		if q.Name == signature.Stamp {
			stamps.Go(func() error { return do(q) })
		} else if err = do(q); err != nil {
			break
		}
	}
	err = errors.Join(err, stamps.Wait())
	return done.Load(), err
}

// signReport makes the county's file of an auditor's report, with the certificate of its key once there is one.
func (n *Node) signReport(ctx context.Context, r *compliance.Report) (care.File, error) {
	var by signature.Issuer
	err := n.ledger.View(ctx, func(r protocol.Reader) (err error) { by, err = signature.ReadIssuer(r); return err })
	if err != nil {
		return care.File{}, err
	}
	words, err := n.ledger.HandOvers()
	if err != nil {
		return care.File{}, err
	}
	var authority []byte
	for _, text := range by.Certificates {
		if c, err := seal.ParseCertificate([]byte(text)); err == nil && c.Belongs(n.signing()) == nil {
			authority = []byte(text)
		}
	}
	return r.File(n.signing(), n.Rand, authority, words...)
}
