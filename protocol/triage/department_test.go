package triage

import (
	"slices"
	"testing"

	"xiangyi/protocol/clinical"
)

func TestDepartmentFromSitesDiseasesAndMedicines(t *testing.T) {
	for text, want := range map[string]string{
		"发际线越来越靠后，米诺地尔还能用吗": "13",
		"总是放屁，特别臭":          "03.02",
		"半月板的片子想找人看看":       "04.03",
		"想取环":               "05.03",
		"优甲乐要不要加量":          "03.07", // known only to the formulary
		"坦索罗辛快吃完了":          "04.04",
		"根管做到一半":            "12",
		"阿巴阿巴":              GeneralPractice,
	} {
		got := slices.DeleteFunc(Default().Assess(Case{Text: text}).Departments, func(code string) bool {
			return code == EmergencyDepartment || code == GeneralPractice && want != code
		})
		if len(got) == 0 || got[0] != want {
			t.Errorf("%s: got %v, want %s first", text, got, want)
		}
	}
}

func TestAConditionOfSeveralSymptomsLeadsTheDepartments(t *testing.T) {
	man := clinical.Patient{Sex: clinical.Male, Age: clinical.AgeYears(76)}
	for text, want := range map[string]string{
		"最近老口渴，尿多，脚发麻": "03.07",
		"口渴，小便多":       "03.07",
		"口干，小便多":       "03.07",
		"嘴干，尿多":        "03.07",
		"嘴巴干，夜里老起来小便":  "03.07",
		"口渴，夜尿多":       "03.07",
		"夜尿多，尿线细":      "04.04",
		"尿多":           "04.04",
	} {
		if got := Default().Assess(Case{Text: text, Patient: man}).Departments; got[0] != want {
			t.Errorf("%s: got %v, want %s first", text, got, want)
		}
	}
}

func TestSkinComplaintIsNotOrthopaedic(t *testing.T) {
	for text, want := range map[string]bool{
		"宝宝屁股红了":     false,
		"宝宝屁股红肿":     false,
		"屁股红了":       false,
		"手上起疹子很痒":    false,
		"脖子长痱子":      false,
		"屁股痛":        true,
		"屁股不舒服":      true,
		"腿上起疹子，膝盖痛":  true,
		"骨折以后石膏里面很痒": true,
	} {
		if got := Default().Assess(Case{Text: text}).Departments; slices.Contains(got, orthopaedics) != want {
			t.Errorf("%s: got %v", text, got)
		}
	}
}

func TestInflamedButtockIsASkinInfection(t *testing.T) {
	for _, text := range []string{"宝宝屁股红肿", "屁股又红又痛"} {
		r := Default().Assess(Case{Text: text})
		if r.Urgency != Urgent || len(r.Conditions) != 1 || r.Conditions[0].Code != "L03.9" {
			t.Errorf("%s: %s, %v", text, r.Urgency, r.Reasons)
		}
	}
}

func TestNamedDiseaseDoesNotOutvoteADanger(t *testing.T) {
	r := Default().Assess(Case{Text: "有湿疹、脚气和灰指甲，头发也掉，刚才胸口压着痛，出冷汗"})
	if !slices.Equal(r.Departments[:2], []string{EmergencyDepartment, "03.04"}) {
		t.Errorf("got %v", r.Departments)
	}
}

func TestCuesRespectSexAndAge(t *testing.T) {
	man := Default().Assess(Case{Text: "私处不舒服", Patient: clinical.Patient{Sex: clinical.Male}})
	child := Default().Assess(Case{Text: "总是放屁", Patient: clinical.Patient{Age: clinical.AgeYears(3)}})
	if slices.Contains(man.Departments, "05.01") || slices.Contains(child.Departments, "03.02") {
		t.Errorf("a man gets %v and a child %v", man.Departments, child.Departments)
	}
}

func TestCueWithUnknownKindOrDepartmentIsRefused(t *testing.T) {
	for _, row := range []string{"site 99 | 头", "organ 13 | 头"} {
		if err := (&loader{Engine: &Engine{departments: Default().departments}}).addCues(row); err == nil {
			t.Errorf("%s was accepted", row)
		}
	}
}
