package sample

import (
	"fmt"
	"strconv"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
)

// DeskCases are the visits of the day after WriteDesk's history.
type DeskCases struct {
	Visits map[county.Name][]DeskVisit // by site

	WalkIn     care.ID // a resident at the township who has no visit
	WalkInName string  // nobody else has it
}

// DeskVisit is a patient, and what the doctor types into the visit's form.
type DeskVisit struct {
	Person   care.ID
	LongTerm bool // the patient with the monthly refills
	Fields   map[string]string
}

// longTermVisits is how often the long-term patient comes in the day: for the refill, and then with each acute case.
// One visit would be too few for a median.
var longTermVisits = append([]clinicalCase{refillCase}, prescribedCases...)

// prepareDeskDay opens the township with ten accounts at its desks, stocks every site, and plans the day.
func (h *history) prepareDeskDay(villages []*village, count int) DeskCases {
	cases := DeskCases{Visits: map[county.Name][]DeskVisit{}, WalkInName: "候诊示例"}
	cases.WalkIn = h.registerRegular(villages[1].station, cases.WalkInName).ID
	h.renewCertificates(staff("town1"), staff("town2"), staff("pharmacist3"))
	h.openTownship(nil)
	h.prepareSignIn()
	for n, role := range []care.Role{care.Doctor, care.Doctor, care.Nurse, care.Cashier, care.Pharmacist} {
		h.enrolAtTownship(n, role)
	}
	for _, v := range villages {
		cases.Visits[county.Name(v.name)] = h.planVillageDay(v, count)
	}
	for range count {
		cases.Visits[demo.TownshipID] = append(cases.Visits[demo.TownshipID], h.deskVisit(villages[1].nextRegular()))
	}
	h.sync(h.stations...)
	h.sync(h.node) // the first sync brings the follows, and this one their scopes
	return cases
}

func (h *history) planVillageDay(v *village, count int) (visits []DeskVisit) {
	every := max(count/len(longTermVisits), 2)
	for n := range count {
		if turn := n / every; n%every == every-1 && turn < len(longTermVisits) {
			h.restock(v.station, longTermVisits[turn])
			visit := h.deskVisit(v.longTerm, longTermVisits[turn])
			visit.LongTerm = true
			visits = append(visits, visit)
			continue
		}
		p, _ := v.nextRegular()
		c := prescribedCases[n%len(prescribedCases)] // the same in both villages
		h.restock(v.station, c)
		visits = append(visits, h.deskVisit(p, c))
	}
	return visits
}

func (h *history) deskVisit(p *resident, c clinicalCase) DeskVisit {
	fields := map[string]string{
		"vitals.systolic": "126/78",
		"complaint":       c.complaint,
		"illness":         c.illness,
		"allergies":       p.allergies,
		"findings":        c.findings,
		"diagnosis":       c.diagnosis,
		"code":            c.code,
		"plan":            c.plan,
		"rx.asked":        "true",
	}
	for i, d := range c.drugs {
		line := fmt.Sprintf("rx.%d.", i+1)
		fields[line+"medicine"] = h.label(p.home.site, d.id)
		fields[line+"dose"] = d.dose
		fields[line+"route"] = "1"
		fields[line+"often"] = d.frequency
		fields[line+"days"] = strconv.Itoa(d.days)
		if d.days > acuteDays {
			fields["rx.why"] = longCourseReason
		}
	}
	return DeskVisit{Person: p.ID, Fields: fields}
}

// enrolAtTownship adds a member of staff who can sign in at the node, and signs nothing.
func (h *history) enrolAtTownship(n int, role care.Role) {
	id := care.ID(fmt.Sprint("t2", n))
	account := county.Account{
		Login:    fmt.Sprint("staff", n+1),
		Password: "Demo-" + randomHex()[:8],
		Name:     surnames[n] + "示例",
		Where:    demo.TownshipID,
		Staff:    string(id),
	}
	h.sandbox.Plan.Accounts = append(h.sandbox.Plan.Accounts, account)
	first := account.Password + "-first"
	h.do(h.county.site, care.Machine("setup"), "identity.enrol-staff", identity.Enrolment{
		ID:            id,
		Login:         account.Login,
		Name:          account.Name,
		Organisation:  demo.TownshipID,
		Phone:         fmt.Sprint("1380000080", n),
		Roles:         []string{string(role)},
		Secret:        identity.Secret{Text: first, Again: first, Salt: randomHex()},
		EnrolmentCode: demo.EnrolmentCode,
	})
	h.prepareAccount(account, care.Actor{ID: id, Role: role, Method: care.ByPassword, Assurance: 2})
}
