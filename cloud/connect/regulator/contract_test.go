package regulator_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/serviceregistry"
)

const (
	credentialKeys = " name credential number practice_organisation_id valid_from valid_until status"
	caseKeys       = "case_id category severity site reported_at people_affected step due_at done_at"
)

// publishedKeys are in receivers' programs. Only append to them.
var publishedKeys = map[string]string{
	"institutions": "organisation_id" + credentialKeys,
	"staff":        "staff_id" + credentialKeys,
	"subjects":     "organisation_id name subject_code valid_from valid_until",
	"diseases":     "diagnosis_code visit_count",
	"records":      "record_id site doctor_id visited_at first_visit diagnosis_code corrected_at",
	"prescriptions": "prescription_id site doctor_id signed_at pharmacist_id reviewed_at status cancelled_at fulfilment " +
		"lines_prescribed lines_stopped lines_dispensed",
	"medication":   "medicine_id generic_name strength dispense_count pack_quantity pack_unit base_quantity base_unit",
	"satisfaction": "site month visit_count response_count satisfied neutral dissatisfied",
	"complaints":   caseKeys,
	"events":       caseKeys,
}

// contractColumns reads the keys and headings of each class from the contract.
func contractColumns(t *testing.T) (keys, headings map[string][]string) {
	text, err := os.ReadFile("../../../docs/contracts/data.openapi.yaml")
	if err != nil {
		t.Fatal(err)
	}
	schemas := regexp.MustCompile(`x-classes: \[(.*)\]\n +properties:\n((?: {8}.*\n)+)`)
	columns := regexp.MustCompile(`(\w+): \{type: string, title: ([^,}]+)`)
	keys, headings = map[string][]string{}, map[string][]string{}
	for _, schema := range schemas.FindAllStringSubmatch(string(text), -1) {
		for class := range strings.SplitSeq(schema[1], ", ") {
			for _, column := range columns.FindAllStringSubmatch(schema[2], -1) {
				keys[class], headings[class] = append(keys[class], column[1]), append(headings[class], column[2])
			}
		}
	}
	return keys, headings
}

func TestColumnsAreThoseOfTheContractAndKeepTheirKeys(t *testing.T) {
	_, _, certificate := identity(t)
	var classes []care.Account
	province(t, certificate).Look(func(r protocol.Reader) (err error) {
		classes, err = caretest.Watched(r, serviceregistry.Services(), r.Now().AddDate(0, 0, -1), r.Now().AddDate(0, 0, 1))
		return err
	})
	keys, headings := contractColumns(t)
	if len(classes) != len(care.Classes) || len(keys) != len(care.Classes) {
		t.Errorf("of %d classes, the services give %d and the contract has %d", len(care.Classes), len(classes), len(keys))
	}
	for _, c := range classes {
		if got := strings.Join(c.Keys, " "); got != publishedKeys[c.Name] {
			t.Errorf("%s has the keys %q, but %q are published", c.Name, got, publishedKeys[c.Name])
		}
		if !slices.Equal(c.Keys, keys[c.Name]) || !slices.Equal(c.Columns, headings[c.Name]) {
			t.Errorf("%s has %v %v, but the contract has %v %v", c.Name, c.Keys, c.Columns, keys[c.Name], headings[c.Name])
		}
		for _, row := range c.Rows {
			if len(row) != len(c.Keys) {
				t.Errorf("%s has %d keys, and the row %q", c.Name, len(c.Keys), row)
			}
		}
	}
}
