package demo

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/licensing"
)

// papers are what the county's doctors and houses have to show. One doctor's training ends soon,
// so that there is something to be reminded of.
func papers(staff []Person, now time.Time) []care.Request {
	day := func(days int) string { return now.In(care.Zone).AddDate(0, 0, days).Format(time.DateOnly) }
	var all []licensing.Entry
	for _, p := range staff {
		if p.Roles[0] == string(care.Pharmacist) {
			all = append(all, licensing.Entry{Holder: licensing.Holder{Of: "staff", ID: p.ID}, Sort: care.Pharmacy, Number: "示例药师-" + string(p.ID), From: "2015-07-01"})
		}
		if p.Roles[0] != string(care.CountyDoctor) {
			continue
		}
		who, trained := licensing.Holder{Of: "staff", ID: p.ID}, 300
		if p.ID == "d06" {
			trained = 40
		}
		if p.ID == "d02" { // sees people at the township centre, too
			all = append(all, licensing.Entry{Holder: who, Sort: care.Filing, Number: "示例备案-d02", Organisation: "c2", From: day(-200), Until: day(900)})
		}
		all = append(all,
			licensing.Entry{Holder: who, Sort: care.Qualification, Number: "示例资格-" + string(p.ID), From: fmt.Sprintf("%d-07-01", p.Since)},
			licensing.Entry{Holder: who, Sort: care.Registration, Number: "示例注册-" + string(p.ID), Organisation: p.Organisation, From: fmt.Sprintf("%d-09-01", p.Since)},
			licensing.Entry{Holder: who, Sort: care.Training, Number: "示例培训-" + string(p.ID), From: day(-65), Until: day(trained)})
	}
	if len(all) == 0 {
		return nil // nobody sees people there
	}
	for _, p := range staff {
		if p.Roles[0] == string(care.Doctor) { // a platform registers no doctor without it
			all = append(all, licensing.Entry{
				Holder:       licensing.Holder{Of: "staff", ID: p.ID},
				Sort:         care.Registration,
				Number:       "示例注册-" + string(p.ID),
				Organisation: p.Organisation,
				From:         "2015-07-01",
			})
		}
		if p.ID == "v11" { // also calls patients at the township centre
			all = append(all, licensing.Entry{
				Holder:       licensing.Holder{Of: "staff", ID: p.ID},
				Sort:         care.Filing,
				Number:       "示例备案-v11",
				Organisation: "c2",
				From:         day(-200),
				Until:        day(900),
			})
		}
	}
	for _, house := range []struct {
		id       care.ID
		subjects string
	}{{"c1", "03 04 05"}, {"c2", "02 50"}} {
		who := licensing.Holder{Of: "organisation", ID: house.id}
		all = append(all,
			licensing.Entry{Holder: who, Sort: care.Licence, Number: "示例许可-" + string(house.id), Subjects: house.subjects, From: day(-2000), Until: day(2000)},
			licensing.Entry{Holder: who, Sort: care.Verification, Number: "示例校验-" + string(house.id), From: day(-100), Until: day(265)})
	}
	var out []care.Request
	for _, e := range all {
		input, err := protocol.Encode(&e)
		if err != nil {
			panic(fmt.Sprintf("demo: %s: %v", e.Number, err)) // a constant of this file is wrong
		}
		out = append(out, care.Request{Actor: care.Machine("setup"), Name: "dossier.add", Input: input, Key: "demo:paper:" + string(e.Sort) + ":" + string(e.ID)})
	}
	return out
}
