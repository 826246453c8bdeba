package appointment

import (
	"embed"
	"fmt"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed forms/*.json
var formFiles embed.FS

// Forms lists the pre-visit forms that come with the software.
func Forms() []FormInput {
	var out []FormInput
	for _, id := range []care.ID{"internal", "surgery", "gynaecology", "children", "chinese"} {
		raw, err := formFiles.ReadFile("forms/" + string(id) + ".json")
		if err != nil {
			panic(fmt.Sprintf("form %s: %v", id, err)) // embedded
		}
		var f Form
		if err := protocol.Decode(raw, &f); err != nil {
			panic(fmt.Sprintf("form %s: %v", id, err))
		}
		out = append(out, FormInput{ID: id, Form: f})
	}
	return out
}

// firstDepartments are where people book at in a new county: one hospital (c1)
// with a system of its own, one township centre (c2) without.
var firstDepartments = []DepartmentInput{
	{Org: "c1", Code: "03", Name: "内科", Route: "门诊楼一楼", Form: "internal", Hospital: true},
	{Org: "c1", Code: "03.04", Name: "心血管内科", Route: "门诊楼二楼东", Form: "internal", Hospital: true},
	{Org: "c1", Code: "04", Name: "外科", Route: "门诊楼二楼西", Form: "surgery", Hospital: true},
	{Org: "c1", Code: "05.01", Name: "妇科", Route: "门诊楼三楼", Form: "gynaecology", Hospital: true},
	{Org: "c2", Code: "02", Name: "全科医疗科", Route: "一楼大厅右侧", Form: "internal", Prompt: true},
	{Org: "c2", Code: "50", Name: "中医科", Route: "一楼中医馆", Form: "chinese", Prompt: true},
}

// firstPatterns is who sees people when. The identity service enrols the doctors under these staff numbers.
var firstPatterns = []patternInput{
	weekly("d01", "c1-03", "10", shiftsOn("13", "08:00", "11:30"), shiftsOn("5", "14:00", "17:00")),
	weekly("d02", "c1-03.04", "15", shiftsOn("2", "08:00", "11:30"), shiftsOn("4", "14:00", "17:00")),
	weekly("d03", "c1-04", "15", shiftsOn("4", "08:00", "11:30"), shiftsOn("1", "14:00", "17:00")),
	weekly("d04", "c1-05.01", "15", shiftsOn("5", "08:00", "11:30"), shiftsOn("2", "14:00", "17:00")),
	weekly("d05", "c2-02", "10", shiftsOn("12345", "08:30", "11:30"), shifts{}),
	weekly("d06", "c2-50", "20", shiftsOn("6", "08:30", "11:30"), shiftsOn("2", "14:00", "17:00")),
}

// weekly is a pattern from today until further notice.
func weekly(doctor, department care.ID, minutes string, am, pm shifts) patternInput {
	return patternInput{Doctor: doctor, Department: department, AM: am, PM: pm, Minutes: minutes, Places: "1"}
}

// shiftsOn takes one digit a weekday.
func shiftsOn(weekdays, from, to string) shifts {
	return shifts{Weekdays: strings.Split(weekdays, ""), From: from, To: to}
}

// firstShare is what each of the first stations gets of every session, and what
// the county keeps.
const (
	firstShare   = 25
	firstReserve = 2
)

// Questions are those before a visit, with which any county begins.
func Questions() (out []care.Request) {
	for _, f := range Forms() {
		out = append(out, askOnce("initial:form:"+string(f.ID), "appointment.publish-form", f))
	}
	return out
}

// Initial prepares the county of the demonstration: forms, departments, weekly schedules, the
// shares of the stations, and the first two weeks of sessions. Organisations and
// doctors come from their own services, before or after.
//
// Without stations it is for the first two, v01 and v02.
func Initial(stations ...protocol.Site) []care.Request {
	if len(stations) == 0 {
		stations = []protocol.Site{"v01", "v02"}
	}
	out := Questions()
	add := func(name protocol.ActionName, in any, key string) {
		out = append(out, askOnce("initial:"+key, name, in))
	}
	for _, d := range firstDepartments {
		id := DepartmentID(d.Org, d.Code)
		add("appointment.set-department", d, "department:"+string(id))
		for _, s := range stations {
			in := AllotInput{Department: id, Site: s, Share: firstShare, Reserve: firstReserve, Before: usualCutoff}
			add("appointment.allot", in, "allot:"+string(id)+":"+string(s))
		}
	}
	for i, p := range firstPatterns { // a county that has used these keys keeps its schedules
		add("appointment.set-pattern", p, fmt.Sprintf("template:%d", i))
	}
	add("appointment.plan", nobody{}, "plan")
	return out
}
