package sample

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/triage"
	"xiangyi/protocol/codec/table"
)

// TestSampleCountyIsOrdinary plays the year once. The checks read the stations' stores, where the data are used.
func TestSampleCountyIsOrdinary(t *testing.T) {
	identity.CheapSecrets(t)
	sandbox, err := county.Open(county.Options{Dir: t.TempDir()})
	check(t, err)
	t.Cleanup(func() { sandbox.Close() })
	h, err := play(t.Context(), sandbox, time.Now())
	check(t, append(h.skipped, err)...)
	t.Cleanup(func() { check(t, h.close()) })
	for _, part := range []struct {
		name string
		test func(*testing.T, *history)
	}{
		{"no alarm is left", checkNoAlarms},
		{"refills wait for review in a list", checkRefills},
		{"an imported history is unconfirmed", checkImported},
		{"the export equals the portal", checkExport},
		{"starter formulary", checkFormulary},
		{"a delivery of any maker", checkAnyMaker},
		{"seeded logins, people and products", checkSeeded},
		{"prescribing from two batches", checkPrescribing},
		{"a medicine runs out", checkLowStock},
		{"treatment fees", checkFees},
		{"children", checkChildren},
		{"triage leads to a booking", checkSpecialties},
		{"unregistered card", checkUnregisteredCard},
		{"a township's staff", checkReach},
		{"visitors", checkVisitors},
		{"what a township is offered", checkOffers},
	} {
		t.Run(part.name, func(t *testing.T) {
			h.err = nil
			part.test(t, h)
			check(t, h.err)
		})
	}
}

func checkAnyMaker(t *testing.T, h *history) {
	h.view(h.stations[0].site, func(r protocol.Reader) error {
		for _, g := range starter.Generics() {
			_, err := chart.FindProduct(r, g.Names[0], g.Specification, "白云制药有限公司")
			no, refused := protocol.AsRefusal(err)
			if !refused && err != nil {
				return err
			}
			if refused && no.Field == "maker" { // a seeded product may have another pack
				t.Errorf("%s is refused for its maker", g.Names[0])
			}
		}
		return nil
	})
}

// products lists a site's medicines of a name.
func (h *history) products(at *site, name string) (found []care.Found[chart.Medicine]) {
	h.view(at, func(r protocol.Reader) (err error) {
		found, err = chart.SearchMedicines(r, starter.Bare(name))
		return err
	})
	return slices.DeleteFunc(found, func(f care.Found[chart.Medicine]) bool {
		return chart.ProductKey(f.Value.Generic) != chart.ProductKey(name)
	})
}

func (h *history) named(t *testing.T, name string) *resident {
	t.Helper()
	i := slices.IndexFunc(h.residents, func(p *resident) bool { return p.name == name })
	if i < 0 {
		t.Fatalf("%s is no resident", name)
	}
	return h.residents[i]
}

// ward finds a child through the guardian's relations.
func (h *history) ward(t *testing.T, guardian *resident, name string) (care.ID, care.Person) {
	t.Helper()
	for _, found := range find(h, guardian.home.site, care.RelationKind, care.RelationsByGuardian.Where(string(guardian.ID))) {
		ref := care.ResidentKind.Ref(found.Value.Ward)
		if p := read(h, guardian.home.site, care.ResidentKind, ref.ID); p.Name == name && found.Value.Guards() {
			return ref.ID, p
		}
	}
	t.Fatalf("%s is not the guardian of %s: %v", guardian.name, name, h.err)
	return "", care.Person{}
}

func show[T any](t *testing.T, at *site, who care.Actor, name protocol.ActionName, in any) T {
	t.Helper()
	input, err := protocol.Encode(in)
	check(t, err)
	body, err := at.engine.Show(t.Context(), care.Request{Actor: who, Name: name, Input: input})
	check(t, err)
	return body.(T)
}

func checkLowStock(t *testing.T, h *history) {
	s := h.stations[0]
	sheets, err := table.Read(show[care.File](t, s.site, s.doctor, "prescription.order-list", form{}).Data)
	check(t, err)
	if !slices.ContainsFunc(sheets[0].Rows, func(r table.Row) bool { return r.Cell(0) == "三黄片" && r.Cell(3) != "" }) {
		t.Errorf("the order list is %v", sheets[0].Rows)
	}
}

