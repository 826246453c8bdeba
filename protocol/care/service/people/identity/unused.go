package identity

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// An account that nobody uses is somebody else's way in: it is closed by itself, and the security officers are told before.
const (
	unusedFor = 90 * 24 * time.Hour
	toldFor   = 14 * 24 * time.Hour
)

// lastUse is when a member of staff last came in, or somebody last said that the account is as it should be: by a password,
// an opened lock, or the word that it is still needed. Zero: there is no account.
func lastUse(r protocol.Reader, id care.ID, s *care.StaffMember) (time.Time, error) {
	if s.Login == "" {
		return time.Time{}, nil
	}
	c, err := care.ReadOrNone(r, CredentialKind, staffCredential(s.Login).ID)
	if err != nil || c.Holder != id {
		return time.Time{}, err
	}
	in, err := care.ReadOrNone(r, care.SignInKind, id)
	return slices.MaxFunc([]time.Time{in.At, c.Set, c.Cleared}, time.Time.Compare), err
}

// due is what is to be done about an account.
type due int

const (
	leave  due = iota
	tell       // that it will be closed
	shut       // it
	settle     // what was told, since they came back
)

func unusedTask(id care.ID) protocol.Ref {
	return care.TaskKind.Ref("unused-" + id)
}

// dueFor finds it. An account is closed two weeks after it was told of, however long it lay idle: a clock that jumps ahead
// closes nobody's. One that still administers the county when the others are idle too stays open.
func dueFor(r protocol.Reader, id care.ID, s *care.StaffMember) (due, time.Time, error) {
	last, err := lastUse(r, id, s)
	if err != nil || last.IsZero() {
		return leave, last, err
	}
	task, err := care.ReadOrNone(r, care.TaskKind, unusedTask(id).ID)
	if err != nil {
		return leave, last, err
	}
	age, open := r.Now().Sub(last), task.State == "open"
	idle := !s.Suspended && age >= unusedFor-toldFor
	if idle {
		needed, err := lastOfTheirs(r, id, s.Roles)
		if err != nil {
			return leave, last, err
		}
		idle = !needed
	}
	told := open && task.Opened.After(last)
	switch {
	case !idle && open:
		return settle, last, nil
	case idle && !told:
		return tell, last, nil
	case idle && age >= unusedFor && r.Now().Sub(task.Opened) >= toldFor:
		return shut, last, nil
	}
	return leave, last, nil
}

// lastOfTheirs reports whether nobody else who came in of late has a role that somebody administers the county with.
func lastOfTheirs(r protocol.Reader, id care.ID, roles []care.Role) (bool, error) {
	if !apart(roles) {
		return false, nil
	}
	all, err := everybodyAtWork(r)
	if err != nil {
		return false, err
	}
	for _, f := range all {
		if f.Ref.ID == id || f.Value.Suspended || !slices.Equal(f.Value.Roles, roles) {
			continue
		}
		last, err := lastUse(r, f.Ref.ID, &f.Value)
		if err != nil || r.Now().Sub(last) < unusedFor-toldFor {
			return false, err
		}
	}
	return true, nil
}

func everybodyAtWork(r protocol.Reader) ([]care.Found[care.StaffMember], error) {
	return care.All(r, care.StaffKind, care.AllStaff)
}

// chores lists the accounts about which something is due.
func chores(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County || r.Clock().Suspect {
		return nil, nil
	}
	all, err := everybodyAtWork(r)
	var out []care.Request
	for _, f := range all {
		what, _, err := dueFor(r, f.Ref.ID, &f.Value)
		if err != nil {
			return nil, err
		}
		if what != leave {
			out = append(out, request(care.Machine("identity"), "identity.unused", staffID{f.Ref.ID}, ""))
		}
	}
	return out, err
}

// unused does what is due about one account, as it stands now.
func unused() care.Action {
	return care.Do(care.Action{
		Name: "identity.unused", Title: "长期不用的账号：提醒或停用", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in staffID) error {
		s, _, err := care.Read(d, care.StaffKind, in.ID)
		if err != nil {
			return err
		}
		what, last, err := dueFor(d, in.ID, &s)
		if err != nil {
			return err
		}
		switch what {
		case tell:
			t := care.Task{Reason: "unused", For: care.Security, Site: d.Site(), About: care.StaffKind.Ref(in.ID), Path: "/identity/staff/" + string(in.ID), Opened: d.Now(), State: "open",
				Words: fmt.Sprintf("%s（%s）的账号从 %s 起没有用过，%s 以后会自动停用。要保留，请本人登录一次；休假或在断网的站点工作的，请在账号页面点“保留账号”",
					s.Name, in.ID, day(last), day(d.Now().Add(toldFor)))}
			_, err = care.Write(d, care.TaskKind, protocol.Draft{Ref: unusedTask(in.ID)}, &t)
		case shut:
			s.Lock()
			if err = putStaff(d, in.ID, &s); err == nil {
				err = care.DecideTask(d, unusedTask(in.ID).ID, "closed")
			}
		case settle:
			err = care.DecideTask(d, unusedTask(in.ID).ID, "used")
		}
		return err
	})
}

func day(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }
