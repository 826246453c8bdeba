package homevisit

import (
	"net/url"
	"time"

	"xiangyi/protocol/care"
)

// AccountChanged is the reason of an entry that was held only because its token no longer stands for the doctor.
const AccountChanged = "下载名单后，医生的账号已停用，或密码、身份有变动"

// HeldList is the held entries that the viewer may decide, oldest first.
type HeldList struct {
	Ready []HeldRow // can be filed as they arrived
	Apart []HeldRow
}

// HeldRow has only a link and a title if the resident's consent is missing.
type HeldRow struct {
	Href, Name, DoctorName string
	Title, Reason          string // zh-CN
	Visited                time.Time
	Urgent                 bool
	Own                    bool // the viewer made the visit
	Shown                  []ShownValue
	Input                  string // a care.BatchRow; empty unless it is ready
}

func heldList(l *care.Look, _ struct{}) (list HeldList, _ error) {
	inbox, err := care.NewTaskInbox(l, care.TaskTypesOf(l.Roster()), l.Actor)
	if err != nil {
		return list, err
	}
	tasks, err := heldTask.List(l, "")
	if err != nil {
		return list, err
	}
	for _, t := range tasks {
		if !inbox.MayTake(t.Value) {
			continue
		}
		row := HeldRow{Href: t.Value.Path, Title: heldTask.Label, Urgent: t.Value.Now}
		if err := row.describe(l, &t.Value); err != nil && !care.IsRefusal(err) {
			return list, err
		}
		if row.Input == "" {
			list.Apart = append(list.Apart, row)
		} else {
			list.Ready = append(list.Ready, row)
		}
	}
	return list, nil
}

func (row *HeldRow) describe(l *care.Look, t *care.Task) error {
	if err := l.NeedConsent(t.Person, care.ConsentHealth); err != nil {
		return err
	}
	h, _, err := care.Read(l, HeldKind, t.About.ID)
	if err != nil {
		return err
	}
	p, err := care.ReadOrNone(l, care.ResidentKind, h.Person)
	if err != nil {
		return err
	}
	l.Listed(h.Person)
	row.Name, row.Visited, row.Reason = p.Name, h.Visited, h.Reason
	form := h.formIn(l.Roster())
	if form == nil {
		return nil
	}
	row.Title = form.Title
	if h.Outcome == InError {
		row.Reason = inErrorWords
	}
	if h.Outcome != "" || h.Reason != AccountChanged || row.Urgent {
		return nil
	}
	prepared, err := actionOrDoubt(l, form, &h.Entry)
	if err != nil {
		return err
	}
	if prepared.Doubt != "" { // it has arisen since
		row.Reason = prepared.Doubt
		return nil
	}
	row.DoctorName, row.Own = care.StaffLabel(l, h.Doctor), h.Doctor == l.Actor.ID
	row.Shown = shownValues(form.Controls(), h.Values)
	row.Input = care.BatchRow(p.Name, url.Values{"entry": {string(t.About.ID)}, "asArrived": {"true"}})
	return nil
}
