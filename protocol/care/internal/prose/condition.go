package prose

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/clinical/diagnosis"
)

// Diagnoses splits a note's diagnosis at semicolons, and also splits a list of known names that each have a code, such
// as 高血压、糖尿病. Codes are paired with names only if there are as many of each.
func Diagnoses(text, code string) (out []diagnosis.Entry) {
	names, codes := diagnosis.Statements(text), strings.Split(code, ",")
	if len(codes) > len(names) {
		listed := diagnosis.Split(text, code)
		known := len(diagnosis.Starter().Code(text)) == len(listed)
		if known && !slices.ContainsFunc(listed, func(e diagnosis.Entry) bool { return e.Name == "" }) {
			return listed
		}
	}
	if len(names) == 1 {
		codes = []string{code}
	}
	for i, name := range names {
		out = append(out, diagnosis.Entry{Name: name})
		if len(codes) == len(names) {
			out[i].Code = codes[i]
		}
	}
	return out
}

var uncertain = regexp.MustCompile(`[?？]|待查|待排|疑似`)

// Condition is the statement of one diagnosis. A known name is identified by its listed code, so that it is one
// condition with or without a code, and in either edition of ICD-10.
func Condition(d diagnosis.Entry) summary.Statement {
	s := summary.Statement{Fact: summary.Condition, Status: summary.Active, Name: d.Name, Code: d.Code}
	if uncertain.MatchString(d.Name) {
		s.Status = summary.Suspected
	}
	listed := listedCode(strings.TrimRight(d.Name, "?？"))
	if listed != "" && d.Code != "" && !strings.HasPrefix(d.Code, listed[:3]) {
		listed = ""
	}
	s.Key = cmp.Or(listed, d.Code, d.Name)
	return s
}

var unexplained = regexp.MustCompile(`待[查诊]|查因|原因不明`)

// listedCode leaves 发热待查 under its own name, which is the key of the stored statements about an uncoded one.
func listedCode(name string) string {
	if unexplained.MatchString(name) {
		return ""
	}
	if known := diagnosis.Starter().Code(name); len(known) == 1 {
		return diagnosis.Unstaged(known[0].Code)
	}
	return ""
}

var aroundName, productName = pastPattern("around-name"), pastPattern("product-name")

// isProductName finds a medicine that a past history lists among the illnesses.
func isProductName(clause string) bool {
	return productName.MatchString(clause) && len(clinical.Drugs().Lookup(clause)) > 0
}

// PastConditions reads a past history (既往史) as one statement for each clause that states an illness. Passage is the
// clause, and Name the listed illness that it names, if any.
func PastConditions(history string) []summary.Statement {
	return remembered(reading{reader: "past", text: history}, func() []summary.Statement { return readPastConditions(history) })
}

func readPastConditions(history string) (out []summary.Statement) {
	for _, clause := range PastClauses(history) {
		if (!StatesIllness(clause) || isProductName(clause)) && len(Diseases("", clause)) == 0 {
			continue
		}
		s := summary.Statement{Fact: summary.Condition, Key: clause, Status: summary.Active, Name: clause}
		s.History, s.Passage = true, clause
		name := aroundName.ReplaceAllString(cut(clause, "，,")[0].text, "")
		if code := listedCode(name); code != "" {
			s.Key, s.Name = code, name
		}
		out = append(out, s)
	}
	return out
}

// Diseases lists the diseases of the prescribing rules that a condition's code or wording asserts.
func Diseases(code, wording string) []clinical.DiseaseMention {
	return clinical.ReadDiseases(code, wording)
}
