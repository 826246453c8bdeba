package ending

import (
	"os"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// The scenarios need the other services, and are in cmd/internal/endings.

func TestScreensAreSound(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "migrate_endings.go") // English for xyctl, which quotes buttons
}

func TestAMoveIsRecordedOfflineAndTakenBack(t *testing.T) {
	w := caretest.New(t, caretest.People(), Service(nil))
	station, doctor := w.Station("v01"), caretest.Staff("vd01", care.Doctor)
	in := care.AboutPerson{Person: station.Register("p1", care.Person{Name: "林示甲"}).ID}
	station.Cut()
	station.Refused("no-such-person", doctor, "ending.move-out", care.AboutPerson{Person: "nobody"})
	station.Refused("not-moved-out", doctor, "ending.move-back", in)
	for _, c := range []struct {
		action protocol.ActionName
		next   string
	}{{"ending.move-out", "/do/ending.move-back"}, {"ending.move-back", "/do/ending.move-out"}} {
		station.Do(doctor, c.action, in)
		if got := caretest.Show[PersonPage](station, doctor, "ending.person", in).Move.Action; got != c.next {
			t.Errorf("after %s the page offers %s", c.action, got)
		}
	}
}

func TestTheLaterMoveWinsAMerge(t *testing.T) {
	at := time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC)
	out, err := protocol.Encode(&care.MoveOut{Out: true, At: at})
	if err != nil {
		t.Fatal(err)
	}
	back, err := protocol.Encode(&care.MoveOut{At: at.Add(time.Second)})
	if err != nil {
		t.Fatal(err)
	}
	all := kinds()
	move := all[slices.IndexFunc(all, func(k care.Kind) bool { return k.Kind == care.KindMoveOut })]
	for _, pair := range [][2]protocol.Value{{out, back}, {back, out}} {
		if got, ok := move.Merge(pair[0], pair[1]); !ok || string(got) != string(back) {
			t.Errorf("merged to %s", got)
		}
	}
}
