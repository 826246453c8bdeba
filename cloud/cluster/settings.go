package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/nodes"
	"xiangyi/protocol/host/keystore"
)

// Integration settings are entered on one node and reach the others through the ledger. A node needs them before its
// ledger is open, so it keeps a copy in a file. Both are encrypted under the secret that only nodes have.

// ErrReconfigure ends Run when the shared settings have changed. The caller opens the node again.
var ErrReconfigure = errors.New("the shared settings have changed")

const (
	maxSettings       = 1 << 20
	maxSealedSettings = 60 << 10 // fits a record
	// restartSpacing lets one node come back before the next one stops.
	restartSpacing = 15 * time.Second
)

// MergeSettings applies the given sections to the stored settings, which may be empty, and validates the result.
type MergeSettings func(stored, given []byte) (merged []byte, err error)

// FollowSettings makes Run end when the shared settings are no longer status.Wanted. running are those that the node
// was opened with. Call it before Run.
func (n *Node) FollowSettings(running nodeapi.SealedSettings, status nodeapi.SettingsStatus, merge MergeSettings) {
	status.Running = running.Version()
	n.settings, n.mergeSettings = status, merge
	if running == "" {
		return
	}
	if err := keystore.Write(filepath.Join(n.Dir, nodeapi.WorkingSettingsFile), []byte(running)); err != nil {
		n.Log.Warn("the working settings are not kept", "err", err)
	}
}

func (n *Node) watchSettings(ctx context.Context) error {
	for {
		if err := protocol.Pause(ctx, protocol.UntilTick(censusTime)); err != nil {
			return err
		}
		due := n.dueSettings(ctx)
		if due == "" {
			continue
		}
		if err := keystore.Write(filepath.Join(n.Dir, nodeapi.WantedSettingsFile), []byte(due)); err != nil {
			n.Log.Error("the shared settings cannot be stored", "err", err)
			continue
		}
		return ErrReconfigure
	}
}

// dueSettings are those with which the node should restart now, or none.
func (n *Node) dueSettings(ctx context.Context) nodeapi.SealedSettings {
	if n.mergeSettings == nil || n.ledger.Learning() || n.ledger.Incomplete() {
		return ""
	}
	s, err := n.ledgerSettings(ctx)
	if err != nil {
		return "" // a ledger that cannot be read shows in the node's status
	}
	sealed, turn := nodeapi.SealedSettings(s.Sealed), s.At.Add(time.Duration(n.restartTurn())*restartSpacing)
	if sealed.Version() == n.settings.Wanted || n.Now().Before(turn) {
		return ""
	}
	return sealed
}

func (n *Node) ledgerSettings(ctx context.Context) (s nodes.Settings, err error) {
	err = n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		s, err = care.ReadOrNone(r, nodes.SettingsKind, nodes.SettingsRef.ID)
		return err
	})
	return s, err
}

// mergedSettings goes by the ledger, since this node may not have restarted with the newest settings yet.
func (n *Node) mergedSettings(ctx context.Context, given []byte) ([]byte, error) {
	if n.ledger.Learning() || n.ledger.Incomplete() {
		return nil, errors.New("this node is still receiving the county's records: use another, or try again later")
	}
	s, err := n.ledgerSettings(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the shared settings: %w", err)
	}
	if s.Sealed == "" {
		return n.mergeSettings(nil, given)
	}
	stored, err := nodeapi.SealedSettings(s.Sealed).Open(&n.Secrets)
	if err != nil {
		return nil, err
	}
	return n.mergeSettings(stored, given)
}

func (n *Node) restartTurn() int {
	var names []string
	for _, m := range n.ledger.Members() {
		names = append(names, m.ID)
	}
	slices.Sort(names)
	return max(slices.Index(names, n.Node()), 0)
}

// applySettings serves xyctl settings apply, and answers with their version.
func (n *Node) applySettings(w http.ResponseWriter, r *http.Request) {
	const tooLarge = "the settings and their files are too large: about 45 KB fit after compression"
	given, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxSettings))
	if err != nil {
		http.Error(w, tooLarge, http.StatusRequestEntityTooLarge)
		return
	}
	if n.mergeSettings == nil {
		http.Error(w, "this node does not take shared settings", http.StatusConflict)
		return
	}
	plain, err := n.mergedSettings(r.Context(), given)
	if err != nil {
		http.Error(w, "nothing was changed: "+err.Error(), http.StatusUnprocessableEntity)
		return
	}
	if err := n.bearsRestarts(r.Context()); err != nil {
		http.Error(w, "nothing was changed: "+err.Error(), http.StatusConflict)
		return
	}
	sealed, err := nodeapi.SealSettings(&n.Secrets, n.Rand, plain)
	if len(sealed) > maxSealedSettings {
		http.Error(w, tooLarge, http.StatusRequestEntityTooLarge)
		return
	}
	if err == nil {
		err = n.publishSettings(r.Context(), sealed)
	}
	if err != nil {
		http.Error(w, "they may not be applied; see that most nodes run, and try again: "+err.Error(), http.StatusServiceUnavailable)
		return
	}
	n.Log.Info("shared settings were entered on this machine", "version", sealed.Version(), "uid", callerUID(r))
	fmt.Fprint(w, sealed.Version())
}

// bearsRestarts refuses while the nodes that are down leave none to spare. A county of one or two never has one, and
// is not held up.
func (n *Node) bearsRestarts(ctx context.Context) error {
	return n.ledger.View(ctx, func(r protocol.Reader) error {
		all, err := nodes.All(r)
		voters := slices.DeleteFunc(all, func(o nodes.Node) bool { return !o.Counts() })
		var down []string
		for i := range voters {
			if n.isDown(&voters[i]) {
				down = append(down, string(voters[i].Name))
			}
		}
		if len(down) > 0 && nodes.Spare(len(voters), len(down)) < 1 {
			return fmt.Errorf("%s does not answer, so restarting another node would stop the county; start or remove it first",
				strings.Join(down, ", "))
		}
		return err
	})
}

func (n *Node) publishSettings(ctx context.Context, sealed nodeapi.SealedSettings) error {
	input, err := protocol.Encode(nodes.SealedSettings{Sealed: string(sealed)})
	if err != nil {
		return err
	}
	console := care.Machine("console")
	console.Terminal = care.ID("ops-" + n.Node())
	_, err = n.portal.Do(ctx, care.Request{Actor: console, Name: nodes.Configure, Input: input, Key: "settings:" + sealed.Version()})
	return err
}
