// Package noteplan states a visit's decisions about medicines in its note's plan (医嘱), so that the note's signature
// covers them. Each is a marked line. The lines are never read back as facts: the patient summary has those.
package noteplan

import (
	"regexp"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

const marker = "【用药】"

var markedLine = regexp.MustCompile(`\s*` + marker + `[^\r\n]*`)

// Editor is the contribution that corrects the actor's own saved note from its order form.
type Editor struct {
	care.Contribution // nil; it only marks the type

	Edit func(d *care.Deed, note care.ID, change func(plan string) string) error
	// Conclude changes the diagnosis, its code and the plan.
	Conclude func(d *care.Deed, note care.ID, change func(*chart.NoteText)) error
}

// decider is an order form's input that can carry decisions.
type decider interface {
	Decisions(d *care.Deed, person care.ID) ([]string, error)
	TestsOnly(d *care.Deed) ([]string, error)
}

// WithOrder returns the plan of a new note with the decisions of the order that is saved with it. An order of
// nothing but tests is its own plan.
func WithOrder(d *care.Deed, person care.ID, plan string, order any) (string, error) {
	o, decides := order.(decider)
	if !decides {
		return plan, nil
	}
	tests, err := o.TestsOnly(d)
	if err != nil {
		return plan, err
	}
	if len(tests) > 0 && strings.TrimSpace(plan) == "" {
		plan = "完善检查：" + strings.Join(tests, "、") + "。"
	}
	decisions, err := o.Decisions(d, person)
	if err != nil {
		return plan, err
	}
	return Add(plan, decisions...), nil
}

// Add appends decisions to a plan.
func Add(plan string, decisions ...string) string {
	for _, decision := range decisions {
		plan = strings.TrimSpace(plan + "\n" + marker + decision)
	}
	return plan
}

// Undo removes a decision's line. If the author has reworded that, or the plan has nothing else, it says so instead.
func Undo(plan, decision string) string {
	at := strings.LastIndex(plan, marker+decision)
	if at < 0 {
		return Add(plan, "已撤销："+decision)
	}
	rest := strings.TrimSpace(strings.TrimSpace(plan[:at]) + plan[at+len(marker+decision):])
	if rest == "" {
		return Undo(rest, decision)
	}
	return rest
}

// Typed is a plan without its decisions, which belong to one visit of one patient.
func Typed(plan string) string { return strings.TrimSpace(markedLine.ReplaceAllString(plan, "")) }
