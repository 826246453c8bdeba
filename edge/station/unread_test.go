package station_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"xiangyi/edge/station"
	"xiangyi/protocol/care/service/operations/equipment"
)

// Whoever looks after stations hears that a disk spoilt what instruments had said, until they have taken it away.
func TestWhatADiskSpoiltIsSaidUntilItIsTakenAway(t *testing.T) {
	c := config(t, t.TempDir())
	says := func(want int) *station.Station {
		t.Helper()
		s, err := station.Open(c)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = s.Close() })
		status, err := s.Status()
		if err != nil || len(status.Unread) != want {
			t.Fatalf("it says that %+v cannot be read, %v; want %d", status.Unread, err, want)
		}
		told := slices.ContainsFunc(station.Equipment(s, t.Context()), func(d equipment.Said) bool { return slices.Contains(d.Faults, equipment.Spoilt) })
		if told != (want > 0) {
			t.Errorf("the county is told: %v", told)
		}
		return s
	}
	if err := says(0).Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(c.Dir, "mqtt", "jetstream", "$G", "streams", "$MQTT_msgs", "meta.inf"), []byte("spoilt"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := says(1)
	status, err := s.Status()
	if err == nil {
		err = os.RemoveAll(status.Unread[0].Path)
	}
	if err == nil {
		err = s.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
	says(0)
}
