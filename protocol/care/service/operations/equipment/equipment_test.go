package equipment

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

var (
	host       = care.Machine("devices")
	doctor     = care.Actor{ID: "v11", Role: care.Doctor, Terminal: "v01-desk"}
	operator   = care.Actor{ID: "o01", Role: care.Operator, Terminal: "portal"}
	supervisor = care.Actor{ID: "q01", Role: care.Supervisor, Terminal: "portal"}
	printer    = Said{Name: "slips", Sort: Printer, Model: "凭条打印机", Terminal: "v01-kiosk"}
)

func with(s Said, faults ...Fault) Said {
	s.Faults = faults
	return s
}

// rows gives a table as lines of "device|fault|owner".
func rows(t screen.Table) []string {
	var out []string
	for _, r := range t.Rows {
		line := r.Cells[0].Text + "|" + r.Cells[1].Text + "|" + r.Cells[2].Text
		if m := r.Cells[1].Mark; m != nil {
			line += m.Text
		}
		out = append(out, line)
	}
	return out
}

func shows(t *testing.T, s *caretest.Site, who care.Actor, want ...string) {
	t.Helper()
	if got := rows(caretest.Show[ListPage](s, who, "equipment.list", Of{}).Open); !slices.Equal(got, want) {
		t.Errorf("to be mended: %q, want %q", got, want)
	}
}

func TestAFaultOpensARepairAndARecoveryEndsIt(t *testing.T) {
	w := caretest.New(t, Service())
	c, v := w.County(), w.Station("v01")
	v.Do(host, Report, printer)
	shows(t, v, doctor)
	v.Do(host, Report, with(printer, OutOfPaper))
	shows(t, v, doctor, "凭条打印机|缺纸|村站")
	w.Settle()
	shows(t, c, operator, "凭条打印机|缺纸|村站")
	v.Do(host, Report, with(printer, OutOfPaper, CoverOpen))
	shows(t, v, doctor, "凭条打印机|缺纸|村站", "凭条打印机|盖子没有关好|村站")
	v.Do(host, Report, printer)
	w.Settle()
	shows(t, c, operator)
	page := caretest.Show[ListPage](c, supervisor, "equipment.list", Of{})
	if len(page.Closed.Rows) != 2 || len(page.Devices.Rows) != 0 {
		t.Errorf("mended %q, with faults %q", rows(page.Closed), rows(page.Devices))
	}
	if got := rows(caretest.Show[ListPage](c, supervisor, "equipment.list", Of{Site: "v01"}).Devices); len(got) != 1 {
		t.Errorf("of v01: %q", got)
	}
}

func TestALooseCableIsOneRepairAllDay(t *testing.T) {
	w := caretest.New(t, Service())
	v := w.Station("v01")
	for range 5 {
		v.Do(host, Report, with(printer, Offline))
		w.Advance(time.Hour)
		v.Do(host, Report, printer)
		w.Advance(time.Hour)
	}
	page := func() ListPage { return caretest.Show[ListPage](v, doctor, "equipment.list", Of{}) }
	if n := len(page().Closed.Rows); n != 1 {
		t.Errorf("%d repairs, want one", n)
	}
	one := caretest.Show[OnePage](v, doctor, "equipment.one", HandlingForm{ID: "v01.slips.1"})
	if len(one.Notes.Rows) != 4 || one.May {
		t.Errorf("notes %+v, may %v", one.Notes.Rows, one.May)
	}
	w.Advance(2 * soon)
	v.Do(host, Report, with(printer, Offline))
	if p := page(); len(p.Open.Rows) != 1 || len(p.Closed.Rows) != 1 {
		t.Errorf("a day later it is another: open %q, closed %q", rows(p.Open), rows(p.Closed))
	}
}

func TestWhatIsLateGoesToTheCounty(t *testing.T) {
	w := caretest.New(t, Service())
	c, v := w.County(), w.Station("v01")
	v.Do(host, Report, with(printer, OutOfPaper))
	w.Settle()
	due := func() (out []care.Request) {
		c.Look(func(r protocol.Reader) (err error) { out, err = chores(r); return err })
		return out
	}
	if n := len(due()); n != 0 {
		t.Fatalf("%d are late at once", n)
	}
	w.Advance(5 * time.Hour)
	late := due()
	if len(late) != 1 {
		t.Fatalf("%d are late, want one", len(late))
	}
	in := Overdue{"v01.slips.1"}
	c.Do(late[0].Actor, late[0].Name, in)
	c.Refused("not-late", late[0].Actor, late[0].Name, in)
	if len(due()) != 0 {
		t.Error("it is late again")
	}
	row := caretest.Show[ListPage](c, operator, "equipment.list", Of{}).Open.Rows[0]
	if row.Cells[2].Text != "县里" || row.Cells[3].Mark == nil || row.Cells[3].Mark.Kind != screen.Bad {
		t.Errorf("shown as %+v", row.Cells)
	}
	next := w.Now().AddDate(0, 0, 3)
	c.Do(operator, "equipment.handle", Handling{ID: in.ID, Owner: OfVendor, Due: next, Text: "厂家周四来"})
	w.Settle()
	shows(t, v, doctor, "凭条打印机|缺纸|厂家")
	w.Advance(4 * day)
	if len(due()) != 1 {
		t.Error("the new date passed and nobody is told")
	}
}

