package screening_test

import (
	"testing"

	"xiangyi/protocol/care/screening"
)

func TestRedFlagUsesTheTriageRules(t *testing.T) {
	if got := screening.RedFlag("胸前像绑了根带子衣服都汗湿了"); got != "RF02" {
		t.Errorf("got %q", got)
	}
}
