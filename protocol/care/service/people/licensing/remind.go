package licensing

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// noticeDays is how long before a paper ends somebody is told: as long as its renewal takes.
const noticeDays = 60

// Reminder is the input of dossier.remind.
type Reminder struct {
	Holder
	Sort  care.PaperSort `json:"sort"`
	Until string         `json:"until"`
	Place care.ID        `json:"place,omitempty"` // of a filing: there is one for each house
}

// remind opens one task for each paper that is about to end.
func remind() care.Action {
	return care.Do(act("dossier.remind", "提醒资质快到期", care.System), func(d *care.Deed, in Reminder) error {
		name, err := in.known(d)
		if err != nil {
			return err
		}
		t := care.Task{Reason: "dossier", For: care.Supervisor, Site: d.Site(), About: in.ref(), Path: "/dossier",
			Words: fmt.Sprintf("%s：%s到 %s 为止，到期后不能排班。请办理延续并登记新的证件", name, label(in.Sort), in.Until)}
		return t.Open(d, taskID(in.Holder, in.Sort, in.Place, in.Until))
	})
}

func taskID(h Holder, s care.PaperSort, place care.ID, until string) care.ID {
	id := "dossier-" + h.ref().ID + "-" + care.ID(s)
	if place != "" {
		id += "-" + place
	}
	return id + "-" + care.ID(until)
}

// placeOf tells papers apart of which somebody has several at once: who sees people in three houses has a filing in
// each, and each ends by itself.
func placeOf(p *care.Paper) care.ID {
	if p.Sort == care.Filing {
		return p.Organisation
	}
	return ""
}

// renewed closes what was open about earlier papers in whose place a new one stands.
func renewed(d *care.Deed, h Holder, earlier []care.Paper, by *care.Paper) error {
	for i := range earlier {
		p := &earlier[i]
		if p.Sort != by.Sort || placeOf(p) != placeOf(by) || p.Until == "" {
			continue
		}
		if err := care.DecideTask(d, taskID(h, p.Sort, placeOf(p), p.Until), "renewed"); err != nil {
			return err
		}
	}
	return nil
}

// ending is what the last of each sort and place says, when it ends soon or has ended.
func ending(papers []care.Paper, now time.Time) (out []care.Paper) {
	soon := now.In(care.Zone).AddDate(0, 0, noticeDays).Format(time.DateOnly)
	for i := range papers {
		p := &papers[i]
		later := func(q care.Paper) bool {
			return q.Sort == p.Sort && placeOf(&q) == placeOf(p) && !q.Ended && (q.Until == "" || q.Until > p.Until)
		}
		if !p.Ended && p.Until != "" && p.Until <= soon && !slices.ContainsFunc(papers, later) {
			out = append(out, *p)
		}
	}
	return out
}

func chores(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	all, err := holders(r)
	var out []care.Request
	for _, h := range all {
		for _, p := range ending(h.papers, r.Now()) {
			in, err := protocol.Encode(&Reminder{h.Holder, p.Sort, p.Until, placeOf(&p)})
			if err != nil {
				return nil, err
			}
			out = append(out, care.Request{Actor: care.Machine("dossier"), Name: "dossier.remind", Input: in,
				Key: "dossier:" + string(p.Sort) + ":" + p.Until + ":" + string(h.ID+placeOf(&p))})
		}
	}
	return out, err
}
