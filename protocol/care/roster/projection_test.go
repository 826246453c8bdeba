package roster_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"reflect"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/projection"
	"xiangyi/protocol/care/roster"
)

// projections gives the kinds from which each partial type is read.
var projections = map[reflect.Type][]protocol.Kind{
	reflect.TypeFor[projection.Recorded]():           {chart.KindVisitNote, chart.KindSkinTest},
	reflect.TypeFor[projection.Revised]():            {chart.KindVisitNote},
	reflect.TypeFor[projection.OfNote]():             {chart.KindPrescription},
	reflect.TypeFor[projection.Prescription]():       {chart.KindPrescription},
	reflect.TypeFor[projection.PrescriptionLine]():   nil, // compared as part of Prescription
	reflect.TypeFor[projection.OfPrescription]():     {"hand-out", billing.KindSale, "drug-dose"},
	reflect.TypeFor[projection.PrescriptionReview](): {"drug-review"},
	reflect.TypeFor[projection.PharmacyChoice]():     {"drug-choice"},
	reflect.TypeFor[projection.Handout]():            {"hand-out"},
	reflect.TypeFor[projection.Department]():         {"department"},
	reflect.TypeFor[projection.Observation]():        {"observation"},
	reflect.TypeFor[projection.Report]():             {"report"},
	reflect.TypeFor[projection.HospitalDocument]():   {"consult-document"},
	reflect.TypeFor[projection.Eligibility]():        {"consult-eligibility"},
	reflect.TypeFor[projection.TriageAssessment]():   {"triage"},
	reflect.TypeFor[projection.PayInstruction]():     {billing.KindPayInstruction},
	reflect.TypeFor[projection.OneTimeCode]():        {"phone-code"},
	reflect.TypeFor[projection.StaffStatus]():        {care.KindStaff},
}

func TestEachProjectionMatchesItsOwnersType(t *testing.T) {
	owners := map[protocol.Kind]reflect.Type{}
	for _, s := range roster.Services() {
		for _, k := range s.Kinds {
			owners[k.Kind] = reflect.TypeOf(k.Record)
		}
	}
	for part, kinds := range projections {
		for _, kind := range kinds {
			if owners[kind] == nil {
				t.Errorf("%s: no service owns %s", part, kind)
			} else if fault := mismatch(part, owners[kind]); fault != "" {
				t.Errorf("%s differs from %s: %s", part, owners[kind], fault)
			}
		}
	}
	if mismatch(reflect.TypeFor[projection.Report](), owners["department"]) == "" {
		t.Error("a missing field goes unnoticed")
	}
}

func TestEachProjectionIsCompared(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "../internal/projection/projection.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	listed := map[string]bool{}
	for part := range projections {
		listed[part.String()] = true
	}
	for node := range ast.Preorder(file) {
		if spec, ok := node.(*ast.TypeSpec); ok && !listed["projection."+spec.Name.Name] {
			t.Errorf("add %s to projections", spec.Name)
		}
	}
}

// mismatch names the first field of part that owner lacks, or stores as another type.
func mismatch(part, owner reflect.Type) string {
	if owner.Kind() == reflect.Pointer {
		owner = owner.Elem()
	}
	instant := reflect.TypeFor[time.Time]()
	switch {
	case part.Kind() != owner.Kind() || (part == instant) != (owner == instant):
		return "is " + owner.String()
	case part.Kind() == reflect.Slice:
		return mismatch(part.Elem(), owner.Elem())
	case part.Kind() != reflect.Struct:
		return ""
	}
	stored := jsonMembers(owner)
	for name, member := range jsonMembers(part) {
		if stored[name] == nil {
			return name + " is missing"
		}
		if fault := mismatch(member, stored[name]); fault != "" {
			return name + " " + fault
		}
	}
	return ""
}

func jsonMembers(of reflect.Type) map[string]reflect.Type {
	out := map[string]reflect.Type{}
	for _, f := range reflect.VisibleFields(of) {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" && name != "-" {
			out[name] = f.Type
		}
	}
	return out
}
