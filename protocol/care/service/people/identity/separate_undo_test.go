package identity

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestSeparationRestoresEachPersonsRecordsAndTasks(t *testing.T) {
	for size := 1; size <= 3; size++ {
		w, v01, v02 := countyWith(t)
		county := w.County()
		stranger := registered(v01, typedAs("潘示丁", ""))
		w.Advance(time.Hour)
		own := []care.ID{registered(v02, typedAs("潘示丁", ""))}
		for len(own) < size {
			own = append(own, registered(v02, typedAs("潘示丁", "")))
			v02.Do(doctor, "identity.same", Two{own[0], own[len(own)-1]})
		}
		w.Settle()
		w.Advance(time.Hour)
		county.Employ(doctor, "v01")
		county.StateReason(doctor, own[0])
		county.Do(doctor, "identity.same", Two{stranger, own[0]})
		w.Settle()
		acceptAll(w, own[0])
		task := protocol.Ref{Kind: care.KindTask, ID: "critical"}
		county.Seed(task, own[0], &care.Task{For: care.Doctor, Site: "v01", Person: own[0], State: "open", Now: true})
		w.Advance(time.Hour)
		county.Look(func(r protocol.Reader) error {
			names, err := care.Names(r, stranger)
			if len(names) != size+1 {
				t.Errorf("%d records: linked %v", size, names)
			}
			return err
		})
		home := v01
		if whole(county, stranger).Home == "v02" {
			home = v02
		}
		home.Do(doctor, "identity.apart", Two{stranger, own[0]})
		w.Settle()
		county.Look(func(r protocol.Reader) error {
			names, err := care.Names(r, own[0])
			if len(names) != size || slices.Contains(names, stranger) {
				t.Errorf("%d records: left with %v", size, names)
			}
			return err
		})
		for _, id := range own {
			if readAt[protocol.Follow](county, care.FollowRef("v01", id)).Until.IsZero() {
				t.Errorf("%d records: the stranger's station keeps %s", size, id)
			}
		}
		if site := readAt[care.Task](v02, task).Site; site != "v02" {
			t.Errorf("%d records: the urgent task is at %s", size, site)
		}
	}
}
