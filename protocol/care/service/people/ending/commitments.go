package ending

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func itself(_ protocol.Reader, e care.Ending) ([]care.ID, error) { return []care.ID{e.Subject}, nil }

// moveNotices tells the home station of a move that was recorded elsewhere.
var moveNotices = care.Commitments{
	Kind: care.KindMoveOut, Label: "迁出登记", OfPatient: itself,
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		m, err := care.ReadOrNone(r, care.MoveOutKind, id)
		if !m.Out || err != nil {
			return nil, err
		}
		home, err := homeOf(r, id)
		return &care.Commitment{Person: id, Path: care.EndingPath(id), Settle: func(e care.Ending) (s care.Settlement) {
			if e.Cause == care.EndedByMove && home != m.Site {
				s.To, s.Words = care.Doctor, "本站居民已登记迁出本县，请核实，不要再为其预约、开方或发药"
			}
			return s
		}}, err
	},
}

// vacancies tells the supervisor when the last holder of a role leaves, since the role's tasks then have no owner.
// Village doctors count by station.
var vacancies = care.Commitments{
	Kind: care.KindStaff, Label: "岗位", OfStaff: itself,
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		left, err := care.ReadOrNone(r, care.StaffKind, id)
		if !left.Suspended || err != nil {
			return nil, err
		}
		staff, err := care.All(r, care.StaffKind, care.AllStaff)
		vacant := func(role care.Role) bool {
			return role != care.Supervisor && slices.Contains(successors, role) &&
				!slices.ContainsFunc(staff, func(f care.Found[care.StaffMember]) bool {
					s := &f.Value
					return !s.Suspended && slices.Contains(s.Roles, role) && (role != care.Doctor || s.Organisation == left.Organisation)
				})
		}
		if !slices.ContainsFunc(left.Roles, vacant) || err != nil {
			return nil, err
		}
		return &care.Commitment{Staff: id, Settle: func(care.Ending) care.Settlement {
			return care.Settlement{To: care.Supervisor, Words: "有岗位已无在岗人员，该岗位的待办无人处理。请安排接替"}
		}}, nil
	},
}

// routineTasks closes the tasks that their services declare pointless after a death, and never an urgent one.
func routineTasks(types care.TaskTypes) care.Commitments {
	return care.Commitments{
		Kind: care.KindTask, Label: "待办任务", OfPatient: care.Indexed(care.TasksByPerson, "open"),
		Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
			t, err := care.ReadOrNone(r, care.TaskKind, id)
			if t.State != "open" || t.Now || !types.Of(t).ClosesAtDeath || err != nil {
				return nil, err
			}
			return &care.Commitment{Person: t.Person, Path: t.Path, Settle: func(e care.Ending) (s care.Settlement) {
				if e.Cause == care.EndedByDeath {
					s.Cancel = func(d *care.Deed) error { return care.EndTaskAtDeath(d, id) }
				}
				return s
			}}, nil
		},
		Resume: func(d *care.Deed, id care.ID) error {
			t, rec, err := care.Read(d, care.TaskKind, id)
			if err != nil || rec.Conflicted() || t.Result != care.EndedByDeath.Label() {
				return err
			}
			t.State, t.Closed, t.By, t.Result = "open", time.Time{}, "", ""
			_, err = care.Write(d, care.TaskKind, protocol.Draft{Ref: rec.Ref}, &t)
			return err
		},
	}
}
