package identity

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// tasksOf lists the open tasks of doctors.
func tasksOf(t *testing.T, s *caretest.Site) (out []string) {
	t.Helper()
	s.Look(func(r protocol.Reader) error {
		found, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(care.Doctor), "open"))
		for _, f := range found {
			out = append(out, f.Value.Reason)
		}
		return err
	})
	return out
}

// TestWhoComesWithACardLaterIsOnePerson: registered without a card at v01, she shows it at v02,
// where nobody knows her.
func TestWhoComesWithACardLaterIsOnePerson(t *testing.T) {
	w, v01, v02 := countyWith(t)
	card := SampleCards()[0]
	before := v01.Do(doctor, "identity.register", Registration{Name: card.Name, Sex: "2", Birth: card.Number[6:10] + "-" + card.Number[10:12] + "-" + card.Number[12:14], Phone: "13800138000"}).About.ID
	w.Settle()
	with := byCard(t, v01, card).Actor.ID
	if got := tasksOf(t, v01); len(got) != 1 || got[0] != "same-person" {
		t.Fatalf("the doctor is asked %v", got)
	}
	page := caretest.Show[PersonPage](v01, doctor, "identity.person", care.AboutPerson{Person: with})
	if len(page.Twins) != 1 || page.Twins[0].One || page.Twins[0].Fields[0].Value != string(with) {
		t.Fatalf("her page says %+v", page.Twins)
	}
	v01.Do(doctor, "identity.same", Two{with, before})
	if got := tasksOf(t, v01); len(got) != 0 {
		t.Errorf("after the answer the doctor is asked %v", got)
	}
	v01.Refused("same-already", doctor, "identity.same", Two{before, with})
	w.Settle()
	if page := caretest.Show[PersonPage](v01, doctor, "identity.person", care.AboutPerson{Person: before}); len(page.Twins) != 1 || !page.Twins[0].One {
		t.Errorf("the older record says %+v", page.Twins)
	}
	byCard(t, v02, card)
	w.Settle()
	v01.Do(doctor, "identity.apart", Two{with, before})
	if page := caretest.Show[PersonPage](v01, doctor, "identity.person", care.AboutPerson{Person: with}); len(page.Twins) != 0 {
		t.Errorf("after it was taken back her page says %+v", page.Twins)
	}
}

// Two stations without a line each find that she may be known: two tasks, and one answer ends both.
func TestTwoStationsAskApartAndOneAnswerIsEnough(t *testing.T) {
	w, v01, v02 := countyWith(t)
	card := SampleCards()[0]
	born := card.Number[6:10] + "-" + card.Number[10:12] + "-" + card.Number[12:14]
	stations := []*caretest.Site{v01, v02}
	var known [2]care.ID
	for i, s := range stations {
		s.Cut()
		known[i] = s.Do(doctor, "identity.register", Registration{Name: card.Name, Sex: "2", Birth: born, Phone: "13800138000"}).About.ID
		byCard(t, s, card)
		if got := tasksOf(t, s); len(got) != 1 {
			t.Fatalf("station %d asks %v", i+1, got)
		}
	}
	for _, s := range stations {
		s.Restore()
	}
	w.Settle()
	with := byCard(t, v01, card).Actor.ID
	open := func() (n int) {
		w.County().Look(func(r protocol.Reader) error {
			for _, site := range []protocol.Site{"v01", "v02"} {
				task, err := care.ReadOrNone(r, care.TaskKind, twinTask(site, with))
				if err != nil {
					return err
				}
				if task.State == "open" {
					n++
				}
			}
			return nil
		})
		return n
	}
	if open() != 2 {
		t.Errorf("%d tasks in the county, want one of each station", open())
	}
	v01.Do(doctor, "identity.same", Two{with, known[0]})
	w.Settle()
	if open() != 0 || len(tasksOf(t, v02)) == 0 {
		t.Errorf("after one answer %d of them are open, and the third record's station is asked %v", open(), tasksOf(t, v02))
	}
	v02.Do(doctor, "identity.same", Two{with, known[1]})
	w.Settle()
	if got := tasksOf(t, w.County()); !slices.Equal(got, []string{outsideChange}) { // v02 linked a resident of v01
		t.Errorf("after all three are linked the county still asks %v", got)
	}
}

func TestTwoCardsAreTwoPeople(t *testing.T) {
	_, v01, _ := countyWith(t)
	a, b := byCard(t, v01, SampleCards()[0]).Actor.ID, byCard(t, v01, SampleCards()[1]).Actor.ID
	v01.Refused("two-cards", doctor, "identity.same", Two{a, b})
}

// TestAThirdOfTheNamePartsNobody: two records are one person; somebody else of that name and day is not either of them.
func TestAThirdOfTheNamePartsNobody(t *testing.T) {
	_, v01, _ := countyWith(t)
	var all []care.ID
	for range 3 {
		all = append(all, v01.Do(doctor, "identity.register", Registration{Name: "王样例", Sex: "2", Birth: "1950-03-07", Phone: "13800138000", Another: true}).About.ID)
	}
	v01.Do(doctor, "identity.same", Two{all[0], all[1]})
	v01.Do(doctor, "identity.apart", Two{all[2], all[0]})
	v01.Do(doctor, "identity.apart", Two{all[2], all[1]})
	for person, one := range map[care.ID]int{all[0]: 1, all[1]: 1, all[2]: 0} {
		page := caretest.Show[PersonPage](v01, doctor, "identity.person", care.AboutPerson{Person: person})
		if len(page.Twins) != one || one == 1 && !page.Twins[0].One {
			t.Errorf("the page of %s says %+v", person, page.Twins)
		}
	}
}
