package record

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
)

// Printout is a note on A4, with the items that 病历书写基本规范 (articles 11 to 13) asks of an outpatient record.
type Printout struct {
	Organisation string
	Marks        []string
	Age          parts.PaperAge
	Header       []care.Line
	Sections     []care.Line
	Doctor       string
	Corrected    string // when; empty: never
}

func printout(r *care.Look, id care.ID, n *chart.Note) (out Printout, err error) {
	const minute = "2006-01-02 15:04"
	out.Sections = append(n.Lines(), certificateLines(n)...)
	marks, err := problemMarksOf(r, n.Person)
	if err != nil {
		return out, err
	}
	if _, inError := marks.divide(r, id, n); inError != "" {
		out.Sections = append(out.Sections, care.Line{Label: diagnosesInError, Value: inError})
	}
	if !n.Changed.IsZero() {
		out.Corrected = n.Changed.In(care.Zone).Format(minute)
	}
	author, err := care.ReadOrNone(r, care.StaffKind, n.By)
	if err != nil {
		return out, fmt.Errorf("read the author: %w", err)
	}
	if out.Doctor, err = doctorName(r, n.By); err != nil {
		return out, err
	}
	if out.Organisation, err = organisationOf(r, n.Site, author.Organisation); err != nil {
		return out, err
	}
	department, err := care.DepartmentLabel(r, n.By)
	if err != nil {
		return out, err
	}
	header, err := paperHeader(r, id, n)
	if err != nil {
		return out, err
	}
	var parent care.Person
	if header.Child {
		if parent, err = care.GuardianAt(r, n.Person, n.At); err != nil {
			return out, err
		}
	}
	when := "就诊时间"
	if hasDoubtfulTime(n, r.Now()) {
		when = doubtfulTime
	}
	out.Marks, out.Age = header.Marks(), header.Age
	for _, fact := range header.Facts([][2]string{
		{"出生日期", header.Patient.BirthText()}, {"职业", header.Patient.Occupation},
		{"家长", parent.Name}, {"住址", header.Patient.Address},
		{when, n.At.In(care.Zone).Format(minute)}, {"科别", department}, {"初复诊", wordsOf(n).visitType()},
	}...) {
		out.Header = append(out.Header, care.Line{Label: fact[0], Value: fact[1]})
	}
	return out, nil
}

// organisationOf names the station of a visit or, in the county, the author's hospital.
func organisationOf(r protocol.Reader, site protocol.Site, employer care.ID) (string, error) {
	if site != protocol.County || employer == "" {
		return care.PlaceName(r, site)
	}
	hospital, err := care.ReadOrNone(r, care.OrganisationKind, employer)
	return hospital.Name, err
}

func paperHeader(l *care.Look, id care.ID, n *chart.Note) (parts.PaperHeader, error) {
	header, err := parts.ReadPaperHeader(l, n.Person, id, n.At)
	if err != nil {
		return header, err
	}
	if sources := care.Contributions[parts.UrgentVisit](l.Roster()); len(sources) > 0 {
		header.Urgent, err = sources[0](l, n.Person, id)
	}
	return header, err
}
