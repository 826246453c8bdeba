package visit_test

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/visits/payment"
)

// counterAt sets up the station, another village (v02) or a hospital (c1), and returns its hand-out of prepaid medicines.
func (c selfPayer) counterAt(place care.ID) (handOut func()) {
	at, who := c.County(), caretest.Staff("y09", care.Pharmacist)
	organisation := care.Organisation{Name: "示范县医院", Type: "county-hospital"}
	switch place {
	case "v01":
		return func() { c.checkOut("cash", "") }
	case "v02":
		at, who = c.Station("v02"), caretest.Staff("vd09", care.Doctor)
		organisation = care.Organisation{Name: "竹溪村卫生站", Type: "village", Site: "v02"}
	}
	c.County().Seed(care.OrganisationKind.Ref(place), "", &organisation)
	c.County().Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "发药人", Roles: care.Roles(who.Role), Organisation: place})
	c.County().Do(caretest.Staff("f01", care.Finance), payment.ActMapCodes, payment.Mappings{Codes: []payment.Mapping{
		{Type: payment.CodeInstitution, Own: string(place), Code: "H99010100002"},
	}})
	c.Settle()
	return func() {
		var choice medicationrequest.Choice
		at.Look(func(r protocol.Reader) (err error) {
			choice, _, err = care.Read(r, medicationrequest.PharmacyChoiceKind, c.rx)
			return err
		})
		at.Do(who, "prescription.hand-out", at.AtCounter(who, map[string]any{
			"code": choice.Code, "batch": []string{"A"}, "packs": []string{"2"}, "paid": "prepaid",
		}))
	}
}
