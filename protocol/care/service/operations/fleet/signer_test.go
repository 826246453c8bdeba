package fleet

import (
	"encoding/base64"
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/release"
)

func signerOf(t *testing.T, p Published) NewSigner {
	t.Helper()
	raw, err := base64.StdEncoding.DecodeString(p.Head)
	if err != nil {
		t.Fatal(err)
	}
	h, _, err := release.ParseHead(raw)
	if err != nil {
		t.Fatal(err)
	}
	return NewSigner{Certificate: string(h.Signer.MarshalPEM())}
}

func TestNoPortalAccountAddsASigner(t *testing.T) {
	w := caretest.New(t, identity.Service(), Service())
	c, console := w.County(), care.Machine("console")
	own, foreign := published15(t, w.Now(), "1.6.0"), signedPackage(t, "another key", w.Now(), "1.5.0", "linux/amd64")
	c.Refused("no-update-key", operator, Publish, foreign)
	c.Seed(releaseRef("1.5.0"), "", &Release{Version: "1.5.0", Target: "linux/amd64", Head: foreign.Head, Blob: foreign.Package, At: w.Now()}) // before an upgrade
	c.Refused("no-update-key", officer, "fleet.approve", Approval{"1.5.0"})
	for _, role := range care.Staff {
		c.Refused("role", care.Actor{ID: "x01", Role: role, Assurance: 4}, SetSigner, signerOf(t, foreign))
	}
	c.Refused("bad-signer", console, SetSigner, NewSigner{Certificate: "text"})
	c.Do(console, SetSigner, signerOf(t, own))
	c.Do(console, SetSigner, signerOf(t, own))
	c.Refused("other-signer", console, SetSigner, signerOf(t, foreign))
	c.Refused("other-signer", officer, "fleet.approve", Approval{"1.5.0"})
	c.Refused("other-signer", console, Publish, signedPackage(t, "another key", w.Now(), "1.7.0", "linux/amd64"))
	c.Do(console, Publish, own)
	c.Do(officer, "fleet.approve", Approval{"1.6.0"})

	station := w.Station("v01")
	w.Settle()
	station.Seed(signerRef, "", &Signer{Certificate: signerOf(t, foreign).Certificate})
	station.Look(func(r protocol.Reader) error {
		if signer, err := ReadSigner(r); err == nil {
			t.Errorf("a station's own revision names %d signers", len(signer))
		}
		return nil
	})
}

func TestEachAdministratorAcknowledgesAPackageAlone(t *testing.T) {
	w := caretest.New(t, identity.Service(), Service())
	c := w.County()
	for id, role := range map[care.ID]care.Role{"o01": care.Operator, "o02": care.Operator, "e01": care.Security, "e02": care.Security, "d01": care.Doctor} {
		c.Seed(care.StaffKind.Ref(id), "", &care.StaffMember{Name: string(id), Roles: []care.Role{role}})
	}
	registerKey(t, w)
	c.Do(operator, Publish, published15(t, w.Now(), "1.5.0"))
	var about care.ID
	untold := func() (who []care.ID) {
		c.Look(func(r protocol.Reader) error {
			tasks, err := announcementTask.List(r, "")
			for _, task := range tasks {
				who, about = append(who, task.Value.Staff), task.Value.About.ID
			}
			return err
		})
		slices.Sort(who)
		return who
	}
	if got := untold(); !slices.Equal(got, []care.ID{"e01", "e02", "o02"}) {
		t.Fatalf("tasks for %v", got)
	}
	c.Do(care.Actor{ID: "e01", Role: care.Security}, acknowledgeAction(care.Security), acknowledgement{about})
	c.Do(operator, acknowledgeAction(care.Operator), acknowledgement{about})
	if got := untold(); !slices.Equal(got, []care.ID{"e02", "o02"}) {
		t.Errorf("after one acknowledged, tasks for %v", got)
	}
	c.Do(care.Actor{ID: "e02", Role: care.Security, Assurance: 2}, "fleet.approve", Approval{"1.5.0"})
	if got := untold(); !slices.Equal(got, []care.ID{"o02"}) {
		t.Errorf("after the approval, tasks for %v", got)
	}
}

