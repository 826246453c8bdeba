package tables_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"xiangyi/cloud/export/tables/tablestest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
)

type form = map[string]any

var (
	doctor   = caretest.Staff("vd01", care.Doctor)
	services = sync.OnceValue(serviceregistry.Services)
)

// catalogue has each product's name by its ingredient, which is also its ID.
var catalogue = map[string]string{
	"amoxicillin": "阿莫西林胶囊",
	"cefalexin":   "头孢氨苄胶囊",
	"ibuprofen":   "布洛芬片",
	"aspirin":     "阿司匹林肠溶片",
	"warfarin":    "华法林钠片",
	"amlodipine":  "苯磺酸氨氯地平片",
	"simvastatin": "辛伐他汀片",
	"propranolol": "盐酸普萘洛尔片",
	"metformin":   "盐酸二甲双胍片",
	"clopidogrel": "示例牌护心片", // only the catalogue knows its ingredient
	"omeprazole":  "奥美拉唑肠溶胶囊",
}

// county has one village, whose station is at hand.
type county struct {
	*caretest.World
	t       *testing.T
	station *caretest.Site
	people  int
}

func newCounty(t *testing.T, site protocol.Site) *county {
	w := caretest.New(t, services()...)
	c := &county{World: w, t: t, station: w.Station(site)}
	w.County().Run(identity.Initial()...)
	w.County().Seed(care.OrganisationKind.Ref(care.ID(site)), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: site})
	w.County().Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{
		Name: "石医生", Organisation: care.ID(site), Roles: care.Roles(care.Doctor),
	})
	for id, name := range catalogue {
		w.County().Seed(chart.MedicineKind.Ref(care.ID(id)), "", &chart.Medicine{
			Generic: name, Strength: "5mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
			Each: "5", Usual: "5", Ingredients: []string{id}, Routes: []string{"1"}, Keys: pinyin.Index(name),
		})
	}
	w.Settle()
	return c
}

// number is the identity number of a man born on 1950-03-07, in a region that does not exist.
func number(n int) string {
	body, sum := fmt.Sprintf("99010119500307%03d", 2*n+1), 0
	for i, w := range []int{7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2} {
		sum += w * int(body[i]-'0')
	}
	return body + string("10X98765432"[sum%11])
}

// man has the next identity number.
func (c *county) man(name string) care.Person {
	c.people++
	return care.Person{
		Name:     name,
		Sex:      "1",
		Birth:    "1950-03-07",
		Document: care.Document{Type: care.DocumentCard, Number: number(c.people)},
	}
}

func (c *county) register(p care.Person) care.ID {
	c.people++
	id := care.ID(fmt.Sprint("p", c.people))
	p.Home, p.Keys, p.Registered = "v01", pinyin.Index(p.Name), c.Now()
	c.station.Register(id, p, care.ConsentBasic, care.ConsentHealth)
	c.Settle()
	return id
}

// do runs an action as the village doctor, a minute later.
func (c *county) do(action protocol.ActionName, in any) protocol.Ref {
	c.t.Helper()
	c.Advance(time.Minute)
	about := c.station.Do(doctor, action, in).About
	c.Settle()
	return about
}

func visit(person care.ID, diagnosis, code, allergies string) record.Written {
	return record.Written{Person: person, Words: record.Words{
		Complaint: "头晕", Illness: "两天", Allergies: allergies, Findings: "未见异常", Diagnosis: diagnosis, Code: code, Plan: "观察",
	}}
}

func (c *county) export() string {
	dir, _ := tablestest.Export(c.t, c.County().Model, services())
	return dir
}

// wantRows runs each query, and compares its rows.
func wantRows(t *testing.T, query tablestest.Query, cases map[string]string) {
	t.Helper()
	for sql, want := range cases {
		if got := query(sql); got != want {
			t.Errorf("%s\ngot:\n%s\nwant:\n%s", sql, got, want)
		}
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
