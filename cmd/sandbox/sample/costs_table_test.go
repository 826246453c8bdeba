//go:build !race

package sample

import (
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// The columns of a cost.
const (
	reads = iota
	decodes
	scans
	kibibytes
	changes
)

type cost [changes + 1]int

var (
	costColumns = [...]string{reads: "reads", decodes: "decodes", scans: "scans", kibibytes: "KiB", changes: "Changes"}
	// costSlack is the difference that is always allowed. Between two runs, the bytes of a step can differ by 130 KiB.
	costSlack = cost{reads: 10, decodes: 10, scans: 5, kibibytes: 512, changes: 0}
)

func (c *cost) add(other cost) {
	for i := range c {
		c[i] += other[i]
	}
}

// costOfWork counts everything but Changes.
func costOfWork(work func()) cost {
	before := processCost()
	work()
	spent := processCost()
	for i := range spent {
		spent[i] -= before[i]
	}
	return spent
}

func processCost() cost {
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	records, scanned := store.RecordReads.Load(), store.IndexScans.Load()
	return cost{
		reads:     int(records),
		decodes:   int(protocol.Decodes.Load()),
		scans:     int(scanned),
		kibibytes: int(memory.TotalAlloc >> 10),
	}
}

type costRow struct {
	name string // three words: place, history and step
	cost cost
}

type costTable []costRow

const costsHeading = "# What a visit costs. docs/development/testing.md explains the rows; make costs UPDATE=1 rewrites them.\n"

func (t costTable) String() string {
	var b strings.Builder
	b.WriteString(costsHeading)
	group := ""
	for _, row := range t {
		words := strings.Fields(row.name)
		if words[0]+words[1] != group {
			group = words[0] + words[1]
			fmt.Fprintf(&b, "\n%-36s", "#")
			for _, column := range costColumns {
				fmt.Fprintf(&b, "%9s", column)
			}
			b.WriteString("\n")
		}
		fmt.Fprintf(&b, "%-10s%-7s%-19s", words[0], words[1], words[2])
		for _, n := range row.cost {
			fmt.Fprintf(&b, "%9d", n)
		}
		b.WriteString("\n")
	}
	return b.String()
}

func parseCosts(text string) (table costTable, _ error) {
	const nameWords = 3
	for line := range strings.Lines(text) {
		words := strings.Fields(line)
		if len(words) == 0 || words[0] == "#" {
			continue
		}
		if len(words) != nameWords+len(costColumns) {
			return nil, fmt.Errorf("parse %q: want %d words and %d counts", line, nameWords, len(costColumns))
		}
		row := costRow{name: strings.Join(words[:nameWords], " ")}
		for i, word := range words[nameWords:] {
			n, err := strconv.Atoi(word)
			if err != nil {
				return nil, fmt.Errorf("parse %q: %w", line, err)
			}
			row.cost[i] = n
		}
		table = append(table, row)
	}
	return table, nil
}

func (t costTable) names() (names []string) {
	for _, row := range t {
		names = append(names, row.name)
	}
	return names
}

// of panics if there is no such row.
func (t costTable) of(name string) cost { return t[slices.Index(t.names(), name)].cost }

// differences lists the counts that have grown by more than a tenth, or fallen by more than a quarter.
func (t costTable) differences(reviewed costTable) (out []string) {
	if !slices.Equal(t.names(), reviewed.names()) {
		return []string{"the file lists other steps"}
	}
	for _, row := range t {
		for i, want := range reviewed.of(row.name) {
			got := row.cost[i]
			if got > want+max(want/10, costSlack[i]) {
				out = append(out, fmt.Sprintf("%s: %s grew from %d to %d", row.name, costColumns[i], want, got))
			}
			if got < want-max(want/4, costSlack[i]) {
				out = append(out, fmt.Sprintf("%s: %s fell from %d to %d", row.name, costColumns[i], want, got))
			}
		}
	}
	return out
}

func TestCostsDifferBeyondTheirMargins(t *testing.T) {
	reviewed, err := parseCosts(costTable{{"village long home", cost{1000, 20, 100, 8000, 1}}}.String())
	check(t, err)
	for _, c := range []struct {
		got  costRow
		want int
	}{
		{costRow{"village long home", cost{1100, 30, 110, 8800, 1}}, 0},
		{costRow{"village long home", cost{1101, 31, 111, 8801, 2}}, 5},
		{costRow{"village long home", cost{750, 10, 75, 6000, 1}}, 0},
		{costRow{"village long home", cost{749, 9, 74, 5999, 0}}, 5},
		{costRow{"village long chart", cost{1000, 20, 100, 8000, 1}}, 1},
	} {
		if found := (costTable{c.got}).differences(reviewed); len(found) != c.want {
			t.Errorf("%v differs in %q, want %d differences", c.got, found, c.want)
		}
	}
}
