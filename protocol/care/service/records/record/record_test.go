package record

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const granny care.ID = "p-granny"

var (
	doctor    = protocol.Actor{ID: "vd01", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "desk"}
	colleague = protocol.Actor{ID: "vd02", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "desk"}
	herself   = protocol.Actor{ID: granny, Role: care.Resident, Method: care.ByCard, Assurance: 2, Terminal: "kiosk"}
)

// people stands in for the services that own people and their consents.
func people() care.Service {
	kind := func(k protocol.Kind) care.Kind {
		return care.Kind{KindSpec: protocol.KindSpec{Kind: k, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical}}
	}
	refuse := care.Do(care.Action{Name: "people.refuse", Roles: []care.Role{care.System}, Purpose: care.ForIdentity}, func(d *care.Deed, _ struct{}) error {
		return care.Put(d, care.ConsentKind, care.ConsentRef(granny, care.ConsentHealth).ID, &care.Consent{Person: granny, Purpose: care.ConsentHealth})
	})
	return care.Service{Name: "people", Kinds: []care.Kind{kind(care.KindResident), kind(care.KindStaff), kind(care.KindConsent), kind(care.KindRelation), kind(care.KindOrganisation)}, Actions: []care.Action{refuse,
		care.Do(care.Action{Name: "people.older-note", Roles: []care.Role{care.System}, Purpose: care.ForCare}, func(d *care.Deed, _ struct{}) error {
			return care.Put(d, chart.VisitNoteKind, d.NewID(), &chart.Note{Person: granny, By: "vd02", At: d.Now(), NoteText: chart.NoteText{Allergies: "青霉素"}})
		}),
		care.Do(care.Action{Name: "people.settle", Roles: []care.Role{care.System}, Purpose: care.ForIdentity}, func(d *care.Deed, _ struct{}) error {
			ref := protocol.Ref{Kind: protocol.KindFollow, ID: care.ID(d.Site()) + "." + granny}
			if _, err := care.Write(d, care.As[protocol.Follow](protocol.KindFollow), protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope(d.Site())}}, &protocol.Follow{Site: d.Site(), Scope: protocol.PersonScope(granny)}); err != nil {
				return err
			}
			for id, at := range map[care.ID]care.ID{doctor.ID: "v01", colleague.ID: "v01", surgeon.ID: "c1"} {
				if err := care.Put(d, care.StaffKind, id, &care.StaffMember{Name: string(id), Organisation: at, Roles: care.Clinicians}); err != nil {
					return err
				}
			}
			if _, err := care.Write(d, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref(granny), Subject: granny}, &care.Person{Name: "石大妹", Sex: "2", Birth: "1958-03-02"}); err != nil {
				return err
			}
			return care.Put(d, care.ConsentKind, care.ConsentRef(granny, care.ConsentHealth).ID, &care.Consent{Person: granny, Purpose: care.ConsentHealth, Given: true})
		})}}
}

func village(t *testing.T) (*caretest.World, *caretest.Site) {
	t.Helper()
	w := caretest.New(t, people(), Service())
	v01 := w.Station("v01")
	v01.Do(care.Machine("setup"), "people.settle", nil)
	return w, v01
}

// cough is a whole note.
func cough() Written {
	return Written{Person: granny, Words: Words{First: true, Complaint: "咳嗽三天", Illness: "受凉后开始", Past: "高血压", Allergies: "无", Findings: "咽红，肺部清", Diagnosis: "上呼吸道感染", Code: "J06.9", Plan: "多喝水。三天不好再来。"}}
}

func TestANoteLacksNoPartThatTheRulesAskFor(t *testing.T) {
	_, v01 := village(t)
	for _, p := range chart.NoteSections {
		in := cough()
		*p.Text(in.Text()) = " "
		if p.Optional && p.Name != "past" {
			continue
		}
		if r := v01.Refused("part-missing", doctor, "record.write", in); r.Field != p.Name {
			t.Errorf("without %s the field is %s", p.Name, r.Field)
		}
	}
	again := cough()
	again.First, again.Past = false, ""
	v01.Do(doctor, "record.write", again)
	v01.Refused("role", herself, "record.write", cough())
	v01.Refused("role", care.Machine("helper"), "record.write", cough()) // no machine writes a diagnosis
}

func TestACorrectedNoteKeepsWhatItSaid(t *testing.T) {
	w, v01 := village(t)
	id := v01.Do(doctor, "record.write", cough()).About.ID
	better := Correction{Note: id, Words: cough().Words, Why: "化验回来了"}
	better.Diagnosis = "肺炎"
	v01.Refused("not-author", colleague, "record.correct", better)
	w.Advance(time.Hour)
	v01.Do(doctor, "record.correct", better)
	w.Settle()
	for _, at := range []*caretest.Site{v01, w.County()} {
		page := caretest.Show[NotePage](at, doctor, "record.note", noteInput{id})
		if got := said(page.Facts); !strings.Contains(got, "肺炎") || page.Why != "化验回来了" || len(page.Before) != 1 || !strings.Contains(said(page.Before[0]), "上呼吸道感染") {
			t.Errorf("it says %q, before %+v, because %q", got, page.Before, page.Why)
		}
	}
}

