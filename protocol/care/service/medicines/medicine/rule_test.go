package medicine

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/clinical"
)

func TestEveryRuleTermSelectsASubstance(t *testing.T) {
	combinations := []string{"C09B", "B05XA01", "B05XA06", "B05XA15", "B05XA17"} // matched through a product's own ATC code
	var visit func(where string, s *drugSet)
	visit = func(where string, s *drugSet) {
		if s == nil {
			return
		}
		for _, term := range s.terms {
			if class.MatchString(term) && !slices.Contains(combinations, term) && len(references().Members(clinical.DrugSet{term})) == 0 {
				t.Errorf("%s: nothing is %s", where, term)
			}
		}
		visit(where, s.exclude)
	}
	for name, set := range references().sets {
		visit(name, set)
	}
	a, faults := compileRules(BuiltinRules())
	for _, fault := range faults {
		t.Errorf("%s: %+v", BuiltinRules()[fault.Row].ID, fault)
	}
	for _, r := range a.rules {
		for _, set := range r.sets {
			visit(r.ID, set)
		}
		if text := a.conditionText(&r); strings.ContainsAny(text, "<>") {
			t.Errorf("%s has no Chinese: %s", r.ID, text)
		}
	}
}

func TestFaultyRulesAreRefusedByCell(t *testing.T) {
	good := Rule{ID: "county.1", Drugs: "二甲双胍", Condition: "孕妇", Grade: "reason", Message: "禁用"}
	for field, changes := range map[string][]Rule{
		"id":    {{ID: "两个 词"}, {ID: "first"}},
		"grade": {{Grade: "refuse"}},
		"drugs": {{Drugs: "某某灵"}, {Drugs: "C09A +"}, {Drugs: "-warfarin"}, {Drugs: "A + B + C + D"}, {Drugs: "复方新诺明"}, {Drugs: "@none"}},
		"condition": {
			{Condition: "某某病"}, {Condition: "age<18"}, {Condition: "egfr<30mg"}, {Condition: "K28-K25"}, {Condition: "route:8"},
			{Condition: "!pregnant"}, {Condition: "twice pregnant"}, {Condition: "孕妇,"},
		},
		"message": {{Message: "-"}},
	} {
		for _, change := range changes {
			row, first := good, good
			first.ID = "first"
			for to, from := range map[*string]string{
				&row.ID: change.ID, &row.Drugs: change.Drugs, &row.Condition: change.Condition, &row.Grade: change.Grade,
			} {
				if from != "" {
					*to = from
				}
			}
			if change.Message != "" {
				row.Message = ""
			}
			if _, faults := compileRules([]Rule{first, row}); len(faults) != 1 || faults[0].Row != 1 || faults[0].Field != field {
				t.Errorf("%+v: %+v, want a fault in %s", row, faults, field)
			}
		}
	}
}

func TestConditionsReadBackInChinese(t *testing.T) {
	for text, want := range map[string]string{
		"孕妇，哺乳期":          "孕妇，或哺乳期",
		"age<18y route:4": "18岁以下；注射",
		"6个月以下":           "6个月以下",
		"儿童":              "14岁以下",
		"eGFR ＜ 30":       "eGFR低于30",
		"icd:K25-K28,J45": "K25-K28，或J45",
		"disease:asthma":  "哮喘",
		"蚕豆病":             "G6PD 缺乏症",
		"新生儿 day>50mg/kg": "新生儿；每天超过50mg/kg",
	} {
		a, faults := compileRules([]Rule{{ID: "x", Drugs: "product:m1", Condition: text, Grade: "tell", Message: "慎用"}})
		if len(faults) > 0 || a.conditionText(&a.rules[0]) != want {
			t.Errorf("%q: %+v, want %q", text, faults, want)
		}
	}
}

func TestEverySourceHasEnglish(t *testing.T) {
	caretest.HasEnglish(t, screens, slices.Collect(maps.Values(references().sources))...)
}
