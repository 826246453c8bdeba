package privacy

import (
	"strings"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/care/records/datarequest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

// Copy is everything that is held about a person here, for a person: machine-readable,
// with what it is for and how long it stays. Secrets are not in it.
type Copy struct {
	Format string        `json:"format"` // xiangyi/copy/1
	Person care.ID       `json:"person"`
	Made   time.Time     `json:"made"`
	Site   protocol.Site `json:"site"` // a station holds whom it looks after; the county holds all
	Parts  []Part        `json:"parts"`
	Files  []Attachment  `json:"files,omitempty"`

	Omitted []string `json:"omitted,omitempty"` // zh-CN, in the resident's own copy: what it lacks, and how to get that
}

// Part is one kind of records.
type Part struct {
	Kind    protocol.Kind    `json:"kind"`
	Name    string           `json:"name"`    // zh-CN
	Purpose protocol.Purpose `json:"purpose"` // why it is held
	Kept    string           `json:"kept"`    // a name of care.Keeps
	Records []Entry          `json:"records"`
}

// Entry is one record as it stands now.
type Entry struct {
	ID      care.ID        `json:"id"`
	Written time.Time      `json:"written"`
	Content jsontext.Value `json:"content"`
	Others  int            `json:"others,omitzero"` // other values that stand beside it until somebody decides
}

func (k inventory) copyOf(l *care.Look, person care.ID) (Copy, error) {
	return k.collect(l, person, func(kind protocol.Kind, v protocol.Value) (protocol.Value, error) {
		return care.Masked(kind, v, care.Clearance(care.Resident))
	})
}

// contentFunc gives what a copy holds of a record's value.
type contentFunc func(protocol.Kind, protocol.Value) (protocol.Value, error)

// noContent serves a page that only counts records, for which masking would be half the work.
func noContent(protocol.Kind, protocol.Value) (protocol.Value, error) { return nil, nil }

func (k inventory) collect(l *care.Look, person care.ID, contentOf contentFunc) (Copy, error) {
	if _, _, err := care.Read(l, care.ResidentKind, person); err != nil {
		return Copy{}, notHere(err)
	}
	if err := mayCopy(l, person); err != nil {
		return Copy{}, err
	}
	staff := l.Actor.Role != care.Resident
	found, err := k.of(l, person, func(kind protocol.Kind) bool {
		return kind != diagnosticreport.KindHeld && (!staff || forStaff(kind)) // a held report may be somebody else's
	})
	if err != nil {
		return Copy{}, err
	}
	if !staff {
		if err := k.addMentions(l, person, found); err != nil {
			return Copy{}, err
		}
	}
	out, n := Copy{Format: "xiangyi/copy/1", Person: person, Made: l.Now(), Site: l.Site()}, 0
	if found[attachment.KindMedia], out.Files, err = sortMedia(found[attachment.KindMedia], staff); err != nil {
		return Copy{}, err
	}
	for _, kind := range k.kept {
		records := found[kind.Kind]
		if len(records) == 0 {
			continue
		}
		p := Part{Kind: kind.Kind, Name: names().Kinds[kind.Kind], Purpose: care.PurposeOf(kind.Kind), Kept: care.Keeps[kind.Retention]}
		for _, rec := range records {
			h := rec.Head()
			content, err := contentOf(kind.Kind, h.Value)
			if err != nil {
				return out, err
			}
			p.Records = append(p.Records, Entry{rec.Ref.ID, care.DateOf(h), jsontext.Value(content), len(rec.Heads) - 1})
		}
		n += len(p.Records)
		out.Parts = append(out.Parts, p)
	}
	if !staff {
		out.Omitted = omissions(&out)
	}
	l.Saw(person, n)
	return out, nil
}

// whose names whose copy is asked for; a resident's own when the input names nobody.
func whose(a protocol.Actor, in care.AboutPerson) care.ID {
	if a.Role == care.Resident && in.Person == "" {
		return care.Self(a)
	}
	return in.Person
}

// copiers: the person, and a doctor at their request (copy_staff.go). Like every look it is
// on record, as one entry.
var copiers = care.Roles(care.Resident, care.Clinicians)

func copyView(name protocol.ActionName) care.View {
	return care.View{Name: name, Roles: copiers, Purpose: care.ForRights, Personal: true, Reads: 5}
}

func (k inventory) copyFile() care.View {
	return care.Show(copyView(FileView), func(l *care.Look, in care.AboutPerson) (care.File, error) {
		c, err := k.copyOf(l, whose(l.Actor, in))
		if err != nil {
			return care.File{}, err
		}
		b, err := json.Marshal(&c, jsontext.WithIndent(" "), json.Deterministic(true))
		return care.File{Name: "我的信息-" + c.Made.In(care.Zone).Format("20060102") + ".json", Type: "application/json", Data: b}, err
	})
}

// Paper is a copy as texts, for whoever makes a PDF of it.
type Paper struct {
	Title, Number string
	Facts         [][2]string
	Parts         []Section
	Made          time.Time
}

// Section is one record on paper, or the head of a kind when it has no lines.
type Section struct {
	Heading string
	Lines   [][2]string
}

// PaperView is the view from which hosts make the PDF of a copy.
const PaperView protocol.ActionName = "privacy.paper"

func (k inventory) copyPaper() care.View {
	return care.Show(copyView(PaperView), func(l *care.Look, in care.AboutPerson) (Paper, error) {
		c, err := k.copyOf(l, whose(l.Actor, in))
		if err != nil {
			return Paper{}, err
		}
		out := Paper{Title: "个人信息副本", Made: c.Made, Facts: [][2]string{{"生成时间", c.Made.In(care.Zone).Format("2006-01-02 15:04")}, {"生成站点", string(c.Site)}}}
		if len(c.Omitted) > 0 {
			var lines [][2]string
			for _, text := range c.Omitted {
				lines = append(lines, [2]string{"不含", text})
			}
			out.Parts = append(out.Parts, Section{"说明", lines})
		}
		for _, p := range c.Parts {
			out.Parts = append(out.Parts, Section{Heading: p.Name})
			if p.Kind == "report-chunk" {
				continue // bytes of PDFs: the data file has them, and the report's page shows them
			}
			for _, e := range p.Records {
				lines, err := linesOf(p.Kind, e.Content)
				if err != nil {
					return out, err
				}
				out.Parts = append(out.Parts, Section{e.Written.In(care.Zone).Format("2006-01-02 15:04"), lines})
			}
		}
		return out, nil
	})
}

// linesOf reads a record out, field by field in words.
func linesOf(kind protocol.Kind, content jsontext.Value) ([][2]string, error) {
	said, err := care.Tell(kind, protocol.Value(content), 5)
	var out [][2]string
	for _, s := range said {
		name, _, _ := strings.Cut(fieldName(s.Path), "||")
		if n := len(out); n > 0 && out[n-1][0] == name {
			out[n-1][1] += "；" + s.Text
		} else {
			out = append(out, [2]string{name, s.Text})
		}
	}
	return out, err
}

// CopyPage shows how much there is of what, and gives it to take away.
type CopyPage struct {
	Table     screen.Table
	File, PDF string
	Asks      []screen.Button // at the desk: what can be asked on the person's behalf
	Away      string          // where more may lie: "county", or nothing
	Archive   string          // the file with photos and voice messages
	Note      *screen.Notice  // for staff: what their copy is, or why there is none
	Omitted   []string        // see Copy
	Next      *screen.Button  // asks the doctor for a copy, or makes it
}

func (k inventory) copyPage() care.View {
	return care.Show(copyView("privacy.copy"), func(l *care.Look, in care.AboutPerson) (CopyPage, error) {
		person := whose(l.Actor, in)
		out, err := k.contents(l, person)
		if err != nil {
			return out, err
		}
		if l.Actor.Role == care.Doctor && l.Site() != protocol.County { // asked face to face, at a station's desk
			for _, a := range abouts {
				out.Asks = append(out.Asks, screen.Button{Label: a.Label, Icon: a.Icon, Href: "/privacy/person/" + string(person) + "/ask/" + string(a.Code)})
			}
		}
		return out, nil
	})
}

// contents lists what a copy holds. Staff who have not made one see only how to.
func (k inventory) contents(l *care.Look, person care.ID) (CopyPage, error) {
	c, err := k.collect(l, person, noContent)
	if refusal, ok := protocol.AsRefusal(err); ok && strings.HasPrefix(string(refusal.Code), "copy-") {
		return beforeCopy(l, person)
	}
	if err != nil {
		return CopyPage{}, err
	}
	out := CopyPage{File: "/privacy/file/" + string(person), PDF: "/privacy/pdf/" + string(person), Omitted: c.Omitted}
	out.Table = screen.Table{Caption: "这里存了什么", Columns: []screen.Column{
		{Label: "内容"}, {Label: "几条", Numeric: true}, {Label: "用来做什么"}, {Label: "存多久"},
	}}
	for _, p := range c.Parts {
		out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{
			{Text: kindName(p.Kind)}, {Text: count(len(p.Records))}, {Text: PurposeName(p.Purpose)}, {Text: keptName(p.Kept)},
		}})
	}
	out.Archive = out.File + "/zip" // also without files, since the host may hold drafts
	if l.Actor.Role == care.Resident {
		out.Next = &screen.Button{Label: labelOf(datarequest.GiveCopy), Icon: "file-text", Href: "/privacy/ask/" + string(datarequest.GiveCopy)}
	} else {
		out.Note = staffCopyNote()
	}
	return out, nil
}

func staffCopyNote() *screen.Notice {
	return &screen.Notice{Kind: screen.Info, Text: "医生生成的副本不含投诉、评价、私下的提问和附件，30 分钟内可以下载。本人查得到是谁生成的。"}
}

func beforeCopy(l *care.Look, person care.ID) (CopyPage, error) {
	l.Saw(person, 1)
	_, err := copyRequest(l, person)
	if refusal, ok := protocol.AsRefusal(err); ok {
		return CopyPage{Note: &screen.Notice{Kind: screen.Info, Text: refusal.Words}}, nil
	}
	return CopyPage{Note: staffCopyNote(), Next: &screen.Button{
		Label:  "应本人请求生成副本",
		Icon:   "file-text",
		Look:   screen.Primary,
		Action: "/do/privacy.make-copy",
		Fields: []screen.Hidden{{Name: "person", Value: string(person)}},
	}}, err
}
