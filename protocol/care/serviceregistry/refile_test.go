package serviceregistry_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/serviceregistry"
)

// visitFields are the JSON names under which a record holds the ID of a note or prescription.
var visitFields = []string{"note", "visit", "encounter", "prescription"}

// refersToVisit looks for such a field at any depth. In a health record, a Ref counts under any name.
func refersToVisit(t reflect.Type, name string, health bool, within ...reflect.Type) bool {
	switch {
	case t == nil || slices.Contains(within, t):
		return false
	case t == reflect.TypeFor[care.ID]():
		return slices.Contains(visitFields, strings.TrimSuffix(name, "s"))
	case t == reflect.TypeFor[protocol.Ref]():
		return health || slices.Contains(visitFields, name)
	case t.Kind() == reflect.Slice, t.Kind() == reflect.Pointer:
		return refersToVisit(t.Elem(), name, health, within...)
	case t.Kind() != reflect.Struct:
		return false
	}
	return slices.ContainsFunc(reflect.VisibleFields(t), func(f reflect.StructField) bool {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		return f.IsExported() && refersToVisit(f.Type, name, health, append(within, t)...)
	})
}

func withdrawnWithVisit(services []care.Service) (kinds []protocol.Kind) {
	visit := []protocol.Kind{chart.KindVisitNote, chart.KindPrescription}
	for _, k := range care.Retractables(services) {
		if slices.Contains(visit, k.Kind) || slices.Contains(visit, k.DependsOn) {
			kinds = append(append(kinds, k.Kind), k.Parts...)
		}
	}
	return kinds
}

func withoutRefileOutcome(services []care.Service) (kinds []protocol.Kind) {
	withdrawn := withdrawnWithVisit(services)
	for _, k := range care.AllKinds(services) {
		declared := slices.Contains(withdrawn, k.Kind) || policy.OnRefile[k.Kind] != ""
		if !declared && refersToVisit(reflect.TypeOf(k.Record), "", care.HealthRecord(k.KindSpec)) {
			kinds = append(kinds, k.Kind)
		}
	}
	return kinds
}

func TestEveryKindThatRefersToAVisitDeclaresItsRefileOutcome(t *testing.T) {
	services := serviceregistry.Services()
	for _, kind := range withoutRefileOutcome(services) {
		t.Errorf("%s refers to a note or prescription: set Retractable.DependsOn, or onRefile in testdata/policy.json", kind)
	}
	for kind := range policy.OnRefile {
		known := slices.ContainsFunc(care.AllKinds(services), func(k care.Kind) bool { return k.Kind == kind })
		if !known || slices.Contains(withdrawnWithVisit(services), kind) {
			t.Errorf("onRefile names %s, which is unknown or is withdrawn with the visit", kind)
		}
	}
}

func TestAKindWithoutARefileOutcomeIsReported(t *testing.T) {
	patchTest := care.Kind{Record: chart.SkinTest{}, KindSpec: protocol.KindSpec{Kind: "patch-test"}}
	if got := withoutRefileOutcome([]care.Service{{Kinds: []care.Kind{patchTest}}}); !slices.Contains(got, patchTest.Kind) {
		t.Errorf("reported %v", got)
	}
}
