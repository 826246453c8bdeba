package record

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/clinical/diagnosis"
)

// recode makes the codes follow a corrected diagnosis, unless the doctor edited them too. A statement that the index
// does not know is left uncoded.
func (w *Words) recode(d *care.Deed, before *Words) error {
	if w.Code != before.Code {
		return w.checkCodes(d)
	}
	if w.Code == "" || w.Diagnosis == before.Diagnosis {
		return nil
	}
	old := diagnosis.Split(before.Diagnosis, before.Code)
	was, now := diagnosis.Statements(before.Diagnosis), diagnosis.Statements(w.Diagnosis)
	removed := slices.ContainsFunc(was, func(s string) bool { return !slices.Contains(now, s) })
	unpaired := slices.ContainsFunc(old, func(e diagnosis.Entry) bool { return e.Name == "" })
	if unpaired && !removed { // whichever statement such a code belongs to is still there
		return nil
	}
	index, err := chart.DiagnosisIndex(d, d.Roster())
	if err != nil {
		return err
	}
	var names, codes []string
	read := 0
	for i, statement := range now {
		entries := index.Code(strings.Join(now[:i+1], "；"))[read:] // an earlier heading such as 待查： covers it
		read += len(entries)
		at := slices.Index(was, statement)
		newlyHeaded := at >= 0 && slices.ContainsFunc(now[:i], isHeading) && !slices.ContainsFunc(was[:at], isHeading)
		var coded []string
		for _, e := range entries {
			if coded = append(coded, e.Name); newlyHeaded {
				continue
			}
			for _, code := range carriedCodes(index, old, e) {
				if !slices.Contains(codes, code) {
					codes = append(codes, code)
				}
			}
		}
		if at >= 0 { // problem marks refer to its exact words
			coded = []string{statement}
		}
		names = append(names, coded...)
	}
	if w.Code = strings.Join(codes, ","); !slices.Equal(names, now) {
		w.Diagnosis = strings.Join(names, "；")
	}
	return nil
}

// checkCodes refuses a typed code that contradicts the diagnosis. Such a code would be uploaded and claimed.
func (w *Words) checkCodes(d *care.Deed) error {
	index, err := chart.DiagnosisIndex(d, d.Roster())
	if err != nil {
		return err
	}
	codes, _ := clinical.ParseICD10(w.Code)
	if code, named, found := index.Contradiction(w.Diagnosis, codes); found {
		const words = "编码 %s 与诊断“%s”（%s）不符。请改正其中一项，或清空编码"
		return protocol.Refuse("code-contradicts", words, code, named.Name, named.Code).OnField("code")
	}
	return nil
}

// carriedCodes gives the codes that e had before the correction, also under a synonym, or else the index's code.
func carriedCodes(index *diagnosis.Index, old []diagnosis.Entry, e diagnosis.Entry) (codes []string) {
	listed := strings.FieldsFunc(e.Name, isNameSeparator)
	synonym := func(known diagnosis.Entry) bool { return e.Code != "" && known.Code == e.Code }
	for _, o := range old {
		known := index.Code(o.Name)
		if o.Name == e.Name || slices.Contains(listed, o.Name) || len(known) == 1 && synonym(known[0]) {
			codes = append(codes, o.Code)
		}
	}
	if codes == nil && e.Code != "" {
		return []string{e.Code}
	}
	return codes
}

// droppedCodes lists the codes that a correction of the diagnosis removed, if it left a name uncoded.
func (w *Words) droppedCodes(before *Words) string {
	codes := strings.Fields(strings.ReplaceAll(w.Code, ",", " "))
	names := strings.FieldsFunc(w.Diagnosis, isNameSeparator)
	if w.Diagnosis == before.Diagnosis || len(codes) >= len(names) {
		return ""
	}
	kept := func(code string) bool { return slices.Contains(codes, code) }
	return strings.Join(slices.DeleteFunc(strings.Split(before.Code, ","), kept), ",")
}

func isNameSeparator(r rune) bool { return strings.ContainsRune("；;、，,\n", r) }

func isHeading(statement string) bool { return strings.ContainsAny(statement, ":：") }
