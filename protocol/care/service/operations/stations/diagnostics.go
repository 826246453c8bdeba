package stations

import (
	"errors"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/stationlevel"
	"xiangyi/protocol/internal/merge"
)

// KindDiagnostics is the kind of an operator's request for a station's diagnostics.
const KindDiagnostics protocol.Kind = "station-diagnostics"

// The steps of a request: the operator asks, the station answers, and the county holds the bundle.
const (
	actAskDiagnostics protocol.ActionName = "stations.ask-diagnostics"
	AnswerDiagnostics protocol.ActionName = "stations.answer-diagnostics"
	HoldDiagnostics   protocol.ActionName = "stations.hold-diagnostics"
)

const (
	// MaxBundle bounds a bundle, in bytes: about two minutes at 64 kbit/s.
	MaxBundle = 1 << 20

	diagnosticsValidity = 7 * 24 * time.Hour // from the request
	askAgainAfter       = time.Hour          // a request that is still under way
)

// DiagnosticsState is how far a request has come.
type DiagnosticsState string

// The states. The last three are failures.
const (
	Asked        DiagnosticsState = "asked"
	Packed       DiagnosticsState = "packed" // the station has yet to upload the bundle
	Ready        DiagnosticsState = "ready"
	NotCollected DiagnosticsState = "not-collected"
	TooLarge     DiagnosticsState = "too-large"
	BundleLost   DiagnosticsState = "lost" // the host no longer has what it packed
)

// Diagnostics is one request, in its station's scope.
type Diagnostics struct {
	Site   protocol.Site    `json:"site"`
	By     care.ID          `json:"by"`
	Asked  time.Time        `json:"asked"`
	State  DiagnosticsState `json:"state"`
	Bundle string           `json:"bundle,omitempty"` // bundlePrefix and a blob's ref
	Size   int64            `json:"size,omitzero"`
	At     time.Time        `json:"at"`
	Rest   protocol.Rest    `json:",unknown"`
}

// bundlePrefix keeps a node from claiming the blob for as long as the record lasts. An unclaimed blob is swept.
const bundlePrefix = "zip:"

// Ref names the bundle's blob.
func (v *Diagnostics) Ref() string { return strings.TrimPrefix(v.Bundle, bundlePrefix) }

func (v *Diagnostics) expiry() time.Time { return v.Asked.Add(diagnosticsValidity) }

func (v *Diagnostics) underWay() bool { return v.State == Asked || v.State == Packed }

var (
	diagnosticsKind = care.Declare[Diagnostics](KindDiagnostics, protocol.ClassInternal, protocol.RetainOperational,
		care.Kind{Merge: merge.Latest("at"), Decider: care.Operator})
	diagnosticsBySite  = diagnosticsKind.Index(protocol.Index{Name: "site", Fields: []string{"site"}, Time: "asked"})
	diagnosticsByState = diagnosticsKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "asked"})
)

// CurrentDiagnostics is a station's newest request. It is zero if there is none, or it has expired.
func CurrentDiagnostics(r protocol.Reader, site protocol.Site) (care.ID, Diagnostics, error) {
	f, found, err := care.One(r, diagnosticsKind, diagnosticsBySite.Where(string(site)).NewestFirst())
	if errors.Is(err, protocol.ErrNoIndex) { // just after an upgrade
		return "", Diagnostics{}, nil
	}
	if !found || !r.Now().Before(f.Value.expiry()) {
		return "", Diagnostics{}, err
	}
	return f.Ref.ID, f.Value, err
}

// ReadyBundles lists the blobs that every node needs, since any of them may serve the download.
func ReadyBundles(r protocol.Reader) (refs []string, err error) {
	found, err := care.All(r, diagnosticsKind, diagnosticsByState.Where(string(Ready)).Since(r.Now().Add(-diagnosticsValidity)))
	if errors.Is(err, protocol.ErrNoIndex) { // just after an upgrade
		return nil, nil
	}
	for i := range found {
		refs = append(refs, found[i].Value.Ref())
	}
	return refs, err
}

func writeDiagnostics(d *care.Deed, id care.ID, v *Diagnostics) error {
	v.At = d.Now()
	draft := protocol.Draft{Ref: diagnosticsKind.Ref(id), Scopes: []protocol.Scope{protocol.SiteScope(v.Site)}}
	_, err := care.Write(d, diagnosticsKind, draft, v)
	return err
}

func askDiagnostics() care.Action {
	return care.Do(step(actAskDiagnostics, "获取诊断包", care.Operator), func(d *care.Deed, in AtSite) error {
		if _, _, err := place(d, in.Site); err != nil {
			return err
		}
		finished, err := care.Migration{Level: protocol.SupportedLevel()}.Reached(d)
		if err != nil {
			return err
		}
		behind, err := stationlevel.Behind(d, in.Site)
		if err != nil {
			return err
		}
		if behind || !finished {
			return protocol.Refuse("upgrade-unfinished", "县中心和该站都完成升级后，才能获取诊断包")
		}
		_, last, err := CurrentDiagnostics(d, in.Site)
		if err != nil {
			return err
		}
		if !last.mayAskAgain(d.Now()) {
			return protocol.Refuse("diagnostics-under-way", "上一个诊断包还在路上，请稍等")
		}
		return writeDiagnostics(d, d.NewID(), &Diagnostics{Site: in.Site, By: d.Actor.ID, Asked: d.Now(), State: Asked})
	})
}

func (v *Diagnostics) mayAskAgain(now time.Time) bool {
	return !v.underWay() || now.Sub(v.Asked) >= askAgainAfter
}

// DiagnosticsStep is the input of AnswerDiagnostics, and with only its ID that of HoldDiagnostics.
type DiagnosticsStep struct {
	ID    care.ID          `json:"id"`
	State DiagnosticsState `json:"state,omitempty"` // Packed, or a failure
	Ref   string           `json:"ref,omitempty"`
	Size  int64            `json:"size,omitzero"`
}

// advance changes a request that is under way, and leaves any other as it is.
func advance(d *care.Deed, id care.ID, change func(*Diagnostics)) error {
	v, _, err := care.Read(d, diagnosticsKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return errNoBundle()
	}
	if err != nil {
		return err
	}
	if !v.underWay() {
		return nil
	}
	change(&v)
	return writeDiagnostics(d, id, &v)
}

func answerDiagnostics() care.Action {
	action := step(AnswerDiagnostics, "卫生站生成诊断包", care.System)
	action.Place = care.AtStation
	return care.Do(action, func(d *care.Deed, in DiagnosticsStep) error {
		return advance(d, in.ID, func(v *Diagnostics) { v.State, v.Bundle, v.Size = in.State, bundlePrefix+in.Ref, in.Size })
	})
}

func holdDiagnostics() care.Action {
	return care.Do(step(HoldDiagnostics, "县中心收到诊断包", care.System), func(d *care.Deed, in DiagnosticsStep) error {
		return advance(d, in.ID, func(v *Diagnostics) { v.State = Ready })
	})
}

func errNoBundle() error {
	return protocol.Refuse("no-diagnostics", "没有可下载的诊断包，或它已过期。请重新获取")
}
