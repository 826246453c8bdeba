package order

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
)

// A restored county gets orders and slot counts back from its stations. An order that reached no station leaves no
// trace, so each hospital gets a task to compare its own list with ours.

const (
	reconcilePath  = "/order/reconcile"
	reconcileTitle = "恢复备份后核对检查申请"
	reconcileSteps = "备份之后提交的申请可能丢失，其名额可能重复约出。请将医院尚未执行的 XY 申请单与「检查申请审签」的待执行列表核对；缺失的，请在医院取消、通过支付机构退款，并通知居民重新申请。未接接口的医院，14 天内可能有居民持确认通知前来，请予安排。"
	reconcileEarly = "卫生站还在补传记录，请等补传完毕再核对"
)

// reconcileID names a hospital's task for the restore that began a proof log.
func reconcileID(org, log care.ID) care.ID { return "order-reconcile-" + org + "-" + log }

func publishedHead(r protocol.Reader, log care.ID) (protocol.PublishedHead, error) {
	return care.ReadOrNone(r, care.HeadKind, log)
}

// untoldHospitals lists those with a schedule and no task yet, while a slot sold before the restore can be ahead.
func untoldHospitals(r protocol.Reader, log care.ID) (out []care.ID, err error) {
	head, err := publishedHead(r, log)
	if n := len(head.Restored); n == 0 || r.Now().Sub(head.Restored[n-1].At) > (horizonDays+1)*day {
		return nil, err
	}
	places, err := hospitals(r)
	exists := func(at protocol.Ref) bool {
		there, readErr := care.Exists(r, at)
		err = cmp.Or(err, readErr)
		return there
	}
	for _, place := range places {
		org := care.ID(place.Code)
		scheduled := func(c care.Coded) bool {
			return exists(ScheduleKind.Ref(scheduleID(org, servicerequest.Category(c.Code))))
		}
		if slices.ContainsFunc(categories, scheduled) && !exists(care.TaskKind.Ref(reconcileID(org, log))) {
			out = append(out, org)
		}
	}
	return out, err
}

func openReconciliations(d *care.Deed, log ByID) error {
	orgs, err := untoldHospitals(d, log.ID)
	for _, org := range orgs {
		t := care.Task{
			Reason: "order", For: care.Supervisor, About: care.OrganisationKind.Ref(org), Path: reconcilePath,
			Words: "县中心已从备份恢复，检查名额可能重复约出，请督促医院核对",
		}
		err = cmp.Or(err, t.Open(d, reconcileID(org, log.ID)))
	}
	return err
}

// unreconciled lists the proof logs for which a hospital's task is open.
func unreconciled(r protocol.Reader, org care.ID) (logs []care.ID, err error) {
	all, err := care.All(r, care.TaskKind, care.TasksByAbout.For(org))
	for _, t := range all {
		if log, ok := strings.CutPrefix(string(t.Ref.ID), string(reconcileID(org, ""))); ok && t.Value.State == "open" {
			logs = append(logs, care.ID(log))
		}
	}
	return logs, err
}

type reconcileInput struct {
	Org care.ID `json:"org"`
	Log care.ID `json:"log"`
}

func reconcile(d *care.Deed, in reconcileInput) error {
	if err := needStaffOf(d, d.Actor, in.Org); err != nil {
		return err
	}
	if d.Clock().Frozen {
		return protocol.Refuse("stations-awaited", reconcileEarly)
	}
	if logs, err := unreconciled(d, in.Org); err != nil || !slices.Contains(logs, in.Log) {
		return err
	}
	return care.DecideTask(d, reconcileID(in.Org, in.Log), "reconciled")
}

func reconcileCount(l *care.Look) ([]care.Count, error) {
	if l.Site() != protocol.County || l.Actor.Role != care.CountyDoctor {
		return nil, nil
	}
	me, readErr := staffMember(l, l.Actor.ID)
	logs, err := unreconciled(l, me.Organisation)
	if err := cmp.Or(readErr, err); err != nil || len(logs) == 0 {
		return nil, err
	}
	return []care.Count{{Label: reconcileTitle, Icon: "flask-conical", Path: reconcilePath, Count: len(logs)}}, nil
}

func reconcilePage(l *care.Look, _ struct{}) (p Office, err error) {
	places, err := hospitals(l)
	t := table("", "没有要核对的检查申请", "医院", "所用备份的时间", "从备份恢复的时间", "操作")
	for _, place := range places {
		if needStaffOf(l, l.Actor, care.ID(place.Code)) != nil {
			continue
		}
		logs, readErr := unreconciled(l, care.ID(place.Code))
		err = cmp.Or(err, readErr)
		for _, log := range logs {
			done := post("核对完毕", "reconcile", reconcilePath, "org", place.Code, "log", string(log))
			cells := []screen.Cell{{Text: place.Label}, {}, {}, {Buttons: []screen.Button{done}}}
			head, readErr := publishedHead(l, log)
			if n := len(head.Restored); n > 0 {
				cells[1].Text, cells[2].Text = screen.Stamp(head.Restored[n-1].From.At), screen.Stamp(head.Restored[n-1].At)
			}
			t.Rows, err = append(t.Rows, screen.Row{Cells: cells}), cmp.Or(err, readErr)
		}
	}
	if p.Tables = []screen.Table{t}; len(t.Rows) == 0 {
		return p, err
	}
	if l.Actor.Role == care.CountyDoctor {
		p.Buttons = []screen.Button{{Label: "检查申请审签", Href: workPath + "?status=" + string(servicerequest.Active)}}
	}
	p.Notice = &screen.Notice{Kind: screen.Warn, Title: "县中心已从备份恢复", Text: reconcileSteps}
	if l.Clock().Frozen {
		p.Notice.Text = reconcileEarly
	}
	return p, err
}
