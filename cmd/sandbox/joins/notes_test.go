package joins

import (
	"strings"
	"testing"
)

func TestVerdictFindsLossRepeatsAndDisorder(t *testing.T) {
	written := []note{{0, "a1"}, {1, "b1"}, {0, "a2"}}
	for filed, ok := range map[string]bool{
		"a1 b1 a2": true, "b1 a1 a2": true, "a2 b1 a1": false, "a1 b1": false, "a1 b1 a2 a1": false, "a1 a1 a2": false,
	} {
		if err := onceAndInOrder(written, strings.Fields(filed)); (err == nil) != ok {
			t.Errorf("%s: %v", filed, err)
		}
	}
}
