package bulkimport

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/residentlist"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

var disputeTask = care.TaskType{
	Reason:        "import-identity",
	Label:         "核实导入资料的身份",
	For:           []care.Role{care.Doctor},
	Paths:         []string{disputePrefix + "{person}"},
	Grade:         care.GradeAlarm,
	Lower:         care.AlarmIfUrgent,
	FollowsMove:   true,
	ClosesAtDeath: true,
	OpenWhile:     care.TaskRule{Reads: []protocol.Kind{KindImportedRow}, Result: disputeResult, EndsAlarms: true},
}

func disputeResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	all, err := readImportsOf(r, t.Person)
	if err != nil {
		return "", err
	}
	if len(all.rows) == 0 || len(all.disputed()) > 0 {
		return "", nil
	}
	return "decided", nil
}

// askVillageDoctor opens one task for all of a resident's disputed rows in an import. A severe allergy makes it urgent,
// or adds an urgent one if an earlier row has opened it as routine.
func askVillageDoctor(d *care.Deed, row *ImportedRow) error {
	p, err := care.PersonOf(d, row.Person)
	if err != nil {
		return err
	}
	id := summary.DerivedID(care.ID(disputeTask.Reason), string(row.Import), string(row.Person))
	t := care.Task{
		Site:   p.Home,
		Person: row.Person,
		About:  care.ResidentKind.Ref(row.Person),
		Path:   disputePrefix + string(row.Person),
		Words:  "导入的名册里有一行可能是这位居民，但身份资料不一致，请核实",
	}
	if t.Now, err = row.statesSevereAllergy(d); err != nil {
		return err
	}
	if t.Now {
		t.Words = "导入的名册里有一行写着严重过敏，可能是这位居民，但身份资料不一致。请马上核实"
		first, err := care.ReadOrNone(d, care.TaskKind, id)
		if err != nil {
			return err
		}
		if first.State != "" && !first.Now {
			id = summary.DerivedID(id, "urgent")
		}
	}
	return disputeTask.Open(d, id, t)
}

func (row *ImportedRow) statesSevereAllergy(r protocol.Reader) (bool, error) {
	severe := func(s summary.Statement) bool { return s.Fact == summary.Allergy && s.Severe }
	for _, item := range row.Items {
		stated, err := item.statements(r, []summary.Fact{summary.Allergy})
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(stated, severe) {
			return true, nil
		}
	}
	return false, nil
}

// DisputePage sets each identity that a list claims beside the resident's.
type DisputePage struct {
	Claims  []Claim
	Correct screen.Button
}

// Claim is one of them.
type Claim struct {
	Table   screen.Table
	Answers []screen.Button
}

func disputePage(l *care.Look, in care.AboutPerson) (DisputePage, error) {
	p, err := care.PersonOf(l, in.Person)
	if err != nil {
		return DisputePage{}, err
	}
	all, err := readImportsOf(l, in.Person)
	if err != nil {
		return DisputePage{}, err
	}
	l.Saw(in.Person, 1)
	page := DisputePage{Correct: screen.Button{Label: "更正资料", Href: "/identity/person/" + string(in.Person) + "/edit"}}
	var shown []residentlist.Identity
	for _, f := range all.disputed() {
		if slices.Contains(shown, f.Value.Claim) {
			continue
		}
		shown = append(shown, f.Value.Claim)
		answer := func(label string, v Verdict) screen.Button {
			return screen.Button{Label: label, Action: "/do/" + string(actDecideRow), Fields: []screen.Hidden{
				{Name: "person", Value: string(in.Person)},
				{Name: "row", Value: string(f.Ref.ID)},
				{Name: "verdict", Value: string(v)},
			}}
		}
		page.Claims = append(page.Claims, Claim{
			Table:   comparison(&p, &f.Value),
			Answers: []screen.Button{answer("是同一个人，采用病史", samePerson), answer("不是同一个人，不采用", otherPerson)},
		})
	}
	return page, nil
}

func comparison(p *care.Person, row *ImportedRow) screen.Table {
	t := screen.Table{Caption: "身份资料对照", Columns: []screen.Column{{Label: "项目"}, {Label: "已登记的"}, {Label: "名册上的"}}}
	claimed := care.Document{Type: row.Claim.DocumentType, Number: row.Claim.Number}
	add := func(label, registered, listed string, differs bool) {
		typed := label != "性别"
		cells := []screen.Cell{{Text: label}, {Text: registered, Recorded: typed}, {Text: listed, Recorded: typed}}
		if differs && listed != "" {
			cells[2].Mark = &screen.Mark{Kind: screen.Warn, Text: "不一致"}
		}
		t.Rows = append(t.Rows, screen.Row{Cells: cells})
	}
	masked := func(doc care.Document) string {
		if doc.Number == "" {
			return ""
		}
		return doc.Masked()
	}
	add("姓名", p.Name, row.Claim.Name, p.Name != row.Claim.Name)
	add("性别", care.SexWord(p.Sex), care.SexWord(row.Claim.Sex), p.Sex != row.Claim.Sex)
	add("出生日期", p.KnownBirth(), row.Claim.Birth, p.KnownBirth() != row.Claim.Birth)
	add("证件号码", masked(p.Document), masked(claimed), p.Document.Number != claimed.Number)
	add("导入日期", "", row.At.In(care.Zone).Format(time.DateOnly), false)
	return t
}

type verdictInput struct {
	care.AboutPerson
	Row     string  `json:"row"`
	Verdict Verdict `json:"verdict"`
}

// Check implements care.Checked.
func (in verdictInput) Check() error {
	if in.Verdict != samePerson && in.Verdict != otherPerson {
		return protocol.Refuse("no-status", "没有这个状态，请重新打开页面")
	}
	return nil
}

// decideRow answers for every row that claims the same identity. It changes nothing of who the resident is.
func decideRow(d *care.Deed, in verdictInput) error {
	if _, err := care.PersonOf(d, in.Person); err != nil {
		return err
	}
	all, err := readImportsOf(d, in.Person)
	if err != nil {
		return err
	}
	open := all.disputed()
	at := slices.IndexFunc(open, func(f care.Found[ImportedRow]) bool { return string(f.Ref.ID) == in.Row })
	if at < 0 {
		return protocol.Refuse("summary-changed", "这一项刚有变动，请核对后重新选择")
	}
	claim := open[at].Value.Claim
	open = slices.DeleteFunc(open, func(f care.Found[ImportedRow]) bool { return f.Value.Claim != claim })
	for _, f := range open[:min(len(open), MaxRowsOfResident)] {
		f.Value.Verdict, f.Value.DecidedBy = in.Verdict, d.Actor.ID
		if _, err := care.Write(d, ImportedRowKind, protocol.Draft{Ref: f.Ref}, &f.Value); err != nil {
			return fmt.Errorf("decide on a row: %w", err)
		}
	}
	return nil
}
