package delivery

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindCorrection is the kind of Correction.
const KindCorrection protocol.Kind = "interface-correction"

const correct protocol.ActionName = "delivery.correct"

// QueueVersion is the action by which the leader queues the current version of a document. Its input is a Mark whose
// Source is the record's newest revision.
const QueueVersion protocol.ActionName = "delivery.queue-version"

// Correction asks the leader to replace or withdraw the documents of a period that a system holds in a wrong version,
// and to send those that it never got.
type Correction struct {
	System care.ID       `json:"system"`
	From   string        `json:"from"`
	Until  string        `json:"until"` // the last day
	Rest   protocol.Rest `json:",unknown"`
}

var CorrectionKind = care.Declare[Correction](KindCorrection, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{})

// Period is from the start of the first day to the end of the last.
func (c *Correction) Period() (from, to time.Time, err error) {
	bad := protocol.Refuse("bad-period", "请填写开始日期和不早于它的结束日期")
	if from, err = time.ParseInLocation(time.DateOnly, c.From, care.Zone); err != nil {
		return from, to, bad.OnField("from")
	}
	if to, err = time.ParseInLocation(time.DateOnly, c.Until, care.Zone); err != nil {
		return from, to, bad.OnField("until")
	}
	if to.Before(from) {
		return from, to, bad.OnField("until")
	}
	return from, to.AddDate(0, 0, 1), nil
}

func requestCorrection(d *care.Deed, in Correction) error {
	if _, _, err := in.Period(); err != nil {
		return err
	}
	joined, err := care.ReadOrNone(d, JoinedKind, joinedRef.ID)
	if err != nil {
		return err
	}
	if len(joined.Documents[in.System]) == 0 {
		return protocol.Refuse("no-system", "没有这个外部系统").Offer(totalsPath)
	}
	return care.Put(d, CorrectionKind, d.NewID(), &in)
}

// queueVersion numbers the delivery by its own revision, since a receiver takes a document number only once.
func queueVersion(d *care.Deed, in Mark) error {
	id := string(d.NewID())
	cut := strings.LastIndex(id, "-")
	rev, err := protocol.ParseRev(id[:cut] + "~" + id[cut+1:])
	if err != nil {
		return err
	}
	_, err = care.Write(d, care.DeliveryKind, protocol.Draft{Ref: care.DeliveryRef(in.To, rev), Subject: in.Person}, &care.Delivery{
		To: in.To, Source: rev.String(), Resends: in.Source, About: in.About, State: care.DeliveryPending, At: d.Now(),
	})
	return err
}
