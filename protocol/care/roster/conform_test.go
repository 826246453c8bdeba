package roster_test

import (
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/roster"
)

func TestEveryServiceConforms(t *testing.T) {
	root, _ := caretest.Repository(t)
	for _, s := range roster.Services() {
		for _, err := range caretest.Nonconformities(root, "protocol/care/service/"+s.Name, s) {
			t.Error(err)
		}
	}
}
