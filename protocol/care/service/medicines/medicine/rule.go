package medicine

import (
	"regexp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
)

// Rule is a prescribing alert as a row of text. rules/terms.txt describes the cells.
type Rule struct {
	ID        string `json:"id"` // stable; the part before the first dot is the finding's code
	Drugs     string `json:"drugs"`
	Condition string `json:"condition,omitempty"`
	Grade     string `json:"grade"`             // reason, tell or off
	Message   string `json:"message,omitempty"` // a dose limit or a duplicate without one states its own figures
	Source    string `json:"source,omitempty"`
}

// RuleError is a cell that cannot be understood.
type RuleError struct {
	Row     int    // from zero
	Field   string // the cell, by its name in JSON
	Message string // zh-CN, which the screen translates
	Term    string // the word at fault, if it is one word
}

// rule is a compiled Rule.
type rule struct {
	Rule
	sets  []*drugSet // one, or one for each of the drugs that are taken together
	when  condition
	grade chart.Grade // zero: switched off
	code  protocol.Code
	words string // the message, or what stands for it in a list of rules
}

const maxDrugsTogether = 3

var (
	ruleGrades = map[string]chart.Grade{"reason": chart.GradeNeedsReason, "tell": chart.GradeInfo, "off": 0}
	ruleSyntax = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{0,79}$`)
)

// compileRules reports every faulty row. The rule set is usable only if there is none.
func compileRules(rows []Rule) (*aid, []RuleError) {
	a := &aid{reference: references(), exceptions: builtinExceptions()}
	var faults []RuleError
	seen := map[string]bool{}
	for i, row := range rows {
		r, fault := a.compileRule(row)
		if fault == nil && seen[row.ID] {
			fault = &RuleError{Field: "id", Message: "规则编号重复", Term: row.ID}
		}
		if fault == nil && r.when.has(exceptionTerms...) {
			fault = &RuleError{Field: "condition", Message: "系统不认识这个触发条件", Term: row.Condition}
		}
		if seen[row.ID] = true; fault != nil {
			fault.Row = i
			faults = append(faults, *fault)
			continue
		}
		a.rules = append(a.rules, r)
	}
	return a, faults
}

func (ref *reference) compileRule(row Rule) (rule, *RuleError) {
	code, _, _ := strings.Cut(row.ID, ".")
	grade, graded := ruleGrades[row.Grade]
	r := rule{Rule: row, grade: grade, code: protocol.Code(code), words: row.Message}
	if !ruleSyntax.MatchString(row.ID) {
		return r, &RuleError{Field: "id", Message: "规则编号由字母、数字、点和短横线组成，最多 80 个字符", Term: row.ID}
	}
	if !graded {
		return r, &RuleError{Field: "grade", Message: "没有这个警示级别", Term: row.Grade}
	}
	for _, text := range strings.Split(termMarks.Replace(row.Drugs), "+") {
		set, unknown := ref.parseDrugs(text)
		if unknown != "" {
			return r, &RuleError{Field: "drugs", Message: "系统不认识这个药名或药类", Term: unknown}
		}
		if r.sets = append(r.sets, set); set.empty() || len(r.sets) > maxDrugsTogether {
			return r, &RuleError{Field: "drugs", Message: "请填写一到三组药，组之间用加号隔开"}
		}
	}
	var unknown string
	if r.when, unknown = ref.parseCondition(row.Condition); unknown != "" {
		return r, &RuleError{Field: "condition", Message: "系统不认识这个触发条件", Term: unknown}
	}
	twice := r.when.has("twice")
	switch {
	case twice && (len(r.sets) > 1 || len(r.when) > 1 || len(r.when[0]) > 1):
		return r, &RuleError{Field: "condition", Message: "“成分重复”只能用于一组药，不能再加别的条件"}
	case r.words != "":
	case twice:
		r.words = "成分重复"
	case r.when.has("dose", "day", "course", "days"):
		r.words = "超过剂量或疗程上限"
	case r.when.has("concentration", "minutes", "speed", "drops", "volume", "day-volume"):
		r.words = "输液的浓度、速度或液量超限"
	default:
		return r, &RuleError{Field: "message", Message: "请填写给医生看的提醒"}
	}
	return r, nil
}

// drugsText lists a rule's drugs by name.
func (a *aid) drugsText(r *rule) string {
	var sets []string
	for _, set := range r.sets {
		sets = append(sets, a.spell(set))
	}
	return strings.Join(sets, " ＋ ")
}

// conditionText is a rule's condition and its exceptions in Chinese.
func (a *aid) conditionText(r *rule) string {
	var clauses []string
	for _, clause := range r.when {
		var terms []string
		for i := range clause {
			terms = append(terms, a.termText(&clause[i]))
		}
		clauses = append(clauses, strings.Join(terms, a.phraseOf("or")))
	}
	return strings.Join(clauses, "；") + a.exceptionsText(r)
}
