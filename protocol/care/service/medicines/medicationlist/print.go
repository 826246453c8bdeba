package medicationlist

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
)

// What the station's printer needs for a medication list in large type.
const (
	KindPrint protocol.Kind       = "taking-print" // ID: the person's, and the site
	ActPrint  protocol.ActionName = "taking.print"
	File      protocol.ActionName = "taking.file"
)

// printRequest is a site's latest request for a person's list.
type printRequest struct {
	Person care.ID       `json:"person"`
	Whole  bool          `json:"whole,omitzero"` // who asked may see protected medicines
	Rest   protocol.Rest `json:",unknown"`
}

var PrintKind = care.Declare[printRequest](KindPrint, protocol.ClassHealth, protocol.RetainOperational,
	care.Kind{Subject: "person", Decider: care.Doctor})

func printRef(r protocol.Reader, person care.ID) protocol.Ref {
	return PrintKind.Ref(person + "." + care.ID(r.Site()))
}

var requestPrint = care.Do(care.Action{
	Name:    ActPrint,
	Title:   "打印用药清单",
	Roles:   care.Roles(care.Resident, care.Doctor),
	Purpose: care.ForPrint,
	Consent: care.ConsentHealth,
	Lane:    protocol.Administrative,
	Place:   care.AtStation,
}, func(d *care.Deed, in care.AboutPerson) error {
	// The printer is fed by the system's own view, which withholds nothing.
	if err := care.NeedChart(d, in.Person); err != nil {
		return err
	}
	err := needOpeningOf(d, in.Person)
	if _, closed := protocol.AsRefusal(err); !closed && err != nil {
		return err
	}
	request := printRequest{Person: in.Person, Whole: err == nil}
	return care.Put(d, PrintKind, printRef(d, in.Person).ID, &request)
})

type fileInput struct {
	Print care.ID `json:"print"`
}

func file(l *care.Look, in fileInput) (parts.Sheet, error) {
	request, err := care.ReadOrNone(l, PrintKind, in.Print)
	if err != nil {
		return parts.Sheet{}, err
	}
	if request.Person == "" {
		return parts.Sheet{}, noTaking()
	}
	s, err := chart.SummaryOf(l, request.Person, summary.Medicine)
	if err != nil {
		return parts.Sheet{}, err
	}
	s = s.Visible(func(v *summary.Statement) bool { return request.Whole || !v.Protected })
	p, err := listOf(l, request.Person, &s)
	if err != nil {
		return parts.Sheet{}, err
	}
	out := parts.Sheet{
		Title:     p.Header.Title("用药清单"),
		Facts:     p.Header.Facts([2]string{"日期", p.Day}),
		Created:   l.Now(),
		LargeType: true,
	}
	if p.Instruction != "" {
		out.Sections = append(out.Sections, [2]string{"医生交代", p.Instruction})
	}
	for _, item := range p.Items {
		var lines []string
		for _, phrases := range item.Lines {
			lines = append(lines, strings.Join(phrases, "  "))
		}
		out.Sections = append(out.Sections, [2]string{item.Title, strings.Join(lines, "\n")})
	}
	p.Notes = append(p.Notes, "看病、买药时请给医生看。不要自己加药或停药。")
	out.Sections = append(out.Sections, [2]string{"请注意", strings.Join(p.Notes, "\n")})
	return out, nil
}