func checkFormulary(t *testing.T, h *history) {
	at, uneven := h.stations[0].site, 0
	for _, g := range starter.Generics() {
		var found []care.Found[chart.Medicine]
		for _, name := range g.Names {
			found = append(found, h.products(at, name)...)
		}
		if len(found) == 0 {
			t.Errorf("%s has no product", g.Names[0])
			continue
		}
		m := &found[0].Value
		if m.Cost(1000) == 0 {
			t.Errorf("%s has no price", m.Generic)
		}
		if !m.Herb() && int(m.Fen)%m.Pack != 0 {
			uneven++
		}
	}
	if uneven < 100 {
		t.Errorf("only %d prices do not divide by their pack", uneven)
	}
	h.view(at, func(r protocol.Reader) error {
		sets, err := medicine.SharedSets(r)
		if len(sets) != len(starter.Sets()) {
			t.Errorf("%d order sets are in use, want %d", len(sets), len(starter.Sets()))
		}
		for _, set := range sets {
			if set.Missing != nil {
				t.Errorf("the order set %s lacks %v", set.Name, set.Missing)
			}
		}
		return err
	})
}

func checkSeeded(t *testing.T, h *history) {
	for _, p := range demo.People() {
		if got := h.sandbox.Plan.Account(p.Login).Staff; got != string(p.ID) {
			t.Errorf("%s is staff number %q, want %s", p.Login, got, p.ID)
		}
	}
	for i, name := range []string{"王样例", "李样本", "张试用", "赵演示", "周示范", "孙体验"} {
		if got := h.residents[i].name; got != name {
			t.Errorf("resident %d is %s, want %s", i, got, name)
		}
	}
	seeded := 0
	for _, q := range demo.Requests(h.sites(), nil) {
		if q.Name != "medicine.enter" {
			continue
		}
		var e medicine.Entry
		check(t, protocol.Decode(q.Input, &e))
		seeded++
		found := h.products(h.stations[0].site, e.Generic)
		if len(found) != 1 || found[0].Ref.ID != e.ID {
			t.Errorf("%s has %d products, want only %s", e.Generic, len(found), e.ID)
		} else if version := found[0].Value.Version; version != 1 {
			t.Errorf("%s was changed: it has version %d", e.ID, version)
		}
	}
	if seeded == 0 {
		t.Error("the seeds have no products")
	}
}

// checkPrescribing takes a product of the starter formulary from the prescription to the checkout.
func checkPrescribing(t *testing.T, h *history) {
	p := h.named(t, "张试用")
	products := h.products(p.home.site, "盐酸西替利嗪片") // 12 tablets a pack
	if len(products) != 1 {
		t.Fatalf("%d products", len(products))
	}
	id := products[0].Ref.ID
	packs := func() (byBatch []int) {
		for _, s := range find(h, p.home.site, prescription.StockKind, prescription.StockByPlace.Where(string(p.home.name))) {
			for _, lot := range s.Value.Lots {
				if s.Value.Medicine == id && lot.Packs > 0 {
					byBatch = append(byBatch, lot.Packs)
				}
			}
		}
		return byBatch
	}
	if got := packs(); !slices.Equal(got, []int{1, 30}) {
		t.Errorf("packs by batch: %v", got)
	}
	policy := read(h, p.home.site, prescription.OfflinePolicyKind, "county")
	if !slices.Contains(policy.Medicines, id) || !slices.Contains(policy.Medicines, amlodipine.id) {
		t.Errorf("may be dispensed offline: %v", policy.Medicines)
	}
	rhinitis := acuteCases[1]
	rhinitis.drugs = []drug{{id: id, dose: "10", frequency: "qd", days: 7}}
	h.review(p, h.visit(p, rhinitis))
	h.do(p.home.site, p.home.doctor, "prescription.checkout", form{"note": p.lastNote, "paid": billing.SoldCash})
	check(t, h.err)
	if got := packs(); !slices.Equal(got, []int{30}) {
		t.Errorf("packs by batch after dispensing: %v", got)
	}
	h.view(p.home.site, func(r protocol.Reader) error {
		for _, status := range care.Contributions[chart.RuleSetStatus](h.services) {
			said, err := status(r)
			if err != nil {
				return err
			}
			if strings.Contains(said[0].Words, "未经临床") {
				return nil
			}
		}
		t.Error("prescriptions do not say that no clinician has reviewed the rules")
		return nil
	})
}

