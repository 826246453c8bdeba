package report

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

// Sheet is one report as its person reads it.
type Sheet struct {
	Addenda []parts.Addenda

	ID         care.ID
	Title      string
	Issuer     string
	Issued     time.Time
	Collected  time.Time
	Reviewer   string
	Entered    bool // by Reviewer, without a second check
	Marks      []screen.Mark
	Items      int
	Out        []string // names of what is not as it should be
	Lines      []Line
	Conclusion string
	Comment    string
	Withdrawn  bool
	Copies     int // on paper, everywhere
	Print      screen.Button
	Browser    screen.Button // for a doctor at the desk
	Save       screen.Button
	Receipt    screen.Receipt

	Tally       Tally
	Unmeasured  []string // names of the form's items that were left blank
	PartNormal  bool     // those that were filled in are in range, and nothing else is known
	AllNormal   bool     // every item is known to be in range, and the report says nothing beyond them
	OnlyWritten bool     // as AllNormal, but with a conclusion in which no serious finding is recognised
	Outdated    bool     // a newer version exists that the person may not see yet
	Disputed    bool     // more came under its number, which could not be filed
	Urgent      bool     // it holds a danger that no doctor has handled
	Attachments []AttachmentRow
	Gallery     *Gallery
	Sections    []ResultTable // of a check-up, in place of Lines
}

type reportInput struct {
	Report care.ID `json:"report"`
}

func read() care.View {
	return care.Show(care.View{Name: "report.read", Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true},
		func(l *care.Look, in reportInput) (Sheet, error) {
			r, sight, rec, err := visible(l, l.Actor, in.Report)
			if err != nil {
				return Sheet{}, err
			}
			l.Saw(r.Person, 1)
			return sheet(l, &rec, &r, sight)
		})
}

// sheet tells a report. Staff also see preliminary values.
func sheet(rd *care.Look, rec *protocol.Record, r *diagnosticreport.Report, sight Sight) (Sheet, error) {
	row, err := openRow(rd, rec, r, sight)
	if err != nil {
		return Sheet{}, err
	}
	id := rec.Ref.ID
	out := Sheet{ID: id, Title: r.Title, Issuer: r.Issuer, Issued: r.Issued, Marks: row.Marks, Receipt: row.Receipt, Withdrawn: sight == Withdrawn}
	if out.Withdrawn {
		return out, nil
	}
	if err := out.describe(rd, r, sight); err != nil {
		return out, err
	}
	if out.Addenda, err = addenda(rd, id, r.Version); err != nil {
		return out, err
	}
	copies, err := copiesOf(rd, id)
	if err != nil {
		return out, err
	}
	again := false
	for _, c := range copies {
		if c.Value.Medium == OnPaper && c.Value.State == PrintDone {
			out.Copies++
			again = again || c.Value.Version == r.Version && c.Value.Site == rd.Site()
		}
	}
	out.Print, out.Save = buttons(id, again)
	out.Browser = browserButton(id, again)
	return out, nil
}

// describe fills in the results and what may be said of them.
func (s *Sheet) describe(l *care.Look, r *diagnosticreport.Report, sight Sight) error {
	others, err := theirs(l, r.Person, depth)
	if err != nil {
		return err
	}
	others = slices.DeleteFunc(others, func(o shown) bool { return o.Record.Ref.ID == s.ID })
	level, err := pending(l, s.ID, r)
	if err != nil {
		return err
	}
	if s.Disputed, err = disputed(l, r); err != nil {
		return err
	}
	all := measuredResults(r)
	s.Entered = r.Entered()
	s.Collected, s.Reviewer = r.Collected, strings.TrimSpace(r.ReviewerName+" "+r.Reviewer)
	s.Items, s.Tally, s.Conclusion, s.Comment = len(all), tally(all), r.Conclusion, r.Comment
	past, staff := pastItems(others), l.Actor.Role != care.Resident
	s.Lines, s.Sections = lines(all, past, staff), checkupSections(s.ID, r, past, staff)
	for _, line := range s.Lines {
		if line.weight() > 0 {
			s.Out = append(s.Out, line.Name)
		}
	}
	s.Outdated, s.Urgent = sight == Renewing, level == diagnosticreport.AlertCritical && sight == Open
	inRange := s.Items > 0 && s.Tally.Normal == s.Items && r.Status.Issued() && !s.Outdated && !s.Disputed
	s.Unmeasured = r.Unmeasured()
	complete := len(s.Unmeasured) == 0
	s.AllNormal = inRange && complete && level == 0 && len(ownAlerts(r)) == 0
	s.PartNormal = inRange && !complete && level == 0 && r.Conclusion == ""
	s.OnlyWritten = inRange && r.Conclusion != "" && max(level, highest(ownAlerts(r))) <= diagnosticreport.AlertUnassessed
	if s.Gallery, err = gallery(l, s.ID, r); err != nil {
		return err
	}
	s.Attachments, err = attachmentRows(l, s.ID, r)
	return err
}

// disputed reports whether a conflicting or refused message for the report waits for staff.
func disputed(rd protocol.Reader, r *diagnosticreport.Report) (bool, error) {
	records, err := care.Names(rd, r.Person)
	if err != nil {
		return false, err
	}
	for _, id := range records {
		q := diagnosticreport.HeldRecordsByWanted.Where(string(id), string(diagnosticreport.Waiting))
		held, err := care.All(rd, diagnosticreport.HeldKind, q)
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(held, func(h care.Found[diagnosticreport.Held]) bool { return h.Value.Paper.Number == r.Number }) {
			return true, nil
		}
	}
	return false, nil
}

// Paragraphs splits the hospital's text at its line breaks.
func (Sheet) Paragraphs(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '\r' })
}

func buttons(id care.ID, again bool) (onPaper, asFile screen.Button) {
	field := screen.Hidden{Name: "report", Value: string(id)}
	onPaper = screen.Button{
		Label: "打印报告", Icon: "printer", Look: screen.Primary, Action: "/do/report.print",
		Fields: []screen.Hidden{field, {Name: "next", Value: "/report/print/{about}"}},
	}
	if again {
		onPaper = screen.Button{Label: "再打一份", Icon: "printer", Href: reprintPath(id, false)}
	}
	asFile = screen.Button{
		Label: "保存电子报告", Icon: "download", Action: "/do/report.save",
		Fields: []screen.Hidden{field, {Name: "next", Value: "/report/file/{about}"}},
	}
	return onPaper, asFile
}

func browserButton(id care.ID, again bool) screen.Button {
	field := screen.Hidden{Name: "report", Value: string(id)}
	b := screen.BrowserPrintButton("本机打印", string(Asked), "/report/pdf/{about}", field)
	if again {
		return screen.Button{Label: b.Label, Icon: b.Icon, Href: reprintPath(id, true)}
	}
	return b
}

func reprintPath(id care.ID, browser bool) string {
	if browser {
		return "/report/reprint/" + string(id) + "?browser=true"
	}
	return "/report/reprint/" + string(id)
}

func copiesOf(rd protocol.Reader, id care.ID) ([]care.Found[Print], error) {
	return care.All(rd, PrintKind, PrintsByReport.For(id))
}
