package ending

import (
	"iter"
	"os"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/residentlist"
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

func TestATransferAsksASupervisorToHandWorkOver(t *testing.T) {
	draft := care.Commitments{
		Kind:    care.KindResident,
		Label:   "处方",
		OfStaff: func(protocol.Reader, care.Ending) ([]care.ID, error) { return []care.ID{"a", "b"}, nil },
		Open: func(protocol.Reader, care.ID) (*care.Commitment, error) {
			return &care.Commitment{Staff: "vd01", Settle: func(care.Ending) care.Settlement { return care.Settlement{To: care.Doctor} }}, nil
		},
	}
	w := caretest.New(t, caretest.People(), Service([]care.Service{{Contributes: []care.Contribution{draft}}}))
	w.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站"})
	for _, at := range []care.ID{"v01", "v01", "v02", "v02"} {
		w.County().Seed(care.StaffKind.Ref("vd01"), "", &care.StaffMember{Name: "李示例", Roles: care.Roles(care.Doctor), Organisation: at})
		w.Settle()
	}
	w.County().Look(func(r protocol.Reader) error {
		open, err := transferTask.List(r, "")
		if len(open) != 1 || open[0].Value.Subject != "李示例 · 青石村卫生站 · 处方 2" {
			t.Errorf("the supervisors' tasks are %+v", open)
		}
		return err
	})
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

type scanCounter struct {
	protocol.Reader
	scans int
}

func (c *scanCounter) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	c.scans++
	return c.Reader.Scan(q)
}

func TestOnlyAResidentWhomTheCountyHasJustImportedGetsNoSweep(t *testing.T) {
	w := caretest.New(t, caretest.People(), Service(nil))
	for name, tc := range map[string]struct {
		site    protocol.Site
		action  protocol.ActionName
		parents []protocol.Rev
		swept   bool
	}{
		"imported":              {protocol.County, residentlist.ActImportRow, nil, false},
		"imported again":        {protocol.County, residentlist.ActImportRow, []protocol.Rev{{}}, true},
		"imported at a station": {"v01", residentlist.ActImportRow, nil, true},
		"registered":            {protocol.County, "identity.register", nil, true},
	} {
		c := protocol.Change{Action: tc.action}
		c.Site, c.Writes = tc.site, []protocol.Write{{Ref: care.ResidentKind.Ref("p1"), Subject: "p1", Parents: tc.parents}}
		w.County().Look(func(r protocol.Reader) error {
			counted := &scanCounter{Reader: r}
			_, err := Service(nil).Reactions[0].Do(counted, c)
			if swept := counted.scans > 0; swept != tc.swept {
				t.Errorf("%s: swept %t", name, swept)
			}
			return err
		})
	}
}
