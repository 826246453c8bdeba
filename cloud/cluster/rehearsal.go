package cluster

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/nodes"
)

// rehearsal is what a rehearsing node keeps of the real county's surroundings.
type rehearsal struct {
	backups archive.Place // only to read photos from; nil: there is none
}

// isolateRehearsal returns c unchanged and nil, unless c.Dir is marked.
func isolateRehearsal(c Config) (Config, *rehearsal, error) {
	_, err := os.Stat(filepath.Join(c.Dir, nodeapi.RehearsalMark))
	if errors.Is(err, fs.ErrNotExist) {
		return c, nil, nil
	}
	if err != nil {
		return c, nil, fmt.Errorf("look for the mark of a rehearsal: %w", err)
	}
	r := &rehearsal{}
	if c.Backups.To.Configured() {
		r.backups, err = archive.Open(c.Backups.To)
		if err != nil {
			return c, nil, err
		}
	}
	c.Log.Warn("this node is a recovery rehearsal: it contacts nothing and makes no backups")
	return c.forRehearsal(), r, nil
}

// forRehearsal names what a rehearsal keeps, so a setting that is added to Config later is left out. The listeners for
// stations and nodes move to ports that nobody knows, in case the machine has an address of the real county.
func (c Config) forRehearsal() Config {
	const unknownPort = "127.0.0.1:0"
	return Config{
		Node:     c.Node,
		Release:  c.Release,
		Dir:      c.Dir,
		Raft:     unknownPort,
		Stations: unknownPort,
		Peers:    slices.DeleteFunc(slices.Clone(c.Peers), func(p Peer) bool { return p.ID != c.Node }),
		Portal:   c.Portal,
		Admin:    c.Admin,
		AdminOf:  c.AdminOf,
		Ops:      c.Ops,
		Pages:    c.Pages,
		Browsers: c.Browsers,
		TLS:      c.TLS,
		Roots:    c.Roots,
		Secrets:  c.Secrets,
		Sites:    c.Sites,
		Theme:    c.Theme,
		Small:    c.Small,
		Disk:     c.Disk,
		Now:      c.Now,
		Rand:     c.Rand,
		Log:      c.Log,
	}
}

// pageMarks gives the portal's top bar and freshness, which in a trial or a rehearsal say so on every page.
func (n *Node) pageMarks() (place string, fresh func(*http.Request) screen.Freshness) {
	if n.Trial {
		return nodes.TrialPlace, n.fresh
	}
	if n.rehearsal == nil {
		return "县域医共体", n.fresh
	}
	return nodes.RehearsalPlace, func(r *http.Request) screen.Freshness {
		f := n.fresh(r)
		f.Warning = nodes.RehearsalWarning
		return f
	}
}

var errRehearsal = errors.New("this node is a recovery rehearsal")

// loneGroup keeps a rehearsal from calling a node of the real county, such as one that was joining at the backup's time.
type loneGroup struct{ group }

func (loneGroup) Admit(ledger.Peer) error    { return errRehearsal }
func (loneGroup) GiveVote(ledger.Peer) error { return errRehearsal }
