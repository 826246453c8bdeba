package chart

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical/diagnosis"
)

// DiagnosisIndex is the county's list of diagnoses, or the starter list without one.
func DiagnosisIndex(r protocol.Reader, roster []care.Service) (index *diagnosis.Index, err error) {
	index = diagnosis.Starter()
	for _, list := range care.Contributions[DiagnosisList](roster) {
		if index, err = list(r); err != nil {
			return nil, fmt.Errorf("read the list of diagnoses: %w", err)
		}
	}
	return index, nil
}

// AddCodes keeps every code that the doctor gave. If one of those belongs to no known name, it may be meant for any of
// the diagnoses, so nothing is added.
func (t *NoteText) AddCodes(index *diagnosis.Index) {
	given := strings.FieldsFunc(t.Code, func(r rune) bool { return r == ',' })
	var names, codes []string
	for _, e := range index.Code(t.Diagnosis) {
		if names = append(names, e.Name); e.Code == "" {
			continue
		}
		if at := slices.IndexFunc(given, func(code string) bool { return code[:3] == e.Code[:3] }); at >= 0 {
			e.Code = given[at]
			given = slices.Delete(given, at, at+1)
		}
		if !slices.Contains(codes, e.Code) {
			codes = append(codes, e.Code)
		}
	}
	if len(given) == 0 && len(codes) > 0 {
		t.Diagnosis, t.Code = strings.Join(names, "；"), strings.Join(codes, ",")
	}
}
