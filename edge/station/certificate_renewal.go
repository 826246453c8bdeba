package station

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/replication/link"
)

// renewTime is between two tries for the next certificate.
const renewTime = time.Hour

// renewalSchedule says when to ask for the next certificate. It counts elapsed time, since the clock may be wrong.
type renewalSchedule struct {
	wait       time.Duration
	unanswered bool // the last try reached nobody
	ended      bool // the county says that the certificate has expired
}

// due lets time pass, and reports whether to try now.
func (r *renewalSchedule) due(elapsed time.Duration, endsSoon bool) bool {
	r.wait -= elapsed
	return r.wait <= 0 && (endsSoon || r.ended)
}

func (r *renewalSchedule) tried(err error) {
	*r = renewalSchedule{wait: renewTime, unanswered: unanswered(err)}
}

// told takes the result of asking the county how this station stands. Any answer means that a try would now reach it.
func (r *renewalSchedule) told(err error) {
	refusal, refused := protocol.AsRefusal(err)
	r.ended = refused && refusal.Code == stations.CertificateEnded
	if r.unanswered && !unanswered(err) {
		r.wait = 0
	}
}

func unanswered(err error) bool {
	return errors.Is(err, link.ErrDown) || errors.Is(err, link.ErrNoAnswer)
}
