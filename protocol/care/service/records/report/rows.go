package report

import (
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

// Row is one report in a list.
type Row struct {
	ID         care.ID
	Person     care.ID
	Name       string // of the person, for staff
	Title      string
	Category   string // zh-CN
	Issuer     string
	Issued     time.Time
	Out        int  // items that are not as they should be
	Unassessed bool // some of it needs a doctor's reading
	Written    bool // it has a conclusion in words, which is never called normal
	Unread     bool
	Marks      []screen.Mark
	Receipt    screen.Receipt
	Href       string

	CategoryCode diagnosticreport.Category
	Sight        Sight

	pending diagnosticreport.AlertLevel // for staff: what no doctor has handled yet
	locked  bool                        // for staff: opening it needs a reason
}

var categories = map[diagnosticreport.Category]string{diagnosticreport.Lab: "检验", diagnosticreport.Imaging: "检查", diagnosticreport.Exam: "体检"}

// openRow tells a report that its person may see.
func openRow(rd protocol.Reader, rec *protocol.Record, r *diagnosticreport.Report, sight Sight) (Row, error) {
	row := Row{
		ID: rec.Ref.ID, Person: r.Person, Title: r.Title, Category: categories[r.Category], Issuer: r.Issuer, Issued: r.Issued,
		Href: "/report/" + string(rec.Ref.ID), CategoryCode: r.Category, Sight: sight,
	}
	level, err := care.LevelOf(rd, rec)
	if err != nil {
		return row, err
	}
	row.Receipt = screen.Receipt{Level: screen.Level(level) + 1}
	if sight == Withdrawn {
		row.Marks = []screen.Mark{withdrawnMark(r)}
		return row, nil
	}
	if err := r.LoadPatient(rd); err != nil {
		return row, err
	}
	counted := tally(measuredResults(r))
	row.Out, row.Written = counted.Abnormal, r.Conclusion != ""
	row.Unassessed = counted.NotAssessed > 0 || row.Written && highest(ownAlerts(r)) > diagnosticreport.AlertUnassessed
	seen, err := care.Exists(rd, readRef(rec.Ref.ID, r.Version))
	if err != nil {
		return row, err
	}
	row.Unread = !seen
	row.Marks = marksOf(r, sight)
	return row, nil
}

func marksOf(r *diagnosticreport.Report, sight Sight) []screen.Mark {
	var out []screen.Mark
	if r.Status.Changed() {
		out = append(out, screen.Mark{Kind: screen.Warn, Text: "已更正"})
	}
	if sight == Renewing {
		out = append(out, screen.Mark{Kind: screen.Calm, Text: "医院正在更正"})
	}
	return out
}

// depth is how many reports of a person are looked at for earlier values.
const depth = 60

// theirs lists the reports of a person that may be shown, newest first: most of them, or with zero all.
func theirs(rd protocol.Reader, person care.ID, most int) ([]shown, error) {
	var out []shown
	q := diagnosticreport.ReportsByPerson.For(person).NewestFirst()
	for rec, err := range care.Every(rd, q) {
		if err != nil {
			return nil, err
		}
		r, sight, err := look(rd, &rec)
		if err != nil {
			return nil, err
		}
		own, err := care.SamePerson(rd, r.Person, person)
		if err != nil {
			return nil, err
		}
		if sight != Hidden && own {
			out = append(out, shown{rec, r, sight})
		}
		if most > 0 && len(out) == most {
			break
		}
	}
	return out, nil
}

// shown is a report that may be shown, and how.
type shown struct {
	Record protocol.Record
	Report diagnosticreport.Report
	Sight  Sight
}

func itoa(n int) string { return strconv.Itoa(n) }
