package staffhome

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/taskoutcome"
	"xiangyi/protocol/care/screen"
)

// otherOutcome is the choice for which the note is the decision.
const otherOutcome = "其他"

// OutcomeInput is the input of today.decide.
type OutcomeInput struct {
	Task    care.ID `json:"task"`
	Outcome string  `json:"outcome,omitempty"` // one of the type's
	Note    string  `json:"note,omitempty"`
}

// decide ends urgent work that leaves no other record.
func decide(types care.TaskTypes) care.Action {
	return care.Do(taskAction("today.decide", "记录处理结果"), func(d *care.Deed, in OutcomeInput) error {
		if err := mayEnd(d, types, in.Task); err != nil {
			return err
		}
		if in.Outcome == otherOutcome {
			in.Outcome = ""
		}
		if err := verifyOutcome(d, in); err != nil {
			return err
		}
		return care.RecordOutcome(d, in.Task, in.Outcome, in.Note)
	})
}

func verifyOutcome(d *care.Deed, in OutcomeInput) error {
	t, err := care.TaskToHandle(d, in.Task)
	if err != nil {
		return err
	}
	for _, check := range care.Contributions[taskoutcome.Check](d.Roster()) {
		if check.Reason != t.Reason {
			continue
		}
		if err := check.Verify(care.Unmasked(d), t, in.Outcome); err != nil {
			return err
		}
	}
	return nil
}

// OutcomeForm asks how an urgent task ended. Nothing is preselected.
type OutcomeForm struct {
	Task     care.ID
	Outcomes screen.Choices
	Note     screen.Field
}

func outcomeForm(task care.ID, outcomes []string) *OutcomeForm {
	if len(outcomes) == 0 {
		return nil
	}
	form := &OutcomeForm{
		Task:     task,
		Outcomes: screen.Choices{Name: "outcome", Legend: "处理结果", Hint: "尚未联系上的，请不要办结", Required: true},
		Note:     screen.Field{Name: "note", Label: "情况和处理", Hint: "选“其他”时必填", Type: "textarea", Optional: true},
	}
	for _, outcome := range outcomes {
		form.Outcomes.Options = append(form.Outcomes.Options, screen.Option{Value: outcome, Label: outcome})
	}
	form.Outcomes.Options = append(form.Outcomes.Options, screen.Option{Value: otherOutcome, Label: otherOutcome})
	return form
}
