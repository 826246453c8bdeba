package care

import (
	"bytes"
	"slices"
	"strings"

	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care/internal/jsontree"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/seal"
)

// Every field that fields.txt shows as "text" is screened for specially protected conditions. By default, a text that
// names one is withheld from a reader who has not opened the person's protected records, and the rest of its record
// stays readable. Policy.Protections lists the kinds that differ from that default.

// Protection is how special protection and the access rule apply to one kind. Paths are those of fields.txt.
type Protection struct {
	// Document gives the whole record a stored label when it is written.
	Document bool
	Inline   bool // a document without a page of its own, so the patient banner offers its opening

	Coded  []string // diagnoses, in which a bare ICD-10 category counts
	Also   []string // screened, although fields.txt does not show them as text
	Except []string // not screened, but withheld with all texts

	Source   Source   // the record whose protection this one inherits
	Flag     string   // a top-level boolean field that protects all texts of the record
	Together bool     // one matching text protects all texts of the record
	Removed  []string // left out when all texts are withheld
	Filtered string   // a list that then loses the elements which name a protected condition

	// Addressed is for what is written to staff who have no care relationship, and so could never open it. They read
	// it as written; clinicians only on pages of the kind's own purpose, if that is not care.
	Addressed bool

	Health    bool   // it needs health consent although its purpose is not care
	ForSafety bool   // a station reads it of a visitor whose chart it may not read
	Cashiers  bool   // a station's cashier shares its doctors' tasks about it
	Opener    string // a top-level field that names who began it; no other delegate is told of its notices
}

// Source finds the record that a record derives from. The zero value means that there is none.
type Source struct {
	Kind   protocol.Kind
	SameID bool   // the record has its source's ID
	Field  string // or this top-level field holds that ID, or a reference
	// Assumed counts a source that is not on this site as protected. Without it, a station that dispenses for another
	// village reads its own records.
	Assumed bool
}

func (s Source) declared() bool { return s.SameID || s.Field != "" }

// id is empty if the record derives from nothing of the source's kind.
func (s Source) id(h *protocol.Head) (ID, error) {
	if s.SameID {
		return h.Ref.ID, nil
	}
	var members map[string]jsontext.Value
	if err := h.Decode(&members); err != nil {
		return "", err
	}
	ref := protocol.Ref{Kind: s.Kind}
	var err error
	switch member := members[s.Field]; member.Kind() {
	case '"':
		err = protocol.Decode(protocol.Value(member), &ref.ID)
	case '{':
		err = protocol.Decode(protocol.Value(member), &ref)
	}
	if ref.Kind != s.Kind {
		return "", err
	}
	return ref.ID, err
}

// screening is a kind's protection with its screened fields.
type screening struct {
	Protection
	paths map[string]bool // whether the field is coded
	keys  [][]byte        // the JSON member names of those fields and of the excepted ones
}

func screenings() map[protocol.Kind]*screening { return registry.screenings }

// newScreening returns nil for a kind without a field to screen.
func newScreening(h Holding, p Protection) *screening {
	s := &screening{Protection: p, paths: map[string]bool{}}
	for _, f := range h.Fields {
		listed := slices.Contains(s.Coded, f.Path) || slices.Contains(s.Also, f.Path)
		if f.Shown != "text" && !listed {
			continue
		}
		if !slices.Contains(s.Except, f.Path) {
			s.paths[f.Path] = slices.Contains(s.Coded, f.Path)
		}
		name := strings.TrimSuffix(f.Path[strings.LastIndexByte(f.Path, '.')+1:], "[]")
		s.keys = append(s.keys, []byte(`"`+name+`":`))
	}
	if len(s.keys) == 0 {
		return nil
	}
	return s
}

// IsDocument reports whether records of a kind store their label.
func IsDocument(kind protocol.Kind) bool { return registry.protections[kind].Document }

// hasTexts is a cheap test that spares most values the parsing.
func (s *screening) hasTexts(v protocol.Value) bool {
	return slices.ContainsFunc(s.keys, func(key []byte) bool { return bytes.Contains(v, key) })
}

// flagged reports whether a value sets its kind's Flag.
func (s *screening) flagged(v protocol.Value) (bool, error) {
	if s.Flag == "" {
		return false, nil
	}
	var members map[string]jsontext.Value
	if err := protocol.Decode(v, &members); err != nil {
		return false, err
	}
	return members[s.Flag].Kind() == 't', nil
}

// termsAt lists the protected terms in one field; none if it is not screened.
func (s *screening) termsAt(path, text string) []string {
	coded, screened := s.paths[path]
	if !screened || text == "" {
		return nil
	}
	return clinical.ProtectedTerms(text, coded)
}

// terms lists the protected terms of a value, in the order of its fields.
func (s *screening) terms(v protocol.Value, ignored ...string) (terms []string) {
	if s == nil || !s.hasTexts(v) {
		return nil
	}
	tree, err := jsontree.Parse(v)
	if err != nil {
		return nil // no store takes it
	}
	jsontree.Walk(tree, "", func(path string, leaf any) {
		if text, ok := leaf.(string); ok && !slices.Contains(ignored, path) {
			terms = append(terms, s.termsAt(path, text)...)
		}
	})
	return terms
}

type screenedKey struct {
	*screening
	value seal.Digest
}

// screenedValues saves parsing a record again for each list that shows it.
var screenedValues = cache.Recent[screenedKey, bool]{Bytes: 512 << 10}

func (s *screening) hasTerms(v protocol.Value) bool {
	key := screenedKey{s, seal.Sum(v)}
	found, known := screenedValues.Get(key)
	if !known {
		found = len(s.terms(v)) > 0
		screenedValues.Set(key, found, 64)
	}
	return found
}

// withhold replaces the texts that name a protected condition. With all, it replaces every text and leaves out the
// fields that would give them away.
func (s *screening) withhold(v protocol.Value, all bool) (protocol.Value, error) {
	tree, err := jsontree.Parse(v)
	if err != nil {
		return nil, err
	}
	if all {
		tree = jsontree.Prune(tree, "", func(path string, member any) bool {
			return slices.Contains(s.Removed, path) || path == s.Filtered+"[]" && namesProtected(member)
		})
	}
	return protocol.Encode(jsontree.Mask(tree, "", func(path, text string) (string, bool) {
		if _, screened := s.paths[path]; all && text != "" {
			return Withheld, screened || slices.Contains(s.Except, path)
		}
		return Withheld, len(s.termsAt(path, text)) > 0
	}))
}

func namesProtected(tree any) (found bool) {
	jsontree.Walk(tree, "", func(_ string, leaf any) {
		text, ok := leaf.(string)
		found = found || ok && len(clinical.ProtectedTerms(text, false)) > 0
	})
	return found
}
