package visit_test

import (
	"fmt"
	"net/url"
	"reflect"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/record"
)

// The online note is tried in package consult, and the FHIR Composition in connecttest, with the same markers.
func TestEverySectionOfANoteReachesEveryOutput(t *testing.T) {
	c := newClinic(t)
	c.certify()
	markers, form := caretest.NoteMarkers(), url.Values{}
	for name, marker := range markers {
		form.Set(name, marker)
	}
	note := c.note(form.Encode())
	var document []byte
	c.station.Look(func(r protocol.Reader) error {
		current, err := record.Documents.Current(r, note, "")
		if err != nil {
			return err
		}
		shared := current.Document
		shared.Custodian.Code, shared.Custodian.Name = "12990101MB0000001X", "青石村卫生站"
		document, err = shared.Encode()
		return err
	})
	outputs := map[string]string{
		"visit":     fmt.Sprint(c.visitPage(note).Content),
		"signature": fmt.Sprint(c.visitPage(note).Signing),
		"page":      c.get(care.Desk, doctor, "/record/note/"+string(note)),
		"print":     c.get(care.Desk, doctor, "/record/print/"+string(note)),
		"resident":  fmt.Sprint(caretest.Show[record.ReadPage](c.station, caretest.Resident("p1"), "record.read", map[string]any{"note": note})),
		"CDA":       string(document),
	}
	blank := c.get(care.Desk, doctor, "/visit/new/p1")
	for _, s := range chart.NoteSections {
		t.Run(s.Name, func(t *testing.T) {
			shows(t, blank, `name="`+s.Name+`"`)
			shows(t, outputs["CDA"], s.LOINC.Code, s.Element.Code)
			for name, text := range outputs {
				if name != "resident" || s.Name != "code" { // a resident is not shown codes
					shows(t, name+": "+text, markers[s.Name])
				}
			}
		})
	}
}

func TestEveryTextOfANoteIsASection(t *testing.T) {
	var text chart.NoteText
	for _, s := range chart.NoteSections {
		*s.Text(&text) = s.Name
	}
	for _, f := range reflect.VisibleFields(reflect.TypeOf(text)) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if value := reflect.ValueOf(text).FieldByIndex(f.Index); value.Kind() == reflect.String && value.String() != name {
			t.Errorf("NoteText.%s needs a row named %q in care.NoteSections", f.Name, name)
		}
	}
}

func TestTheSafetyChecksReadEachSectionAsItsRowSays(t *testing.T) {
	markers := caretest.NoteMarkers()
	for _, s := range chart.NoteSections {
		if s.Safety == chart.NotRead {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			c := newClinic(t)
			c.station.Register("p2", care.Person{Name: "李样例", Sex: "2", Birth: c.born(28)}, care.ConsentBasic, care.ConsentHealth)
			text := markers[s.Name]
			if s.Safety == chart.ReadAsNarrative {
				text = "现孕12周"
			}
			c.note("person=p2&" + s.Name + "=" + url.QueryEscape(text))
			switch f := c.facts("p2"); s.Safety {
			case chart.ReadAsNarrative:
				if f.Pregnancy.Status != chart.PregnancyYes {
					t.Errorf("the pregnancy is %q", f.Pregnancy.Status)
				}
			case chart.ReadAsProblems:
				shows(t, fmt.Sprint(f.Problems), text)
			case chart.ReadAsAllergies:
				shows(t, fmt.Sprint(f.Allergies), text)
			}
		})
	}
}
