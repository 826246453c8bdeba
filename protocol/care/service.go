package care

import (
	"fmt"
	"io/fs"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

// Service is one thing that people come for.
type Service struct {
	Name      string // folder and prefix of its actions: "appointment"
	Title     string // zh-CN; words/en.json translates it
	Kinds     []Kind
	Actions   []Action
	Views     []View
	Pages     []Page
	Reactions []Reaction
	Chores    func(protocol.Reader) ([]Request, error)                             // what is due at this site now; nil: never anything
	Start     func(roster []Service, site protocol.Site, release string) []Request // what a host says of itself when it begins; nil: nothing
	Screens   fs.FS                                                                // templates: screens/*.html, and words/en.json

	// Contributes lists what the service adds to shared pages and exports.
	Contributes []Contribution

	// Each field below is equivalent to the Contribution named beside it. New services use Contributes.
	Tell     func(protocol.Reader, ID) ([]Told, error)                    // PatientSummary
	Shares   func(r protocol.Reader, from, to time.Time) ([]Share, error) // Disclosures
	Partners func(protocol.Reader) ([]Partner, error)                     // Recipients
	Seen     func(r protocol.Reader, who ID, day time.Time) ([]ID, error) // AccessHistory
	Cares    Cares                                                        // Cares
	Waits    func(*Look) ([]Count, error)                                 // WorkCounts.Count
	Moves    []protocol.Kind                                              // WorkCounts.Live
	Watched  Accounts                                                     // RegulatorData
	Accounts Accounts                                                     // AuditData
}

// Kind is what a store interprets of a kind, and how its conflicts end. Make one with Declare.
type Kind struct {
	protocol.KindSpec
	// Record is an empty one of what its records hold. The data ledger has a row for
	// each of its fields.
	Record any
	// Subject is the JSON name of the field that says whom a record is about. Put takes it from there. Empty: nobody,
	// or whom each Write names.
	Subject string
	// Edits are its exceptions to the three-way merge of concurrent edits. A kind with a Merge and no Edits is left to
	// that rule as a whole.
	Edits MergeRules
	// Merge settles what two heads contest, alike in either order, or says that a person must decide. Nil: always a person.
	Merge func(a, b protocol.Value) (protocol.Value, bool)
	// MergeHistory merges heads that need their common ancestor, such as a running total. The county's resolver tries it
	// first. A nil value leaves the heads to Merge or the Decider.
	MergeHistory func(protocol.Reader, *protocol.Record) (protocol.Value, error)
	// Decider is the role that gets the task when Merge cannot.
	Decider Role
	// Stands marks what says how something is, not what happened: a PIN is needed as long as it is used, however
	// long ago it was set.
	Stands bool
	// Signs lists who confirms a record of the kind with an electronic signature, and as what.
	Signs []Signing

	hasEditForm bool // set by the Engine
}

// MergeRules say which fields of a kind belong together, and what identifies the elements of its lists.
type MergeRules = merge.Rules

// EditedWhole is the Edits of a kind whose record is one statement.
var EditedWhole = MergeRules{Whole: true}

// Place is where an action or page is offered.
type Place uint8

// The places; they can be added up.
const (
	AtStation Place = 1 << iota
	InCounty
	Everywhere = AtStation | InCounty
)

// Reaction follows the feed on one host and answers a Change of one service
// with an action of another: a stopped clinic leads to notices. It must be
// idempotent: it uses the Change's position as key.
type Reaction struct {
	Name    string
	Place   Place
	On      []protocol.ActionName
	Kinds   []protocol.Kind // it answers only a Change that writes one of these; nil: any
	Refusal protocol.Code   // it answers that action's refusals of this code, not what was done: wrong passwords are counted so
	Unread  bool            // it looks at what was written, never at what it says: the Change comes without values, which costs much less
	Do      func(r protocol.Reader, c protocol.Change) ([]Request, error)
	// OnHistory answers the Changes that the site held before its program had this reaction, of which a restart reads
	// the last few hundred again. Without it they get no answer. migrations.txt says when each reaction came.
	OnHistory func(r protocol.Reader, c protocol.Change) ([]Request, error)
}

// Check finds what is wrong in a roster before anybody is served: doubled or
// misnamed actions, kinds without retention, pages without a view.
func Check(roster []Service) error {
	seen := map[string]bool{}
	for i := range roster {
		if err := roster[i].check(seen); err != nil {
			return fmt.Errorf("service %s: %w", roster[i].Name, err)
		}
	}
	return checkTaskTypes(roster)
}

func (s *Service) check(seen map[string]bool) error {
	once := func(what, name string) error {
		if seen[what+name] {
			return fmt.Errorf("%s %s twice", what, name)
		}
		seen[what+name] = true
		return nil
	}
	for _, k := range s.Kinds {
		if k.Class == 0 || k.Retention == 0 {
			return fmt.Errorf("kind %s has no class or retention", k.Kind)
		}
		if err := once("kind", string(k.Kind)); err != nil {
			return err
		}
	}
	for _, a := range s.Actions {
		if len(a.Roles) == 0 || a.Purpose == "" || !ownName(s.Name, a.Name) {
			return fmt.Errorf("action %s: want own prefix, roles and purpose", a.Name)
		}
		if err := once("action", string(a.Name)); err != nil {
			return err
		}
	}
	for _, v := range s.Views {
		if len(v.Roles) == 0 || v.Purpose == "" || !ownName(s.Name, v.Name) {
			return fmt.Errorf("view %s: want own prefix, roles and purpose", v.Name)
		}
		if err := once("action", string(v.Name)); err != nil {
			return err
		}
	}
	for _, p := range s.Pages {
		if err := once("page", string(p.Channels)+p.Path); err != nil {
			return err
		}
		if !seen["action"+string(p.View)] {
			return fmt.Errorf("page %s: no view %s", p.Path, p.View)
		}
	}
	return nil
}

func ownName(service string, name protocol.ActionName) bool {
	return len(name) > len(service)+1 && string(name[:len(service)+1]) == service+"."
}
