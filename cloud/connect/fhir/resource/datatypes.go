package resource

import (
	"strings"
	"time"
)

const (
	local       = "http://xiangyi.local/fhir/" // names this project's systems and extensions; it does not resolve
	terminology = "http://terminology.hl7.org/CodeSystem/"
	loinc       = "http://loinc.org"
	ucum        = "http://unitsofmeasure.org"
	icd10       = "urn:oid:2.16.156.10011.2.3.3.11" // the Chinese edition, with codes such as I10.x00
)

// masked stands for an element that the client is not granted.
var masked = absent("masked")

func absent(reason string) Object {
	const url = "http://hl7.org/fhir/StructureDefinition/data-absent-reason"
	return Object{"extension", List{Object{"url", url, "valueCode", reason}}}
}

func coding(system, code string) Object {
	if code = strings.Join(strings.Fields(code), " "); code == "" {
		return nil
	}
	return Object{"system", system, "code", code}
}

func concept(system, code, text string) Object {
	return Object{"coding", List{coding(system, code)}, "text", text}
}

func identifier(system, value string) any {
	return When(value != "", Object{"system", local + "sid/" + system, "value", value})
}

// extension is empty if its value is. field is a value[x] name, or "extension".
func extension(name, field string, value any) any {
	return subExtension(local+"StructureDefinition/"+name, field, value)
}

func subExtension(url, field string, value any) any {
	var scratch [128]byte
	return When(len(Append(scratch[:0], value)) > 0, Object{"url", url, field, value})
}

// period omits an end before the start, which two clocks can produce and FHIR forbids.
func period(start, end time.Time) Object {
	return Object{"start", start, "end", When(!end.Before(start), end)}
}
