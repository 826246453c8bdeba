package report

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

// Desk is the list of reports for staff, newest first, and what waits for them.
type Desk struct {
	Critical     []Row // critical values that nobody dealt with
	Held         int
	Refused      int
	HeldCritical int // reports of both
	HeldDangers  int // documents, whose danger can also be an allergy or a medicine
	Rows         []Row
	Older        string
	Table        screen.Table // of Rows

	Review []Row // wait for a reading, serious findings first
	Capped bool  // of Review
}

const rowsShown = 50

type deskInput struct {
	list.Recent
	Beside bool `json:"beside,omitzero"` // see workqueue.BesideParam
}

func desk() care.View {
	return care.Show(care.View{Name: "report.desk", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Shared: true},
		func(l *care.Look, in deskInput) (out Desk, err error) {
			if !in.Beside {
				if err := out.addRecent(l, in); err != nil {
					return out, err
				}
			}
			if out.Critical, err = criticalRows(l); err != nil {
				return out, err
			}
			if err := out.addReview(l); err != nil {
				return out, err
			}
			held, err := heldHere(l)
			for i := range held {
				out.countHeld(&held[i].Value)
			}
			return out, err
		})
}

func (d *Desk) countHeld(h *diagnosticreport.Held) {
	if h.Why == heldRefused {
		d.Refused++
	} else {
		d.Held++
	}
	if highest(heldAlerts(h)) != diagnosticreport.AlertCritical {
		return
	}
	if h.Document != nil {
		d.HeldDangers++
	} else {
		d.HeldCritical++
	}
}

func (d *Desk) addRecent(l *care.Look, in deskInput) (err error) {
	recent := list.List[Row]{Title: "最近的报告", Path: queuePath, Empty: d.None().Title, Columns: reportColumns}
	recent.Person = func(r *Row) care.ID { return r.Person }
	q := diagnosticreport.AllReports.NewestFirst()
	d.Table, d.Rows, err = list.ShowRecent(l, recent, in.Recent, q, func(rec *protocol.Record) (Row, error) {
		return staffRow(l, rec)
	})
	d.Older = d.Table.Pager.Next
	return err
}

var reportColumns = []list.Column[Row]{
	{Label: "报告时间", Value: func(r *Row) any { return r.Issued }},
	{Label: "居民", Value: func(r *Row) any {
		return screen.Cell{Text: cmp.Or(r.Name, "未同步的居民"), Recorded: r.Name != "", Href: "/report/person/" + string(r.Person)}
	}},
	{Label: "报告", Value: func(r *Row) any { return screen.Cell{Text: r.Title, Note: r.Category, Href: r.Href} }},
	{Label: "医院", Value: func(r *Row) any { return list.Word(r.Issuer) }},
	{Label: "状态", Value: func(r *Row) any {
		return list.Lines(r.Marks, func(m screen.Mark) screen.Cell { return screen.Cell{Mark: &m} })
	}},
	{Label: "保存", PageOnly: true, Value: func(r *Row) any { return screen.Cell{Receipt: &r.Receipt} }},
}

// staffRows tells reports in whatever state they are. It names no result.
func staffRows(l *care.Look, found []care.Found[diagnosticreport.Report]) (out []Row, _ error) {
	for i := range found {
		row, err := staffRow(l, &found[i].Record)
		if err != nil {
			return nil, err
		}
		out = append(out, row)
		l.Saw(row.Person, 1)
	}
	return out, nil
}

