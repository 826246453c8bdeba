package main

import (
	"errors"
	"io"
	"math"
	"slices"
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
		if err := measureAll(t.Context(), all, tt.selection, io.Discard); err != nil {
			got = err.Error()
		}
		if got != tt.err || !slices.Equal(ran, tt.ran) {
			t.Errorf("-family %q ran %q with error %q, want %q with %q", tt.selection, ran, got, tt.ran, tt.err)
		}
	}
}