// The county says who mends it while the station, without a line, sees it mended.
func TestWhatStationAndCountyWriteApartIsBothKept(t *testing.T) {
	w := caretest.New(t, Service())
	c, v := w.County(), w.Station("v01")
	v.Do(host, Report, with(printer, Jam))
	w.Settle()
	v.Cut()
	c.Do(operator, "equipment.handle", Handling{ID: "v01.slips.1", Owner: OfVendor, Text: "报给厂家"})
	w.Advance(time.Minute)
	v.Do(doctor, "equipment.handle", Handling{ID: "v01.slips.1", Owner: OfStation, Text: "取出来了"})
	v.Do(host, Report, printer)
	heads := [][2]protocol.Value{}
	v.Restore()
	w.Settle()
	c.Look(func(r protocol.Reader) error {
		rec, err := r.Get(RepairKind.Ref("v01.slips.1"))
		if err == nil && len(rec.Heads) == 2 {
			heads = append(heads, [2]protocol.Value{rec.Heads[0].Value, rec.Heads[1].Value})
		}
		return err
	})
	if len(heads) != 1 {
		t.Fatal("no two heads: the script does not try what it should")
	}
	a, ok := together(heads[0][0], heads[0][1])
	b, _ := together(heads[0][1], heads[0][0])
	var r Repair
	if err := protocol.Decode(a, &r); !ok || err != nil || string(a) != string(b) {
		t.Fatalf("%v, %v:\n%s\n%s", ok, err, a, b)
	}
	if r.State != "done" || r.Owner != OfStation || len(r.Notes) != 2 {
		t.Errorf("together: %+v", r)
	}
}

func TestWhoMayNotAndWhatMakesNoSense(t *testing.T) {
	w := caretest.New(t, Service())
	c, v, other := w.County(), w.Station("v01"), w.Station("v02")
	v.Do(host, Report, with(printer, Jam))
	w.Settle()
	v.Refused("role", doctor, Report, printer)
	v.Refused("bad-report", host, Report, Said{Name: "x", Sort: "teapot"})
	v.Refused("bad-report", host, Report, Said{Name: "a b", Sort: Printer})
	c.Refused("role", supervisor, "equipment.handle", Handling{ID: "v01.slips.1", Owner: OfVendor})
	c.Refused("no-owner", operator, "equipment.handle", Handling{ID: "v01.slips.1", Owner: "nobody"})
	c.Refused("not-found", operator, "equipment.handle", Handling{ID: "v01.slips.9", Owner: OfVendor})
	c.Refused("bad-date", operator, "equipment.handle", Handling{ID: "v01.slips.1", Owner: OfVendor, Due: w.Now().AddDate(0, 0, -3)})
	c.Refused("too-long", operator, "equipment.handle", Handling{ID: "v01.slips.1", Owner: OfVendor, Text: strings.Repeat("长", 301)})
	other.ShowRefused("not-found", doctor, "equipment.one", HandlingForm{ID: "v01.slips.1"})
	v.Do(host, Report, Said{Name: "slips", Sort: Printer, Removed: true})
	v.Refused("mended", doctor, "equipment.handle", Handling{ID: "v01.slips.1", Owner: OfVendor})
	if p := caretest.Show[ListPage](v, doctor, "equipment.list", Of{}); len(p.Open.Rows)+len(p.Devices.Rows) != 0 {
		t.Errorf("a removed printer is still shown: %+v", p)
	}
}

func TestTheScreensAreSound(t *testing.T) { caretest.SoundScreens(t, screens, os.DirFS(".")) }

func TestLostUnsentRecordsGiveTheDoctorATask(t *testing.T) {
	v := caretest.New(t, Service()).Station("v01")
	box := Said{Name: "box", Sort: Box}
	for i, c := range []struct {
		faults []Fault
		open   int
	}{{[]Fault{Damaged}, 0}, {[]Fault{Damaged, UnsentLost}, 1}, {[]Fault{UnsentLost}, 1}, {nil, 0}, {[]Fault{UnsentLost}, 1}} {
		v.Do(host, Report, with(box, c.faults...))
		v.Look(func(r protocol.Reader) error {
			q := care.TasksBySite.Where(string(care.Doctor), "v01", "open")
			tasks, err := caretest.Collect[care.Task](r, q)
			if len(tasks) != c.open {
				t.Errorf("report %d: %d open tasks, want %d", i, len(tasks), c.open)
			}
			return err
		})
	}
}

func TestOnlyWhoMendsDevicesMayAddOne(t *testing.T) {
	station := caretest.New(t, Service()).Station("v01")
	station.Do(caretest.Staff("v11", care.Doctor), Configure, nil)
	station.Refused("role", caretest.Staff("v12", care.Nurse), Configure, nil)
}
