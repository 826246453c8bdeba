package fleet

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/idnumber"
	"xiangyi/protocol/codec/normal"
)

// KindAlerting is the kind of the county's one record of whom to alert.
const KindAlerting protocol.Kind = "fleet-alerting"

var alertingRef = protocol.Ref{Kind: KindAlerting, ID: "county"}

// Alerting says who is told of a failing machine, and when they last were.
type Alerting struct {
	Phones        []string      `json:"phones,omitempty"` // duty numbers
	Minutes       int           `json:"minutes"`          // without contact, after which a station is silent
	PagedStations time.Time     `json:"pagedStations,omitzero"`
	PagedNodes    time.Time     `json:"pagedNodes,omitzero"`
	Rest          protocol.Rest `json:",unknown"`
}

var AlertingKind = care.Declare[Alerting](KindAlerting, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Edits: care.EditedWhole, Decider: care.Operator})

const (
	defaultMinutes = 120
	minMinutes     = 5
	maxMinutes     = 7 * 24 * 60
	maxPhones      = 5

	// holdDown is how long a problem must stand before its task opens, and holdOpen how long it must be gone before the
	// task closes. They keep restarts and flapping out of the ledger.
	holdDown = time.Minute
	holdOpen = 2 * time.Minute
	// reconnectTime lets the stations find a county that was itself away.
	reconnectTime = 5 * time.Minute
	// smsInterval makes one message of a power cut in fifty villages.
	smsInterval = 30 * time.Minute

	reasonPrefix = "fleet-"
	kindNode     = "county-node"
)

func readAlerting(r protocol.Reader) (Alerting, error) {
	a, err := care.ReadOrNone(r, AlertingKind, alertingRef.ID)
	if a.Minutes == 0 {
		a.Minutes = defaultMinutes
	}
	return a, err
}

func (a *Alerting) paged(nodes bool) *time.Time {
	if nodes {
		return &a.PagedNodes
	}
	return &a.PagedStations
}

// AlertingForm is the input of fleet.set-alerting.
type AlertingForm struct {
	Phones  string `json:"phones,omitempty"`
	Minutes int    `json:"minutes"`
}

func (in AlertingForm) phones() (out []string, err error) {
	numbers, rest := normal.Phones(in.Phones)
	bad := !normal.Blank(rest) || len(numbers) > maxPhones
	for _, n := range numbers {
		_, err := idnumber.ParsePhone(n.Digits)
		if bad = bad || err != nil || !n.Mobile; !slices.Contains(out, n.Digits) {
			out = append(out, n.Digits)
		}
	}
	if bad {
		return nil, protocol.Refuse("bad-phones", "请填写最多 %d 个 11 位手机号，用逗号隔开", maxPhones).OnField("phones")
	}
	return out, nil
}

func setAlerting() care.Action {
	return care.Do(step("fleet.set-alerting", "设置故障通知"), func(d *care.Deed, in AlertingForm) error {
		if in.Minutes < minMinutes || in.Minutes > maxMinutes {
			return protocol.Refuse("bad-minutes", "请填写 %d 到 %d 分钟", minMinutes, maxMinutes).OnField("minutes")
		}
		a, err := readAlerting(d)
		if err != nil {
			return err
		}
		if a.Phones, err = in.phones(); err != nil {
			return err
		}
		a.Minutes = in.Minutes
		return care.Put(d, AlertingKind, alertingRef.ID, &a)
	})
}

// alert is one problem of one machine.
type alert struct {
	Machine string  `json:"machine"`
	Node    bool    `json:"node,omitzero"`
	Problem Problem `json:"problem"`
}

func openAlerts(r protocol.Reader) (map[alert]care.Found[care.Task], error) {
	q := care.TasksByFor.Where(string(care.Operator), "open")
	tasks, err := care.All(r, care.TaskKind, q)
	out := map[alert]care.Found[care.Task]{}
	for _, t := range tasks {
		if code, ours := strings.CutPrefix(t.Value.Reason, reasonPrefix); ours {
			out[alert{string(t.Value.About.ID), t.Value.About.Kind == kindNode, Problem(code)}] = t
		}
	}
	return out, err
}

func systemStep(name protocol.ActionName, title string) care.Action {
	a := step(name, title)
	a.Roles = []care.Role{care.System}
	return a
}

type raising struct {
	alert
	Since time.Time `json:"since,omitzero"` // a silent station's last contact
}

