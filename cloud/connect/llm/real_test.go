package llm

import (
	"flag"
	"testing"
)

var (
	realURL   = flag.String("llm", "", "base URL of a real chat server, for TestRealServer")
	realModel = flag.String("model", "", "its model")
)

// TestRealServer checks the wire format against another implementation, not the quality of the model's answers.
func TestRealServer(t *testing.T) {
	if *realURL == "" {
		t.Skip("needs -llm and -model")
	}
	c := Config{URL: *realURL, Model: *realModel}
	if err := c.Check(); err != nil {
		t.Fatal(err)
	}
	text, err := c.chat(t.Context(), "Answer in one sentence.", "Name a symptom of a cold (感冒).")
	if err != nil || text == "" {
		t.Fatalf("got %q, %v", text, err)
	}
	t.Log(text)
}
