package demo

import (
	"fmt"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
)

// The township that has a node. TownshipID is also its site.
const (
	TownshipID   = "t01"
	TownshipName = "横沥镇卫生院"
)

// Team lists its staff.
func Team() []Person {
	member := func(id care.ID, login, name, title, does string, role care.Role) Person {
		e := identity.Enrolment{ID: id, Login: login, Name: name, Organisation: TownshipID, Title: title}
		e.Roles = []string{string(role)}
		return Person{e, does}
	}
	return withAlarmPhones([]Person{
		member("t11", "town1", "蓝全科", "233", "卫生院医生", care.Doctor),
		member("t12", "town2", "麦全科", "234", "卫生院医生", care.Doctor),
		member("t13", "nurse", "温护士", "255", "卫生院护士", care.Nurse),
		member("t14", "cashier", "金收费", "", "卫生院收费员", care.Cashier),
		member("t15", "pharmacist3", "甘药师", "244", "卫生院药师", care.Pharmacist),
		member("t16", "director", "关院长", "", "卫生院院长", care.Director),
	})
}

// Township adds it to the county of Requests, with its kiosk, prices and team.
func Township(passwords map[string]string) (out []care.Request) {
	add := func(role care.Role, name protocol.ActionName, in any) {
		out = append(out, tillSeed("setup", role, name, fmt.Sprint(TownshipID, "-", len(out)), in))
	}
	add(care.Operator, "catalogue.organisation", catalogue.OrganisationInput{
		ID: TownshipID, Name: TownshipName, Type: catalogue.TypeTownship, Site: TownshipID, Phone: "0000-5550400",
	})
	add(care.Operator, "catalogue.terminal", catalogue.TerminalInput{
		ID: TownshipID + "-kiosk", Name: "签到自助机", Site: TownshipID, Owner: care.OwnerPrimaryCare,
		Capabilities: care.Capabilities, Theme: "xiangyi",
	})
	for _, p := range stationPrices {
		p.Organisation, p.Basis = TownshipID, "示例收费文件"
		add(care.Operator, "catalogue.price", p)
	}
	for _, p := range Team() {
		out = append(out, p.enrol(passwords[p.Login]))
	}
	return append(out, papers(Team(), democlock.Now())...)
}
