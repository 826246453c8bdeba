package visiting_test

import (
	"maps"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/identity"
)

func cover(doctor care.ID) form {
	return form{"doctor": doctor, "site": "v01", "from": "2030-01-08", "until": "2030-01-09"}
}

func (w *villages) signIn(doctor care.ID, want protocol.Code) care.Actor {
	w.t.Helper()
	s, err := identity.ByBoth(w.t.Context(), w.home.Engine, "desk", identity.Claim{Name: string(doctor), Text: password}, "")
	if want == "" {
		w.must(err)
	} else if no, refused := protocol.AsRefusal(err); !refused || no.Code != want {
		w.t.Fatalf("sign-in of %s: %v, want %s", doctor, err, want)
	}
	return s.Actor
}

func TestALocumWorksOfflineOnTheStatedDays(t *testing.T) {
	for _, doctor := range []care.Actor{hostDoctor, caretest.Staff("d01", care.CountyDoctor)} {
		w := newVillages(t)
		w.certify(w.County(), doctor)
		w.County().Do(supervisor, "identity.grant-locum", cover(doctor.ID))
		w.shows(w.County(), supervisor, "identity.locums", nil, "站点未收到")
		w.sync()
		w.shows(w.County(), supervisor, "identity.locums", nil, "站点已收到")
		w.home.Cut()
		w.signIn(doctor.ID, "not-covering")

		w.Advance(2 * day)
		locum := w.signIn(doctor.ID, "")
		w.shows(w.home, locum, "identity.person", form{"person": w.person}, history)
		page, sheet := w.prescribe(w.home, locum, "苯磺酸氨氯地平片")
		w.sign(w.home, locum, page)
		w.handOut(w.home, locum, sheet)
		w.County().Look(func(r protocol.Reader) error {
			covering, err := care.DoctorsCovering(r, "v01")
			if !slices.Equal(covering, []care.ID{ownDoctor.ID, doctor.ID}) {
				t.Errorf("covering: %v", covering)
			}
			return err
		})

		w.Advance(day)
		w.home.ShowRefused("out-of-office", locum, "identity.person", form{"person": w.person})
		w.signIn(doctor.ID, "not-covering")
		w.signIn(ownDoctor.ID, "")
		w.Chores()
		w.County().Look(func(r protocol.Reader) error {
			locum, err := care.ReadOrNone(r, care.LocumKind, care.LocumRef("v01", doctor.ID).ID)
			if locum.SignsIn {
				t.Error("the credential still replicates to the station")
			}
			return err
		})
	}
}

func TestATransferEndsAccessAtTheFormerStation(t *testing.T) {
	for _, to := range []care.ID{"v02", "c1"} {
		w := newVillages(t)
		employ := func(at care.ID) {
			in := identity.Employment{ID: ownDoctor.ID, Name: "石医生", Organisation: at}
			w.County().Do(caretest.Staff("o01", care.Operator), "identity.edit-staff", in)
			w.sync()
		}
		session := w.signIn(ownDoctor.ID, "")
		employ(to)
		w.home.ShowRefused("out-of-office", session, "identity.person", form{"person": w.person})
		w.signIn(ownDoctor.ID, "not-covering")

		employ("v01")
		w.signIn(ownDoctor.ID, "")

		employ(to)
		w.County().Do(supervisor, "identity.grant-locum", cover(ownDoctor.ID))
		w.sync()
		w.Advance(day)
		w.shows(w.home, w.signIn(ownDoctor.ID, ""), "identity.person", form{"person": w.person}, history)
	}
}

func TestALocumIsCheckedAndCanBeEndedEarly(t *testing.T) {
	w := newVillages(t)
	w.County().Do(supervisor, "identity.grant-locum", cover("vd02"))
	for _, c := range []struct {
		code  protocol.Code
		wrong form
	}{
		{"no-such-station", form{"site": ""}},
		{"no-such-station", form{"site": "c1"}},
		{"locum-doctor", form{"doctor": "nobody"}},
		{"works-there", form{"doctor": "vd01"}},
		{"locum-days", form{"from": "明天"}},
		{"locum-days", form{"from": "2030-01-06"}},
		{"locum-days", form{"until": "2030-01-07"}},
		{"locum-days", form{"until": "2030-04-08"}},
		{"locum-overlap", form{"from": "2030-01-09"}},
	} {
		in := cover("vd02")
		maps.Copy(in, c.wrong)
		w.County().Refused(c.code, supervisor, "identity.grant-locum", in)
	}
	w.sync()
	w.Advance(day)
	locum := w.signIn("vd02", "")
	w.County().Do(supervisor, "identity.end-locum", cover("vd02"))
	w.shows(w.County(), supervisor, "identity.locums", nil, "站点尚未确认")
	w.sync()
	w.home.ShowRefused("out-of-office", locum, "identity.find", nil)
	w.County().Do(supervisor, "identity.grant-locum", cover("vd02"))
	w.sync()
	w.signIn("vd02", "")
}

func TestALocumPractisesOnTheirOwnRegistration(t *testing.T) {
	w := newVillages(t)
	w.County().Do(supervisor, "identity.grant-locum", cover("vd02"))
	w.sync()
	w.home.Seed(care.StaffDossier("vd02"), "", &care.Dossier{Papers: []care.Paper{
		{Sort: care.Qualification}, {Sort: care.Training}, {Sort: care.Registration, Organisation: "v02"},
	}})
	for n, want := range []bool{false, true, true, false} {
		w.home.Look(func(r protocol.Reader) error {
			if err := care.Qualified(r, "vd02", "v01", r.Now()); (err == nil) != want {
				t.Errorf("day %d: %v, want qualified %v", n, err, want)
			}
			return nil
		})
		w.Advance(day)
	}
}
