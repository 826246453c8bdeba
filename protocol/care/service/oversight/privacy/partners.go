package privacy

import (
	"errors"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// renewalDays is how long before a partnership ends somebody hears of it: as long as a new contract, its
// assessment and two people's word take.
const renewalDays = 45

// Reminder is the input of privacy.partner-due.
type Reminder struct {
	Partner care.ID `json:"partner"`
	Title   string  `json:"title"`
}

// partnersDue lists whom the county is joined with and who gets nothing now, or soon will not.
func partnersDue(roster []care.Service) func(protocol.Reader) ([]care.Request, error) {
	return func(r protocol.Reader) ([]care.Request, error) {
		all, err := care.PartnersOf(r, roster)
		if err != nil {
			return nil, err
		}
		var out []care.Request
		for _, p := range all {
			task, id, err := reminderOf(r, Reminder{p.Name, p.Title})
			if err != nil {
				return nil, err
			}
			if task == nil {
				continue
			}
			if told, err := care.Exists(r, care.TaskKind.Ref(id)); told || err != nil {
				if err != nil {
					return nil, err
				}
				continue
			}
			in, err := protocol.Encode(&Reminder{p.Name, p.Title})
			if err != nil {
				return nil, err
			}
			out = append(out, care.Request{Actor: care.Machine("privacy"), Name: "privacy.partner-due", Input: in})
		}
		return out, nil
	}
}

// reminderOf is what somebody has to do about a partner now; nil: nothing. Its name comes from the entry as
// it stands, so that a change of it that mends nothing is asked about again.
func reminderOf(r protocol.Reader, p Reminder) (*care.Task, care.ID, error) {
	ref := care.UseKind.Ref(p.Partner)
	rec, err := r.Get(ref)
	state := "none"
	if err == nil {
		state = string(rec.Head().Rev.ID())
	} else if !errors.Is(err, protocol.ErrNotFound) {
		return nil, "", err
	}
	t := care.Task{Reason: "partner", For: care.Supervisor, About: ref, Path: "/privacy/register"}
	why := care.MayGive(r, p.Partner)
	refusal, stopped := protocol.AsRefusal(why)
	if stopped {
		if refusal.Code == "partner-not-approved" {
			t.For = care.Security
		}
		t.Words = p.Title + "：" + refusal.Words
		return &t, "partner-" + p.Partner + "-stopped-" + care.ID(state), nil
	}
	if why != nil {
		return nil, "", why
	}
	u, err := care.ReadOrNone(r, care.UseKind, ref.ID)
	if err != nil {
		return nil, "", err
	}
	until, next := u.InForce(r.Now()).Until, u.Newest()
	if until > r.Now().In(care.Zone).AddDate(0, 0, renewalDays).Format(time.DateOnly) {
		return nil, "", nil
	}
	if next.Until > until && !next.Assessed.IsZero() && next.Since.IsZero() {
		t.For, t.Words = care.Security, fmt.Sprintf("%s：续签和影响评估等您批准。现在的到 %s 为止，之后自动停止给出信息", p.Title, until)
		return &t, "partner-" + p.Partner + "-renewed-" + care.ID(state), nil
	}
	t.Words = fmt.Sprintf("%s：合同和影响评估到 %s 为止，到期后自动停止给出信息。请续签并重新评估", p.Title, until)
	return &t, "partner-" + p.Partner + "-ends-" + care.ID(state), nil
}

// partnerDue opens the task.
func partnerDue() care.Action {
	return care.Do(deed("privacy.partner-due", "提醒合作方快到期", 0, care.System), func(d *care.Deed, in Reminder) error {
		t, id, err := reminderOf(d, in)
		if err != nil || t == nil {
			return err
		}
		t.Site = d.Site()
		return t.Open(d, id)
	})
}

// forgetReminders closes what was open about an entry.
func forgetReminders(d *care.Deed, id care.ID) error {
	open, err := care.All(d, care.TaskKind, care.TasksByAbout.For(id))
	for i := 0; i < len(open) && err == nil; i++ {
		if t := &open[i]; t.Value.About == care.UseKind.Ref(id) && t.Value.State == "open" {
			err = care.DecideTask(d, t.Ref.ID, "looked-at")
		}
	}
	return err
}
