package staffhome

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// vacancies counts the open tasks of roles and stations without an active account, for those who can fill the post.
// It opens no task.
func vacancies(l *care.Look) (screen.Table, error) {
	t := screen.Table{Columns: []screen.Column{{Label: "岗位"}, {Label: "站点"}, {Label: "待办事项", Numeric: true}}}
	if l.Site() != protocol.County || l.Actor.Role != care.Supervisor && l.Actor.Role != care.Security {
		return t, nil
	}
	posts, err := vacantPosts(l)
	if errors.Is(err, protocol.ErrNoIndex) {
		return t, nil // it is being built
	}
	if err != nil {
		return t, fmt.Errorf("find vacant posts: %w", err)
	}
	for _, p := range posts {
		if p.tasks > 0 {
			cells := []screen.Cell{{Text: care.RoleLabel(p.role)}, {Text: p.place}, {Text: strconv.Itoa(p.tasks)}}
			t.Rows = append(t.Rows, screen.Row{Cells: cells})
		}
	}
	return t, nil
}

type post struct {
	role  care.Role
	place string
	tasks int
}

func vacantPosts(l *care.Look) ([]post, error) {
	staff, err := care.All(l, care.StaffKind, care.AllStaff)
	if err != nil {
		return nil, err
	}
	filled, hasDoctor := map[care.Role]bool{l.Actor.Role: true}, map[care.ID]bool{}
	for i := range staff {
		s := &staff[i].Value
		if s.Suspended {
			continue
		}
		for _, role := range s.Roles {
			filled[role] = true
		}
		if slices.Contains(s.Roles, care.Doctor) {
			hasDoctor[s.Organisation] = true
		}
	}
	posts, err := vacantStations(l, hasDoctor)
	if err != nil {
		return nil, err
	}
	for _, role := range workers {
		if filled[role] || role == care.Doctor {
			continue
		}
		n, err := care.Tally(l, care.OpenTasksOf(role, ""))
		if err != nil {
			return nil, err
		}
		posts = append(posts, post{role: role, tasks: n})
	}
	return posts, nil
}

// vacantStations ends with the village doctors' tasks that name no registered station.
func vacantStations(l *care.Look, hasDoctor map[care.ID]bool) (posts []post, _ error) {
	places, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, err
	}
	rest, err := care.Tally(l, care.OpenTasksOf(care.Doctor, ""))
	if err != nil {
		return nil, err
	}
	for i := range places {
		place := &places[i].Value
		if place.Site == "" {
			continue
		}
		n, err := care.Tally(l, care.OpenTasksOf(care.Doctor, place.Site))
		if err != nil {
			return nil, err
		}
		if rest -= n; n == 0 || hasDoctor[places[i].Ref.ID] {
			continue
		}
		locums, err := care.DoctorsCovering(l, place.Site)
		if err != nil {
			return nil, err
		}
		if len(locums) == 0 {
			posts = append(posts, post{care.Doctor, place.Name, n})
		}
	}
	inPortal, err := care.Tally(l, care.OpenTasksOf(care.Doctor, protocol.County))
	if err != nil {
		return nil, err
	}
	if len(hasDoctor) > 0 {
		rest -= inPortal
	}
	return append(posts, post{care.Doctor, "未指定站点", rest}), nil
}
