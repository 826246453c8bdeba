package story

import (
	"io"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/scripted"
)

func TestMain(m *testing.M) { countytest.Main(m) }

// playInCounty plays a test as the one step of a script.
func playInCounty(t *testing.T, limit time.Duration, play func(*tale)) {
	s := newTale(t.Context(), countytest.Launch(t, county.Options{}))
	defer s.Close()
	step := scripted.NewStep(t.Name(), limit, func() string {
		play(s)
		return ""
	})
	if err := s.Play(scripted.Printer(io.Discard, false), []scripted.Step{step}); err != nil {
		t.Fatal(err)
	}
}
