package stock

import (
	"strconv"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

type recallInput struct {
	list.Query
	Task care.ID `json:"task"`
}

// RecallPage lists the patients who are still to be contacted about a stopped batch.
type RecallPage struct {
	Task              care.ID
	Path              string
	Subject, Pharmacy string
	Batch, Why        string
	Table             screen.Table
	Fields            []screen.Field // to record an outcome
}

var recallColumns = list.Positional([]string{"名单序号", "患者", "电话", "发药时间", "批号"})

func recallView() care.View {
	v := care.View{Name: ViewRecall, Roles: rx.CounterRoles, Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in recallInput) (RecallPage, error) {
		c, task, err := ownRecall(l, l.Actor, in.Task)
		if err != nil {
			return RecallPage{}, err
		}
		patients, err := c.patients(care.Unmasked(l))
		if err != nil {
			return RecallPage{}, err
		}
		out := RecallPage{
			Task:     in.Task,
			Path:     recallPath(in.Task),
			Subject:  task.Subject,
			Pharmacy: c.Name,
			Batch:    c.Batch,
			Why:      c.Stopped,
		}
		table := list.List[list.Values]{
			Title:   "停售批号的患者",
			Empty:   "没有待联系的患者",
			Path:    out.Path,
			Columns: recallColumns,
			Person:  (*list.Values).Patient,
		}
		if task.State == "open" {
			table.Hint = "待办在联网后自动办结。仍未办结的，请在县平台打开：有的患者本站已没有档案"
		}
		var rows []list.Values
		choices := []screen.Option{{Label: "请选择"}}
		for i := range patients {
			row, name, err := recallRow(l, i+1, &patients[i])
			if err != nil {
				return out, err
			}
			var batch any = c.Batch
			if len(linesOf(&patients[i].Value, c.shelf.id, c.Batch)) == 0 {
				batch = list.Word("未记录，请核对药盒")
			}
			row.Cells = append(row.Cells, batch)
			rows = append(rows, row)
			choices = append(choices, screen.Option{Value: string(patients[i].Ref.ID), Label: name})
		}
		if len(rows) > 0 {
			out.Fields = recallFields(choices)
		}
		table.Rows = list.Of(rows)
		out.Table, err = table.Show(l, in.Query)
		return out, err
	})
}

// recallRow leaves out who got a protected prescription, since the page names the medicine. Its sale asks for an opening.
func recallRow(l *care.Look, n int, f *care.Found[medicationdispense.Handout]) (row list.Values, label string, _ error) {
	locked, err := handoutLocked(l, f)
	if err := forms.UnlessRefusal(err); err != nil {
		return row, "", err
	}
	var person care.Person
	if !locked {
		person, err = care.ReadOrNone(l, care.ResidentKind, f.Value.Person)
		if err := forms.UnlessRefusal(err); err != nil {
			return row, "", err
		}
	}
	who, label := screen.Cell{Text: care.NotListed, Href: paths.Sale(f.Ref.ID)}, strconv.Itoa(n)
	if person.Name != "" {
		row.Person, who.Text, who.Recorded = f.Value.Person, person.Name, true
		label += " " + person.Name
	}
	row.Cells = []any{n, who, person.Phone, f.Value.At}
	return row, label, nil
}

// handoutLocked also asks the prescription, which may have been protected later. Another village's station lacks it.
func handoutLocked(l *care.Look, f *care.Found[medicationdispense.Handout]) (bool, error) {
	ref := chart.PrescriptionKind.Ref(f.Value.Prescription)
	held, err := care.Exists(care.Unmasked(l), ref)
	if err != nil {
		return true, err
	}
	if !held {
		ref = f.Ref
	}
	return care.LockedRef(l, ref)
}

func recallFields(patients []screen.Option) []screen.Field {
	outcomes := []screen.Option{{Label: "请选择"}}
	for _, o := range recallOutcomes {
		outcomes = append(outcomes, screen.Option{Value: o.Code, Label: o.Label})
	}
	return []screen.Field{
		{Name: "handout", Label: "患者", Type: "select", Width: 20, Options: patients},
		{Name: "outcome", Label: "处理结果", Type: "select", Width: 30, Options: outcomes},
		{Name: "remark", Label: "备注", Optional: true, MaxLength: maxRecallRemark},
	}
}

// sharedRecalls puts a list on the home page of whoever can work through it although its task is another role's: the
// place's own staff, and the pharmacists who reach it.
func sharedRecalls(l *care.Look) (out []care.Task, _ error) {
	open, err := recallType().List(l, "")
	if err != nil {
		return nil, err
	}
	for _, f := range open {
		if f.Value.For == l.Actor.Role {
			continue
		}
		err := needOwnRecall(l, l.Actor, &f.Value)
		if err == nil {
			out = append(out, f.Value)
		}
		if err := forms.UnlessRefusal(err); err != nil {
			return nil, err
		}
	}
	return out, nil
}
