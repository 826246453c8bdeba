package followup_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/serviceregistry"
)

const htn, dm = followup.Hypertension, followup.Diabetes

var (
	services   = serviceregistry.Services()
	doctor     = caretest.Staff("doctor1", care.Doctor)
	supervisor = caretest.Staff("supervisor", care.Supervisor)
)

type form = map[string]any

// fixture is a station whose uplink is cut, on 2030-01-07.
type fixture struct {
	*caretest.World
	t       *testing.T
	station *caretest.Site
}

func setUp(t *testing.T) *fixture {
	w := caretest.New(t, services...)
	f := &fixture{w, t, w.Station("v01")}
	for id, name := range map[care.ID]string{"v01": "Qingshan", "v02": "Hekou"} {
		w.County().Seed(care.OrganisationKind.Ref(id), "", &care.Organisation{Name: name, Type: "village", Site: protocol.Site(id)})
	}
	w.County().Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{Name: "Dr Li", Roles: []care.Role{care.Doctor}, Organisation: "v01"})
	w.County().Seed(protocol.Ref{Kind: "department", ID: "c1-03"}, "", form{"org": "c1", "name": "Medicine"})
	w.Settle()
	f.station.Cut()
	return f
}

func (f *fixture) day(offset int) string { return f.Now().AddDate(0, 0, offset).Format(time.DateOnly) }

func (f *fixture) enrol(id care.ID, age int, conditions ...string) care.ID {
	f.t.Helper()
	p := care.Person{Name: string(id), Sex: "2", Birth: fmt.Sprint(2030-age, "-01-07"), Phone: "13800138000", Registered: f.Now()}
	f.station.Register(id, p, care.ConsentBasic, care.ConsentHealth)
	for _, c := range conditions {
		f.station.Do(doctor, "followup.enrol", form{"person": id, "condition": c, "since": f.day(-500)})
	}
	return id
}

// input reads space-separated form fields.
func (f *fixture) input(id care.ID, day int, fields string) jsontext.Value {
	f.t.Helper()
	values, _ := url.ParseQuery(fmt.Sprintf("%s&person=%s&date=%s&mode=clinic", strings.ReplaceAll(fields, " ", "&"), id, f.day(day)))
	raw, err := care.FromForm[followup.VisitInput](values)
	if err != nil {
		f.t.Fatal(err)
	}
	return raw
}

func (f *fixture) visit(id care.ID, day int, fields string) followup.VisitPage {
	f.t.Helper()
	f.Advance(time.Second)
	return f.result(f.station.Do(doctor, "followup.visit", f.input(id, day, fields)).About.ID)
}

func (f *fixture) result(id care.ID) followup.VisitPage {
	return show[followup.VisitPage](f, "followup.result", form{"visit": id})
}

func show[T any](f *fixture, view protocol.ActionName, in form) T {
	f.t.Helper()
	return caretest.Show[T](f.station, doctor, view, in)
}

func (f *fixture) wantList(list string, want ...care.ID) {
	f.t.Helper()
	var got []care.ID
	for _, row := range show[followup.ListPage](f, "followup.list", form{"list": list}).Rows {
		got = append(got, row.ID)
	}
	if !slices.Equal(got, want) {
		f.t.Errorf("%s: %v, want %v", list, got, want)
	}
}

func (f *fixture) wantText(got any, parts ...string) {
	f.t.Helper()
	for _, part := range parts {
		if text := fmt.Sprintf("%+v", got); !strings.Contains(text, part) {
			f.t.Errorf("no %q in %s", part, text)
		}
	}
}
