package hospital

import (
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/codec/idnumber"
)

// whose reads who the report is about: our own identifier, the resident
// identity number, or both.
func (g *group) whose(out *diagnosticreport.Incoming) error {
	var other care.Document
	for _, id := range g.pid.Field(3) {
		number, kind := strings.TrimSpace(id.Text(1)), id.Text(5)
		switch {
		case number == "" || number == hl7.Null:
		case kind == "PI" && id.Text(4) == authority:
			out.Person = care.ID(number)
		case kind == "NI" || kind == "NNCHN":
			out.Document = care.Document{Type: residentCard, Number: plain(number)}
		case otherDocument(kind) != "" && !isNumber(number):
			other = care.Document{Type: otherDocument(kind), Number: care.DocumentNumber(number)}
		case (kind == "" || len(number) == 18) && isNumber(number) && out.Document.Number == "":
			// Vendors name the type as they like. The check digit tells this number from a card number.
			out.Document = care.Document{Type: residentCard, Number: plain(number)}
		}
	}
	for _, field := range []int{19, 4, 2} { // where it stood before 2.5
		if old := code(g.pid, field); out.Document.Number == "" && isNumber(old) && (field == 19 || len(old) == 18) {
			out.Document = care.Document{Type: residentCard, Number: plain(old)}
		}
	}
	if out.Person == "" && out.Document.Number == "" {
		out.Document = other
	}
	switch {
	case out.Person == "" && out.Document.Number == "":
		return wrong(hl7.RequiredFieldMissing, "PID", 3, "缺少居民身份证号 PID-3（类型 NI）")
	case out.Person != "" && !out.Person.Valid(), len(out.Document.Number) > 40:
		return wrong(hl7.DataType, "PID", 3, "病人编号或身份证号的格式不对")
	}
	return nil
}

// otherDocument is the CV02.01.101 code of an identifier type other than the identity card, or empty. HL7's table 0203
// has no types for the mainland travel permits, so hospitals send the code itself.
func otherDocument(kind string) string {
	switch {
	case kind == "PPN":
		return passportType
	case kind == "MI":
		return officerCard
	case kind != residentCard && care.CodedLabel(care.Documents, kind) != "":
		return kind
	}
	return ""
}

func isNumber(s string) bool { _, err := idnumber.Parse(s); return err == nil }

// plain is an identity number as this county writes it. One that is wrong stays
// as it came: somebody has to match the report by hand.
func plain(s string) string {
	if n, err := idnumber.Parse(s); err == nil {
		return string(n)
	}
	return strings.ToUpper(s)
}

// patientOf reads birth date and sex, by which a report is assessed while nobody is found for it.
func patientOf(pid *hl7.Segment) diagnosticreport.Patient {
	out := diagnosticreport.Patient{Sex: map[string]string{"M": "1", "1": "1", "男": "1", "F": "2", "2": "2", "女": "2"}[code(pid, 8)]}
	if born, precision, err := hl7.ParseTime(code(pid, 7), care.Zone); err == nil && precision >= hl7.Day {
		out.Birth = born.Format(time.DateOnly)
	}
	return out
}

// nameOf is PID-5: whole in the first component, or family and given name.
func nameOf(pid *hl7.Segment) string {
	n := pid.Field(5).Repeat(1)
	name := strings.TrimSpace(n.Text(1) + n.Text(2))
	if name == hl7.Null {
		return ""
	}
	return name
}
