package audit

import (
	"errors"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Asking is the input of audit.ask-bulk.
type Asking struct {
	Why   string `json:"why"`
	Most  int    `json:"most"`
	Until string `json:"until" form:"day"` // yyyy-mm-dd: the last day
}

const (
	longestBulk = 92 // days
	mostPeople  = 1_000_000
)

// Check implements care.Checked.
func (in Asking) Check() error {
	if n := len([]rune(strings.TrimSpace(in.Why))); n < 4 || n > 300 {
		return protocol.Refuse("reason-missing", "请写明要做什么，为什么要看这么多人").OnField("why")
	}
	if in.Most < 1 || in.Most > mostPeople {
		return protocol.Refuse("people-wrong", "请填写一天最多看多少人").OnField("most")
	}
	if _, err := time.Parse(time.DateOnly, in.Until); err != nil {
		return protocol.Refuse("day-wrong", "日期有误").OnField("until")
	}
	return nil
}

// askBulk asks for a second person's word. Without a line it waits for the county, like everything.
func askBulk() care.Action {
	a := act("audit.ask-bulk", "申请批量查看", care.Askers...)
	a.Place = care.Everywhere
	return care.Do(a, func(d *care.Deed, in Asking) error {
		day, err := time.ParseInLocation(time.DateOnly, in.Until, care.Zone)
		until := day.AddDate(0, 0, 1)
		if err != nil || !until.After(d.Now()) || until.After(d.Now().AddDate(0, 0, longestBulk)) {
			return protocol.Refuse("day-wrong", "请填写今天以后、三个月以内的日期").OnField("until")
		}
		id := d.NewID()
		b := care.Bulk{By: d.Actor.ID, Role: d.Actor.Role, Site: d.Site(), Why: strings.TrimSpace(in.Why), Most: in.Most, Until: until, At: d.Now(), State: care.BulkAsked}
		if err := putBulk(d, id, &b); err != nil {
			return err
		}
		t := care.Task{Reason: "bulk", For: care.Supervisor, Site: d.Site(), About: care.BulkKind.Ref(id), Path: "/audit/bulk", Words: "有批量调阅申请待审批"}
		if d.Actor.Role == care.Supervisor {
			t.For = care.Security
		}
		return t.Open(d, bulkTask(id))
	})
}

func bulkTask(id care.ID) care.ID { return "bulk-" + id }

// putBulk has the word reach the station where it was asked for.
func putBulk(d *care.Deed, id care.ID, b *care.Bulk) error {
	draft := protocol.Draft{Ref: care.BulkKind.Ref(id)}
	if b.Site != protocol.County {
		draft.Scopes = []protocol.Scope{protocol.SiteScope(b.Site)}
	}
	_, err := care.Write(d, care.BulkKind, draft, b)
	return err
}

// Decision is the input of audit.decide-bulk.
type Decision struct {
	Bulk    care.ID `json:"bulk"`
	Granted bool    `json:"granted"`
	Note    string  `json:"note,omitempty"`
}

// Check implements care.Checked.
func (in Decision) Check() error {
	if n := len([]rune(strings.TrimSpace(in.Note))); !in.Granted && n < 2 || n > 300 {
		return protocol.Refuse("note-missing", "请写明为什么不同意").OnField("note")
	}
	return nil
}

// decideBulk is the second person's word.
func decideBulk() care.Action {
	a := act("audit.decide-bulk", "批准批量查看", care.Supervisor, care.Security)
	a.Assured = 2
	return care.Do(a, func(d *care.Deed, in Decision) error {
		b, err := openBulk(d, in.Bulk)
		switch {
		case err != nil:
			return err
		case b.By == d.Actor.ID || b.Role == care.Supervisor && d.Actor.Role == care.Supervisor:
			return protocol.Refuse("two-people", "不能批准自己的申请；督导的申请由安全管理员决定")
		case !b.Until.After(d.Now()):
			return protocol.Refuse("bulk-over", "申请的日期已经过了，请本人重新申请").Offer("/audit/bulk")
		}
		b.State = care.BulkRefused
		if in.Granted {
			b.State = care.BulkApproved
		}
		b.Approver, b.Decided, b.Note = d.Actor.ID, d.Now(), strings.TrimSpace(in.Note)
		return putBulk(d, in.Bulk, &b)
	})
}

func openBulk(r protocol.Reader, id care.ID) (care.Bulk, error) {
	b, _, err := care.Read(r, care.BulkKind, id)
	if errors.Is(err, protocol.ErrNotFound) || err == nil && b.State != care.BulkAsked {
		err = protocol.Refuse("no-request", "没有这个申请，或者已经有人决定").Offer("/audit/bulk")
	}
	return b, err
}

type bulkNamed struct {
	Bulk care.ID `json:"bulk"`
}

// lapseBulk writes down that nobody decided in time.
func lapseBulk() care.Action {
	return care.Do(act("audit.lapse-bulk", "批量查看的申请过期", care.System), func(d *care.Deed, in bulkNamed) error {
		b, err := openBulk(d, in.Bulk)
		if err != nil || b.Until.After(d.Now()) {
			return err
		}
		b.State, b.Decided = care.BulkLapsed, d.Now()
		return putBulk(d, in.Bulk, &b)
	})
}

// lapsed lists what nobody decided in time, in the county.
func lapsed(r protocol.Reader) (out []care.Request, err error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	asked, err := care.All(r, care.BulkKind, care.BulksByState.Where(string(care.BulkAsked)))
	for i := 0; i < len(asked) && err == nil; i++ {
		if asked[i].Value.Until.After(r.Now()) {
			continue
		}
		var in []byte
		in, err = protocol.Encode(&bulkNamed{asked[i].Ref.ID})
		out = append(out, care.Request{Actor: care.Machine("audit"), Name: "audit.lapse-bulk", Input: in})
	}
	return out, err
}

// Limit is the input of audit.limit-bulk.
type Limit struct {
	Most int `json:"most"`
}

// Check implements care.Checked.
func (in Limit) Check() error {
	if in.Most < 20 || in.Most > mostPeople {
		return protocol.Refuse("people-wrong", "至少 20 人，否则日常接诊也会被拦截").OnField("most")
	}
	return nil
}

// limitBulk sets from how many people on a second person's word is needed, everywhere.
func limitBulk() care.Action {
	a := act("audit.limit-bulk", "设定批量查看的人数", care.Security)
	a.Assured = 2
	return care.Do(a, func(d *care.Deed, in Limit) error {
		draft := protocol.Draft{Ref: care.BulkLimitRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err := care.Write(d, care.BulkLimitKind, draft, &care.BulkLimit{Most: in.Most, By: d.Actor.ID, At: d.Now()})
		return err
	})
}

// Seen tells whom somebody looked at on a day, at all sites: the door, which counts them, and whoever has to tell people that the
// account was taken.
func Seen(r protocol.Reader, who care.ID, day time.Time) (out []care.ID, err error) {
	days, err := care.All(r, DayKind, DaysByActor.For(who).Since(day).Before(day.AddDate(0, 0, 1)))
	for i := range days {
		for _, e := range days[i].Value.Entries {
			if e.Actor == who && e.How == "seen" && days[i].Value.Person != who { // that day holds their lists
				out = append(out, days[i].Value.Person)
				break
			}
		}
	}
	return out, err
}
