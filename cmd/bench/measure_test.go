package main

import (
	"errors"
	"io"
	"math"
	"slices"
	"strings"
	"testing"
)

func TestAFailingFamilyHidesNoLaterOne(t *testing.T) {
	var ran []string
	note := func(name string, err error) family {
		return family{name, func(r *run) error {
			ran = append(ran, name+" "+sized(r, "small", "usual", "long"))
			return err
		}}
	}
	notANumber := family{"seal", func(r *run) error {
		r.emit(Figure{Value: math.NaN()})
		return nil
	}}
	all := []family{note("mqtt", errors.New("nothing arrived")), notANumber, note("scale", nil), note("cell", nil)}
	for _, tt := range []struct {
		selection, err string
		ran            []string
	}{
		{"", "failed: mqtt, seal", []string{"mqtt usual", "cell usual"}},
		{"small", "failed: mqtt, seal", []string{"mqtt small", "scale small", "cell small"}},
		{"cell-long", "", []string{"cell long"}},
		{"other", `no such family: "other"`, nil},
	} {
		ran = nil
		got := ""
		if err := measureAll(t.Context(), all, nil, tt.selection, io.Discard); err != nil {
			got = err.Error()
		}
		if got != tt.err || !slices.Equal(ran, tt.ran) {
			t.Errorf("-family %q ran %q with error %q, want %q with %q", tt.selection, ran, got, tt.ran, tt.err)
		}
	}
}

func TestARunEndsWithItsTargets(t *testing.T) {
	all := []family{{"mqtt", func(r *run) error {
		r.emit(Figure{Bench: "mqtt.ingest", Metric: "readings_s", Value: 900, Unit: "1/s", Ratio: 0.5, RatioTo: "bare"})
		r.emit(Figure{Bench: "mqtt.ingest", Metric: "p99_ms", Value: 12.345, Unit: "ms"})
		return nil
	}}}
	rate, wait := target{"mqtt.ingest", "readings_s", ratioAtLeast(0.9)}, target{"mqtt.ingest", "p99_ms", atMost(20)}
	renamed := target{"mqtt.ingest", "lost", atMost(0)}
	for _, tt := range []struct {
		name, selection, part string
		target                target
		row                   string
		fails                 bool
	}{
		{"a ratio is judged, not its value", "", "", rate, "mqtt.ingest readings_s 0.5 × bare ≥ 0.9 MISSED", false},
		{"a value", "", "", wait, "mqtt.ingest p99_ms 12.3 ms ≤ 20 met", false},
		{"small runs prove nothing", "small", "", wait, "12.3 ms ≤ 20 not judged", false},
		{"a figure that is gone", "small", "", renamed, "mqtt.ingest lost ≤ 0 NOT MEASURED", true},
		{"a figure of another part", "mqtt", "kills", renamed, "", false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Setenv("PART", tt.part)
			var log strings.Builder
			err := measureAll(t.Context(), all, map[string][]target{"mqtt": {tt.target}}, tt.selection, &log)
			if (err != nil) != tt.fails {
				t.Errorf("error %v, want failure %v", err, tt.fails)
			}
			if got := strings.Join(strings.Fields(log.String()), " "); !strings.Contains(got, tt.row) {
				t.Errorf("the log %q lacks %q", got, tt.row)
			}
		})
	}
}

func TestEveryTargetHasAFamily(t *testing.T) {
	for name := range targets {
		if !slices.ContainsFunc(families, func(f family) bool { return f.name == name }) {
			t.Errorf("%s has targets and never runs", name)
		}
	}
}