func raise() care.Action {
	return care.Do(systemStep("fleet.raise", "报告机器故障"), func(d *care.Deed, in raising) error {
		task := care.Task{
			Reason: reasonPrefix + string(in.Problem),
			For:    care.Operator,
			Site:   protocol.Site(in.Machine),
			About:  care.AdmissionRef(protocol.Site(in.Machine)),
			Words:  in.Problem.Words(),
			Path:   HealthPath,
			Since:  in.Since,
		}
		if in.Node {
			task.Site, task.About.Kind = protocol.County, kindNode
		}
		return task.Open(d, reasonPrefix+d.NewID())
	})
}

type recovery struct {
	Task string `json:"task"`
}

func resolve() care.Action {
	return care.Do(systemStep("fleet.resolve", "机器故障已排除"), func(d *care.Deed, in recovery) error {
		return care.DecideTask(d, care.ID(in.Task), "recovered")
	})
}

type paging struct {
	Nodes bool `json:"nodes,omitzero"`
}

func notifyDuty() care.Action {
	return care.Do(systemStep("fleet.notify-duty", "短信通知值班人员"), func(d *care.Deed, in paging) error {
		a, err := readAlerting(d)
		if err != nil || d.Now().Sub(*a.paged(in.Nodes)) < smsInterval {
			return err
		}
		*a.paged(in.Nodes) = d.Now()
		if err := care.Put(d, AlertingKind, alertingRef.ID, &a); err != nil {
			return err
		}
		n := care.Notice{Text: "有村卫生站故障或失联，请登录县平台查看运行状况。"}
		if in.Nodes {
			n = care.Notice{Text: "县中心有节点故障，请马上登录县平台查看运行状况。"}
		}
		n.About, n.Path = alertingRef, HealthPath
		for i, phone := range a.Phones {
			n.Phone, n.Reason = phone, fmt.Sprintf("duty-%d-%d-%d", d.Now().Unix(), bit(in.Nodes), i)
			if err := care.NotifyNumber(d, n); err != nil {
				return err
			}
		}
		return nil
	})
}

// Watch turns surveys into tasks and messages. The leader has one for its term. It is not safe for concurrent use.
type Watch struct {
	began   time.Time
	pending map[alert]time.Time // since when the survey and the tasks disagree
}

// Due lists what to run after a survey. While nothing changes, that is nothing.
func (w *Watch) Due(r protocol.Reader, all []Machine) ([]care.Request, error) {
	now := r.Now()
	if w.began.IsZero() {
		w.began = now
	}
	open, err := openAlerts(r)
	if err != nil {
		return nil, err
	}
	settings, err := readAlerting(r)
	if err != nil {
		return nil, err
	}
	var due []care.Request
	run := func(name protocol.ActionName, in any) {
		input, _ := protocol.Encode(in) // small structs of this file
		due = append(due, care.Request{Actor: care.Machine("fleet"), Name: name, Input: input})
	}
	before := w.pending
	w.pending = map[alert]time.Time{}
	lasted := func(a alert, d time.Duration) bool {
		if w.pending[a] = before[a]; before[a].IsZero() {
			w.pending[a] = now
		}
		if now.Sub(w.pending[a]) < d {
			return false
		}
		delete(w.pending, a)
		return true
	}
	standing, unreported := map[alert]bool{}, map[alert]bool{}
	for _, m := range all {
		unreported[alert{Machine: m.Name, Node: m.Node}] = slices.Contains(m.Problems, Unreported)
		for _, p := range m.Problems {
			a := alert{m.Name, m.Node, p}
			_, known := open[a]
			standing[a] = true
			early := p == Silent && now.Sub(w.began) < reconnectTime
			if p.alertsOperator() && !known && !early && lasted(a, holdDown) {
				in := raising{alert: a}
				if p == Silent {
					in.Since = m.Contact.At
				}
				run("fleet.raise", in)
			}
		}
	}
	untold := map[bool]bool{}
	for a, task := range open {
		// Without a report, only renewed contact is known to have ended a problem.
		unknown := unreported[alert{Machine: a.Machine, Node: a.Node}] && a.Problem != Silent && a.Problem != NodeDown
		if standing[a] || unknown {
			untold[a.Node] = untold[a.Node] || task.Value.Opened.After(*settings.paged(a.Node))
		} else if lasted(a, holdOpen) {
			run("fleet.resolve", recovery{string(task.Ref.ID)})
		}
	}
	for _, nodes := range []bool{true, false} {
		if untold[nodes] && len(settings.Phones) > 0 && now.Sub(*settings.paged(nodes)) >= smsInterval {
			run("fleet.notify-duty", paging{nodes})
		}
	}
	return due, nil
}
