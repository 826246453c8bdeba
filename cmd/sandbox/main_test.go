package main

import (
	"io"
	"strings"
	"testing"
)

func TestTheCommandLineIsUnderstoodOrRefused(t *testing.T) {
	o, err := parse([]string{"--story", "--json", "--dir", "/tmp/x"}, io.Discard)
	if err != nil || !o.story || !o.json || o.dir != "/tmp/x" {
		t.Fatalf("%+v, %v", o, err)
	}
	for _, wrong := range [][]string{{"stroy"}, {"--clock", "2032-01-31 23:59:30"}, {"--story", "--clock", "Saturday"}, {"--strory"}, {"--story", "--keep"}, {"--json"}, {"--storm", "--story"}, {"--storm", "--keep"}, {"--seed", "7"}, {"--sample-data", "--story"}, {"--counties", "3"}, {"--counties", "2", "--keep"}} {
		if _, err := parse(wrong, io.Discard); err == nil {
			t.Errorf("%s was taken", strings.Join(wrong, " "))
		}
	}
}
