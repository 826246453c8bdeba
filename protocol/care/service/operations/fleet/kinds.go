package fleet

import (
	"encoding/base64"
	"encoding/binary"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/stationlevel"
	"xiangyi/protocol/internal/merge"
	"xiangyi/protocol/release"
	"xiangyi/protocol/seal"
)

// The kinds of this service.
const (
	KindRelease  protocol.Kind = "release"
	KindRollout  protocol.Kind = "rollout"
	KindSoftware protocol.Kind = "software"
)

// Release is a package that stations can fetch. ID: its version.
type Release struct {
	Version  release.Version `json:"version"`
	After    release.Version `json:"after"`
	Target   string          `json:"target"`
	Size     int64           `json:"size"` // of the program, bytes
	Signer   string          `json:"signer"`
	Head     string          `json:"head"` // what stands before the program in the package, base64: stations judge it before they fetch
	Blob     care.Blob       `json:"blob"`
	By       care.ID         `json:"by"` // empty: a node's console
	At       time.Time       `json:"at"`
	Approver care.ID         `json:"approver,omitempty"` // the security officer who vouches for it
	Rest     protocol.Rest   `json:",unknown"`
}

var (
	ReleaseKind = care.Declare[Release](KindRelease, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Edits: care.EditedWhole, Decider: care.Operator})
	AllReleases   = ReleaseKind.Index(protocol.Index{Name: "all", Time: "at"})
	ReleasesByRef = ReleaseKind.Index(protocol.Index{Name: "ref", Fields: []string{"blob.ref"}})
)

// State is how a rollout stands.
type State string

// The states. A stopped rollout is over: what was installed stays.
const (
	Running State = "running"
	Paused  State = "paused"
	Stopped State = "stopped"
)

// Wave is a step of a rollout: stations by name, or a share of all.
type Wave struct {
	Sites []protocol.Site `json:"sites,omitempty"`
	Share int             `json:"share,omitzero"` // in all, of a hundred: 1 to 100
}

