package vitalsigns

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// What the station's printer needs for the slip of a reading.
const (
	KindPrint protocol.Kind       = "reading-print" // ID: the observation's
	ActPrint  protocol.ActionName = "exam.print"
	SlipFile  protocol.ActionName = "exam.slip"
)

type printRequest struct {
	Person care.ID       `json:"person"`
	Rest   protocol.Rest `json:",unknown"`
}

var PrintKind = care.Declare[printRequest](KindPrint, protocol.ClassHealth, protocol.RetainOperational,
	care.Kind{Decider: care.Doctor})

var requestPrint = care.Do(care.Action{
	Name: ActPrint, Title: "打印测量结果", Roles: care.Roles(care.Resident),
	Purpose: care.ForPrint, Errand: care.ErrandResults, Lane: protocol.Administrative, Place: care.AtStation,
}, func(d *care.Deed, in observationInput) error {
	o, _, err := find(d, in.Observation)
	if err != nil {
		return err
	}
	if err := d.Own(o.Person); err != nil {
		return err
	}
	draft := protocol.Draft{Ref: protocol.Ref{Kind: KindPrint, ID: in.Observation}, Subject: o.Person}
	_, err = care.Write(d, PrintKind, draft, &printRequest{Person: o.Person})
	return err
})

// slipFile reads the result when the paper is made, so a reading that was withdrawn meanwhile prints no figure.
var slipFile = care.Show(care.View{
	Name: SlipFile, Roles: care.Roles(care.System), Purpose: care.ForPrint, Personal: true,
}, func(l *care.Look, in observationInput) (parts.Slip, error) {
	o, _, err := find(l, in.Observation)
	if err != nil {
		return parts.Slip{}, err
	}
	l.Saw(o.Person, 1)
	header, err := parts.ReadPaperHeader(l, o.Person, "", o.ObservedAt)
	if err != nil {
		return parts.Slip{}, err
	}
	r, err := interpret(l, in.Observation, &o, protocol.SavedHere)
	if r.Withdrawn {
		return parts.Slip{Title: r.Gone().Title}, err
	}
	if r.Alarm != nil {
		r.Advice = r.Alarm.Advice
	}
	slip := parts.Slip{Title: r.Name + "测量结果", Number: r.Figure, Facts: header.SlipFacts(), Level: r.AdviceTitle()}
	slip.Facts = append(slip.Facts, [][2]string{
		{"测量时间", r.At.In(care.Zone).Format("2006-01-02 15:04")}, {"测量方式", techniqueLabel(o.Technique)},
		{"单位", r.Unit}, {"进食", r.Meal}, {"结果", r.Verdict}, {"目标是低于", r.Target},
	}...)
	for _, f := range r.Others {
		text := f.Figure + " " + f.Unit
		if f.Mark != nil {
			text += " " + f.Mark.Text
		}
		slip.Facts = append(slip.Facts, [2]string{f.Name, text})
	}
	slip.Notes = append(slices.Clip(r.Advice.Lines), "这些提示还没有经过医生审核。")
	return slip, err
})
