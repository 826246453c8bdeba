package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"xiangyi/cloud/connect/llm"
	"xiangyi/protocol/host/keystore"
)

// languageModel is the "llm" section of the configuration, see docs/reference/advice.md.
type languageModel struct {
	URL         string `json:"url"`
	Model       string `json:"model"`
	Secret      string `json:"secret"` // file with the API key
	Answers     bool   `json:"answers"`
	Suggestions bool   `json:"suggestions"`

	Extra map[string]any `json:"extra,omitempty"` // request fields
}

func (m languageModel) config(key *keystore.Key) (llm.Config, error) {
	c := llm.Config{URL: m.URL, Model: m.Model, Answers: m.Answers, Suggestions: m.Suggestions}
	if m.Extra != nil {
		extra, err := json.Marshal(m.Extra)
		if err != nil {
			return c, fmt.Errorf("configuration: llm.extra: %w", err)
		}
		c.Extra = string(extra)
	}
	if err := c.Check(); err != nil {
		return c, fmt.Errorf("configuration: llm.%w", err)
	}
	if m.Secret == "" {
		return c, nil
	}
	raw, err := key.ReadFile(m.Secret)
	if err != nil { // not quoted: the "path" may be the key itself
		return c, errors.New("configuration: llm.secret: want a readable file that holds the API key")
	}
	c.Key = strings.TrimSpace(string(raw))
	return c, nil
}