// Rollout brings a release to stations, wave after wave. It stays Running after its last wave, for stations that return.
type Rollout struct {
	Version release.Version `json:"version"`
	Waves   []Wave          `json:"waves"`
	Open    int             `json:"open"` // waves that were begun
	State   State           `json:"state"`
	Reason  string          `json:"reason,omitempty"` // the station that failed, when it paused by itself
	By      care.ID         `json:"by"`               // who did the last step
	Begun   time.Time       `json:"begun"`            // stations obey the latest rollout that includes them
	At      time.Time       `json:"at"`

	// Automatic is set by an approval. Without it, no further wave opens.
	Automatic bool `json:"automatic,omitzero"`
	// Failed are the stations whose failure was announced. No wave waits for them.
	Failed []protocol.Site `json:"failed,omitempty"`
	// Parent is set if this carries the parent's update to another architecture, or retries it. It then has the
	// parent's state, and one wave of the stations that were redirected to it or try again.
	Parent care.ID       `json:"parent,omitempty"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	RolloutKind = care.Declare[Rollout](KindRollout, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Edits: care.EditedWhole, Decider: care.Operator})
	AllRollouts     = RolloutKind.Index(protocol.Index{Name: "all", Time: "begun"})
	RolloutsByState = RolloutKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "begun"})
)

// Step is how far a station came with the version that it should run.
type Step string

// The steps.
const (
	Level      Step = "level" // it runs what it should
	Waiting    Step = "waiting"
	Fetching   Step = "fetching"
	Installed  Step = "installed" // waits for a quiet moment
	Trying     Step = "trying"    // runs it, and it was not found good yet
	RolledBack Step = "back"      // runs the one before again
	Refused    Step = "refused"   // may not or cannot take it
)

// Reasons of a refusal that the county acts on. They are compared as text, so their wording is part of the protocol.
const (
	ReasonWrongTarget = "升级包不适用于这台机器，请换对应机型的升级包"
	ReasonNewer       = "本站的程序比升级包新"
)

// Software is what a station runs. ID: its site.
type Software struct {
	Site    protocol.Site   `json:"site"`
	Version release.Version `json:"version"`
	Since   time.Time       `json:"since"`
	Wanted  release.Version `json:"wanted,omitempty"`
	Step    Step            `json:"step"`
	Percent int             `json:"percent,omitzero"`
	Reason  string          `json:"reason,omitempty"` // zh-CN, for operators
	At      time.Time       `json:"at"`
	Rest    protocol.Rest   `json:",unknown"`
}

var (
	SoftwareKind = care.Declare[Software](KindSoftware, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Edits: care.EditedWhole, Merge: merge.Latest("at"), Decider: care.Operator})
	AllSoftwares = SoftwareKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// upToDate reports whether the station has nothing left to do for a version: it runs that or a newer program, and is
// not on trial.
func (s *Software) upToDate(wanted release.Version) bool {
	if s.Step == Trying {
		return false
	}
	return s.Version.Compare(wanted) >= 0 || s.Wanted == wanted && s.Reason == ReasonNewer
}

// SoftwareRef names what a station runs.
func SoftwareRef(site protocol.Site) protocol.Ref {
	return SoftwareKind.Ref(care.ID(site))
}

func releaseRef(v release.Version) protocol.Ref {
	return ReleaseKind.Ref(care.ID(v))
}

// An update is approved as a whole, so none of these merges by field.
func kinds() []care.Kind {
	// a replacement host reports before it has fetched its predecessor's report
	return []care.Kind{
		ReleaseKind.Kind(),
		RolloutKind.Kind(),
		SoftwareKind.Kind(),
		stationlevel.RecordKind.Kind(),
		AlertingKind.Kind(),
		SignerKind.Kind(),
		AnnouncementKind.Kind(),
	}
}

// Order is what a station should run, and whose wish that is.
type Order struct {
	Rollout  care.ID
	Release  Release
	Paused   bool // nothing new is begun
	Approved bool // by a security officer, in the county
}

// HeadBytes is the release's head as it stands in the package.
func (r *Release) HeadBytes() ([]byte, error) { return base64.StdEncoding.DecodeString(r.Head) }

func (r *Release) head() (release.Head, error) {
	raw, err := r.HeadBytes()
	if err != nil {
		return release.Head{}, err
	}
	h, _, err := release.ParseHead(raw)
	return h, err
}

// mostRollouts bounds how far back a station looks.
const mostRollouts = 50

// newest lists the rollouts that count, the newest first.
func newest(r protocol.Reader) ([]care.Found[Rollout], error) {
	// Later rollouts supersede the older ones.
	found, _, err := care.First(r, RolloutKind, AllRollouts.NewestFirst(), mostRollouts)
	return found, err
}

// of is the newest rollout in which a station's turn has come; nil when there is none.
// One that was stopped orders nothing.
func of(all []care.Found[Rollout], site protocol.Site) *care.Found[Rollout] {
	for i := range all {
		if v := &all[i].Value; v.State != Stopped && v.turn(all[i].Ref.ID, site) {
			return &all[i]
		}
	}
	return nil
}

// OrderFor is what a station should run; false when nothing was ordered.
func OrderFor(r protocol.Reader, site protocol.Site) (Order, bool, error) {
	all, err := newest(r)
	if err != nil {
		return Order{}, false, err
	}
	found := of(all, site)
	if found == nil {
		return Order{}, false, nil
	}
	o := Order{Rollout: found.Ref.ID, Paused: found.Value.State == Paused || len(found.Heads) > 1}
	var rec protocol.Record
	o.Release, rec, err = care.Read(r, ReleaseKind, care.ID(found.Value.Version))
	o.Approved = err == nil && o.Release.Approver != "" && fromCounty(&rec)
	if errors.Is(err, protocol.ErrNotFound) {
		return Order{}, false, nil // on its way
	}
	return o, err == nil, err
}

// turn reports whether a station's wave was begun. Who is among the first tenth is drawn anew
// for each rollout: not always the same stations meet a fault first.
func (r *Rollout) turn(id care.ID, site protocol.Site) bool {
	for _, w := range r.Waves[:min(r.Open, len(r.Waves))] {
		if slices.Contains(w.Sites, site) || place(id, site) < w.Share {
			return true
		}
	}
	return false
}

// place is 0 to 99.
func place(id care.ID, site protocol.Site) int {
	sum := seal.Sum([]byte("xiangyi wave"), []byte{0}, []byte(id), []byte{0}, []byte(site))
	return int(binary.BigEndian.Uint32(sum[:]) % 100)
}

// Offered reports whether a blob is a release's package: any station may read it.
func Offered(r protocol.Reader, ref string) (bool, error) {
	return care.Any(r, ReleasesByRef.Where(ref))
}

// Packages lists the refs of the packages of the newest releases: what every node of the
// county should have.
func Packages(r protocol.Reader) ([]string, error) {
	// Older releases are no longer installed.
	found, _, err := care.First(r, ReleaseKind, AllReleases.NewestFirst(), 4)
	var out []string
	for _, f := range found {
		out = append(out, f.Value.Blob.Ref)
	}
	return out, err
}
