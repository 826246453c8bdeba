package medicine

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func TestInteractionsRespectRouteDoseAndDuration(t *testing.T) {
	p := pharmacy{Site: stocked(t)}
	const heartFailure = "egfr=80 k=4.2 established=依那普利/10/qd/28 established=螺内酯/20/qd/28 "
	for text, want := range map[string]string{
		// Route
		"诺氟沙星 蒙脱石散":               "absorption",
		"takes=左氧氟沙星注射液 蒙脱石散":     "",
		"outside=左氧氟沙星 蒙脱石散":      "absorption<outside",
		"takes=头孢曲松 葡萄糖酸钙口服液":     "",
		"outside=葡萄糖酸钙 头孢曲松":      "ceftriaxone-calcium!<outside",
		"甲硝唑片 甲硝唑栓":               "ingredient-twice",
		"takes=华法林 双氯芬酸凝胶":        "",
		"outside=双氯芬酸二乙胺乳胶剂 阿司匹林": "",
		"地塞米松乳膏 双氯芬酸":             "",
		// Dose and duration
		"takes=氨氯地平 去痛片/1/tid/2":                          "",
		"takes=氨氯地平 去痛片/3/tid/2":                          "enzyme-induced! dose-unchecked?",
		"takes=氨氯地平 去痛片/1/tid/7":                          "enzyme-induced!",
		"takes=氨氯地平 established=去痛片/1/tid/28 去痛片/1/tid/2": "enzyme-induced!",
		"takes=去痛片 氨氯地平":                                  "enzyme-induced!",
		"outside=去痛片 氨氯地平":                                "enzyme-induced!<outside",
		"takes=华法林 去痛片/1/tid/2":                           "anticoagulant-bleeding! enzyme-induced!",
		"takes=艾司唑仑 感冒灵颗粒":                                "sedation",
		"days=27000 takes=艾司唑仑 感冒灵颗粒":                     "sedation! age-high",
		"地塞米松/5/st/1 双氯芬酸":                                "steroid-nsaid",
		"地塞米松/5/qd/3 双氯芬酸":                                "steroid-nsaid!",
		"days=4000 kg=35 takes=艾司唑仑 感冒灵颗粒":                "sedation! dose-child?",
		// Refills
		"egfr=80 k=4.2 established=依那普利/10/qd/28 earlier=螺内酯/20/qd/28 依那普利 螺内酯": "raas-potassium!",
		heartFailure + "earlier=螺内酯/40/qd/28 依那普利 螺内酯/40":                       "raas-potassium!",
		heartFailure + "依那普利 螺内酯":                                               "raas-potassium",
		heartFailure + "依那普利/20 螺内酯":                                            "raas-potassium!",
		heartFailure + "依那普利 螺内酯/20/bid":                                        "raas-potassium!",
		"egfr=80 k=4.2 established=依那普利/10/qd/28 依那普利 螺内酯":                      "raas-potassium!",
		heartFailure + "k=5.9 依那普利 螺内酯":                                         "potassium-high!<k potassium-high!<k raas-potassium",
	} {
		if _, got := p.run(t, tables(), text); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

func TestExceptionsWaitForTheCountysApproval(t *testing.T) {
	rewritten := BuiltinRules()[indexOfRule(BuiltinRules(), "enzyme-induced")]
	rewritten.Source = "本县药事会"
	for name, test := range map[string]struct {
		set     RuleSet
		serious bool
	}{
		"approved under an earlier release": {RuleSet{Builtin: "earlier"}, true},
		"approved under this release":       {RuleSet{Builtin: builtinDigest()}, false},
		"the county's own rule":             {RuleSet{Builtin: builtinDigest(), Amendments: Amendments{Rules: []Rule{rewritten}}}, true},
	} {
		p := pharmacy{Site: stocked(t)}
		test.set.Version = 1
		p.Seed(ruleSetRef, "", &test.set)
		var rules *activeRules
		p.Look(func(r protocol.Reader) (err error) {
			rules, err = active(r)
			return err
		})
		if _, got := p.run(t, rules.compiled, "takes=氨氯地平 去痛片/1/tid/2"); (got == "enzyme-induced!") != test.serious {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestExceptionsOnlyLowerAGradeAndHaveEnglish(t *testing.T) {
	for row, exceptions := range builtinExceptions() {
		for _, e := range exceptions {
			caretest.HasEnglish(t, screens, e.words)
			if e.grade >= ruleGrades[row.Grade] {
				t.Errorf("%s: %s does not lower %s", row.ID, e.Grade, row.Grade)
			}
		}
	}
	if _, faults := compileRules([]Rule{{ID: "x", Drugs: "C09", Condition: "refill", Grade: "tell", Message: "慎用"}}); len(faults) != 1 {
		t.Error("a county's rule may use a term that a released station lacks")
	}
}

func TestWithdrawnHerbsAreFlaggedWithoutACatalogueEntry(t *testing.T) {
	stocked(t).Look(func(r protocol.Reader) error {
		for name, want := range map[string][]string{
			"关木通": {"aristolochic.withdrawn"}, "东北木通": {"aristolochic.withdrawn"}, "炒青木香": {"aristolochic.withdrawn"},
			"蜜马兜铃": {"aristolochic"}, "犀角粉": {"withdrawn-herb"}, "木通": nil, "川木通": nil, "防己": nil, "某某草": nil,
		} {
			found, err := Judge(r, chart.Course{UnlistedHerb: name})
			if err != nil {
				return err
			}
			var got []string
			for _, f := range found {
				got = append(got, f.Rule)
			}
			if !slices.Equal(got, want) {
				t.Errorf("%s: %v, want %v", name, got, want)
			}
		}
		return nil
	})
}
