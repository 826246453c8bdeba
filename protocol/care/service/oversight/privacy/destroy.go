package privacy

import (
	"errors"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/seal"
)

// KindDestruction is the kind of certificates: what was destroyed, on whose word.
const KindDestruction protocol.Kind = "destruction"

// The states of a destruction. Between approval and end a clerk destroys some at a time
// (carry.go), and the certificate says how far it came.
const (
	Proposed = "proposed"
	Begun    = "begun"
	Done     = "done"
	Stopped  = "stopped" // they came back to care meanwhile: the rest stays
)

// Destruction is the certificate of one person's records. It names nobody but by their
// number here, and outlives what it speaks of. ID: the person and a count.
type Destruction struct {
	Person    care.ID       `json:"person"`
	Others    []care.ID     `json:"others,omitempty"` // further numbers of the same person
	LastVisit time.Time     `json:"lastVisit"`
	Records   int           `json:"records"`
	Revisions int           `json:"revisions"` // of those records, all that were ever written
	Kinds     []string      `json:"kinds"`     // "report 3": how many of what
	Digest    string        `json:"digest"`    // SM3 over names and commitments of all of them
	Proposed  care.ID       `json:"proposed"`
	At        time.Time     `json:"at"`
	Approved  care.ID       `json:"approved,omitempty"`
	Begun     time.Time     `json:"begun,omitzero"`
	Gone      int           `json:"gone,omitzero"` // revisions destroyed so far
	Done      time.Time     `json:"done,omitzero"`
	State     string        `json:"state"`
	Rest      protocol.Rest `json:",unknown"`
}

