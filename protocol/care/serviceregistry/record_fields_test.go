package serviceregistry_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/serviceregistry"
)

// sharedFields gives the kinds from which each type of shared fields is read.
var sharedFields = map[reflect.Type][]protocol.Kind{
	reflect.TypeFor[care.Recorded]():       {chart.KindVisitNote, chart.KindSkinTest},
	reflect.TypeFor[care.Revised]():        {chart.KindVisitNote},
	reflect.TypeFor[care.Narrative]():      {documentreference.KindHospitalDocument},
	reflect.TypeFor[care.OfNote]():         {chart.KindPrescription},
	reflect.TypeFor[care.OfPrescription](): {medicationdispense.KindHandout, billing.KindSale, medicationadministration.KindDose},
}

func TestSharedFieldsExistInTheirKinds(t *testing.T) {
	owners := map[protocol.Kind]reflect.Type{}
	for _, s := range serviceregistry.Services() {
		for _, k := range s.Kinds {
			owners[k.Kind] = reflect.TypeOf(k.Record)
		}
	}
	for part, kinds := range sharedFields {
		for _, kind := range kinds {
			if owners[kind] == nil {
				t.Errorf("%s: no service owns %s", part, kind)
			} else if fault := mismatch(part, owners[kind]); fault != "" {
				t.Errorf("%s differs from %s: %s", part, owners[kind], fault)
			}
		}
	}
	if mismatch(reflect.TypeFor[care.OfNote](), owners[care.KindDepartment]) == "" {
		t.Error("a missing field goes unnoticed")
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
