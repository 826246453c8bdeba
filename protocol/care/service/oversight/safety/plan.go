package safety

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// PlanInput is the input of safety.plan. An empty ID is a new plan.
type PlanInput struct {
	ID     care.ID `json:"id,omitempty"`
	Title  string  `json:"title"`
	Words  string  `json:"words"`
	Leads  care.ID `json:"leads"`
	Months int     `json:"months"`
}

// Check implements care.Checked.
func (in PlanInput) Check() error {
	switch {
	case strings.TrimSpace(in.Title) == "":
		return protocol.Refuse("title-missing", "请写明是什么预案").OnField("title")
	case len([]rune(strings.TrimSpace(in.Words))) < 10:
		return protocol.Refuse("words-missing", "请写明先做什么、找谁、电话是多少").OnField("words")
	case in.Months < 1 || in.Months > 24:
		return protocol.Refuse("months-wrong", "演练间隔是 1 到 24 个月").OnField("months")
	}
	return nil
}

func readPlan(r protocol.Reader, id care.ID) (Plan, error) {
	p, _, err := care.Read(r, PlanKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("no-such-plan", "没有找到这个预案").Offer("/safety/plans")
	}
	return p, err
}

// plan writes an emergency plan. Every station has it: it is read when the line is gone, too.
func plan() care.Action {
	return care.Do(act("safety.plan", "编写应急预案", care.InCounty, care.Supervisor, care.Security), func(d *care.Deed, in PlanInput) error {
		p := Plan{At: d.Now()}
		id := in.ID
		if id == "" {
			id = d.NewID()
		} else {
			var err error
			if p, err = readPlan(d, id); err != nil {
				return err
			}
		}
		leader, _, err := care.Read(d, care.StaffKind, in.Leads)
		if err != nil || leader.Suspended {
			return protocol.Refuse("leader-missing", "请选择负责的人").OnField("leads")
		}
		p.Title, p.Words, p.Leads, p.Months = strings.TrimSpace(in.Title), strings.TrimSpace(in.Words), in.Leads, in.Months
		return putPlan(d, id, &p)
	})
}

func putPlan(d *care.Deed, id care.ID, p *Plan) error {
	_, err := care.Write(d, PlanKind, protocol.Draft{Ref: PlanKind.Ref(id), Scopes: []protocol.Scope{protocol.CatalogueScope}}, p)
	return err
}

// Drilled is the input of safety.drill.
type Drilled struct {
	ID    care.ID `json:"id"`
	On    string  `json:"on" form:"day"`
	Words string  `json:"words"`
}

// Check implements care.Checked.
func (in Drilled) Check() error {
	if _, err := time.Parse(time.DateOnly, in.On); err != nil {
		return protocol.Refuse("day-wrong", "日期有误").OnField("on")
	}
	if len([]rune(strings.TrimSpace(in.Words))) < 5 {
		return protocol.Refuse("words-missing", "请写明谁参加了、结果怎样、要改什么").OnField("words")
	}
	return nil
}

const keptDrills = 20

func drill() care.Action {
	return care.Do(act("safety.drill", "登记应急演练", care.InCounty, care.Supervisor, care.Security), func(d *care.Deed, in Drilled) error {
		p, err := readPlan(d, in.ID)
		if err != nil {
			return err
		}
		on, err := time.ParseInLocation(time.DateOnly, in.On, care.Zone)
		if err != nil || on.After(d.Now()) {
			return protocol.Refuse("day-wrong", "日期有误").OnField("on")
		}
		p.Drills = append(p.Drills, Drill{in.On, strings.TrimSpace(in.Words), d.Actor.ID, d.Now()})
		p.Drills = p.Drills[max(0, len(p.Drills)-keptDrills):]
		if on.After(p.Drilled) {
			p.Drilled = on
		}
		return putPlan(d, in.ID, &p)
	})
}

func drillTask(id care.ID, due time.Time) care.ID {
	return "safety-drill-" + id + care.ID(due.Format("-060102"))
}

// PlanNamed names a plan.
type PlanNamed struct {
	ID care.ID `json:"id"`
}

// drillDue reminds the supervisor of a drill.
func drillDue() care.Action {
	return care.Do(act("safety.drill-due", "应急演练到期", care.InCounty, care.System), func(d *care.Deed, in PlanNamed) error {
		p, err := readPlan(d, in.ID)
		if err != nil {
			return err
		}
		t := care.Task{Reason: "safety", For: care.Supervisor, Site: d.Site(), About: PlanKind.Ref(in.ID), Path: "/safety/plans", Words: fmt.Sprintf("预案“%s”该演练了", p.Title)}
		return t.Open(d, drillTask(in.ID, p.due()))
	})
}
