package simulate

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/cmd/internal/programs"
	"xiangyi/protocol"
	"xiangyi/replication"
	"xiangyi/replication/simulate"
)

// The first 32 seeds of each profile hold every invariant in the built program.
// The first three run again in this process, where the race detector sees them.
// A seed that failed must fail again: both are alike to the last byte that the county's nodes agreed on.
func TestSeedsOfEachProfileHold(t *testing.T) {
	for name, lived := range delivered(t, "0-31") {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p, _ := simulate.Named(name)
			var total simulate.Counts
			for _, r := range lived {
				total.Add(r.Counts)
				if r.Seed > 2 {
					continue
				}
				again, err := simulate.Run(r.Seed, simulate.Options{Profile: p, Open: Open, Level: protocol.SupportedLevel()})
				if err != nil {
					t.Fatal(err)
				}
				if again.State != r.State || again.Counts != r.Counts || again.Lived != r.Lived {
					t.Errorf("seed %d: %+v and %+v", r.Seed, r, again)
				}
			}
			t.Logf("%+v", total)
			if p.Rollback > 0 && (total.Epochs <= total.Commands || total.NodeRollbacks == 0) {
				t.Errorf("no county recovered by itself, or no single node went back: %+v", total)
			}
			if p.Overtake > 0 && total.Overtakes == 0 {
				t.Errorf("no alarm overtook its journal: %+v", total)
			}
			if total.Held == 0 || total.Conflicts == 0 || p.Slots > 0 && total.Sold == 0 || p.Kill > 0 && total.Crashes == 0 || p.Lose > 0 && total.Lost == 0 || p.Clone > 0 && total.Forks == 0 || p.Photos > 0 && total.Photos == 0 || p.Burn > 0 && total.Burnt == 0 || p.Offline > 0 && total.Separated == 0 {
				t.Errorf("these seeds are too quiet: %+v", total)
			}
		})
	}
}

// delivered is what xyctl simulate says of seeds, by profile.
func delivered(t *testing.T, seeds string) map[string][]simulate.Result {
	t.Helper()
	said, complaints, failed := xyctl(t, "simulate", "--json", "--seeds", seeds)
	lived := map[string][]simulate.Result{}
	for each := json.NewDecoder(bytes.NewReader(said)); each.More(); {
		var r simulate.Result
		if err := each.Decode(&r); err != nil {
			t.Fatal(err)
		}
		if r.Broken != "" {
			t.Errorf("seed %d of %s: %s\n%s", r.Seed, r.Profile, r.Broken, strings.Join(r.Story, "\n"))
		}
		lived[r.Profile] = append(lived[r.Profile], r)
	}
	if failed != nil || len(lived) != len(simulate.Profiles) {
		t.Fatalf("%d profiles were lived through: %v\n%s", len(lived), failed, complaints)
	}
	return lived
}

// xyctl runs the program as it is delivered, without the race detector.
func xyctl(t *testing.T, args ...string) (out []byte, complaints string, err error) {
	t.Helper()
	if testing.Short() {
		t.Skip("builds the programs as they are delivered")
	}
	bin, err := programs.Tested(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var said strings.Builder
	c := exec.CommandContext(t.Context(), filepath.Join(bin, "xyctl"), args...)
	c.Stderr = &said
	out, err = c.Output()
	return out, said.String(), err
}

// A county in which a rule does not hold is found out, by the words of that rule.
func TestTheChecksSeeARuleTakenOut(t *testing.T) {
	for _, tt := range []struct {
		rule  string
		spoil simulate.Spoil
		words string
		in    string
		from  uint64 // the seeds before show nothing
	}{
		{"nodes apply the same", simulate.Spoil{Command: func(node string, command []byte) []byte {
			if node == "n2" && len(command)%7 == 0 {
				return nil
			}
			return command
		}}, "differs from another node", "calm", 2},
		{"an answer leaves nothing out", simulate.Spoil{Answer: func(a *replication.Answer) {
			if len(a.Walks) == 0 && len(a.Changes) > 1 {
				a.Changes = a.Changes[1:]
			}
		}}, "holds something else than the county", "calm", 0},
		{"IDs do not repeat after a restore", simulate.Spoil{Reuse: true}, "does not keep the patient", "restore", 0},
		{"what is sold is not sold again", simulate.Spoil{Sell: true}, "was sold", "calm", 0},
		{"what its holder may still sell is not taken back", simulate.Spoil{Reclaim: true}, "was sold", "custody", 90},
		{"a majority has a photo that is held", simulate.Spoil{Alone: true}, "is on the disk of 1 nodes", "calm", 0},
		{"the county keeps what it holds", simulate.Spoil{LetGo: true}, "let photo", "disk", 488},
		{"a county that went back to an older image is noticed", simulate.Spoil{Blind: true}, "no finding stands", "rollback", 0},
		{"a station notices that its data disk is missing", simulate.Spoil{Blind: true}, "no finding stands", "unmount", 0},
		{"frames are packed as the release before can read", simulate.Spoil{Offer: true}, "differs from another node", "burn", 22},
	} {
		var broken string
		profile, _ := simulate.Named(tt.in)
		for seed := tt.from; seed < tt.from+300 && broken == ""; seed++ {
			r, err := simulate.Run(seed, simulate.Options{Profile: profile, Open: Open, Level: protocol.SupportedLevel(), Spoil: tt.spoil})
			if err == nil { // else that county could not even be founded
				broken = r.Broken
			}
		}
		if !strings.Contains(broken, tt.words) {
			t.Errorf("%s: 300 seeds without it say %q, want %q", tt.rule, broken, tt.words)
		}
	}
}

func TestSimulateSaysWhatItSaw(t *testing.T) {
	for _, tt := range []struct{ args, out, err string }{
		{"--seeds 1-2 --profile calm", "2 runs", ""},
		{"--seeds 3 --profile harsh --json", `"seed":3,"profile":"harsh"`, ""},
		// Three copies of an older station reuse one position.
		{"--seeds 41 --profile restore", "every promise held", ""},
		{"--seeds 94 --profile restore", "every promise held", ""},
		{"--seeds 437 --profile restore", "every promise held", ""}, // and write at one instant
		{"--seeds 29-30 --profile burn", "every promise held", ""},  // a collision whose first position the county lost
		{"--seeds 129 --profile burn", "every promise held", ""},    // behind a Change that was set aside
		{"--seeds 137 --profile burn", "every promise held", ""},    // both records were journaled again twice
		{"--seeds 28 --profile disk", "every promise held", ""},     // two clones mint one ID at one instant
		{"--seeds 2-1", "", `seeds "2-1": want A-B`},
		{"--profile stormy", "", `no profile "stormy"`},
	} {
		var out bytes.Buffer
		err := Command(&out, strings.Fields(tt.args))
		if (err == nil) != (tt.err == "") || err != nil && !strings.Contains(err.Error(), tt.err) || !strings.Contains(out.String(), tt.out) {
			t.Errorf("%s: says %q, error %v", tt.args, out.String(), err)
		}
	}
}
