package record

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// What the station's printer needs for the slip of a visit.
const (
	KindPrint protocol.Kind       = "note-print" // ID: the note's
	ActPrint  protocol.ActionName = "record.print"
	SlipFile  protocol.ActionName = "record.slip"
)

type printRequest struct {
	Person care.ID       `json:"person"`
	Rest   protocol.Rest `json:",unknown"`
}

var PrintKind = care.Declare[printRequest](KindPrint, protocol.ClassHealth, protocol.RetainOperational,
	care.Kind{Decider: care.Doctor})

var requestPrint = care.Do(care.Action{
	Name: ActPrint, Title: "打印诊断和医嘱", Roles: care.Roles(care.Resident),
	Purpose: care.ForPrint, Errand: care.ErrandResults, Lane: protocol.Administrative, Place: care.AtStation,
}, func(d *care.Deed, in noteInput) error {
	n, err := printable(d, in.Note)
	if err != nil {
		return err
	}
	if err := d.Own(n.Person); err != nil {
		return err
	}
	draft := protocol.Draft{Ref: protocol.Ref{Kind: KindPrint, ID: in.Note}, Subject: n.Person}
	_, err = care.Write(d, PrintKind, draft, &printRequest{Person: n.Person})
	return err
})

// slipFile reads the note when the paper is made, so one that was withdrawn or protected meanwhile is not printed.
var slipFile = care.Show(care.View{
	Name: SlipFile, Roles: care.Roles(care.System), Purpose: care.ForPrint, Personal: true,
}, func(l *care.Look, in noteInput) (parts.Slip, error) {
	n, err := printable(l, in.Note)
	if err != nil {
		return parts.Slip{}, err
	}
	l.Saw(n.Person, 1)
	header, err := parts.ReadPaperHeader(l, n.Person, "", n.At)
	if err != nil {
		return parts.Slip{}, err
	}
	marks, err := problemMarksOf(l, n.Person)
	if err != nil {
		return parts.Slip{}, err
	}
	notes := []string{n.Plan, ""}
	standing, inError := marks.divide(l, in.Note, &n)
	if standing != "" {
		notes = append(notes, "诊断："+standing)
	}
	if inError != "" {
		notes = append(notes, inError+"：写错了，医生已经撤回")
	}
	doctor, err := doctorName(l, n.By)
	return parts.Slip{
		Title: "看病记录",
		Facts: append(header.SlipFacts(), [][2]string{{"就诊日期", n.At.In(care.Zone).Format("2006-01-02")}, {"医生", doctor}}...),
		Level: "医生要您这样做",
		Notes: append(notes, "这张纸不是诊断证明。"),
	}, err
})

// printable refuses a protected note, since slips are left in printers.
func printable(r protocol.Reader, id care.ID) (chart.Note, error) {
	n, rec, err := find(r, id)
	if err != nil {
		return n, err
	}
	protected, err := care.IsProtected(r, rec.Head())
	if protected {
		return chart.Note{}, protocol.Refuse("special", "这份病历不能在自助机上打印，请找村医")
	}
	return n, err
}

func printButton(note care.ID) *screen.Button {
	return &screen.Button{Label: "打印诊断和医嘱", Icon: "printer", Action: "/do/" + string(ActPrint), Fields: []screen.Hidden{
		{Name: "note", Value: string(note)}, {Name: "next", Value: "/printing/" + string(KindPrint) + "/" + string(note)},
	}}
}
