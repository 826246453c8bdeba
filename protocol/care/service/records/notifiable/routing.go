package notifiable

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const actRoute protocol.ActionName = "notifiable.route"

var (
	cardTask = care.TaskType{
		Reason: taskReason,
		Label:  "传染病报告",
		For:    []care.Role{care.CountyDoctor, care.Doctor},
		Paths:  []string{cardPath + "{note}"},
		Grade:  care.GradeCallBack,
		Lower:  care.AlarmIfUrgent,
		Within: 24 * time.Hour,
	}
	noFilerTask = care.TaskType{
		Reason: "notifiable-filer",
		Label:  "指定直报员",
		For:    []care.Role{care.Supervisor},
		Paths:  []string{filersPath},
		Grade:  care.GradeCallBack,
		Within: 2 * time.Hour,
	}
)

// routedAtOnce keeps a Change within protocol.MaxWrites. The next chore goes on.
const routedAtOnce = 50

// routing is what the county's waiting cards need, as filers are named, suspended or moved.
type routing struct {
	moved   []care.Found[care.Task] // with their new addressee
	unowned bool                    // a card has no filer
	asked   []care.Found[care.Task] // the supervisor's open tasks about that
}

func planRouting(r protocol.Reader) (plan routing, err error) {
	waiting, err := cardTask.List(r, "")
	if err != nil {
		return plan, err
	}
	for _, f := range waiting {
		t := &f.Value
		if t.For != care.CountyDoctor {
			continue
		}
		filers, err := filersFor(r, t.Site)
		if err != nil {
			return plan, err
		}
		plan.unowned = plan.unowned || len(filers) == 0
		if filer := cmp.Or(filers...); t.Staff != filer && len(plan.moved) < routedAtOnce {
			t.Staff, t.TakenBy, t.Taken = filer, "", time.Time{}
			plan.moved = append(plan.moved, f)
		}
	}
	plan.asked, err = noFilerTask.List(r, "")
	return plan, err
}

func route(d *care.Deed, _ struct{}) error {
	plan, err := planRouting(d)
	if err != nil {
		return err
	}
	for _, f := range plan.moved {
		// Read by name, so that the action runs again if the task is closed meanwhile.
		if _, err := d.Get(f.Ref); err != nil {
			return err
		}
		if _, err := care.Write(d, care.TaskKind, protocol.Draft{Ref: f.Ref}, &f.Value); err != nil {
			return err
		}
	}
	switch {
	case plan.unowned && len(plan.asked) == 0:
		words := "有传染病报告卡待报，但没有在岗的直报员，请马上指定"
		return noFilerTask.Open(d, d.NewID(), care.Task{Site: protocol.County, About: FilerKind.Ref("county"), Words: words})
	case !plan.unowned && len(plan.asked) > 0:
		return care.ReviewTask(d, plan.asked[0].Ref.ID)
	}
	return nil
}

// routingDue is a chore, which follows staff, townships and the cards that waited before an upgrade.
func routingDue(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	plan, err := planRouting(r)
	if err != nil {
		return nil, err
	}
	if asked := len(plan.asked) > 0; len(plan.moved) == 0 && plan.unowned == asked {
		return nil, nil
	}
	return []care.Request{{Actor: care.Machine("notifiable"), Name: actRoute}}, nil
}

// router spares a new card and a new filer the wait for that chore.
var router = care.Reaction{
	Name:   "notifiable-route",
	Place:  care.InCounty,
	On:     []protocol.ActionName{actFollow, "notifiable.name-filer"},
	Unread: true,
	Do:     func(r protocol.Reader, _ protocol.Change) ([]care.Request, error) { return routingDue(r) },
}
