package identity

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// coverWatch keeps one task open for the security officer while its reason holds.
type coverWatch struct {
	reason, label, words string
	grade                care.TaskGrade
	within               time.Duration
	holds                func(protocol.Reader) (bool, error)
}

var coverWatches = []coverWatch{
	{
		reason: "vacancy",
		label:  "业务无人办理",
		words:  "有处方或待办事项没有人能办理，请安排代管",
		grade:  care.GradeCallBack,
		within: 2 * time.Hour,
		holds: func(r protocol.Reader) (bool, error) {
			found, err := care.Vacancies(r, care.RosterOf(r))
			return len(found) > 0, err
		},
	},
	{
		reason: "cover-review",
		label:  "确认代管范围",
		words:  "升级保留了一些工作人员办理其他单位业务的权限，请决定保留还是结束",
		within: 7 * 24 * time.Hour,
		holds:  care.HasUndecidedCovers,
	},
}

var coversRef = protocol.Ref{Kind: care.KindCover, ID: "all"}

func (w coverWatch) taskType() care.TaskType {
	return care.TaskType{
		Reason: w.reason,
		Label:  w.label,
		For:    []care.Role{care.Security},
		Paths:  []string{coversPath},
		Grade:  w.grade,
		Within: w.within,
		OpenWhile: care.TaskRule{
			Reads: []protocol.Kind{care.KindCover},
			About: func(protocol.Reader, protocol.Ref) ([]care.ID, error) { return []care.ID{coversRef.ID}, nil },
			Result: func(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
				if t.About != coversRef {
					return "", nil
				}
				holds, err := w.holds(r)
				if err != nil {
					return "", err
				}
				if holds {
					return "", nil
				}
				return "done", nil
			},
		},
	}
}

// state gives the open task, and whether there should be one.
func (w coverWatch) state(r protocol.Reader) (task care.ID, wanted bool, err error) {
	open, err := w.taskType().List(r, "")
	if err != nil {
		return "", false, err
	}
	if len(open) > 0 {
		task = open[0].Ref.ID
	}
	wanted, err = w.holds(r)
	return task, wanted, err
}

func watchCovers(d *care.Deed, _ struct{}) error {
	for _, w := range coverWatches {
		task, wanted, err := w.state(d)
		if err != nil {
			return err
		}
		if task != "" {
			err = care.ReviewTask(d, task)
		} else if wanted {
			err = w.taskType().Open(d, d.NewID(), care.Task{Site: protocol.County, About: coversRef, Words: w.words})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// dueCoverWatches is a chore, since work, accounts and employers all change what is left to nobody. It waits until the
// county has a security officer to tell.
func dueCoverWatches(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	staff, err := allStaff(r)
	if err != nil {
		return nil, err
	}
	isOfficer := func(f care.Found[care.StaffMember]) bool { return slices.Contains(f.Value.Roles, care.Security) }
	if !slices.ContainsFunc(staff, isOfficer) {
		return nil, nil
	}
	for _, w := range coverWatches {
		task, wanted, err := w.state(r)
		if err != nil {
			return nil, fmt.Errorf("check %s: %w", w.reason, err)
		}
		if open := task != ""; open != wanted {
			return []care.Request{{Actor: care.Machine("identity"), Name: actWatchCovers}}, nil
		}
	}
	return nil, nil
}
