package payment

import (
	"strings"
	"testing"

	"xiangyi/protocol/care/billing"
	service "xiangyi/protocol/care/service/visits/payment"
)

func TestAResidentIsOfferedOnlyInsuranceThatCanWork(t *testing.T) {
	unmap := func(kind service.CodeType, own ...string) func(*clinic) {
		return func(c *clinic) {
			for _, own := range own {
				c.county.Do(officer, "payment.map-code", service.OneMapping{Type: kind, Own: own})
			}
		}
	}
	noItems := func(c *clinic) {
		unmap(service.CodeService, "fee")(c)
		unmap(service.CodeMedicine, "metformin")(c)
	}
	noDiagnosis := func(c *clinic) {
		ended := service.DiagnosisCategory{Category: "I10", Ended: []string{"I10.x09"}}
		c.county.Do(officer, service.ActMapCodes, service.Mappings{Diagnoses: []service.DiagnosisCategory{ended}})
	}
	refused := func(c *clinic) {
		c.plan(map[string][]mishap{"2206": {busy}})
		c.estimate()
	}
	const direct, bridge = "医保结算/false", "医保码或社保卡/true"
	for name, row := range map[string]struct {
		spoil         func(*clinic)
		bridge        bool
		tiles, advice string
	}{
		"complete":            {func(*clinic) {}, true, direct, ""},
		"doctor":              {unmap(service.CodeStaff, "vd01"), true, "医保结算/true", ""},
		"institution":         {unmap(service.CodeInstitution, "v01"), true, "医保结算/true", ""},
		"items":               {noItems, true, "医保结算/true", ""},
		"diagnosis":           {noDiagnosis, true, "医保结算/true", ""},
		"diagnosis, no other": {noDiagnosis, false, "", "现在用不了医保"},
		"refused":             {refused, true, direct + " " + bridge, "请改用医保码"},
		"refused, no other":   {refused, false, direct, "找村医"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClinic(t)
			c.sell(c.sale)
			row.spoil(c)
			settings := service.Settings{National: true}
			if row.bridge {
				settings.Methods = []billing.PayMethod{billing.PayInsurance}
			}
			c.county.Seed(service.SettingsRef, "", &settings)
			c.Settle()
			p := c.page(c.patient)
			var tiles []string
			for _, tile := range p.Methods(9).Items {
				for _, f := range tile.Fields {
					if f.Name == "bridge" {
						tiles = append(tiles, tile.Label+"/"+f.Value)
					}
				}
			}
			if got := strings.Join(tiles, " "); got != row.tiles {
				t.Errorf("offered %q, want %q", got, row.tiles)
			}
			if !strings.Contains(p.Status.Text, row.advice) || row.advice == "" && p.Status.Text != "" {
				t.Errorf("the page says %q, want %q", p.Status.Text, row.advice)
			}
			says(t, c.page(villageDoctor).Methods(9).Items[0].Note, "不用手机")
		})
	}
}