func TestANewAdministratorIsAnnounced(t *testing.T) {
	w := caretest.New(t, identity.Service(), catalogue.Service(), Service())
	c := w.County()
	for id, role := range map[care.ID]care.Role{"o01": care.Operator, "e01": care.Security, "d01": care.Doctor, "d02": care.Doctor} {
		c.Seed(care.StaffKind.Ref(id), "", &care.StaffMember{Name: string(id), Login: string(id), Roles: []care.Role{role}, Organisation: "h01"})
	}
	c.Seed(care.OrganisationKind.Ref("h01"), "", &care.Organisation{Name: "示例县人民医院"})
	c.Do(officer, "identity.assign-roles", identity.Rights{ID: "d02", Roles: []string{"pharmacist"}})
	c.Do(officer, "identity.assign-roles", identity.Rights{ID: "d01", Roles: []string{"operator"}})
	w.Settle()
	var told []string
	c.Look(func(r protocol.Reader) error {
		tasks, err := announcementTask.List(r, "")
		for _, task := range tasks {
			told = append(told, string(task.Value.Staff)+": "+task.Value.Subject)
		}
		return err
	})
	slices.Sort(told)
	if want := []string{"d01: d01 (d01)", "o01: d01 (d01)"}; !slices.Equal(told, want) {
		t.Errorf("told %q, want %q", told, want)
	}
}

// announcedCounty has one announcement, of a package by o01.
func announcedCounty(t *testing.T) *caretest.World {
	roster := []care.Service{identity.Service(), Service()}
	w := caretest.New(t, append(roster, staffhome.Service(roster))...)
	roles := map[care.ID]care.Role{"o01": care.Operator, "o02": care.Operator, "e01": care.Security, "a01": care.Auditor}
	for id, role := range roles {
		w.County().Seed(care.StaffKind.Ref(id), "", &care.StaffMember{Name: string(id), Roles: []care.Role{role}})
	}
	registerKey(t, w)
	w.County().Do(operator, Publish, published15(t, w.Now(), "1.5.0"))
	return w
}

func TestEveryAdministratorOpensTheAnnouncements(t *testing.T) {
	c := announcedCounty(t).County()
	for _, viewer := range []struct {
		id      care.ID
		role    care.Role
		buttons int
	}{{"o01", care.Operator, 0}, {"o02", care.Operator, 1}, {"e01", care.Security, 1}, {"a01", care.Auditor, 0}} {
		table := caretest.Show[screen.Table](c, care.Actor{ID: viewer.id, Role: viewer.role}, "fleet.announcements", struct{}{})
		if len(table.Rows) != 1 || len(table.Rows[0].Cells[3].Buttons) != viewer.buttons {
			t.Errorf("%s sees %+v", viewer.id, table.Rows)
		}
	}
}

func TestAColleagueCannotTakeAnAnnouncementAway(t *testing.T) {
	w := announcedCounty(t)
	taskOfO02 := func() (task care.Found[care.Task]) {
		w.County().Look(func(r protocol.Reader) error {
			tasks, err := announcementTask.List(r, "")
			task = tasks[slices.IndexFunc(tasks, func(f care.Found[care.Task]) bool { return f.Value.Staff == "o02" })]
			return err
		})
		return task
	}
	for _, step := range []struct{ taker, want care.ID }{{"o01", ""}, {"o02", "o02"}} {
		w.County().Do(care.Actor{ID: step.taker, Role: care.Operator}, "today.take", staffhome.TakeInput{Task: taskOfO02().Ref.ID})
		w.Settle()
		if got := taskOfO02().Value.TakenBy; got != step.want {
			t.Errorf("after %s took it, %q holds it, want %q", step.taker, got, step.want)
		}
	}
}
