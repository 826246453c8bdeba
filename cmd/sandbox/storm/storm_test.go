package storm

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol"
)

func TestNoPromiseIsBrokenInAShortStorm(t *testing.T) {
	o := Options{Dir: t.TempDir(), Program: cloud(t), Stations: 10, For: time.Second, Seed: rand.Uint64()}
	err := Run(t.Context(), o, telling(t))
	if err != nil {
		t.Errorf("seed %d: %v", o.Seed, err)
	}
}

func TestUpgradeFromLastReleaseNodeByNode(t *testing.T) {
	released := os.Getenv("RELEASED_BIN")
	if released == "" {
		t.Skip(".ci/upgrade builds the released programs and runs this")
	}
	o := Options{Dir: t.TempDir(), Program: cloud(t), Earlier: filepath.Join(released, "cloud"), Stations: 5}
	if err := Upgrade(t.Context(), o, telling(t)); err != nil {
		t.Error(err)
	}
}

// cloud is the program of this tree.
func cloud(t *testing.T) string {
	t.Helper()
	if testing.Short() {
		t.Skip("starts a county of processes")
	}
	bin, err := programs.Tested(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(bin, "cloud")
}

func telling(t *testing.T) scripted.Report {
	return func(s scripted.Result) error {
		t.Logf("%5.1f s  %v  %s: %s", float64(s.MS)/1000, s.OK, s.Step, s.Detail)
		return nil
	}
}

func TestABrokenPromiseIsNamed(t *testing.T) {
	promised := map[string]bool{"v0001-1": true}
	for want, found := range map[string]map[string]int{"n1 lost v0001-1": {}, "n1 holds v0001-1 2 times": {"v0001-1": 2}} {
		if err := compare("n1", promised, found); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
	if err := compare("n1", promised, map[string]int{"v0001-1": 1, "v0001-2": 1}); err != nil {
		t.Error(err)
	}
}

func TestWhatWasNeverAnsweredEndsWhenItCanChangeNothing(t *testing.T) {
	lost := porcupine.Operation{Input: attempt{2, 2}, Call: 5, Output: answer{unknown: true}, Return: forever}
	early := porcupine.Operation{Input: attempt{1, 1}, Call: 6, Output: answer{status: protocol.OK, high: 1}, Return: 7}
	late := porcupine.Operation{Input: attempt{3, 3}, Call: 8, Output: answer{status: protocol.OK, high: 3}, Return: 9}
	for want, history := range map[int64][]porcupine.Operation{9: {lost, early, late}, forever: {lost, early}} {
		if got := bounded(history)[0].Return; got != want {
			t.Errorf("it ends at %d, want %d", got, want)
		}
	}
	if !porcupine.CheckOperations(laneModel, bounded([]porcupine.Operation{early, lost, late})) {
		t.Error("a frame that was taken without an answer is not believed")
	}
}

func TestAnAnswerThatForgotAnotherIsSeen(t *testing.T) {
	ok := func(at int64, first, high protocol.Seq) porcupine.Operation {
		return porcupine.Operation{Input: attempt{first, first}, Call: at, Output: answer{status: protocol.OK, high: high}, Return: at + 1}
	}
	if !porcupine.CheckOperations(laneModel, []porcupine.Operation{ok(0, 1, 1), ok(2, 2, 2), ok(4, 1, 2)}) {
		t.Error("a sound history is refused")
	}
	if porcupine.CheckOperations(laneModel, []porcupine.Operation{ok(0, 1, 1), ok(2, 2, 2), ok(4, 1, 1)}) {
		t.Error("a mark that went back is taken")
	}
}

func TestARepeatedFrameCountsAsTwoDeliveries(t *testing.T) {
	ok := func(call, end int64, frame, high protocol.Seq) porcupine.Operation {
		return porcupine.Operation{Input: attempt{frame, frame}, Call: call, Output: answer{status: protocol.OK, high: high}, Return: end}
	}
	// Frames 1 and 2 cross a change of leader. The first copy of frame 1 is applied, and its answer is lost.
	for _, c := range []struct {
		name    string
		repeats uint64
		high    protocol.Seq
		legal   bool
	}{
		{"one delivery", 0, 2, false},
		{"two deliveries", 1, 2, true},
		{"a mark that nobody sent", 1, 3, false},
		{"a mark below the frame", 1, 0, false},
	} {
		history := append(transmissions(ok(0, 9, 1, c.high), c.repeats), ok(1, 8, 2, 2))
		r := race{by: [2]*testcluster.Station{{Site: "v01"}}, history: history}
		dir := t.TempDir()
		if err := r.judged(dir); (err == nil) != c.legal {
			t.Errorf("%s: %v", c.name, err)
		}
		if _, err := os.Stat(filepath.Join(dir, "history-v01.txt")); (err != nil) != c.legal {
			t.Errorf("%s: the saved history: %v", c.name, err)
		}
	}
}
