package care_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

type several struct {
	People []care.ID `json:"people"`
	File   bool      `json:"file"`
}

// shelf shows whom it is asked for, one by one, as a list or as a file.
func shelf() care.Service {
	view := func(name protocol.ActionName) care.View {
		return care.View{Name: name, Roles: care.AllRoles, Purpose: care.ForCare, Personal: true}
	}
	return care.Service{Name: "shelf", Views: []care.View{
		care.Show(view("shelf.one"), func(l *care.Look, in care.AboutPerson) (int, error) { l.Saw(in.Person, 3); return 0, nil }),
		care.Show(view("shelf.list"), func(l *care.Look, in several) (int, error) { l.Listed(in.People...); return 0, nil }),
		care.Show(view("shelf.file"), func(l *care.Look, in several) (care.File, error) {
			l.Saw("", len(in.People))
			return care.File{Name: "名单.csv", Type: "text/csv; charset=utf-8", Data: []byte("a\r\n")}, nil
		})}}
}

func people(names string) (out []care.ID) {
	for _, n := range names {
		out = append(out, care.ID("p-"+string(n)))
	}
	return out
}

func TestWhoSeesTooManyNeedsASecondPersonsWord(t *testing.T) {
	w := caretest.New(t, shelf())
	w.At(time.Date(2027, 3, 5, 9, 0, 0, 0, care.Zone))
	c := w.County()
	plant := func(ref protocol.Ref, record any) {
		t.Helper()
		_, err := c.Model.Do(t.Context(), protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}, func(tx protocol.Tx) error {
			_, err := care.Write(tx, care.As[any](ref.Kind), protocol.Draft{Ref: ref}, &record)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	plant(care.BulkLimitRef, &care.BulkLimit{Most: 3})
	one := func(name string) care.AboutPerson { return care.AboutPerson{Person: people(name)[0]} }

	c.ShowRefused("bulk", doctor, "shelf.list", several{People: people("abcd")})
	caretest.Show[int](c, doctor, "shelf.list", several{People: people("ab")}) // what was refused does not count
	caretest.Show[int](c, doctor, "shelf.list", several{People: people("ab")}) // a page is drawn again and again
	caretest.Show[int](c, doctor, "shelf.one", one("c"))
	c.ShowRefused("bulk", doctor, "shelf.one", one("d"))
	caretest.Show[int](c, doctor, "shelf.one", one("a"))
	other := doctor
	other.ID = "d02"
	caretest.Show[int](c, other, "shelf.one", one("d"))
	caretest.Show[int](c, anna, "shelf.list", several{People: people("abcdefgh")}) // staff are meant

	plant(protocol.Ref{Kind: care.KindEmergency, ID: "e1"}, &care.Emergency{Person: "p-d", By: doctor.ID, At: w.Now(), Until: w.Now().Add(time.Hour), State: "open"})
	caretest.Show[int](c, doctor, "shelf.one", one("d")) // nobody waits for a signature with a stroke
	c.ShowRefused("bulk", doctor, "shelf.one", one("e"))

	plant(care.BulkKind.Ref("b1"), &care.Bulk{By: doctor.ID, Most: 6, Until: w.Now().Add(time.Hour), State: care.BulkApproved})
	caretest.Show[int](c, doctor, "shelf.one", one("e"))
	items, err := c.Next(t.Context(), 0, 1000, nil)
	if err != nil || items[len(items)-1].Change.Consent != "b1" {
		t.Errorf("the look does not say on whose word: %+v, %v", items[len(items)-1].Change, err)
	}
	c.ShowRefused("bulk", doctor, "shelf.file", several{People: people("vwxyz")}) // five that were seen, and five rows
	w.Advance(2 * time.Hour)
	c.ShowRefused("bulk", doctor, "shelf.one", one("f"))
	w.Advance(24 * time.Hour)
	caretest.Show[int](c, doctor, "shelf.one", one("f"))
}

func TestAFileOfManyCarriesItsApproval(t *testing.T) {
	w := caretest.New(t, shelf())
	c := w.County()
	many := several{People: make([]care.ID, 600)}
	for i := range many.People {
		many.People[i] = "p"
	}
	c.ShowRefused("bulk", doctor, "shelf.file", many)
	_, err := c.Model.Do(t.Context(), protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}, func(tx protocol.Tx) error {
		return care.Put(tx, care.BulkKind, "b7", &care.Bulk{By: doctor.ID, Most: 1000, Until: tx.Now().Add(time.Hour), State: care.BulkApproved})
	})
	if err != nil {
		t.Fatal(err)
	}
	f := caretest.Show[care.File](c, doctor, "shelf.file", many)
	if f.Name != "名单-批准-b7.csv" || !strings.HasSuffix(string(f.Data), "批准编号,b7\r\n") {
		t.Errorf("the file is %s: %q", f.Name, f.Data)
	}
	c.ShowRefused("bulk", doctor, "shelf.file", many) // twice 600 on one day are more than 1,000
}
