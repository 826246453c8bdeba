package connecttest

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/bulkimport"
)

func TestImportedResidentIsServedOnlyAfterConsent(t *testing.T) {
	f := setUp(t)
	c := f.approve(f.register("imports", "", "patients text allergies"), care.ByDuty)
	_, since := f.export(c, "$export")
	changed := func(texts ...string) {
		t.Helper()
		f.Settle()
		lines, _ := f.export(c, "$export?_since="+since)
		f.contains(lines, texts...)
	}
	operator := caretest.Staff("importer", care.Operator)
	id := f.do(f.county, operator, bulkimport.ActStart, bulkimport.StartInput{Table: "residents", Rows: 1})
	person := f.do(f.county, operator, bulkimport.ActImportRow, form{"import": id, "home": "v01", "row": form{
		"line": 2, "name": "何示福", "sex": "1", "birth": "1950-03-07", "items": []form{{"fact": "allergy", "words": "青霉素"}},
	}})
	consent := func(purpose care.ConsentPurpose) {
		f.county.Seed(care.ConsentRef(person, purpose), person, &care.Consent{Person: person, Purpose: purpose, Given: true})
	}
	changed(`!"resourceType":"Patient"`, `!"penicillins"`)
	consent(care.ConsentBasic)
	changed(`"resourceType":"Patient"`, `!"penicillins"`)
	consent(care.ConsentHealth)
	changed(`"penicillins"`, `"unconfirmed"`)
}
