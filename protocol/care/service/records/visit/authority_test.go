package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/ending"
	"xiangyi/protocol/care/service/people/identity"
)

func (c *clinic) relate(holder, ward care.ID, errands ...care.Errand) {
	rel := care.Relation{Guardian: holder, Ward: ward, Relation: "97", Basis: "self", At: c.Now(), Errands: errands}
	c.station.Seed(care.RelationRef(holder, ward), ward, &rel)
	c.Settle()
	c.Advance(time.Minute)
}

func (c *clinic) die(person care.ID) {
	c.station.Do(doctor, "identity.death", map[string]any{"person": person, "date": c.Now().In(care.Zone).Format(time.DateOnly)})
}

func (c *clinic) closeAccount(person care.ID) {
	c.station.Do(doctor, "privacy.leave", map[string]any{"person": person, "sure": true})
}

func (c *clinic) moveOut(person care.ID) {
	c.station.Do(doctor, "ending.move-out", care.AboutPerson{Person: person})
}

func stepOf(holder, ward care.ID) ending.ByStep {
	return ending.ByStep{Step: ending.StepRef(care.RelationRef(holder, ward)).ID}
}

func (c *clinic) wantAuthority(at *caretest.Site, holder, ward care.ID, want bool) {
	c.t.Helper()
	who := caretest.Resident(holder)
	who.For = ward
	if _, err := at.Engine.Show(c.t.Context(), care.Request{Actor: who, Name: "record.mine"}); (err == nil) != want {
		c.t.Errorf("%s reads the notes of %s: %v, want allowed: %t", holder, ward, err, want)
	}
}

// family has a relative who is the delegate of p1 and the guardian of a child.
func family(t *testing.T) *clinic {
	c := newClinic(t)
	c.station.Register("relative", care.Person{Name: "李样例", Birth: "1985-06-01"}, care.ConsentBasic, care.ConsentHealth)
	birth := c.Now().AddDate(-5, 0, 0).Format(time.DateOnly)
	c.station.Register("child", care.Person{Name: "王小样", Birth: birth}, care.ConsentBasic, care.ConsentHealth)
	c.relate("relative", "p1", care.ErrandResults)
	c.relate("relative", "child")
	return c
}

func TestAnEndingRevokesTheAuthoritiesThatDependOnIt(t *testing.T) {
	movedAndClosed := func(c *clinic, person care.ID) { c.moveOut(person); c.closeAccount(person) }
	for name, tc := range map[string]struct {
		end                func(*clinic, care.ID)
		of                 care.ID
		delegate, guardian bool // stays
	}{
		"the resident dies":             {(*clinic).die, "p1", false, true},
		"the resident closes":           {(*clinic).closeAccount, "p1", false, true},
		"the resident moves":            {(*clinic).moveOut, "p1", true, true},
		"the resident moves and closes": {movedAndClosed, "p1", false, true},
		"the relative dies":             {(*clinic).die, "relative", false, false},
		"the relative closes":           {(*clinic).closeAccount, "relative", false, true},
		"the child dies":                {(*clinic).die, "child", true, false},
	} {
		t.Run(name, func(t *testing.T) {
			c := family(t)
			c.station.Cut()
			tc.end(c, tc.of)
			c.wantAuthority(c.station, "relative", "p1", tc.delegate)
			c.wantAuthority(c.station, "relative", "child", tc.guardian)
			c.station.Restore()
			c.Settle()
			c.station.Look(func(r protocol.Reader) error {
				for ward, want := range map[care.ID]bool{"p1": tc.delegate, "child": tc.guardian} {
					rel, _, err := care.Read(r, care.RelationKind, care.RelationRef("relative", ward).ID)
					if c.must(err); rel.Stands(r.Now()) != want {
						t.Errorf("the stored relation to %s stands: %t", ward, !want)
					}
				}
				told, err := care.Tally(r, care.NoticesByPerson.Where("relative"))
				if tc.of == "p1" && (told == 1) == tc.delegate {
					t.Errorf("the relative got %d notices", told)
				}
				return err
			})
		})
	}
}

func TestAGuardiansDeathOpensATaskAndUndoingItOffersTheRelationBack(t *testing.T) {
	const chart = "/identity/person/child"
	c, step := family(t), stepOf("relative", "child")
	c.die("relative")
	c.Settle()
	shows(t, c.get(care.Desk, doctor, chart), "监护人已登记死亡", "!李样例")
	c.station.Refused("not-restorable", doctor, "ending.restore", step)
	again := map[string]any{"ward": "child", "guardian": "relative", "relation": "51", "basis": "birth"}
	c.station.Refused("deceased", doctor, "identity.relate", again)

	c.Advance(40 * day)
	c.station.Do(doctor, "identity.retract-death", care.AboutPerson{Person: "relative"})
	c.Settle()
	shows(t, c.get(care.Desk, doctor, chart), "是否恢复", "!监护人已登记死亡")
	c.wantAuthority(c.station, "relative", "child", false)
	c.station.Do(doctor, "ending.restore", step)
	c.Settle()
	c.wantAuthority(c.County(), "relative", "child", true)
	c.wantAuthority(c.County(), "relative", "p1", false)
	shows(t, c.get(care.Desk, doctor, care.EndingPath("child")), "已恢复")
}

func TestTheConsentPageAsksAboutAWaitingSettlement(t *testing.T) {
	const page, question = chartPath + "/consent/health", "还有费用等着医保结算"
	c := newClinic(t)
	in := map[string]any{"person": "p1", "purpose": care.ConsentHealth}
	in["version"] = caretest.Show[identity.ConsentPage](c.station, doctor, "identity.consent-page", in).Form.Version
	c.station.Do(doctor, "identity.consent", in)
	shows(t, c.get(care.Desk, doctor, page), "撤回同意", "!"+question)
	waiting := billing.Payment{Person: "p1", Direct: true, Standing: true, State: billing.PaymentRequested, At: c.Now()}
	c.station.Seed(protocol.Ref{Kind: billing.KindPayment, ID: "P1"}, "p1", &waiting)
	shows(t, c.get(care.Desk, doctor, page), question)
}
