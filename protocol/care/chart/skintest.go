package chart

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// The results of a skin test. A doubtful one has to be repeated.
const (
	SkinNegative = "negative"
	SkinPositive = "positive"
	SkinDoubtful = "doubtful"
)

// SkinTest is one reading of a skin test (皮试). It is never changed; a mistake is withdrawn.
type SkinTest struct {
	Person       care.ID       `json:"person"`
	Prescription care.ID       `json:"prescription"`
	Medicine     care.ID       `json:"medicine"`
	Name         string        `json:"name"` // of the medicine
	Result       string        `json:"result"`
	Read         time.Time     `json:"read"`
	Reader       string        `json:"reader"` // a name: it may be a nurse without an account
	Batch        string        `json:"batch,omitempty"`
	Findings     string        `json:"findings,omitempty"`
	By           care.ID       `json:"by"`
	Site         protocol.Site `json:"site"`
	At           time.Time     `json:"at"` // recorded
	Rest         protocol.Rest `json:",unknown"`
}

var (
	SkinTestKind = care.Declare[SkinTest](KindSkinTest, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Doctor})
	SkinTestsByPerson = SkinTestKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// SkinTestsOf lists a person's skin tests that were not withdrawn, in the order of recording.
func SkinTestsOf(r protocol.Reader, person care.ID) (out []care.Found[SkinTest], err error) {
	found, err := care.All(r, SkinTestKind, SkinTestsByPerson.For(person))
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil // while an upgrade builds it, no test clears a line
	}
	for i := 0; i < len(found) && err == nil; i++ {
		var gone bool
		if gone, err = care.Retracted(r, found[i].Ref); !gone {
			out = append(out, found[i])
		}
	}
	return out, err
}
