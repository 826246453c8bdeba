package record

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
)

func TestAllergyAnswerIsWrittenIntoTheHistory(t *testing.T) {
	for _, c := range []struct {
		status        AllergyStatus
		ticked, typed string
		want          string // words, status and codes; or a refusal
	}{
		{AllergyNone, "", "", "无 none "},
		{AllergyNone, "", "青霉素皮试阴性", "无；青霉素皮试阴性 none "},
		{AllergyUnknown, "", "无", "不详 unknown "},
		{AllergyPresent, "penicillins", "无", "青霉素类 present penicillins"},
		{"", "sulfonamides", "芬必得（皮疹）", "磺胺类；芬必得（皮疹） present ibuprofen sulfonamides"},
		{AllergyPresent, "", "具体不详", "有过敏史；具体不详 present "},
		{"", "", "否认药物及食物过敏史", "否认药物及食物过敏史 none "},
		{AllergyNone, "", "青霉素", "allergy-contradiction"},
		{AllergyNone, "penicillins", "", "allergy-contradiction"},
		{AllergyPresent, "", "无", "allergen-missing"},
		{"", "nothing", "", "allergen-unknown"},
		{"maybe", "", "", "allergy-status"},
	} {
		_, v01 := village(t)
		in := writeInput{Written: cough(), AllergyAnswer: AllergyAnswer{c.status, strings.Fields(c.ticked)}}
		in.Allergies = c.typed
		if !strings.Contains(c.want, " ") {
			v01.Refused(protocol.Code(c.want), doctor, "record.write", in)
			continue
		}
		id := v01.Do(doctor, "record.write", in).About.ID
		v01.Look(func(r protocol.Reader) error {
			n, _, err := find(r, id)
			if got := codeAllergy(n.Allergies); got.Words+" "+string(got.Status)+" "+strings.Join(got.Allergens, " ") != c.want {
				t.Errorf("%+v, want %q", got, c.want)
			}
			return err
		})
	}
}

func TestSharedDocumentFlagsOnlyRealAllergies(t *testing.T) {
	for words, want := range map[string]bool{"否认药物及食物过敏史": false, "否认药物、食物过敏史": false, "未发现": false, "青霉素": true} {
		if flag := (&Words{Allergies: words}).sections(nil)[0].Entries[0].Value; flag.Truth == nil || *flag.Truth != want {
			t.Errorf("%s: %+v", words, flag)
		}
	}
	if flag := (&Words{Allergies: "不详"}).sections(nil)[0].Entries[0].Value; flag.Truth != nil || !flag.TruthUnknown {
		t.Errorf("unknown: %+v", flag)
	}
}

func TestBannerKeepsTheAllergenOfAProtectedHistory(t *testing.T) {
	_, v01 := village(t)
	in := cough()
	in.Allergies = "青霉素（治梅毒时休克）"
	v01.Do(doctor, "record.write", in)
	got := headed(t, v01, colleague, "record.form", about).Allergies
	if len(got) != 2 || got[0].Words != "青霉素类" || got[1].Words != "见受特别保护的病历" {
		t.Errorf("%+v", got)
	}
}

func TestAllergiesWrittenApartAreUnitedBeforeTheMerge(t *testing.T) {
	w, v01 := village(t)
	w.Settle()
	for words, site := range map[string]*caretest.Site{"青霉素": v01, "磺胺": w.County()} {
		site.Seed(AllergiesKind.Ref(granny), granny, &Allergies{Person: granny, Said: []Said{{words, w.Now()}}})
	}
	w.Settle()
	if got := headed(t, v01, doctor, "record.form", about).Allergies; len(got) != 2 {
		t.Errorf("%+v", got)
	}
}

func TestDiagnosisCodeMustBeICD10(t *testing.T) {
	_, v01 := village(t)
	in := cough()
	in.Code = "乱写123"
	if r := v01.Refused("code-form", doctor, "record.write", in); r.Field != "code" {
		t.Errorf("field %q", r.Field)
	}
	in.Code = "ｊ０６．９、i10"
	id := v01.Do(doctor, "record.write", in).About.ID
	if got := said(caretest.Show[NotePage](v01, doctor, "record.note", noteInput{id}).Facts); !strings.Contains(got, "J06.9,I10") {
		t.Error(got)
	}
}