func TestAllergiesAreCarriedFromOneNoteToTheNext(t *testing.T) {
	_, v01 := village(t)
	in := cough()
	in.Allergies = "青霉素"
	v01.Do(doctor, "record.write", in)
	got := map[string]string{}
	for _, f := range caretest.Show[FormPage](v01, colleague, "record.form", care.AboutPerson{Person: granny}).Fields {
		got[f.Name] = f.Value
	}
	if got["allergies"] != "青霉素" || got["past"] != "高血压" || got["complaint"] != "" {
		t.Errorf("the next note begins with %q", got)
	}
}

func said(s screen.Summary) string {
	var out strings.Builder
	for _, r := range s.Rows {
		out.WriteString(r.Key + " " + r.Value + "\n")
	}
	return out.String()
}

func TestTheVisitListNamesDiagnosesExceptProtectedOnes(t *testing.T) {
	for diagnosis, want := range map[string]string{"上呼吸道感染": "上呼吸道感染", "梅毒": ""} {
		_, v01 := village(t)
		note := cough()
		note.Diagnosis, note.Code = diagnosis, ""
		v01.Do(doctor, "record.write", note)
		list := caretest.Show[screen.Pick](v01, herself, "record.mine", nil).All
		if len(list) != 1 || list[0].Subject != want {
			t.Errorf("%s is listed as %+v", diagnosis, list)
		}
	}
}

// people look up what their doctor decided, without a line too.
func TestAVillagerReadsWhatTheDoctorAdvised(t *testing.T) {
	_, v01 := village(t)
	v01.Cut()
	id := v01.Do(doctor, "record.write", cough()).About.ID
	list := caretest.Show[screen.Pick](v01, herself, "record.mine", nil).Shown(4).Items
	if len(list) != 1 || list[0].Href != "/record/read/"+string(id) || strings.Contains(list[0].Label+list[0].Note, "感染") {
		t.Errorf("the list says %+v", list)
	}
	if page := caretest.Show[ReadPage](v01, herself, "record.read", noteInput{id}); page.Plan != cough().Plan || page.What != "上呼吸道感染" || strings.Contains(said(page.Rest), "感染") {
		t.Errorf("she reads %+v", page)
	}
	neighbour := herself
	neighbour.ID = "p-other"
	v01.ShowRefused("not-yours", neighbour, "record.read", noteInput{id})
	caretest.Show[ReadPage](v01, v01.MayActFor("p-daughter", granny, care.ErrandResults), "record.read", noteInput{id})
	v01.ShowRefused("not-asked", v01.MayActFor("p-daughter", granny, care.ErrandBooking), "record.read", noteInput{id})
}

func TestEveryPageIsThereInBothLanguages(t *testing.T) {
	caretest.HasEnglish(t, screens, chart.RetractedText)
	caretest.SoundScreens(t, screens, os.DirFS("."), "watched.go", "allergies.go", "shared.go",
		"无", "患者未到场，未行体格检查。代取药人：") // stored as the note's text
	_, v01 := village(t)
	in := cough()
	in.Words = Words{First: true, Complaint: "cough", Illness: "cold", Past: "none", Allergies: "none", Findings: "clear", Diagnosis: "URTI", Plan: "rest"}
	id := v01.Do(doctor, "record.write", in).About.ID
	v01.Do(doctor, "record.correct", Correction{Note: id, Words: in.Words, Why: "typo"})
	pages := caretest.PagesOf(t, Service())
	for template, body := range map[string]any{
		"record/person": caretest.Show[PersonPage](v01, doctor, "record.person", care.AboutPerson{Person: granny}),
		"record/form":   caretest.Show[FormPage](v01, doctor, "record.form", care.AboutPerson{Person: granny}),
		"record/note":   caretest.Show[NotePage](v01, doctor, "record.note", noteInput{id}),
		"record/mine":   caretest.Show[screen.Pick](v01, herself, "record.mine", nil),
		"record/read":   caretest.Show[ReadPage](v01, herself, "record.read", noteInput{id}),
	} {
		for _, mode := range []screen.Mode{{}, {Elder: true}} {
			pages.Show(template, body, screen.Chinese, mode)
			caretest.OnlyEnglish(t, template, pages.Show(template, body, screen.English, mode), "石大妹")
		}
	}
}

const about = `{"person":"p-granny"}`

// headed is what stands on top of a page about granny for who looks at it.
func headed(t *testing.T, site *caretest.Site, who protocol.Actor, view protocol.ActionName, input string) (head *chart.Banner) {
	t.Helper()
	err := chart.ShowWhile(t.Context(), site.Engine, care.Request{Actor: who, Name: view, Input: []byte(input)}, func(_ any, h *chart.Banner) { head = h })
	if err != nil {
		t.Fatal(err)
	}
	return head
}

