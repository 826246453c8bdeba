package stand

import (
	"net"
	"path/filepath"
	"testing"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/devices"
	"xiangyi/devices/face"
	"xiangyi/devices/fingerprint"
)

// Whoever was enrolled is known the next day: such instruments keep what they learned without power.
func TestWhoStandsThereIsKnownTheNextDay(t *testing.T) {
	file := filepath.Join(t.TempDir(), "memory")
	day := func(t *testing.T, meet func(r devices.Recogniser)) {
		c := county.PeopleConfig{Finger: address(t), Face: address(t), Admin: address(t), File: file}
		standing(t, county.RolePeople, c, c.Admin)
		if _, err := formclient.Tell[formclient.Told](t.Context(), string(c.Admin), "/stand", Visitor{Name: "李样本"}); err != nil {
			t.Fatal(err)
		}
		if v, err := formclient.Ask[Visitor](t.Context(), string(c.Admin), "/state"); err != nil || v.Name != "李样本" {
			t.Errorf("%+v stands there, %v", v, err)
		}
		for addr, over := range map[county.Address]func(net.Conn) devices.Recogniser{
			c.Finger: func(l net.Conn) devices.Recogniser { return fingerprint.Open(l) },
			c.Face:   func(l net.Conn) devices.Recogniser { return face.Open(l) },
		} {
			line, err := net.Dial("tcp", string(addr))
			if err != nil {
				t.Fatal(err)
			}
			r := over(line)
			meet(r)
			_ = r.Close()
		}
	}
	t.Run("enrolled", func(t *testing.T) {
		day(t, func(r devices.Recogniser) {
			if err := r.Enrol(t.Context(), 3); err != nil {
				t.Error(err)
			}
		})
	})
	t.Run("known", func(t *testing.T) {
		day(t, func(r devices.Recogniser) {
			if place, err := r.Identify(t.Context()); err != nil || place != 3 {
				t.Errorf("known at %d, %v", place, err)
			}
		})
	})
}
