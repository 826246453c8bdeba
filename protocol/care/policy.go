package care

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"xiangyi/protocol"
)

// Policy is what a service declares about its data. It is registered for the whole program, because connectors and
// exports classify records without an engine. Importing package roster registers every service's.
type Policy struct {
	Service     string                       // its name; empty for the kit
	Fields      string                       // the text of fields.txt
	Access      string                       // the text of access.txt, for its reach column
	Names       []byte                       // names.json
	Labels      map[protocol.Kind]KindLabel  // of its own kinds
	Protections map[protocol.Kind]Protection // of its own kinds
	Exceptions  []Exception                  // for its own actions and views
	Statements  []StatementAdapter           // of its own kinds
	RedFlags    []string                     // the reasons of its tasks about a resident's own report of an emergency
	Undelegated []string                     // prefixes of the paths of notices that no delegate is told of

	holdings []Holding
}

// KindLabel is what other services and connectors call a kind's records, in zh-CN.
type KindLabel struct {
	Name string // in lists of deliveries, disclosures and print jobs
	Slip string // of its printed slip, if that differs
	News string // the subject of a message to the resident; it names nothing clinical

	Relayed string // what a relative is told of a notice about one, if not the general text
}

// KindLabelOf returns a kind's label, which is empty if its service declares none.
func KindLabelOf(kind protocol.Kind) KindLabel { return registry.labels[kind] }

// registry is written only while packages are initialised, so it needs no lock.
var registry = struct {
	policies    []Policy // by service name
	extensions  []Extension
	holdings    map[protocol.Kind]holding
	labels      map[protocol.Kind]KindLabel
	protections map[protocol.Kind]Protection
	screenings  map[protocol.Kind]*screening
	sources     []protocol.Kind // each Protection.Source's
	reveals     map[protocol.Kind]ProtectionTest
	numbered    protocol.Kind
	redFlags    []string
	undelegated []string
	reaches     map[protocol.ActionName]string
}{
	reaches:     map[protocol.ActionName]string{},
	holdings:    map[protocol.Kind]holding{},
	labels:      map[protocol.Kind]KindLabel{},
	protections: map[protocol.Kind]Protection{},
	screenings:  map[protocol.Kind]*screening{},
	reveals:     map[protocol.Kind]ProtectionTest{},
}

// Register adds a service's policy. Call it from an init function. It panics if the policy names a kind, field or
// action that is not the service's own: a misspelt path would leave its field unscreened.
func Register(p Policy) {
	if err := p.load(); err != nil {
		panic(fmt.Errorf("policy of service %q: %w", p.Service, err))
	}
	for _, h := range p.holdings {
		registry.holdings[h.Kind] = newHolding(h)
		registry.labels[h.Kind] = p.Labels[h.Kind]
		registry.protections[h.Kind] = p.Protections[h.Kind]
		registry.screenings[h.Kind] = newScreening(h, p.Protections[h.Kind])
		if source := p.Protections[h.Kind].Source; source.declared() {
			registry.sources = appendNew(registry.sources, source.Kind)
		}
	}
	registry.redFlags = append(registry.redFlags, p.RedFlags...)
	registry.undelegated = append(registry.undelegated, p.Undelegated...)
	maps.Copy(registry.reaches, declaredReaches(p.Access))
	registry.policies = append(registry.policies, p)
	slices.SortStableFunc(registry.policies, func(a, b Policy) int { return cmp.Compare(a.Service, b.Service) })
}

// load parses the field table, and checks the rest of the policy against it.
func (p *Policy) load() (err error) {
	p.holdings, err = ParseHoldings(p.Fields)
	if err != nil {
		return err
	}
	own := map[protocol.Kind]*Holding{}
	for i, h := range p.holdings {
		if _, taken := registry.holdings[h.Kind]; taken {
			return fmt.Errorf("kind %s is in another service's fields.txt", h.Kind)
		}
		own[h.Kind] = &p.holdings[i]
	}
	for kind := range p.Labels {
		if own[kind] == nil {
			return fmt.Errorf("label: kind %s is not in fields.txt", kind)
		}
	}
	for kind, protection := range p.Protections {
		if own[kind] == nil {
			return fmt.Errorf("protection: kind %s is not in fields.txt", kind)
		}
		if protection.Source.declared() && protection.Source.Kind == "" {
			return fmt.Errorf("protection: the source of kind %s has no kind", kind)
		}
		if err := protection.checkPaths(own[kind]); err != nil {
			return err
		}
	}
	for _, x := range p.Exceptions {
		for _, name := range x.For {
			if !ownName(p.Service, name) {
				return fmt.Errorf("exception %s: %s belongs to another service", x.Name, name)
			}
		}
	}
	return nil
}

func (p *Protection) checkPaths(h *Holding) error {
	for _, path := range slices.Concat(p.Coded, p.Also, p.Except, p.Removed, []string{p.Filtered, p.Source.Field, p.Opener}) {
		matches := func(f Field) bool { return f.Path == path || strings.HasPrefix(f.Path, path+"[]") }
		if path != "" && !slices.ContainsFunc(h.Fields, matches) {
			return fmt.Errorf("protection: kind %s has no field %s", h.Kind, path)
		}
	}
	return nil
}
