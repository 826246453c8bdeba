package sample

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
)

const (
	population = 200
	// featured residents come first: the five who have a card in the sandbox, and the phone user.
	featured = 6
	// householdSpan consecutive residents, spread over the stations and groups, make households of about two.
	householdSpan = 16
)

type resident struct {
	care.Actor
	name                   string
	home                   *station
	age                    int
	male                   bool
	hypertension, diabetes bool
	allergies              string
	lastNote               care.ID

	// Today's values, around which readings vary.
	systolic, glucose, height, weight float64
}

var (
	surnames   = strings.Fields("陈 黄 林 吴 刘 梁 何 罗 杨 郑 谢 邓 叶 苏 潘 钟 卢 冯 朱 廖 许")
	givenNames = [2][]string{
		strings.Fields("秀英 桂兰 玉珍 凤莲 月娥 春梅 彩霞 丽芳 惠琴 淑华 美玲"),
		strings.Fields("德明 福生 永康 国平 水根 长青 建业 树荣 志远 炳坤 家旺"),
	}
	villageGroups = strings.Fields("一组 二组 三组 四组")
)

func (h *history) registerResidents() {
	for i, s := range h.sandbox.Plan.Stations {
		for _, card := range county.CardsOf(s) {
			h.register(h.stations[i], card.Name, card.Number, card.Address[len(card.Address)-len("一组"):])
		}
	}
	user := demo.PhoneUser()
	id := h.request(h.county.site, demo.PhoneResident(h.sites())[0])
	h.sync(h.stations...)
	h.addResident(id, h.stations[1], user.Name, user.Number)
	for n := featured; n < population; n++ {
		year := h.end.Year() - max(h.between(20, 86), h.between(20, 80))
		number := demo.Checked(fmt.Sprintf("990101%d%02d%02d%03d", year, h.between(1, 12), h.between(1, 28), 200+n))
		name := surnames[n%len(surnames)] + givenNames[n%2][n%len(givenNames[0])]
		h.register(h.stations[n%5/3], name, number, pick(h, villageGroups))
	}
	h.sync(h.stations...)
	h.at(h.end.Add(-time.Minute), h.confuseIdentities)
	h.at(h.end.Add(-time.Minute), h.holdLateReading)
	h.at(h.end.Add(-time.Minute), h.changeMedicines)
}

// confuseIdentities leaves the doctors a woman who is registered at both stations, twins who are linked in error, a
// record under a sister's number, and a visitor whom the second station entered with other details.
func (h *history) confuseIdentities() {
	typed := func(s *station, name, birth, phone, number string) care.ID {
		in := identity.Registration{Name: name, Sex: "2", Birth: birth, Phone: phone, Number: number, Another: true}
		return h.do(s.site, s.doctor, "identity.register", in)
	}
	for _, s := range h.stations {
		typed(s, "潘示丁", "1957-06-11", "13800002001", "")
	}
	s := h.stations[0]
	visitor := demo.Checked("99010119660815904")
	typed(s, "邓示戊", "", "13800002004", visitor)
	h.sync(s)
	typed(h.stations[1], "邓示午", "", "13800002005", visitor)
	h.sync(h.stations[1])
	twins := identity.Two{Person: typed(s, "陆示英", "1949-02-17", "13800002002", ""), Other: typed(s, "陆示华", "1949-02-17", "13800002003", "")}
	h.do(s.site, s.doctor, "identity.same", twins)
	card := identity.Card{Name: "岑示妹", Number: demo.Checked("99010119610423902")}
	typed(s, "岑示姐", "", "", card.Number)
	h.do(s.site, care.Machine("card-reader"), "identity.card", card)
	h.sync(h.stations...)
}

var occupations = []string{"农民", "农民", "家务及待业", "农民", "民工", "商业服务", "农民"}

func (h *history) register(home *station, name, number, group string) {
	id := h.do(home.site, home.doctor, "identity.register", identity.Registration{
		Name:    name,
		Type:    care.DocumentCard,
		Number:  number,
		Phone:   fmt.Sprintf("1380000%04d", 1000+len(h.residents)),
		Group:   group,
		Address: "示例县" + strings.TrimSuffix(home.title, "卫生站") + group,
		Listed:  true,

		Household:  fmt.Sprintf("%d-%02d", slices.Index(villageGroups, group)+1, len(h.residents)/householdSpan+1),
		Occupation: occupations[len(h.residents)%len(occupations)],
	})
	h.addResident(id, home, name, number)
}

// addResident draws a resident's health and records their consent.
func (h *history) addResident(id care.ID, home *station, name, number string) {
	year, _ := strconv.Atoi(number[6:10]) // registration has checked the number
	p := &resident{name: name, home: home, age: h.end.Year() - year, male: number[16]%2 == 1, allergies: "无"}
	p.Actor = care.Actor{ID: id, Role: care.Resident, Method: care.ByCard, Assurance: 2, Terminal: care.ID(home.name) + "-kiosk"}
	n := len(h.residents)
	if n < featured {
		p.hypertension, p.diabetes = p.age > 60 || n == featured-1, n == 0
	} else if p.age > 45 {
		p.hypertension, p.diabetes = h.chance(p.age/2), h.chance(11)
	}
	if n%17 == 0 {
		p.allergies = "青霉素"
	}
	p.systolic, p.glucose, p.height = float64(h.between(112, 128)), 5.2, float64(h.between(150, 163))
	if p.hypertension {
		p.systolic = float64(h.between(124, 141))
	}
	if p.diabetes {
		p.glucose = float64(h.between(57, 70)) / 10
	}
	if p.male {
		p.height += 11
	}
	p.weight = float64(h.between(20, 27)) * p.height * p.height / 10000
	h.residents = append(h.residents, p)
	h.consent(home, p.Actor, id)
}

// consent records the two consents that care needs.
func (h *history) consent(at *station, who care.Actor, person care.ID) {
	for _, q := range identity.Initial() {
		var f struct {
			Purpose care.ConsentPurpose `json:"purpose"`
			Version string              `json:"version"`
		}
		if protocol.Decode(q.Input, &f) == nil && (f.Purpose == care.ConsentBasic || f.Purpose == care.ConsentHealth) {
			h.do(at.site, who, "identity.consent", identity.Agreement{Person: person, Purpose: f.Purpose, Version: f.Version})
		}
	}
}

// vitals are the fields that readings and follow-up visits share. Treated blood pressure falls over the year.
func (h *history) vitals(p *resident) form {
	systolic := p.systolic
	if p.hypertension {
		systolic += 8 * float64(h.end.Sub(h.now)) / float64(historyDays*day)
	}
	return form{
		"person":    p.ID,
		"systolic":  h.around(systolic, 9, 0),
		"diastolic": h.around(systolic*0.6, 6, 0),
		"pulse":     h.around(74, 12, 0),
	}
}

func (h *history) measure(p *resident) form {
	in := h.vitals(p)
	in["technique"], in["temperature"] = "own-device", h.around(36.5, 0.4, 1)
	if !p.male && p.age < 56 {
		in["pregnancy"] = "no"
	}
	h.do(p.home.site, p.home.doctor, "exam.enter", in)
	if p.hypertension && p == h.residents[0] {
		h.do(p.home.site, p.Actor, "exam.report-home", form{"person": p.ID, "systolic": 124 + h.now.Day()/2, "diastolic": 82})
	}
	return in
}
