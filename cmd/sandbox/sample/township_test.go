package sample

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/payment"
)

// TestTheNodesPagesNameNobodyWhoIsOnlyHeld opens every list of the desk in every role, at a node that holds a village's year.
func TestTheNodesPagesNameNobodyWhoIsOnlyHeld(t *testing.T) {
	identity.CheapSecrets(t)
	c, err := county.Open(county.Options{Dir: t.TempDir(), Township: true})
	check(t, err)
	h, err := play(t.Context(), c, time.Now())
	t.Cleanup(func() { check(t, h.close(), c.Close()) })
	check(t, append(h.skipped, err)...)
	h.putUnderTownship(h.stations[0].name, h.stations[0].title) // it has the alarms, infusions and open tasks
	h.sync(h.stations...)
	h.sync(h.node) // the first sync brings the follows, and this one their scopes
	h.view(h.node.site, func(r protocol.Reader) error {
		for own, of := range map[string]payment.CodeType{"t01": payment.CodeInstitution, "t11": payment.CodeStaff, "t15": payment.CodeStaff} {
			if code, err := payment.NationalCode(r, of, own); code == "" {
				t.Errorf("%s has no insurance code: %v", own, err)
			}
		}
		return nil
	})
	stock := find(h, h.node.site, prescription.StockKind, prescription.StockByPlace.Where(demo.TownshipID))
	if !slices.ContainsFunc(stock, func(s care.Found[prescription.Stock]) bool { return s.Value.Medicine == "penicillin-g" }) {
		t.Error("the township has nothing to inject")
	}
	check(t, h.err)
	named := func(v visitor, path string) bool {
		page, err := v.Open(t.Context(), path)
		check(t, err)
		return slices.ContainsFunc(h.residents, func(p *resident) bool {
			return bytes.Contains(page.Body, []byte(p.name)) || bytes.Contains(page.Body, []byte(p.ID))
		})
	}
	for _, role := range care.Staff {
		who := h.node.doctor
		who.Role = role
		v := h.signIn(t, h.node.site, care.Desk, who)
		for _, s := range h.services {
			for _, p := range s.Pages {
				if p.Channels.Has(care.Desk) && !strings.Contains(p.Path, "{") && named(v, p.Path) {
					t.Errorf("%s names a village's resident to a %s", p.Path, role)
				}
			}
		}
		if role == care.Doctor && !named(v, "/identity/find?q=wang") {
			t.Error("the node finds nobody")
		}
	}
}

func TestImportedResidentsReachTheirTownship(t *testing.T) {
	identity.CheapSecrets(t)
	c, err := county.Open(county.Options{Dir: t.TempDir(), Nodes: 1, Township: true})
	check(t, err)
	listed := make([]identity.Registration, 100)
	for n := range listed {
		number := demo.Checked(fmt.Sprintf("990102%d0101001", 1920+n))
		listed[n] = identity.Registration{Name: "王示例", Number: number, Home: "w10", Listed: true}
	}
	check(t, WriteTownship(t.Context(), c, 30, listed), c.Close())
}
