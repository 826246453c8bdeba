package visit_test

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/signature"
)

// thirdStation moves the doctor to site v03, which no organisation has until registerShanbei.
func thirdStation(t *testing.T) *clinic {
	c := newClinic(t)
	c.station = c.Station("v03")
	c.County().Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{Name: "石医生", Organisation: "shanbei", Roles: []care.Role{care.Doctor}})
	c.County().Seed(care.OrganisationKind.Ref("shanbei"), "", &care.Organisation{Name: "山北村卫生站"})
	c.County().Do(caretest.Staff("q01", care.Supervisor), "prescription.offline-policy", map[string]any{
		"enabled": true, "days": 7, "medicines": []string{"amlodipine"},
	})
	c.station.Register("p3", care.Person{Name: "陈测三", Sex: "1", Birth: "1980-03-07"}, care.ConsentBasic, care.ConsentHealth)
	c.Settle()
	return c
}

func (c *clinic) registerShanbei() {
	c.County().Run(
		catalogue.Place(catalogue.OrganisationInput{ID: "c2", Name: "石坝镇卫生院", Type: catalogue.TypeTownship}),
		catalogue.Place(catalogue.OrganisationInput{
			ID: "shanbei", Site: "v03", Name: "山北村卫生站", Type: catalogue.TypeVillage, Township: "c2",
		}))
	c.County().Do(caretest.Staff("o01", care.Operator), "catalogue.price", catalogue.PriceInput{
		Organisation: "shanbei", Code: "ybzlf", Name: "一般诊疗费", Unit: "次", Price: "10", Basis: "示例", Visit: "all",
	})
	c.Settle()
}

// signedVisit writes and signs a visit of the third station's patient, with the uplink cut.
func (c *clinic) signedVisit(fields string) care.ID {
	c.station.Cut()
	saved, form := c.review("person=p3&code=I10"+fields), "password.text="+password
	for _, h := range saved.Signing.(*signature.Batch).Hidden {
		form += "&" + h.Name + "=" + h.Value
	}
	_, err := c.submit("signature.sign", form)
	c.must(err)
	return saved.Note
}

func TestAStationWithTwoNumbersChargesAndKeepsStock(t *testing.T) {
	c := thirdStation(t)
	c.registerShanbei()
	c.certify()
	shows(t, c.get(care.Desk, doctor, "/prescription/receiving"), "/do/prescription.stock-in", `value="shanbei"`)
	c.station.Do(doctor, "prescription.stock-in", map[string]any{
		"place": "shanbei", "medicine": "amlodipine", "batch": "B1", "packs": 738, "expires": "2032-01",
	})
	note := c.signedVisit(line(1, "苯磺酸氨氯地平片", 5, 7))
	c.sellOnePack(note)
	shows(t, c.get(care.Desk, doctor, "/visit/note/"+string(note)), "已收费 15.20", "!尚无一般诊疗费")
	shows(t, c.get(care.Desk, doctor, "/prescription/stock"), ">737<")

	shows(t, c.get(care.Desk, doctor, "/"), "!未收费")
	c.Advance(day) // a day has one visit fee
	c.signedVisit("")
	shows(t, c.get(care.Desk, doctor, "/"), "未收费")
}

func (c *clinic) sellOnePack(note care.ID) {
	c.station.Do(doctor, "prescription.checkout", map[string]any{
		"note": note, "paid": billing.SoldCash, "batch": []string{"B1"}, "packs": []string{"1"},
	})
}

// A station that knows of no organisation stores its site as the place.
func TestASaleStoredUnderTheSiteBelongsToTheOrganisation(t *testing.T) {
	c := thirdStation(t)
	c.certify()
	note := c.signedVisit(line(1, "苯磺酸氨氯地平片", 5, 7))
	c.sellOnePack(note)
	c.station.Restore()
	c.registerShanbei()
	var sales []billing.NetSale
	c.County().Look(func(r protocol.Reader) (err error) {
		sales, err = billing.SalesOf(r, note)
		return err
	})
	if len(sales) != 1 || sales[0].Place != "v03" {
		t.Fatalf("sales: %+v", sales)
	}
	shows(t, c.get(care.Desk, doctor, billing.OrderPath(sales[0].Order)), "山北村卫生站", "5.20")
	shows(t, c.get(care.Desk, doctor, "/prescription/sheet/"+string(sales[0].Prescription)), "取药地点", "山北村卫生站")
	c.station.Do(doctor, "prescription.return-sale", map[string]any{"sale": sales[0].ID, "packs": []string{"1"}, "why": "误发"})
}

func TestALocumCoversAStationWithTwoNumbers(t *testing.T) {
	identity.CheapSecrets(t)
	c := thirdStation(t)
	c.registerShanbei()
	c.County().Do(care.Machine("setup"), "identity.enrol-staff", identity.Enrolment{
		ID:           "vd02",
		Login:        "vd02",
		Phone:        "13800000912",
		Name:         "白医生",
		Organisation: "v01",
		Roles:        []string{string(care.Doctor)},
		Secret:       identity.Secret{Text: password, Again: password, Salt: strings.Repeat("01", 16)},
	})
	c.County().Do(caretest.Staff("q01", care.Supervisor), "identity.grant-locum", map[string]any{
		"doctor": "vd02", "site": "v03", "from": "2030-01-07", "until": "2030-01-09",
	})
	c.Settle()
	c.station.Do(caretest.Staff("vd02", care.Doctor), "prescription.stock-in", map[string]any{
		"place": "shanbei", "medicine": "amlodipine", "batch": "B1", "packs": 738, "expires": "2032-01",
	})
	shows(t, c.get(care.Desk, doctor, "/prescription/stock"), ">738<")
}

func TestASiteMayBeAnotherStationsID(t *testing.T) {
	c := thirdStation(t)
	c.registerShanbei()
	c.County().Run(catalogue.Place(catalogue.OrganisationInput{ID: "v03", Site: "v04", Name: "河西村卫生站", Type: catalogue.TypeVillage}))
	c.County().Look(func(r protocol.Reader) error {
		for site, want := range map[protocol.Site]string{"v01": "青石村卫生站", "v03": "山北村卫生站", "v04": "河西村卫生站", "v09": "v09"} {
			if got := care.SiteLabel(r, site); got != want {
				t.Errorf("%s is called %s, want %s", site, got, want)
			}
		}
		township, err := care.TownshipOf(r, "v03")
		if township != "c2" {
			t.Errorf("the township of v03 is %q", township)
		}
		return err
	})
}
