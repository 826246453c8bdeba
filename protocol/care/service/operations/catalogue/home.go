package catalogue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Home is what a terminal's host must know to draw its first page.
type Home struct {
	Known    bool // the terminal is registered
	Terminal care.Terminal
	Place    string          // the name of its organisation
	Closed   map[string]bool // items and abilities that are not offered here
}

// Offers tells whether an entry of the roster is shown at the terminal.
func (h Home) Offers(e *care.Entry) bool { return e.Item == "" || !h.Closed[e.Item] }

// AtTerminal is the input of the view.
type AtTerminal struct {
	Terminal care.ID `json:"terminal,omitzero"` // none: the actor's own
}

// home works out what a terminal offers: items that are online, that its owner
// may offer and did not switch off, and that it is able to do. A terminal that
// nobody registered offers what needs no ability.
func home() care.View {
	return care.Show(care.View{
		Name: "catalogue.home", Reads: 3, Roles: care.Roles(care.Visitor, care.Resident, care.Staff, care.System), Purpose: care.ForOperations,
	}, func(l *care.Look, in AtTerminal) (Home, error) {
		terminal := cmp.Or(in.Terminal, l.Actor.Terminal)
		size := func(h Home) int { return 1024 + 64*len(h.Closed) }
		out, err := care.Derived(l, homeKey(terminal), size, func(r protocol.Reader) (Home, error) { return homeOf(r, terminal) })
		out.Closed = maps.Clone(out.Closed)
		return out, err
	})
}

type homeKey care.ID

func homeOf(r protocol.Reader, terminal care.ID) (Home, error) {
	out := Home{Closed: map[string]bool{}}
	if terminal.Valid() {
		t, _, err := care.Read(r, care.TerminalKind, terminal)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return out, err
		}
		out.Known, out.Terminal = err == nil, t
	}
	if out.Known {
		o, _, err := care.Read(r, care.OrganisationKind, out.Terminal.Organisation)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return out, err
		}
		out.Place = o.Name
	}
	for _, c := range care.Capabilities {
		out.Closed[c] = !out.Terminal.Offers(c, nil)
	}
	for _, f := range functions {
		out.Closed[string(f.ID)] = true // until its record says otherwise
	}
	found, err := care.All(r, care.ItemKind, care.AllItems)
	for _, f := range found {
		id := string(f.Ref.ID)
		open, err := care.ItemOpen(r, id)
		if err != nil {
			return out, err
		}
		out.Closed[id] = !open || !out.Terminal.Offers(id, &f.Value)
	}
	return out, err
}

// Shower is what At needs of care.Engine.
type Shower interface {
	Show(ctx context.Context, r care.Request) (any, error)
}

// At gives a host what its terminal offers now.
func At(ctx context.Context, door Shower, terminal care.ID) (Home, error) {
	who := care.Machine("frame")
	who.Terminal = terminal
	seen, err := door.Show(ctx, care.Request{Actor: who, Name: "catalogue.home"})
	if err != nil {
		return Home{}, err
	}
	out, ok := seen.(Home)
	if !ok {
		return Home{}, fmt.Errorf("catalogue.home: shows a %T", seen)
	}
	return out, nil
}
