package care_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// A view whose code reads whatever it likes.
func curious(name protocol.ActionName, reads care.Level) care.View {
	return care.Show(care.View{Name: name, Roles: care.AllRoles, Purpose: care.ForCare, Reads: reads}, func(l *care.Look, in protocol.Ref) (int, error) {
		if _, err := l.Get(in); err != nil {
			return 0, err
		}
		found := 0
		for _, err := range l.Scan(protocol.Query{Kind: in.Kind, Index: "all"}) {
			if err != nil {
				return 0, err
			}
			found++
		}
		all, err := l.History(in)
		return found + len(all), err
	})
}

func TestARecordAboveSomebodysClearanceIsNotOpenedWhateverTheViewDoes(t *testing.T) {
	classes := map[protocol.Kind]protocol.Class{"leaflet": protocol.ClassPublic, "shift": protocol.ClassInternal, "visit": protocol.ClassHealth, "secret": protocol.ClassSensitive}
	service := care.Service{Name: "shelf", Views: []care.View{curious("shelf.look", 0), curious("shelf.count", 5),
		care.Show(care.View{Name: "shelf.tally", Roles: care.AllRoles, Purpose: care.ForOperations}, func(l *care.Look, in protocol.Ref) (int, error) {
			return care.Tally(l, protocol.Query{Kind: in.Kind, Index: "all"})
		})}}
	for kind, class := range classes {
		service.Kinds = append(service.Kinds, care.Kind{KindSpec: protocol.KindSpec{Kind: kind, Class: class, Retention: protocol.RetainOperational, Indexes: []protocol.Index{{Name: "all"}}}})
	}
	county := caretest.New(t, service).County()
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}
	_, err := county.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
		for kind := range classes {
			if _, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: kind, ID: "x"}, Value: protocol.Value(`{}`)}); err != nil {
				return err
			}
		}
		// One leaflet of one person is worth more protection than the others.
		_, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: "leaflet", ID: "special"}, Value: protocol.Value(`{}`), Class: protocol.ClassSensitive})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, role := range care.AllRoles {
		who := protocol.Actor{ID: "x", Role: role, Assurance: 2}
		for kind, class := range classes {
			ref := protocol.Ref{Kind: kind, ID: "x"}
			signedIn := care.Level(3)
			if role == care.Visitor {
				signedIn = 1
			}
			if kind == "leaflet" || care.LabelOf(class) > max(care.Clearance(role), signedIn) { // a list of leaflets has the special one on it
				if role != care.System {
					county.ShowRefused("label", who, "shelf.look", ref)
				}
			} else {
				caretest.Show[int](county, who, "shelf.look", ref)
			}
			caretest.Show[int](county, who, "shelf.count", ref)
			if n := caretest.Show[int](county, who, "shelf.tally", ref); n == 0 { // how many there are is no secret
				t.Errorf("a %s counts no %s", role, kind)
			}
		}
	}
}

func TestWhatIsHeldForCareServesCareAlone(t *testing.T) {
	service := care.Service{Name: "desk"}
	for _, p := range []protocol.Purpose{care.ForCare, care.ForPrint, care.ForBooking, care.ForOperations, care.ForIdentity, care.ForNotice} {
		service.Views = append(service.Views, care.Show(care.View{Name: protocol.ActionName("desk.for-" + string(p)), Roles: care.Staff, Purpose: p},
			func(l *care.Look, _ struct{}) (bool, error) {
				_, err := l.Get(protocol.Ref{Kind: care.KindTask, ID: "x"})
				return true, err
			}))
	}
	county := caretest.New(t, service).County()
	_, err := county.Model.Do(t.Context(), protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForCare}, func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.TaskKind, protocol.Draft{Ref: protocol.Ref{Kind: care.KindTask, ID: "x"}}, &care.Task{Reason: "critical", State: "open"})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	doctor := protocol.Actor{ID: "d", Role: care.Doctor, Assurance: 2}
	for _, v := range service.Views {
		if v.Purpose == care.ForCare || v.Purpose == care.ForPrint {
			caretest.Show[bool](county, doctor, v.Name, nil)
		} else {
			county.ShowRefused("purpose", doctor, v.Name, nil)
		}
	}
}
