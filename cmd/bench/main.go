// Command bench measures what a person or an operator would notice, on this
// machine, and prints one JSON object a line:
//
//	{"bench":"edge.save","metric":"p95_ms","value":2.1,"unit":"ms","ratio":3.4,"ratio_to":"fsync p50"}
//
// It ends with a table of figures against their targets, on standard error.
// Absolute figures of a shared machine are worth little; a ratio compares with
// something measured in the same run. -family edge measures one family, -family
// long the long forms of all, -family cell-long that of one. -family small and
// cell-small only test that the benchmarks still run: their figures mean nothing.
// It talks to programs that it starts itself, on loopback, and ends them.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"time"

	"xiangyi/cmd/internal/corpus"
	"xiangyi/cmd/internal/version"
	"xiangyi/replication/frame"
)

// Figure is one line of output.
type Figure struct {
	Bench   string  `json:"bench"`
	Metric  string  `json:"metric"`
	Value   float64 `json:"value"`
	Unit    string  `json:"unit"`
	Ratio   float64 `json:"ratio,omitempty"`
	RatioTo string  `json:"ratio_to,omitempty"`
	Small   bool    `json:"small,omitempty"` // from a test run, whatever size the metric names
}

// run is one measurement's surroundings.
type run struct {
	ctx         context.Context
	dir         string // of its own, removed afterwards
	long, small bool
	resized     bool     // by the environment, so that the targets do not apply
	visits      int      // a day at a station, if the environment sets them
	invalid     error    // figures that could not be printed
	results     *results // may be nil
}

// sized chooses a count or duration for the size of the run.
func sized[T any](r *run, small, usual, long T) T {
	switch {
	case r.small:
		return small
	case r.long:
		return long
	}
	return usual
}

// emit prints a figure. One that is not a number fails its family.
func (r *run) emit(f Figure) {
	f.Small = r.small || r.resized
	b, err := json.Marshal(f)
	if err != nil {
		r.invalid = errors.Join(r.invalid, fmt.Errorf("%s %s: %w", f.Bench, f.Metric, err))
		return
	}
	fmt.Println(string(b))
	if r.results != nil {
		r.results.add(f)
	}
}

type family struct {
	name    string
	measure func(*run) error
}

// families in the order in which they run.
var families = []family{
	{"edge", edge},
	{"edge", patientChart},
	{"counter", counterPages},
	{"dashboard", supervisorDashboard},
	{"sync", synchronise},
	{"consult", asPart("calls", consultCalls)},
	{"peers", comparePeers},
	{"network", packetFaults},
	{"scale", stationScale},
	{"seal", sealing},
	{"serial", decoding},
	{"print", slips},
	{"triage", assessing},
	{"mqtt", ingest},
	{"cell", county},
	{"consult", asPart("message", consultMessages)},
	{"consult", asPart("photo", consultPhoto)},
	{"advice", adviceSearch},
	{"phone", phonePages},
	{"fhir", fhirInterface},
	{"fhir", regulatorMonth},
	{"fleet", stationFleet},
	{"import", residentImport},
	{"export", asPart("growth", countyExport)},
	{"export", asPart("imported", importedExport)},
	{"blobs", blobScale},
	{"platform", platformUpload},
	{"county", countyWorkday},
	{"township", townshipNode},
	{"desk", deskDay},
	{"aged", agedYearsOfACounty},
}

// namedOnly are families that take minutes or need Node.js, and run only when asked for or at the small size.
var namedOnly = map[string]bool{
	"aged": true, "blobs": true, "county": true, "fleet": true, "peers": true, "network": true, "scale": true,
	"township": true, "desk": true, "import": true, "export": true,
}

// train writes a dictionary into the folder of those that are shipped. One that
// was ever shipped is never trained anew: its number is in frames.
func train(ctx context.Context, number uint32) error {
	frames, err := corpus.Frames(ctx)
	if err != nil {
		return err
	}
	more, err := sampleFrames(ctx)
	if err != nil {
		return err
	}
	raw, words, err := frame.Train(number, append(frames, more...))
	if err != nil {
		return err
	}
	list, err := json.MarshalIndent(words, "", " ")
	if err != nil {
		return err
	}
	name := filepath.Join("replication/frame/dictionaries", strconv.FormatUint(uint64(number), 10))
	return errors.Join(os.WriteFile(name+".zdict", raw, 0o644), os.WriteFile(name+".json", append(list, '\n'), 0o644))
}

func main() {
	version.ExitIfAsked("bench")
	if len(os.Args) == 4 && os.Args[1] == "peer" {
		if err := runPeer(os.Args[2], os.Args[3]); err != nil {
			fmt.Fprintf(os.Stderr, "bench peer: %v\n", err)
			os.Exit(1)
		}
		return
	}
	if len(os.Args) == 3 && os.Args[1] == "jetstream" {
		if err := runJetStream(os.Args[2]); err != nil {
			fmt.Fprintf(os.Stderr, "bench jetstream: %v\n", err)
			os.Exit(1)
		}
		return
	}
	selection := flag.String("family", "", "one family, long for the long forms of all, or small to test that all run")
	dictionary := flag.Uint("train", 0, "instead of measuring, train the line's dictionary of this number, in the module's root")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if *dictionary != 0 {
		if err := train(ctx, uint32(*dictionary)); err != nil {
			fmt.Fprintf(os.Stderr, "bench: %v\n", err)
			os.Exit(1)
		}
		return
	}
	ctx, cancel := context.WithTimeout(ctx, 3*time.Hour)
	defer cancel()
	judged := targets
	if os.Getenv(parentNamespace) != "" { // the parent process judges this one's figures
		judged = nil
	}
	switch err := measureAll(ctx, families, judged, *selection, os.Stderr); {
	case errors.Is(err, errNoFamily):
		fmt.Fprintf(os.Stderr, "bench: %v\n", err)
		os.Exit(2)
	case err != nil:
		fmt.Fprintf(os.Stderr, "bench: %v\n", err)
		os.Exit(1)
	}
}
