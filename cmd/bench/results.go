package main

import (
	"encoding/json"
	"fmt"
	"io"
	"math"
	"strconv"
	"sync"
	"text/tabwriter"
)

// results are the figures of a run, for the table of targets.
type results struct {
	mu      sync.Mutex
	figures []Figure
}

func (rs *results) add(f Figure) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	rs.figures = append(rs.figures, f)
}

// read adds the figures that a child process printed.
func (rs *results) read(printed io.Reader) error {
	for lines := json.NewDecoder(printed); lines.More(); {
		var f Figure
		if err := lines.Decode(&f); err != nil {
			return fmt.Errorf("read a figure: %w", err)
		}
		rs.add(f)
	}
	return nil
}

// find returns the figure that a target bounds. A target on a ratio needs a figure that has one.
func (rs *results) find(t target) (Figure, bool) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for _, f := range rs.figures {
		if f.Bench == t.bench && f.Metric == t.metric {
			return f, !t.ratio || f.RatioTo != ""
		}
	}
	return Figure{}, false
}

func (rs *results) missing(targets []target) (out []target) {
	for _, t := range targets {
		if _, found := rs.find(t); !found {
			out = append(out, t)
		}
	}
	return out
}

func (rs *results) writeTable(w io.Writer, targets []target) error {
	if len(targets) == 0 {
		return nil
	}
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprint(table, "\nFigure\tResult\tTarget\tVerdict\n")
	for _, t := range targets {
		sign := "≤"
		if t.lower {
			sign = "≥"
		}
		result, verdict := "", "NOT MEASURED"
		if f, found := rs.find(t); found {
			result, verdict = t.judge(f)
		}
		fmt.Fprintf(table, "%s %s\t%s\t%s %s\t%s\n", t.bench, t.metric, result, sign, rounded(t.bound), verdict)
	}
	return table.Flush()
}

func (l limit) judge(f Figure) (result, verdict string) {
	value, unit := f.Value, f.Unit
	if l.ratio {
		value, unit = f.Ratio, "× "+f.RatioTo
	}
	met := value <= l.bound
	if l.lower {
		met = value >= l.bound
	}
	result = rounded(value) + " " + unit
	switch {
	case f.Small:
		return result, "not judged"
	case met:
		return result, "met"
	}
	return result, "MISSED"
}

// rounded keeps three significant digits, or the whole number if that has more.
func rounded(v float64) string {
	if math.Abs(v) >= 100 {
		return strconv.FormatFloat(v, 'f', 0, 64)
	}
	return strconv.FormatFloat(v, 'g', 3, 64)
}