// Two doctors wrote down different things: the next one sees both, the newer first, and no note hides another.
func TestAllergiesStandOnTopOfEveryPageAboutAPerson(t *testing.T) {
	w, v01 := village(t)
	said := func() string {
		head := headed(t, v01, doctor, "record.form", about)
		if head == nil || head.Person.Name != "石大妹" || head.Shut {
			t.Fatalf("the head is %+v", head)
		}
		var out []string
		for _, a := range head.Allergies {
			words := a.Words
			if a.None {
				words = "none"
			}
			out = append(out, words+" "+a.At.In(care.Zone).Format("01-02"))
		}
		return strings.Join(out, ", ")
	}
	if got := said(); got != "" {
		t.Errorf("before any note it says %q", got)
	}
	write := func(who protocol.Actor, allergies string) {
		in := cough()
		in.Allergies = allergies
		v01.Do(who, "record.write", in)
	}
	write(doctor, "否认药物过敏史。")
	none := said()
	w.Advance(24 * time.Hour)
	write(colleague, "青霉素")
	w.Advance(24 * time.Hour)
	write(colleague, "青霉素")
	if got := said(); !strings.HasPrefix(none, "none ") || !strings.HasPrefix(got, "青霉素 ") || !strings.HasSuffix(got, ", "+none) || strings.Count(got, "青霉素") != 1 {
		t.Errorf("after notes that disagree it says %q, before them %q", got, none)
	}
	w.Advance(time.Hour)
	write(doctor, "HIV 药物")
	if got := said(); strings.Contains(got, "HIV") || !strings.Contains(got, "见受特别保护的病历") {
		t.Errorf("a specially protected illness stands on every page: %q", got)
	}
	if head := headed(t, v01, herself, "record.mine", "{}"); head != nil {
		t.Errorf("a resident's page has the head of a doctor's: %+v", head)
	}
}

// She comes for her blood pressure every week, and somebody once writes 无: what the first doctor wrote down still stands there.
func TestAnAllergyIsNeverOutOfSight(t *testing.T) {
	w, v01 := village(t)
	in := cough()
	in.Allergies = "青霉素"
	first := v01.Do(doctor, "record.write", in)
	in.Allergies = "无"
	const visits = 60
	for range visits {
		w.Advance(time.Hour)
		v01.Do(colleague, "record.write", in)
	}
	words := func() (out []string) {
		for _, a := range headed(t, v01, doctor, "record.form", about).Allergies {
			out = append(out, a.Words)
		}
		return out
	}
	if got := words(); !slices.Equal(got, []string{"无", "青霉素"}) {
		t.Errorf("after %d notes it says %q", visits, got)
	}
	oldest := caretest.Show[PersonPage](v01, doctor, "record.person", personInput{Person: granny, Query: list.Query{Page: 2}}).Table
	if len(oldest.Rows) != visits+1-50 || oldest.Rows[len(oldest.Rows)-1].Cells[0].Href != "/record/note/"+string(first.About.ID) {
		t.Errorf("the first note is not on the last page: %+v", oldest.Rows)
	}
	// It was another medicine: what was corrected goes, and what another note says stays.
	in.Allergies = "头孢"
	v01.Do(doctor, "record.correct", Correction{Note: first.About.ID, Words: in.Words, Why: "记错了药名"})
	if got := words(); !slices.Equal(got, []string{"头孢", "无"}) {
		t.Errorf("after the correction it says %q", got)
	}
}

// A station that still runs the program before writes notes, and nothing beside them.
func TestAnOlderProgramsNoteIsHeeded(t *testing.T) {
	_, v01 := village(t)
	v01.Do(doctor, "record.write", cough())
	v01.Do(care.Machine("setup"), "people.older-note", nil)
	if all := headed(t, v01, doctor, "record.form", about).Allergies; len(all) != 2 || !slices.ContainsFunc(all, func(a chart.Allergy) bool { return a.Words == "青霉素" }) {
		t.Errorf("the head says %+v", all)
	}
}

// Two stations write notes of one person without a line: what both say stands everywhere.
func TestWhatTwoSitesSayOfAllergiesIsKept(t *testing.T) {
	at := time.Date(2031, 5, 4, 8, 0, 0, 0, time.UTC)
	say := func(said ...Said) protocol.Value {
		v, err := protocol.Encode(&Allergies{Person: granny, Said: said})
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	a, b := say(Said{"青霉素", at}, Said{"无", at.Add(-time.Hour)}), say(Said{"无", at.Add(time.Hour)})
	one, ok := mergeAllergies(a, b)
	other, _ := mergeAllergies(b, a)
	if want := say(Said{"无", at.Add(time.Hour)}, Said{"青霉素", at}); !ok || !bytes.Equal(one, want) || !bytes.Equal(other, want) {
		t.Errorf("merged: %s, %s", one, other)
	}
}

func TestAllergiesAreNotShownToWhomThePersonDidNotAgree(t *testing.T) {
	_, v01 := village(t)
	in := cough()
	in.Allergies = "青霉素"
	v01.Do(doctor, "record.write", in)
	v01.Do(care.Machine("setup"), "people.refuse", nil)
	if head := headed(t, v01, doctor, "record.form", about); head == nil || !head.Shut || len(head.Allergies) > 0 {
		t.Errorf("the head is %+v", head)
	}
}
