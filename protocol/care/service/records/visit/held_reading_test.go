package visit_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/consult"
)

func TestAnAlertLeadsToTheHeldReadingThatCausesIt(t *testing.T) {
	c := newClinic(t)
	c.station.Register("p2", care.Person{Name: "乐二样", Sex: "1", Birth: "1950-01-01"}, care.ConsentBasic, care.ConsentHealth)
	for _, person := range []care.ID{"p2", "p1"} { // the reading may answer either turn
		c.Advance(time.Minute)
		who := caretest.Resident(person)
		who.Terminal = "kiosk-1"
		c.station.Do(who, "exam.start", vitalsigns.Start{Person: person, What: observation.Pressure})
	}
	held := c.station.Do(care.Machine("intake"), vitalsigns.Record, vitalsigns.Message{
		Device: "bp-k", Terminal: "kiosk-1", Seq: 1,
		Readings: []vitalsigns.Reading{{Code: "8480-6", Value: "78", Unit: "mm[Hg]"}, {Code: "8462-4", Value: "45", Unit: "mm[Hg]"}},
	}).About.ID
	note := c.saved("rx.why=病情需要" + line(1, "苯磺酸氨氯地平片", 5, 7))
	path := "/exam/unassigned/" + string(held)
	_, visit, _ := strings.Cut(c.get(care.Desk, doctor, "/visit/note/"+string(note)), "<main") // without the alarm's link
	shows(t, visit, "本站记录，未归档，待核实", `href="`+path+`"`)
	shows(t, c.get(care.Desk, doctor, path), "78", "王样例")
}

func TestATeleconsultationsFormsListHeldItems(t *testing.T) {
	c := handoverClinic(t)
	c.County().Do(care.Machine("hospital"), report.Receive, diagnosticreport.Incoming{
		Person: "p1",
		Name:   "another name",
		Content: diagnosticreport.Content{
			Source: "c1", Number: "1", Version: 1, Category: diagnosticreport.Lab, Title: "电解质", Issued: c.Now(),
			Issuer: "县医院", Reviewer: "d77", Status: diagnosticreport.Final,
			Items: []diagnosticreport.Item{{Code: "2823-3", Name: "钾", Value: "5.83", Unit: "mmol/L"}},
		},
	})
	listed := []string{"5.83", "未归档，待核实"}
	id := string(c.consulted())
	shows(t, c.expertReads("/consult/opinion/"+id), listed...)
	c.must(c.expertSends("consult.opinion", "diagnosis=高血压&plan=限盐&medication=照旧&case="+id))
	c.expertSigns(consult.KindOpinion, care.ID(id))
	for _, action := range []string{"prescribe", "plan"} {
		shows(t, c.get(care.Desk, doctor, "/consult/follow-on/"+id+"/"+action), listed...)
	}
}
