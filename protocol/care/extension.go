package care

import (
	"cmp"
	"maps"

	"xiangyi/protocol"
)

// Extension is what a package between the engine and the services, such as chart, adds to every engine. Unlike a
// Contribution it does not depend on the roster.
type Extension struct {
	Kinds      []Kind // their fields are in this package's fields.txt
	Statements []StatementAdapter

	// Admit can refuse an action after the checks of role and consent. It gets the IDs that the input names, and a
	// reader that also finds withdrawn records.
	Admit func(r protocol.Reader, roster []Service, who Actor, a *Action, named []ID) error
	// Answered completes the answer to an action from its Change.
	Answered func(c *protocol.Change, answer *Answer)
	// Banner adds clinical facts to a page's Head. Its reader is nil if the viewer may not see them.
	Banner func(l *Look, r protocol.Reader, head Head) (Banner, error)

	// Inherits gives a new document of any kind the label of special protection, because of what it derives from.
	Inherits ProtectionTest
	// Reveals protects the documents of a kind as they are read, where a new label would make an unsigned revision.
	Reveals map[protocol.Kind]ProtectionTest
	// Numbered is the kind whose records have a VisitNumber. It has an index "all" by time.
	Numbered protocol.Kind
}

// ProtectionTest reports whether a record's value needs special protection. r does not mask.
type ProtectionTest func(r protocol.Reader, v protocol.Value) (bool, error)

// Extend adds an extension to the engines that are made afterwards. Call it from an init function.
func Extend(x Extension) {
	registry.extensions = append(registry.extensions, x)
	registry.numbered = cmp.Or(x.Numbered, registry.numbered)
	maps.Copy(registry.reveals, x.Reveals)
}

func inheritsProtection(r protocol.Reader, v protocol.Value) (bool, error) {
	for _, x := range registry.extensions {
		if x.Inherits != nil {
			return x.Inherits(r, v)
		}
	}
	return false, nil
}

func (e *Engine) admitExtensions(r protocol.Reader, who Actor, a *Action, named []ID) error {
	for _, x := range registry.extensions {
		if x.Admit == nil {
			continue
		}
		if err := x.Admit(r, e.roster, who, a, named); err != nil {
			return err
		}
	}
	return nil
}

func completeAnswer(c *protocol.Change, answer *Answer) {
	for _, x := range registry.extensions {
		if x.Answered != nil {
			x.Answered(c, answer)
		}
	}
}

func extendHead(l *Look, r protocol.Reader, head Head) (Banner, error) {
	for _, x := range registry.extensions {
		if x.Banner != nil {
			return x.Banner(l, r, head)
		}
	}
	return &head, nil
}
