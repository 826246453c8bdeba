package timefile

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestLast(t *testing.T) {
	saved := time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC)
	soon, nextYear, unset := saved.Add(4*time.Minute), saved.AddDate(1, 0, 0), time.Unix(60, 0)
	const file = "2030-01-07T08:00:00Z\n"
	for _, tt := range []struct {
		name, file          string
		newest, clock, want time.Time
		fails               bool
	}{
		{"a new site", "", time.Time{}, saved, time.Time{}, false},
		{"no file", "", soon, saved, soon, false},
		{"a quiet site", file, saved.AddDate(0, -1, 0), soon, saved, false},
		{"a record since the file, and a dead battery", file, soon, unset, soon, false},
		{"a record from a clock that was ahead", file, nextYear, soon, saved, false},
		{"an earlier release ran since", file, nextYear, nextYear, nextYear, false},
		{"a clock that was never set", "", unset, saved, time.Time{}, false},
		{"a torn file", "2030-01-0\x00", soon, saved, soon, true},
	} {
		dir := t.TempDir()
		if tt.file != "" {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(tt.file), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if got, err := Last(dir, tt.newest, tt.clock); !got.Equal(tt.want) || (err != nil) != tt.fails {
			t.Errorf("%s: %v, %v; want %v", tt.name, got, err, tt.want)
		}
	}

	dir := t.TempDir()
	if err := Save(dir, soon); err != nil {
		t.Fatal(err)
	}
	if got, err := Last(dir, time.Time{}, nextYear); !got.Equal(soon) || err != nil {
		t.Errorf("saved %v, read %v, %v", soon, got, err)
	}
}

func TestACorrectedTimeIsNotTrustedAtTheNextJump(t *testing.T) {
	dir, right := t.TempDir(), time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC)
	wrong := right.AddDate(0, 0, 60)
	for _, at := range []time.Time{wrong, right} {
		if err := Save(dir, at); err != nil {
			t.Fatal(err)
		}
	}
	newest := wrong.Add(3 * time.Minute)
	if got, err := Last(dir, newest, right.AddDate(1, 0, 0)); !got.Equal(right) || err != nil {
		t.Errorf("got %v, %v; want %v", got, err, right)
	}
}

func TestAHeldTimeOutlastsLaterSavesAndRecords(t *testing.T) {
	dir, trusted := t.TempDir(), time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC)
	later := trusted.AddDate(0, 1, 0)
	if err := Save(dir, later); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct{ hold, want time.Time }{{trusted, trusted}, {time.Time{}, later}, {time.Time{}, later}} {
		if err := Hold(dir, step.hold); err != nil {
			t.Fatal(err)
		}
		if got, err := Last(dir, later, later); err != nil || !got.Equal(step.want) {
			t.Errorf("holding %v, the last trusted time is %v, %v", step.hold, got, err)
		}
	}
}

func TestHeardOutlivesARestart(t *testing.T) {
	dir, at := t.TempDir(), time.Date(2031, 3, 4, 1, 7, 0, 0, time.UTC)
	if got := Heard(dir); !got.IsZero() {
		t.Errorf("a new station heard its county at %v", got)
	}
	if err := SaveHeard(dir, at); err != nil {
		t.Fatal(err)
	}
	if got := Heard(dir); !got.Equal(at) {
		t.Errorf("heard at %v, want %v", got, at)
	}
}
