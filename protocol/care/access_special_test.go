package care_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

const protectedText = "我有艾滋病"

// probed is the input of a service that writes and reads any record without a rule of its own.
type probed struct {
	care.AboutPerson
	Ref   protocol.Ref `json:"ref"`
	Value string       `json:"value,omitzero"`
}

// probeWorld has a station with every kind of fields.txt, and a resident there.
func probeWorld(t *testing.T) (w *caretest.World, v01 *caretest.Site, resident protocol.Actor) {
	declared := care.AllKinds([]care.Service{caretest.People()})
	var kinds []protocol.Kind
	for _, h := range care.Holdings() {
		if !slices.ContainsFunc(declared, func(k care.Kind) bool { return k.Kind == h.Kind }) && len(textFields(h)) > 0 {
			kinds = append(kinds, h.Kind)
		}
	}
	probe := caretest.People(kinds...)
	roles := care.Roles(care.Resident, care.Doctor, care.System)
	write := care.Action{Name: "people.write", Roles: roles, Purpose: care.ForCare, Lane: protocol.Clinical}
	probe.Actions = []care.Action{care.Do(write, func(d *care.Deed, in probed) error {
		v, err := protocol.Canonical([]byte(in.Value))
		if err == nil {
			_, err = d.Put(protocol.Draft{Ref: in.Ref, Subject: in.Person, Value: v})
		}
		return err
	})}
	read := care.View{Name: "people.read", Roles: roles, Purpose: care.ForCare, Personal: true}
	probe.Views = []care.View{care.Show(read, func(l *care.Look, in probed) (string, error) {
		l.Saw(in.Person, 1)
		listed, err := l.Glance(in.Ref)
		if err != nil {
			return "", err
		}
		seen := string(listed.Head().Value)
		if rec, err := l.Get(in.Ref); err == nil {
			seen += string(rec.Head().Value)
		}
		history, _ := l.History(in.Ref) // a document is refused
		for _, h := range history {
			seen += string(h.Value)
		}
		return seen, nil
	})}
	w = caretest.New(t, probe)
	v01 = w.Station("v01")
	return w, v01, v01.Register("p1", care.Person{Name: "石大妹"}, care.ConsentBasic, care.ConsentHealth)
}

func textFields(h care.Holding) (paths []string) {
	for _, f := range h.Fields {
		if f.Shown == "text" {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// valueAt is a JSON object with only that field.
func valueAt(t *testing.T, path, text string) string {
	var v any = text
	for _, name := range slices.Backward(strings.Split(path, ".")) {
		if bare, list := strings.CutSuffix(name, "[]"); list {
			name, v = bare, []any{v}
		}
		v = map[string]any{name: v}
	}
	raw, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

func TestEveryTextFieldIsScreened(t *testing.T) {
	unscreened := func(kind protocol.Kind, path string) bool {
		catalogueID := strings.HasSuffix(path, "[].medicine")
		return (kind == "prescription" || kind == "drug-choice" || kind == "hand-out") && catalogueID ||
			kind == "drug-choice" && path == "sheet.lines[].name" || // another village dispenses from it
			(kind == billing.KindSale || kind == billing.KindEstimate) && path == "lines[].code" || // catalogue IDs too
			(kind == chart.KindSkinTest || kind == "drug-dose" || kind == "drug-recall-outcome") && path == "medicine" ||
			kind == "report-held" && (strings.HasPrefix(path, "report.") || strings.HasPrefix(path, "document."))
	}
	w, v01, resident := probeWorld(t)
	doctor, colleague := caretest.Staff("vd01", care.Doctor), caretest.Staff("vd02", care.Doctor)
	v01.Seed(protocol.Ref{Kind: care.KindOpening, ID: "o1"}, resident.ID,
		&care.Reason{Person: resident.ID, By: colleague.ID, At: w.Now(), Until: w.Now().Add(time.Hour)})
	fields := 0
	for _, h := range care.Holdings() {
		for i, path := range textFields(h) {
			if unscreened(h.Kind, path) {
				continue
			}
			fields++
			in := probed{AboutPerson: care.AboutPerson{Person: resident.ID}, Value: valueAt(t, path, protectedText)}
			in.Ref = protocol.Ref{Kind: h.Kind, ID: care.ID("x" + strings.Repeat("1", i+1))}
			v01.Do(care.Machine("test"), "people.write", in)
			for who, want := range map[protocol.Actor]bool{doctor: false, colleague: true, resident: true} {
				if got := caretest.Show[string](v01, who, "people.read", in); strings.Contains(got, protectedText) != want {
					t.Errorf("%s %s: %s reads %s", h.Kind, path, who.ID, got)
				}
			}
		}
	}
	if fields < 100 {
		t.Errorf("only %d fields were tried", fields)
	}
}

func TestAMaskIsNotSavedOverItsText(t *testing.T) {
	_, v01, resident := probeWorld(t)
	in := probed{AboutPerson: care.AboutPerson{Person: resident.ID}, Ref: protocol.Ref{Kind: "previsit", ID: "a1"}}
	in.Value = valueAt(t, "answers[].value", protectedText)
	v01.Do(resident, "people.write", in)
	in.Value = valueAt(t, "answers[].value", care.Withheld)
	v01.Refused("special", caretest.Staff("vd01", care.Doctor), "people.write", in)
}

func TestATaskNamesNoProtectedConditionAndStaysUrgent(t *testing.T) {
	_, v01, resident := probeWorld(t)
	in := probed{AboutPerson: care.AboutPerson{Person: resident.ID}, Ref: protocol.Ref{Kind: care.KindTask, ID: "t1"}}
	in.Value = `{"now":true,"path":"/report/staff/r1","words":"梅毒抗体阳性，请联系本人"}`
	v01.Do(care.Machine("test"), "people.write", in)
	got := caretest.Show[string](v01, caretest.Staff("vd01", care.Doctor), "people.read", in)
	if strings.Contains(got, "梅毒") || !strings.Contains(got, `"now":true`) || !strings.Contains(got, "/report/staff/r1") {
		t.Error(got)
	}
}
