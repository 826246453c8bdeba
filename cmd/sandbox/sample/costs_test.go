//go:build !race

package sample

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
)

var (
	updateCosts = flag.Bool("update", false, "rewrite "+costsFile)
	inlined     = flag.Bool("inlined", true, "the build inlines, as the programs' does; otherwise more escapes to the heap")
)

const (
	costsFile = "testdata/costs.txt"
	// aloneVariable is set in the process that runs nothing but TestCosts.
	aloneVariable = "XIANGYI_COSTS_ALONE"

	// The long history: a patient's monthly refills, and other patients' visits on the same morning.
	earlierRefills = 12
	earlierToday   = 10

	maxVisitDecodes = 800 // which -update does not move
)

// costsDay is a Wednesday in the middle of a month.
var costsDay = time.Date(2030, 3, 13, 9, 0, 0, 0, care.Zone)

// TestCosts compares what each step of a visit costs with the reviewed counts. See docs/development/testing.md.
func TestCosts(t *testing.T) {
	if os.Getenv(aloneVariable) == "" {
		runAlone(t)
		return
	}
	runtime.GOMAXPROCS(1) // each processor has its own sync.Pool
	identity.CheapSecrets(t)
	sandbox, err := county.Open(county.Options{Dir: t.TempDir(), Nodes: 1, Township: true})
	check(t, err)
	t.Cleanup(func() { check(t, sandbox.Close()) })

	var got costTable
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(costsDay))
		got = playCosts(t, sandbox)
	})
	if t.Failed() {
		return
	}
	t.Log("\n" + got.String())
	for _, visit := range []string{"village short total", "village long total"} {
		if n := got.of(visit)[decodes]; n > maxVisitDecodes {
			t.Errorf("%s: %d decodes, at most %d", visit, n, maxVisitDecodes)
		}
	}
	if *updateCosts {
		check(t, os.WriteFile(costsFile, []byte(got.String()), 0o644))
		return
	}
	text, err := os.ReadFile(costsFile)
	check(t, err)
	want, err := parseCosts(string(text))
	check(t, err)
	if !*inlined {
		for i := range got {
			got[i].cost[kibibytes] = want.of(got[i].name)[kibibytes]
		}
	}
	for _, difference := range got.differences(want) {
		t.Error(difference)
	}
	if t.Failed() {
		t.Log("If that is intended, run: make costs UPDATE=1")
	}
}

// runAlone runs the test in a new process, because the counters and some caches are the whole process's.
func runAlone(t *testing.T) {
	_, _ = os.Stat(costsFile) // go test then reruns the test when the file changes; the child reports an error
	self, err := os.Executable()
	check(t, err)
	child := exec.CommandContext(t.Context(), self, "-test.run=^TestCosts$", "-test.timeout=10m",
		fmt.Sprint("-test.v=", testing.Verbose()), fmt.Sprint("-update=", *updateCosts), fmt.Sprint("-inlined=", *inlined))
	child.Env = append(os.Environ(), aloneVariable+"=1")
	child.Stdout, child.Stderr = t.Output(), t.Output()
	check(t, child.Run())
}

// playCosts measures an early and a late visit at a village and at a township.
func playCosts(t *testing.T, sandbox *county.County) (table costTable) {
	for _, c := range openCostDay(t, sandbox).clinics {
		c.visit(c.newPatient()) // loads templates and tables, as a running station has
		table = append(table, c.measure("short", c.newPatient())...)
		for range earlierToday {
			c.visitWithoutPages(c.newPatient())
		}
		table = append(table, c.measure("long", c.longTerm)...)
	}
	return table
}

// measure plays a visit without garbage collection, which would empty the pools of buffers at random moments.
func (c *costClinic) measure(history string, p *resident) costTable {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	runtime.GC()
	runtime.GC() // a pool is empty after two
	c.visit(p)
	return c.spent.table(c.title, history)
}