// staffRow leaves it to the caller to tell the audit that the row is shown.
func staffRow(l *care.Look, rec *protocol.Record) (Row, error) {
	r, err := newest(rec)
	if err != nil {
		return Row{}, err
	}
	name, err := nameOf(l, r.Person)
	if err != nil {
		return Row{}, err
	}
	level, err := care.LevelOf(l, rec)
	if err != nil {
		return Row{}, err
	}
	marks, err := stateMarks(l, rec.Ref.ID, &r)
	if err != nil {
		return Row{}, err
	}
	switch protected := care.Protected(rec.Head()); {
	case protected && l.Shared():
		r.Title = care.NotListed
	case protected:
		marks = append(marks, screen.Mark{Kind: screen.Warn, Text: "特别保护"})
	case r.Status != diagnosticreport.Cancelled && tally(measuredResults(&r)).Abnormal > 0:
		marks = append(marks, screen.Mark{Kind: screen.Warn, Text: "有异常项"})
	}
	waits, err := pending(l, rec.Ref.ID, &r)
	return Row{
		ID: rec.Ref.ID, Person: r.Person, Name: name, Title: l.Listable(r.Title), Category: categories[r.Category],
		Issuer: l.Listable(r.Issuer), Issued: r.Issued,
		Marks: marks, Receipt: screen.Receipt{Level: screen.Level(level) + 1}, Href: "/report/staff/" + string(rec.Ref.ID),
		pending: waits, locked: care.Locked(rec),
	}, err
}

// stateMarks says how far a report is.
func stateMarks(rd protocol.Reader, id care.ID, r *diagnosticreport.Report) ([]screen.Mark, error) {
	ok, err := released(rd, id, r)
	if err != nil {
		return nil, err
	}
	level, err := pending(rd, id, r)
	if err != nil {
		return nil, err
	}
	var out []screen.Mark
	if level == diagnosticreport.AlertCritical {
		out = append(out, screen.Mark{Kind: screen.Bad, Text: "危急值待处理"})
	}
	switch {
	case r.Status == diagnosticreport.Cancelled:
		return []screen.Mark{withdrawnMark(r)}, nil
	case isTranscribed(&r.Content):
		out = append(out, screen.Mark{Kind: screen.Calm, Text: "医生转录"})
	case ok:
		out = append(out, screen.Mark{Kind: screen.Good, Text: "本人可看"})
	case !r.Reviewed():
		out = append(out, screen.Mark{Kind: screen.Calm, Text: "医院未审核"})
	}
	if r.Disputed() {
		out = append(out, screen.Mark{Kind: screen.Bad, Text: "可能是别人的，待核实"})
	}
	if r.Status.Changed() {
		out = append(out, screen.Mark{Kind: screen.Warn, Text: "已更正"})
	}
	switch level {
	case diagnosticreport.AlertSerious:
		out = append(out, screen.Mark{Kind: screen.Bad, Text: "重要异常"})
	case diagnosticreport.AlertUnassessed:
		out = append(out, screen.Mark{Kind: screen.Warn, Text: "待医生查看"})
	}
	return out, nil
}

func nameOf(rd protocol.Reader, person care.ID) (string, error) {
	p, err := care.ReadOrNone(rd, care.ResidentKind, person)
	return p.Name, err
}

// criticalRows lists reports whose critical values nobody dealt with, oldest
// first.
func criticalRows(l *care.Look) ([]Row, error) {
	refs, err := criticalReports(l)
	if err != nil {
		return nil, err
	}
	var found []care.Found[diagnosticreport.Report]
	for _, ref := range refs {
		rec, err := l.Glance(ref)
		if isNotFound(err) {
			continue // the task came before its report
		}
		if err != nil {
			return nil, err
		}
		found = append(found, care.Found[diagnosticreport.Report]{Record: rec})
	}
	return staffRows(l, found)
}

// PersonPage is a person's reports, for those who care for them.
type PersonPage struct {
	Person care.ID
	Name   string
	Rows   []Row
}

func personPage() care.View {
	return care.Show(care.View{
		Name: "report.person", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Consent: care.ConsentHealth,
	}, func(l *care.Look, in care.AboutPerson) (PersonPage, error) {
		out := PersonPage{Person: in.Person}
		found, err := care.All(l, diagnosticreport.ReportKind, diagnosticreport.ReportsByPerson.For(in.Person).NewestFirst())
		if err != nil {
			return out, err
		}
		if out.Name, err = nameOf(l, in.Person); err != nil {
			return out, err
		}
		out.Rows, err = staffRows(l, found)
		return out, err
	})
}