func checkFees(t *testing.T, h *history) {
	want := map[string]string{
		"ZS-IM": "肌肉注射", "ZS-IH": "皮下注射", "ZS-IV": "静脉输液", "HY": "换药", "WH": "雾化吸入", "QCFH": "清创缝合（小）",
	}
	for _, s := range h.stations {
		for code, name := range want {
			ref := billing.PriceRef(care.ID(s.name), code)
			if fee := read(h, s.site, billing.PriceKind, ref.ID); fee.Name != name || fee.Fen == 0 {
				t.Errorf("%s charges %s as %+v", s.name, name, fee)
			}
		}
		ref := billing.PriceRef(billing.CountyList, strings.ToUpper(countyFee.Code))
		if fee := read(h, s.site, billing.PriceKind, ref.ID); fee.Fen == 0 {
			t.Errorf("%s lacks the county's price", s.name)
		}
	}
}

func checkChildren(t *testing.T, h *history) {
	var ages []int
	for _, c := range children {
		_, p := h.ward(t, h.named(t, c.guardian), c.name)
		ages = append(ages, p.Age(h.now))
	}
	if want := []int{3, 0, 8, 12, 5}; !slices.Equal(ages, want) {
		t.Errorf("ages %v, want %v", ages, want)
	}
}

// checkSpecialties books at the station, from the slots that it holds, as a resident does while the uplink is cut.
func checkSpecialties(t *testing.T, h *history) {
	grandfather := h.named(t, "李样本")
	at, forGrandson := grandfather.home.site, grandfather.Actor
	forGrandson.For, _ = h.ward(t, grandfather, "李小样")
	for _, c := range []struct {
		who              care.Actor
		text, department string
		id               care.ID
		login            string
	}{
		{forGrandson, "有点流鼻涕，打喷嚏", "儿科", "c1-07", "county7"},
		{grandfather.Actor, "膝盖痛了半年", "骨科", "c1-04.03", "county8"},
		{h.named(t, "张试用").Actor, "手上起湿疹，很痒", "皮肤科", "c1-13", "county9"},
	} {
		id := h.triage(at, c.who, c.text)
		check(t, h.err)
		offered := show[triage.AssessmentPage](t, at, c.who, "triage.assessment", form{"id": id}).Choices.Items
		if !slices.ContainsFunc(offered, func(tile screen.Tile) bool { return tile.Label == c.department }) {
			t.Errorf("%s: triage offers %+v, want %s", c.text, offered, c.department)
		}
		h.do(at, c.who, "triage.choose", triage.Choice{ID: id, Department: c.id})
		free := find(h, at, appointment.SlotKind, appointment.SlotsByHolder.Where(string(at.name), string(appointment.SlotFree)))
		i := slices.IndexFunc(free, func(s care.Found[appointment.Slot]) bool {
			return s.Value.Department == c.id && s.Value.Start.After(h.now.Add(day))
		})
		if i < 0 {
			t.Fatalf("the station holds no slot of %s: %v", c.department, h.err)
		}
		h.do(at, c.who, "appointment.book", appointment.Booking{Person: care.Self(c.who), Slot: free[i].Ref.ID})
		h.view(h.county.site, func(r protocol.Reader) error {
			doctor := care.ID(h.sandbox.Plan.Account(c.login).Staff)
			return care.MayPractise(r, doctor, countyHospital, strings.TrimPrefix(string(c.id), "c1-"), h.now)
		})
		check(t, h.err)
	}
}

func checkUnregisteredCard(t *testing.T, h *history) {
	cards, s := county.Cards(), h.stations[0]
	var unknown []string
	for _, card := range cards[:len(cards)-1] { // the last is forged
		in := identity.Registration{Name: card.Name, Type: care.DocumentCard, Number: card.Number, Home: s.name}
		h.do(h.county.site, s.doctor, "identity.register", in) // refused for a number that is registered
		if h.err == nil {
			unknown = append(unknown, card.Name)
		}
		h.err = nil
	}
	if !slices.Equal(unknown, []string{"吴新来"}) {
		t.Errorf("cards of nobody who is registered: %v", unknown)
	}
}

func checkNoAlarms(t *testing.T, h *history) {
	for _, role := range care.Staff {
		for _, task := range find(h, h.county.site, care.TaskKind, care.TasksByFor.Where(string(role), "open")) {
			if task.Value.Now || h.end.Sub(task.Value.Opened) > todaySpan {
				t.Errorf("the history leaves an alarm for %s: %s", role, task.Value.Words)
			}
		}
	}
}
