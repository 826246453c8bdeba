package station_test

import (
	"os"
	"path/filepath"
	"testing"
)

func TestTheWitnessMovesToAnotherDisk(t *testing.T) {
	c := config(t, t.TempDir())
	run(t, c)()
	c.Witness = filepath.Join(t.TempDir(), "witness")
	run(t, c)
	_, old := os.Stat(filepath.Join(c.Dir, "store", "witness"))
	_, moved := os.Stat(c.Witness)
	if alarm := status(t, c).Alarm; !os.IsNotExist(old) || moved != nil || alarm != "" {
		t.Errorf("old file: %v; new file: %v; alarm %q", old, moved, alarm)
	}
}
