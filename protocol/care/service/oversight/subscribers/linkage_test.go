package subscribers

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestMedicationIsNotGrantedWithVisitsUnlessEntitled(t *testing.T) {
	w := caretest.New(t, Service())
	c, cert := w.County(), certificate(t, w.Now())
	for _, try := range []struct {
		grants           string
		subscriber, fhir protocol.Code
	}{
		{"medication prescriptions", "grants-link", "grants-link"},
		{"medication records", "grants-link", "grants-link"},
		{"medication diseases", "", "grants-link"},
		{"medication conversations", "no-class", "grants-link"},
		{"medication staff institutions", "", ""},
		{"prescriptions records", "", ""},
		{"medication prescriptions prescribing", "", ""},
		{"medication prescriptions drugs", "no-class", ""},
	} {
		reads := strings.Fields(try.grants)
		for action, want := range map[protocol.ActionName]protocol.Code{
			"subscribers.admit": try.subscriber, "subscribers.fhir-register": try.fhir,
		} {
			var in any = Newcomer{Name: "a", Title: "t", Why: "互联网监管", Reads: reads, Certificate: cert}
			if action != "subscribers.admit" {
				in = Registration{Name: "a", Title: "t", Why: "w", Reads: reads, Keys: "https://a.invalid/jwks", Replace: true}
			}
			if want == "" {
				c.Do(security, action, in)
			} else {
				c.Refused(want, security, action, in)
			}
		}
	}
}

func TestStoredGrantOfBothGoesToTheOfficerAndEntitlementNeedsADuty(t *testing.T) {
	w := caretest.New(t, Service())
	c := w.County()
	both := []string{"prescriptions", "medication"}
	c.Seed(SubscriberKind.Ref("a"), "", &Subscriber{Name: "a", Reads: both, Key: "k"})
	c.Seed(ClientRef("a"), "", &Client{Name: "a", Reads: both, Keys: "https://a.invalid/jwks"})
	check := func(basis care.Ground, state string, toReview int) {
		t.Helper()
		for _, partner := range []care.ID{care.SubscriberPartner("a"), ClientPartner("a")} {
			c.Seed(care.UseKind.Ref(partner), "", &care.Use{Ground: basis, Terms: []care.Term{{Since: w.Now(), Until: "9999-12-31"}}})
		}
		subscriber := caretest.Show[List](c, security, "subscribers.list", nil).Table.Rows[0].Cells[3].Mark.Text
		client := caretest.Show[ClientsPage](c, security, "subscribers.fhir", nil).Clients.Rows[0].Cells[2].Mark.Text
		if !strings.HasPrefix(subscriber, state) || !strings.HasPrefix(client, state) {
			t.Errorf("on the basis %s the rows say %s and %s, want %s", basis, subscriber, client, state)
		}
		c.Look(func(r protocol.Reader) error {
			counts, err := grantsToReview(care.NewLook(r, security))
			if len(counts) != toReview {
				t.Errorf("the officer is shown %+v", counts)
			}
			return err
		})
		if state == "已暂停" {
			c.ShowRefused("not-let", care.Machine("a"), Data, Wanted{Name: "a"})
			c.Refused("not-let", care.Machine("a"), IssueToken, Which{"a"})
			return
		}
		caretest.Show[Answer](c, care.Machine("a"), Data, Wanted{Name: "a"})
		c.Do(care.Machine("a"), IssueToken, Which{"a"})
	}
	check(care.ByContract, "授权待复核", 2)
	entitled := append(both, GrantPrescribing)
	c.Do(security, "subscribers.admit", Newcomer{Name: "a", Title: "t", Why: "互联网监管", Reads: entitled, Replace: true})
	c.Do(security, "subscribers.fhir-register",
		Registration{Name: "a", Title: "t", Why: "w", Reads: entitled, Keys: "https://a.invalid/jwks", Replace: true})
	check(care.ByContract, "已暂停", 0)
	check(care.ByDuty, "可以", 0)
}
