package protocol

import (
	"bytes"
	"fmt"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
)

// Text gives a text that is a member of v itself, or "" where there is none. It skips the other members without
// decoding them.
func (v Value) Text(name string) (text string, err error) {
	if len(v) == 0 {
		return "", nil
	}
	// A stored value is canonical, so its names need no check for duplicates.
	dec := jsontext.NewDecoder(bytes.NewBuffer(v), jsontext.AllowDuplicateNames(true))
	if _, err := dec.ReadToken(); err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}
	for dec.PeekKind() == '"' {
		member, err := dec.ReadToken()
		if err != nil {
			return "", fmt.Errorf("%s: %w", name, err)
		}
		found := member.String() == name
		value, err := dec.ReadValue()
		if err != nil {
			return "", fmt.Errorf("%s: %w", name, err)
		}
		if !found {
			continue
		}
		if err := json.Unmarshal(value, &text); err != nil {
			return "", fmt.Errorf("%s: %w", name, err)
		}
		return text, nil
	}
	return "", nil
}
