package care

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/enrol"
)

// KindAdmission is the kind of the records that say which machine may speak for a
// site. The stations service owns it; a county's doors and other services read. They
// never leave the county.
const KindAdmission protocol.Kind = "admission"

// Standing is how a site stands with the county.
type Standing string

// The standings. A retired site may still hand in what it has, and gets nothing new.
const (
	Invited  Standing = "invited"  // no machine came yet
	Admitted Standing = "admitted" //
	Revoked  Standing = "revoked"  // nothing is taken from it
	Retired  Standing = "retired"
)

// Admission is how a site stands. ID: the site.
type Admission struct {
	Site     protocol.Site `json:"site"`
	Standing Standing      `json:"standing"`
	Box      string        `json:"box,omitempty"`    // fingerprint of its machine's key; empty: whoever has a certificate of the county's root
	Since    time.Time     `json:"since,omitzero"`   // of that machine
	Until    time.Time     `json:"until,omitzero"`   // end of its certificate
	Before   []string      `json:"before,omitempty"` // machines that it replaced, the newest last
	Number   uint32        `json:"number,omitzero"`  // of that machine at this site; 0 is the first
	Code     OpenCode      `json:"code,omitzero"`    // the newest that was given out
	Reason   string        `json:"reason,omitempty"` // of a revocation or retirement
	By       ID            `json:"by"`
	At       time.Time     `json:"at"`
	Shut     bool          `json:"shut,omitzero"`    // of a retired one: it may not even hand in what it has
	Cleared  bool          `json:"cleared,omitzero"` // of a retired one: it follows nothing any more
	Rest     protocol.Rest `json:",unknown"`
}

var (
	AdmissionKind = Declare[Admission](KindAdmission, protocol.ClassInternal, protocol.RetainAudit,
		Kind{Edits: EditedWhole, Decider: Operator})
	AllAdmissions        = AdmissionKind.Index(protocol.Index{Name: "all", Time: "at"})
	AdmissionsByCode     = AdmissionKind.Index(protocol.Index{Name: "code", Fields: []string{"code.name"}})
	AdmissionsByBox      = AdmissionKind.Index(protocol.Index{Name: "box", Fields: []string{"box"}})
	AdmissionsByBefore   = AdmissionKind.Index(protocol.Index{Name: "before", Fields: []string{"before[]"}})
	AdmissionsByStanding = AdmissionKind.Index(protocol.Index{Name: "standing", Fields: []string{"standing"}})
)

// OpenCode is what is kept of a one-time code.
type OpenCode struct {
	enrol.Kept
	Until time.Time `json:"until,omitzero"`
	Used  string    `json:"used,omitempty"` // by which machine: it alone may ask again when the answer was lost
}

// Take lets a machine speak for the site, in place of the one before.
func (a *Admission) Take(box string, now time.Time) {
	if a.Box == box {
		return
	}
	if a.Box != "" {
		a.Before = append(a.Before, a.Box)
	}
	a.Before = slices.DeleteFunc(a.Before, func(old string) bool { return old == box })
	a.Box, a.Since, a.Number = box, now, a.Place()+1
}

// Place is the number of the site's machine, under which it has the secret of its line. One that was set up by hand is the first.
func (a *Admission) Place() uint32 { return max(a.Number, 1) }

// AdmissionRef names how a site stands.
func AdmissionRef(site protocol.Site) protocol.Ref {
	return AdmissionKind.Ref(ID(site))
}

// Closed reports whether a site was retired: nothing is lent to it any more.
func Closed(r protocol.Reader, site protocol.Site) (bool, error) {
	a, _, err := Read(r, AdmissionKind, AdmissionRef(site).ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	return a.Standing == Retired, err
}

// ReasonHostReplaced is that of the doctor's task after a station got another host. It is about the site's Admission.
const ReasonHostReplaced = "host-replaced"

// ReplacementUnchecked reports whether a site has such a task open.
func ReplacementUnchecked(r protocol.Reader, site protocol.Site) (bool, error) {
	tasks, err := All(r, TaskKind, TasksByAbout.Where(string(site)))
	return slices.ContainsFunc(tasks, func(t Found[Task]) bool {
		return t.Value.Reason == ReasonHostReplaced && t.Value.State == "open"
	}), err
}

// ReasonDiskCopied is that of the operator's task after the county refused to unlock what may be a copy of a host's disk.
// It is about the site's Admission.
const ReasonDiskCopied = "disk-copied"

// SitesWithCopiedDisk lists the sites that have such a task open.
func SitesWithCopiedDisk(r protocol.Reader) (sites []protocol.Site, _ error) {
	tasks, err := TaskType{Reason: ReasonDiskCopied, For: []Role{Operator}}.List(r, "")
	for i := range tasks {
		sites = append(sites, protocol.Site(tasks[i].Value.About.ID))
	}
	return sites, err
}
