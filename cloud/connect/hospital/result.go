package hospital

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/codec/hl7"
)

// reportStates reads OBR-25 (table 0123).
var reportStates = map[string]diagnosticreport.Status{
	"F": diagnosticreport.Final, "C": diagnosticreport.Corrected, "X": diagnosticreport.Cancelled, "P": diagnosticreport.Preliminary,
	"A": diagnosticreport.Preliminary, "R": diagnosticreport.Preliminary, "S": diagnosticreport.Preliminary, "I": diagnosticreport.Preliminary, "O": diagnosticreport.Preliminary,
	"M": diagnosticreport.Preliminary, // corrected, not final
}

// itemStates reads OBX-11 (table 0085). What is not there is the report's.
var itemStates = map[string]diagnosticreport.Status{
	"": "", "F": diagnosticreport.Final, "U": diagnosticreport.Final, "V": diagnosticreport.Final, "A": diagnosticreport.Amended, "C": diagnosticreport.Corrected,
	"P": diagnosticreport.Preliminary, "R": diagnosticreport.Preliminary, "S": diagnosticreport.Preliminary, "I": diagnosticreport.Preliminary, "O": diagnosticreport.Preliminary, "B": diagnosticreport.Preliminary,
	"D": diagnosticreport.Cancelled, "X": diagnosticreport.Cancelled, "W": diagnosticreport.Cancelled, "N": diagnosticreport.Cancelled,
}

// categories reads OBR-24 (table 0074) where it is not the laboratory.
var categories = map[string]diagnosticreport.Category{
	"RAD": diagnosticreport.Imaging, "RX": diagnosticreport.Imaging, "RUS": diagnosticreport.Imaging, "CUS": diagnosticreport.Imaging, "VUS": diagnosticreport.Imaging, "OUS": diagnosticreport.Imaging,
	"CT": diagnosticreport.Imaging, "NMR": diagnosticreport.Imaging, "NMS": diagnosticreport.Imaging, "XRC": diagnosticreport.Imaging, "IMG": diagnosticreport.Imaging, "US": diagnosticreport.Imaging,
	"MR": diagnosticreport.Imaging, "MRI": diagnosticreport.Imaging, "EC": diagnosticreport.Imaging, "EN": diagnosticreport.Imaging, "CTH": diagnosticreport.Imaging,
	"PE": diagnosticreport.Exam, "TJ": diagnosticreport.Exam, "PHY": diagnosticreport.Exam,
}

func categoryOf(section string) diagnosticreport.Category {
	if c, ok := categories[section]; ok {
		return c
	}
	return diagnosticreport.Lab
}

// content reads the lines of a panel and returns its attachments. Paragraphs of findings become its conclusion;
// everything else is an item.
func (o *order) content(g *group, c *diagnosticreport.Content) (files []diagnosticreport.Attachment) {
	comments := []string{lines(g.notes...)}
	var findings []string
	heading := ""
	for i := range g.lines {
		l := &g.lines[i]
		item, kind := o.item(g, l), code(l.obx, 2)
		if c.Status == diagnosticreport.Final && slices.Contains([]string{"C", "D", "W"}, code(l.obx, 11)) {
			c.Status = diagnosticreport.Corrected
		}
		if note := lines(l.notes...); note != "" && i < len(g.lines)-1 {
			comments = append(comments, item.Name+"："+note)
		} else { // behind the last item, where many put what they say of the whole report
			comments = append(comments, note)
		}
		narrative := (kind == "TX" || kind == "FT") && (c.Category == diagnosticreport.Imaging || l.obx.Field(3) == nil) ||
			len(item.Value) > longText || c.Category == diagnosticreport.Exam && isCheckupSummary(kind, item.Name)
		switch {
		case item.Status == diagnosticreport.Cancelled:
			item.Value = ""
		case kind == "ED":
			files = append(files, o.attach(&item, l.obx.Field(5))...)
		case narrative:
			if item.Status == diagnosticreport.Preliminary {
				item.Value += "（初步结果）"
			}
			if item.Name != heading { // many send a line of text to each OBX
				heading, item.Value = item.Name, item.Name+"："+item.Value
			}
			if findings = append(findings, item.Value); !item.Flag.Out() {
				continue
			}
			item.Value = "见结论" // the item remains to carry its flag
		}
		c.Items = append(c.Items, item)
	}
	c.Conclusion, c.Comment = lines(findings...), lines(comments...)
	return files
}