var (
	DestructionKind = care.Declare[Destruction](KindDestruction, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	AllDestructions     = DestructionKind.Index(protocol.Index{Name: "all", Time: "at"})
	DestructionsByState = DestructionKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
)

func (c *Destruction) names() []care.ID { return append([]care.ID{c.Person}, c.Others...) }

// due is what was there when the second person said yes.
func (c *Destruction) due(over []protocol.Head) []protocol.Head {
	return slices.DeleteFunc(over, func(h protocol.Head) bool { return h.HLC.Time().After(c.Begun) })
}

// ended lists what of a person may be destroyed, or says why nothing may. A record goes as a
// whole: one that was written in lately goes another year, and so does who they are.
func (k inventory) ended(r protocol.Reader, names []care.ID) (over []protocol.Head, last time.Time, err error) {
	if err := held(r, names); err != nil {
		return nil, last, err
	}
	p, err := care.ReadOrNone(r, care.ResidentKind, names[0]) // it may have gone already
	if err != nil {
		return nil, last, err
	}
	all, err := about(r, names)
	if err != nil {
		return nil, last, err
	}
	last = k.lastVisit(p.Registered, all)
	if until := protocol.RetainClinical.KeptUntil(last); until.After(r.Now()) {
		return nil, last, protocol.Refuse("law-keeps", "法律规定看病的记录从最后一次看病起保存 15 年，%s 前不能销毁", until.In(care.Zone).Format(time.DateOnly))
	}
	mentions, err := k.mentionRevisions(r, names)
	if err != nil {
		return nil, last, err
	}
	all = append(all, mentions...)
	var them []protocol.Head // go with the last: until then a court can name them
	rest := false
	for from, to := 0, 0; from < len(all); from = to {
		for to = from + 1; to < len(all) && all[to].Ref == all[from].Ref; {
			to++
		}
		record := all[from:to]
		switch whole := !slices.ContainsFunc(record, func(h protocol.Head) bool { return stays(&h, r.Now()) }); {
		case whole && record[0].Ref.Kind == care.KindResident:
			them = append(them, record...)
		case whole:
			over = append(over, record...)
		case record[0].Retention != protocol.RetainAudit && record[0].Ref.Kind != protocol.KindFollow:
			rest = true
		}
	}
	if !rest {
		over = append(over, them...)
	}
	return over, last, nil
}

// stays reports whether the store would keep a revision.
func stays(h *protocol.Head, now time.Time) bool {
	until := h.Retention.KeptUntil(h.HLC.Time())
	return until.IsZero() || until.After(now) || h.Custodian != "" || h.Ref.Kind == protocol.KindFollow
}

// Naming names somebody whose records are over.
type Naming struct {
	Person care.ID `json:"person"`
}

// propose is the first of two people's word.
func (k inventory) propose() care.Action {
	return care.Do(care.Action{Name: "privacy.propose", Title: "提出销毁到期记录", Roles: []care.Role{care.Supervisor}, Purpose: care.ForRights,
		Lane: protocol.Administrative, Place: care.InCounty}, func(d *care.Deed, in Naming) error {
		if _, _, err := care.Read(d, care.ResidentKind, in.Person); err != nil {
			return notHere(err)
		}
		names, err := care.Names(d, in.Person)
		if err != nil {
			return err
		}
		over, last, err := k.ended(d, names)
		if err != nil {
			return err
		}
		if len(over) == 0 {
			return protocol.Refuse("nothing-over", "这位居民没有到期的记录，不用销毁").Offer("/privacy/ended")
		}
		ref, err := nextCertificate(d, names[0])
		if err != nil {
			return err
		}
		c := Destruction{Person: names[0], Others: names[1:], LastVisit: last, Revisions: len(over), Digest: digestOf(over), Proposed: d.Actor.ID, At: d.Now(), State: Proposed}
		counts := map[protocol.Kind]int{}
		for _, h := range slices.CompactFunc(over, func(a, b protocol.Head) bool { return a.Ref == b.Ref }) {
			c.Records++
			counts[h.Ref.Kind]++
		}
		for kind, n := range counts {
			c.Kinds = append(c.Kinds, string(kind)+" "+strconv.Itoa(n))
		}
		sorting.Sort(c.Kinds)
		return care.Put(d, DestructionKind, ref.ID, &c)
	})
}

// nextCertificate names the next one of a person. A proposal that nobody approved makes room for
// the new one; what was approved stays for ever.
func nextCertificate(r protocol.Reader, person care.ID) (protocol.Ref, error) {
	for n := 1; ; n++ {
		ref := DestructionKind.Ref(person + care.ID("."+strconv.Itoa(n)))
		c, _, err := care.Read(r, DestructionKind, ref.ID)
		switch {
		case errors.Is(err, protocol.ErrNotFound), err == nil && c.State == Proposed:
			return ref, nil
		case err != nil:
			return ref, err
		case c.State == Begun:
			return ref, protocol.Refuse("under-way", "这位居民的记录正在销毁").Offer("/privacy/ended")
		}
	}
}

// digestOf sums up names and commitments, which the journal keeps: the certificate can be
// held against it.
func digestOf(all []protocol.Head) string {
	var b []byte
	for i := range all {
		b = append(append(append(b, all[i].Ref.String()...), 0), all[i].Commit[:]...)
	}
	return seal.Sum(b).String()
}

// Approval is the input of privacy.destroy.
type Approval struct {
	Destruction care.ID `json:"destruction"`
}

// destroy is the second word, another person's. From then on the clerk carries it out.
func (k inventory) destroy() care.Action {
	return care.Do(care.Action{Name: "privacy.destroy", Title: "批准并销毁到期记录", Roles: []care.Role{care.Security}, Purpose: care.ForOperations,
		Lane: protocol.Administrative, Place: care.InCounty, Assured: 2}, func(d *care.Deed, in Approval) error {
		c, _, err := care.Read(d, DestructionKind, in.Destruction)
		switch {
		case err != nil:
			return notHere(err)
		case c.State != Proposed:
			return protocol.Refuse("destroyed", "这份清单已经批准过").Offer("/privacy/ended")
		case c.Proposed == d.Actor.ID:
			return protocol.Refuse("two-people", "提出和批准销毁的必须是两个人")
		}
		over, _, err := k.ended(d, c.names())
		if err != nil {
			return err
		}
		if digestOf(over) != c.Digest {
			return protocol.Refuse("changed", "提出以后记录有了变化，请重新提出").Offer("/privacy/ended")
		}
		c.State, c.Approved, c.Begun = Begun, d.Actor.ID, d.Now()
		return care.Put(d, DestructionKind, in.Destruction, &c)
	})
}
