package triage_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestPhoneEmergencyReachesVillageAndCounty(t *testing.T) {
	v := newVillage(t)
	county, countyDoctor := v.world.County(), caretest.Staff("d05", care.CountyDoctor)
	alerted := func(site *caretest.Site, who care.Actor) bool {
		return strings.Contains(fmt.Sprint(caretest.Show[any](site, who, "today.waiting", nil)), "可能有急症")
	}
	id := county.Do(anna, "triage.describe", in{"text": "胸痛，出汗"}).About.ID
	if !alerted(county, countyDoctor) {
		t.Error("the county is not alerted while the station is offline")
	}
	v.sync()
	if !alerted(v.Site, doctor) {
		t.Error("the village doctor is not alerted")
	}
	v.Do(doctor, "triage.review", in{"id": id, "finding": "已上门"})
	v.sync()
	if alerted(county, countyDoctor) {
		t.Error("the handled alert stays in the county")
	}
}