// longText is in bytes; what is longer reads badly in a table.
const longText = 200

// maxTests bounds the searches for organisms in one order; a report with more items is refused anyway.
const maxTests = 200

func (o *order) item(g *group, l *line) diagnosticreport.Item {
	fail := func(code hl7.ErrorCode, field int, text string) {
		f := wrong(code, "OBX", field, text)
		f.Nth = l.nth
		o.fail(f)
	}
	out := diagnosticreport.Item{Value: valueOf(l.obx), Unit: unitOf(l.obx.Field(6).Repeat(1)), Range: lines(text(l.obx.Field(7)))}
	if out.Code, out.Name = coded(l.obx, 3); out.Code == "" {
		// Text and documents speak for themselves; a number without a name does not.
		out.Name = map[string]string{"TX": "报告内容", "FT": "报告内容", "ED": "附件"}[code(l.obx, 2)]
		if out.Code = out.Name; out.Code == "" {
			fail(hl7.RequiredFieldMissing, 3, "缺少项目代码 OBX-3")
		}
	}
	var known bool
	if out.Status, known = itemStates[code(l.obx, 11)]; !known {
		fail(hl7.TableValueNotFound, 11, "项目状态 OBX-11 不认识")
	}
	if word := susceptibilities[out.Value]; word != "" && (code(g.obr, 24) == "MB" || g.obr.Field(26) != nil) {
		out.Value = word
	}
	if interpret(&out, l.obx.Field(8)) && o.tests < maxTests {
		o.tests++
		if organism := g.organism(l, o.groups); organism != "" {
			out.Name += "（" + organism + "）"
			out.Code += "/" + cmp.Or(g.obr.At(26, 1, 2, 1), l.obx.Text(4))
		}
	}
	return out
}

// coded reads code and name of a field with two codings: LOINC where one is,
// else the hospital's own, which comes first.
func coded(s *hl7.Segment, field int) (code, name string) {
	r := s.Field(field).Repeat(1)
	code, name = r.Text(1), r.Text(2)
	if r.Text(6) == "LN" && r.Text(4) != "" {
		code = r.Text(4)
	}
	if code == "" {
		code = r.Text(4)
	}
	name = lines(cmp.Or(name, r.Text(5), r.Text(9), code))
	return cmp.Or(lines(code), name), name
}

// valueOf is OBX-5 as text, digit for digit, by the type in OBX-2.
func valueOf(obx *hl7.Segment) string {
	var out []string
	kind := code(obx, 2)
	for _, r := range obx.Field(5) {
		v := strings.TrimRight(whole(r), "^")
		structured := len(r) > 1 && len(r) <= 4 && strings.Trim(r.Text(1), "<>= ") == ""
		switch {
		case kind == "ED" || kind == "RP":
			v = noAttachment
		case kind == "CE" || kind == "CWE" || kind == "CNE" || kind == "CF":
			v = cmp.Or(lines(r.Text(2)), lines(r.Text(5)), lines(r.Text(9)), r.Text(1), r.Text(4), v)
		case structured && (r.Text(3) != "" || r.Text(4) == ""): // comparator, number, separator, number: SN by any name
			v = strings.ReplaceAll(v, "^", "")
		}
		if v = lines(v); v != "" {
			out = append(out, v)
		}
	}
	if kind == "TX" || kind == "FT" {
		return strings.Join(out, "\n")
	}
	return strings.Join(out, "，")
}

// unitOf is OBX-6. Many write 10^9/L without escaping its ^.
func unitOf(r hl7.Repeat) string {
	unit, second := r.Text(1), r.Text(2)
	switch {
	case unit == hl7.Null:
		return ""
	case strings.HasSuffix(unit, "10") && second != "" && second[0] >= '0' && second[0] <= '9':
		unit += "^" + second
	case unit == "":
		unit = second
	}
	return strings.TrimSpace(unit)
}

// text is a field of words. Delimiters that the sender forgot to escape are put
// back, so that nothing of a sentence is lost.
func text(f hl7.Field) string {
	var out []string
	for _, r := range f {
		out = append(out, whole(r))
	}
	if t := strings.Join(out, "~"); t != hl7.Null {
		return t
	}
	return ""
}

func whole(r hl7.Repeat) string {
	var parts []string
	for _, c := range r {
		parts = append(parts, strings.Join(c, "&"))
	}
	return strings.Join(parts, "^")
}
