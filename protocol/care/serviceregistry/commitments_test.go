package serviceregistry_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/serviceregistry"
)

// stateFields are the JSON names by which a record says that it is open.
var stateFields = []string{"state", "status", "stage", "open", "pending", "active", "due", "closed", "done", "ended", "stopped"}

func hasState(record reflect.Type) bool {
	return record != nil && record.Kind() == reflect.Struct &&
		slices.ContainsFunc(reflect.VisibleFields(record), func(f reflect.StructField) bool {
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			return slices.Contains(stateFields, name)
		})
}

func TestEveryKindWithOpenStatesDeclaresItsCommitments(t *testing.T) {
	services := serviceregistry.Services()
	declared := map[protocol.Kind]bool{}
	for _, c := range care.Contributions[care.Commitments](services) {
		if c.Label == "" || c.Open == nil || c.OfPatient == nil && c.OfStaff == nil {
			t.Errorf("the commitments of %s need Label, Open, and OfPatient or OfStaff", c.Kind)
		}
		for _, kind := range append([]protocol.Kind{c.Kind}, c.Also...) {
			if declared[kind] {
				t.Errorf("the commitments of %s are declared twice", kind)
			}
			declared[kind] = true
		}
	}
	stateful := map[protocol.Kind]bool{}
	for _, k := range care.AllKinds(services) {
		stateful[k.Kind] = hasState(reflect.TypeOf(k.Record))
		if stateful[k.Kind] && !declared[k.Kind] && policy.NoCommitment[k.Kind] == "" {
			t.Errorf("%s has open states: contribute care.Commitments, or give a reason under noCommitment in testdata/policy.json", k.Kind)
		}
	}
	for kind := range policy.NoCommitment {
		if !stateful[kind] || declared[kind] {
			t.Errorf("noCommitment names %s, which has no state or declares commitments", kind)
		}
	}
	for _, b := range care.Contributions[billing.Billable](services) {
		if !declared[b.Kind] {
			t.Errorf("%s costs money, so it must declare its commitments", b.Kind)
		}
	}
}
