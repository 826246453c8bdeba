package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	outsideChange     = "outside-change"
	outsideChangePath = "/identity/change/"
	changeListPath    = "/identity/changes"
)

var outsideChangeTask = care.TaskType{
	Reason:     outsideChange,
	Label:      "核实站外修改",
	For:        []care.Role{care.Doctor, care.Supervisor},
	Paths:      []string{outsideChangePath + "{id}"},
	Within:     care.HomeDecidesWithin,
	OpensChart: true,
	ClosedBy:   []protocol.ActionName{"identity.review-change", "identity.complete-review"},
}

func (a *announcement) task() care.ID { return outsideChange + "-" + a.Event }

// openTask asks the home station's doctor, or else supervisors, to check a change with the resident. The task is about
// whoever made it.
func (a *announcement) openTask(d *care.Deed) error {
	t := care.Task{
		Site:   a.Home,
		About:  care.StaffKind.Ref(a.By),
		Person: a.Person,
		Words:  taskTexts[a.What],
		Path:   outsideChangePath + string(a.task()),
	}
	if a.ForCounty {
		t.For, t.Words = care.Supervisor, countyTaskTexts[a.What]
	}
	return outsideChangeTask.Open(d, a.task(), t)
}

func openCountyTask(d *care.Deed, id, person care.ID, words string) error {
	return outsideChangeTask.Open(d, id, care.Task{
		For:    care.Supervisor,
		About:  care.ResidentKind.Ref(person),
		Person: person,
		Words:  words,
		Path:   outsideChangePath + string(id),
	})
}

// taskFor gives the task on which a change is decided. The changes of one visit share a task and a notice.
func taskFor(d *care.Deed, id care.ID, c *care.IdentityChange, open []care.Found[care.IdentityChange]) (care.ID, error) {
	for _, f := range open {
		t, err := care.ReadOrNone(d, care.TaskKind, f.Value.Task)
		if err != nil {
			return "", err
		}
		if t.State == "open" && f.Value.ForCounty == c.ForCounty && f.Value.Station == c.Station {
			return f.Value.Task, nil
		}
	}
	p, err := care.PersonOf(d, c.Person)
	if err != nil {
		return "", err
	}
	a := announcement{Person: c.Person, Event: id, What: changeProposed, At: c.At, By: c.By, Home: p.Home}
	if c.Earlier {
		return a.task(), openCountyTask(d, a.task(), c.Person, "升级前有外站改过这位居民的资料，至今有效。请向本人核实，决定保留还是恢复")
	}
	if c.ForCounty = c.ForCounty || p.Home == c.Station; !c.ForCounty {
		return a.task(), a.publish(d)
	}
	if err := openCountyTask(d, a.task(), c.Person, "外站提交的居民资料要由县里核实，尚未生效"); err != nil {
		return "", err
	}
	return a.task(), a.tellResident(d)
}

func escalationOf(task care.ID) care.ID { return task + "-county" }

func openChangesQuery() protocol.Query {
	return care.IdentityChangesByState.Where(changeOpen)
}

// overdueReview is the input of identity.ask-county.
type overdueReview struct {
	Person care.ID `json:"person"`
	Task   care.ID `json:"task"`
}

// unansweredChanges goes by the changes and not by their task, which a station could close without
// deciding anything.
func unansweredChanges(r protocol.Reader) (out []care.Request, _ error) {
	if r.Site() != protocol.County || r.Clock().Suspect {
		return nil, nil
	}
	q := openChangesQuery()
	q.To = r.Now().Add(-care.HomeDecidesWithin)
	overdue, err := care.All(r, care.IdentityChangeKind, q)
	if err != nil {
		return nil, err
	}
	seen := map[care.ID]bool{}
	for _, f := range overdue {
		c := &f.Value
		if c.ForCounty || seen[c.Task] {
			continue
		}
		seen[c.Task] = true
		asked, err := care.Exists(r, care.TaskKind.Ref(escalationOf(c.Task)))
		if err != nil {
			return nil, err
		}
		if !asked {
			out = append(out, request(care.Machine("identity"), "identity.ask-county", &overdueReview{c.Person, c.Task}, ""))
		}
	}
	return out, nil
}

func askCounty() care.Action {
	return care.Do(countyAction("identity.ask-county", "站外修改逾期转县里核实"), func(d *care.Deed, in overdueReview) error {
		return openCountyTask(d, escalationOf(in.Task), in.Person, "外站提交的居民资料三天没有人核实，尚未生效。请联系原卫生站或本人后决定")
	})
}
