package report

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

// readingTask asks the county's doctors to report on a station's ECG. Their answer is the report's next version.
var readingTask = care.TaskType{
	Reason:     "ecg-reading",
	Label:      "心电图待判读",
	For:        care.Roles(care.CountyDoctor),
	Paths:      []string{revisePath + "{report}"},
	Within:     30 * time.Minute,
	OpensChart: true,
	OpenWhile:  care.TaskRule{Reads: []protocol.Kind{diagnosticreport.KindReport}, Result: readingResult},
}

func askCounty(d *care.Deed, in reportInput) error {
	r, _, err := readEntered(d, in.Report)
	if err != nil {
		return err
	}
	if !r.MayAskCounty(d.Site()) {
		return protocol.Refuse("no-tracing", "只有本站做的、带照片的心电图才能申请判读")
	}
	return readingTask.Open(d, readingID(in.Report, r.Version), care.Task{
		About: diagnosticreport.ReportKind.Ref(in.Report), Person: r.Person, Words: "基层申请判读一份心电图", Path: revisePath + string(in.Report),
		Site: d.Site(), Subject: care.StaffLabel(d, d.Actor.ID),
		Organisation: care.ID(protocol.County), // every county doctor: Site alone would route it to the township's
	})
}

// openReading is nil if no request is open.
func openReading(rd protocol.Reader, id care.ID) (*care.Found[care.Task], error) {
	tasks, err := bedside.OpenTasks(rd, care.CountyDoctor, id)
	for _, t := range tasks {
		if t.Value.Reason == readingTask.Reason {
			return &t, nil
		}
	}
	return nil, err
}

// addRequest tells the county's reader who asks and why, and keeps the station's conclusion out of their own.
func (p *entryPage) addRequest(l *care.Look, r *diagnosticreport.Report) error {
	add := func(key, value string) {
		if value != "" {
			p.Request.Rows = append(p.Request.Rows, screen.SummaryRow{Key: key, Value: value, Recorded: true})
		}
	}
	add("站点", care.SiteLabel(l, r.Entry.Site))
	asked, err := openReading(l, p.Target.Report)
	if asked == nil {
		return err
	}
	add("判读申请人", asked.Value.Subject)
	add("申请时的结论", r.Conclusion)
	p.Conclusion.Value = ""
	if r.Note == "" {
		return nil
	}
	if locked, err := care.LockedRef(l, chart.VisitNoteKind.Ref(r.Note)); locked || err != nil {
		return err
	}
	note, _, err := care.Read(l, chart.VisitNoteKind, r.Note)
	add("主诉", note.Complaint)
	return err
}

func readingID(report care.ID, version int64) care.ID { return "ecg-" + versioned(report, version) }

// readingResult ends a request once the county has written a later version than the one that it was made for.
func readingResult(rd protocol.Reader, task care.ID, t care.Task) (string, error) {
	r, _, err := readEntered(rd, t.About.ID)
	if r.Status != diagnosticreport.Amended || task == readingID(t.About.ID, r.Version) {
		return "", err
	}
	return "answered", err
}

// entryActions says how far a reading has come, and offers what the viewer may do with an entered report.
func entryActions(l *care.Look, id care.ID, r *diagnosticreport.Report) (c screen.Cell, _ error) {
	asked, err := openReading(l, id)
	if err != nil {
		return c, err
	}
	if asked != nil {
		_, held, err := photos(l.Roster()).Attached(l, r.Entry.Photo)
		if err != nil {
			return c, err
		}
		c.Mark, c.Note = &screen.Mark{Kind: screen.Info, Text: "等县医院判读"}, "急症不要等，请打电话或转诊"
		if !held || asked.Head().Level == protocol.SavedHere {
			c.Mark = &screen.Mark{Kind: screen.Warn, Text: "判读申请尚未发出"}
		}
	} else if r.Status == diagnosticreport.Amended {
		c.Mark, c.Note = &screen.Mark{Kind: screen.Info, Text: "县医院已判读"}, r.ReviewerName
	}
	if asked == nil && r.MayAskCounty(l.Site()) {
		fields := []screen.Hidden{{Name: "report", Value: string(id)}, {Name: "next", Value: backFromEntry(l, r, id)}}
		c.Buttons = []screen.Button{{Label: "请县医院判读", Action: "/do/report.ask-county", Fields: fields}}
	}
	may, err := mayRevise(l, r, l.Actor, id)
	if may {
		c.Buttons = append(c.Buttons, screen.Button{Label: "更正结果", Look: screen.Quiet, Href: revisePath + string(id)})
	}
	return c, err
}
