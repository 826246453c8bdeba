package notifiable

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// withinDeadline has a reaction answer a Change from before the upgrade only while a report on it can still be on time.
func withinDeadline(re care.Reaction) care.Reaction {
	re.OnHistory = func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		if r.Now().Sub(care.DateOfChange(&c, r.Now())) > 24*time.Hour {
			return nil, nil
		}
		return re.Do(r, c)
	}
	return re
}

var unreportedNotes = care.UpgradePass{
	Name:   "notifiable.unreported",
	Effect: "The township gets a task for each notifiable diagnosis of the last 30 days that is not reported",
	Pending: func(r protocol.Reader) (items []care.UpgradeItem, _ error) {
		q := chart.AllVisitNotes.Since(r.Now().Add(-lookBack))
		for after, more := "", true; more; more = after != "" {
			page, next, err := care.List(r, chart.VisitNoteKind, q, 1000, after)
			if err != nil {
				return nil, err
			}
			after = next
			for i := range page {
				open, _, _, err := taskChanges(r, page[i].Ref.ID)
				if err != nil {
					return nil, err
				}
				if open == nil {
					continue
				}
				input, err := protocol.Encode(noteInput{page[i].Ref.ID})
				if err != nil {
					return nil, err
				}
				request := care.Request{Actor: care.Machine("notifiable"), Name: actFollow, Input: input}
				items = append(items, care.UpgradeItem{About: page[i].Ref, Request: request})
			}
		}
		return items, nil
	},
}
