package notifiable

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// ruledTaskTypes adds the rules here, since they read the types' own lists.
func ruledTaskTypes() care.TaskTypeList {
	card, noFiler := cardTask, noFilerTask
	card.OpenWhile = care.TaskRule{Reads: []protocol.Kind{KindCard}, Result: cardResult}
	noFiler.OpenWhile = care.TaskRule{Reads: []protocol.Kind{KindFiler}, Result: noFilerResult}
	return care.TaskTypeList{card, noFiler}
}

// cardResult ends a task that asks for something other than what the note and its card now need.
func cardResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	_, _, stale, err := taskChanges(r, t.About.ID)
	if err != nil {
		return "", err
	}
	if !slices.Contains(stale, id) {
		return "", nil
	}
	return "done", nil
}

// noFilerResult ends the task once every waiting card has somebody to file it.
func noFilerResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	if t.About.Kind != KindFiler {
		return "", nil
	}
	plan, err := planRouting(r)
	if err != nil {
		return "", err
	}
	if plan.unowned {
		return "", nil
	}
	return "done", nil
}
