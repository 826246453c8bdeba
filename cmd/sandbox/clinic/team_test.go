package clinic

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

const aspirinPack = fen(1260)

// teamStory has the team from the start, and gives it every visit. Its only outages are those of serveAsTeam,
// since a longer one keeps the county from reviewing.
func teamStory(seed uint64, visits int) Story {
	story := slices.DeleteFunc(Generate(seed, visits), func(s Step) bool { return s.Kind == Uplink || s.Kind == Month })
	for i := range story {
		for s := &story[i]; s.Kind == Arrive; s.Dice++ {
			if d := dice(s.Dice); d.below("patient", population)/2%2 == 0 && d.chance("team", 70) {
				break
			}
		}
	}
	return append(Story{{Kind: hire}}, story...)
}

func TestTeamKeepsTheInvariants(t *testing.T) {
	var events string
	for seed := uint64(1); seed <= 3; seed++ {
		result := play(t, simulator(t), teamStory(seed, 8))
		for _, f := range result.Failures[:min(1, len(result.Failures))] { // the others may follow from it
			t.Errorf("seed %d: %s: %s\n%s", seed, f.Invariant, f.Detail, strings.Join(f.Events[max(0, len(f.Events)-8):], "\n"))
		}
		events += strings.Join(result.Events, "\n")
	}
	for _, want := range []string{
		`visit.call-next`, `cashier at v01 .*checkout`, `pharmacist at v01 .*checkout`, `nurse at v01 .*administer`,
	} {
		if !regexp.MustCompile(want).MatchString(events) {
			t.Errorf("no story has %s", want)
		}
	}
}

func (st *stage) addTeam() {
	st.hireTeam()
	must(st.t, st.err)
	st.settled()
}

// workOffHome has a team member press what the rows of their home page lead to, until none is left.
func (st *stage) workOffHome(role care.Role, words string, actions ...string) {
	u := st.teamMember(role)
	for range maxPresses {
		home, next := &page{user: u, address: "/"}, &page{user: u}
		must(st.t, st.render(home))
		for tr := range home.all("tr") {
			for link := range tr.all("a") {
				if strings.Contains(tr.text(), words) {
					next.address = link.attr("href")
				}
			}
		}
		if next.address == "" {
			return
		}
		must(st.t, st.render(next))
		i := slices.IndexFunc(actions, func(action string) bool { return next.offering(action) != nil })
		if i < 0 {
			st.t.Fatalf("%s leads to none of %v: %s", words, actions, next.text())
		}
		step := formStep{role: "team-" + string(role), action: actions[i], page: next.address}
		_, err := st.perform(placed{&move{name: words, steps: []formStep{step}}, "v01"})
		must(st.t, err)
	}
	st.t.Fatalf("%s stays on the home page of the %s", words, role)
}

// moneyKept is what the patient has paid on the visit's bill and the prescription's order, less refunds.
func (st *stage) moneyKept(s *site) (kept care.Fen) {
	for _, order := range []string{"bill." + st.names["visit-note"], "prescription." + st.names["prescription"]} {
		must(st.t, st.view(s, func(r protocol.Reader) error {
			v, err := billing.InvoiceOf(r, st.services, care.ID(order))
			if err == nil {
				kept += v.Received - v.Refunded - v.Refunding
			}
			return err
		}))
	}
	return kept
}

// The pairs compare a crossing with the online orders, which may all be wrong alike. This test knows the prices: once
// the team has done what its home pages list, the patient has paid the visit fee and each pack that went out.
func TestCrossedAdvanceCostsWhatWentOut(t *testing.T) {
	s, built := readScript(t), map[string]*stage{"sample": openStage(t)}
	for _, c := range []struct {
		scene, station, county string
		packs                  int
	}{
		{"team-signed", "approve-and-advance", "return", 0},
		{"team-signed", "approve-and-advance", "approve", 1},
		{"team-approved", "advance", "cancel", 0},
		{"team-approved", "advance", "die", 0},
		{"team-approved", "advance", "take-over-and-dispense", 1},
		{"team-approved", "advance", "pay-medicine-online", 1},
		{"team-approved", "advance hand-out-paid", "pay-medicine-online", 1},
		{"team-approved", "advance refund-advance", "pay-medicine-online", 1},
		{"team-paid", "", "take-over", 0},
		{"team-approved", "advance hand-out-paid", "take-over", 1},
		{"team-approved", "advance hand-out-paid", "take-over-and-dispense", 2},
		{"team-approved", "advance", "withdraw-note", 0},
		{"team-paid", "", "choose-village", 0},
		{"team-paid", "", "take-over-and-dispense", 1},
		{"team-paid", "hand-out-paid", "take-over-and-dispense", 2},
		{"team-paid", "hand-out-paid", "choose-village", 1},
	} {
		moves := map[string]string{"v01": c.station, "county": c.county}
		for _, order := range [][]string{{"v01", "county"}, {"county", "v01"}} {
			t.Run(fmt.Sprintf("%s x %s, %s first", c.station, c.county, order[0]), func(t *testing.T) {
				st := s.stageOf(t, c.scene, built).apart()
				for _, site := range order {
					s.playAt(st, site, moves[site])
				}
				st.meet("v01", "v02")
				st.finishAsTeam(c.packs, aspirinPack*fen(c.packs))
			})
		}
	}
}

// Paying at the station chooses it. Of two crossed choices the later stands, and only that place hands out.
func TestAdvanceAfterAnotherChoiceBringsTheRightBack(t *testing.T) {
	s, built := readScript(t), map[string]*stage{"sample": openStage(t)}
	for _, earlier := range []string{"take-over", "choose-here", "choose-village"} {
		t.Run(earlier, func(t *testing.T) {
			st := s.stageOf(t, "team-approved", built).apart()
			s.playAt(st, "county", earlier)
			s.playAt(st, "v01", "advance")
			early := st.fork() // before the county has passed the right on
			early.county().reactions = nil
			early.meet("v01", "v02")
			if _, err := early.perform(s.place(t, "hand-out@county")); !strings.Contains(fmt.Sprint(err), "elsewhere") {
				t.Errorf("the hospital's hand-out: %v, want a refusal", err)
			}
			st.meet("v01", "v02")
			st.finishAsTeam(1, aspirinPack)
		})
	}
}

// A reviewed prescription is replaced, not edited, unless the county has returned it while the station approved it.
func TestPrescriptionEditedAfterPayment(t *testing.T) {
	s, built := readScript(t), map[string]*stage{"sample": openStage(t)}
	omeprazole := productOf("omeprazole-20").price
	if _, err := s.stageOf(t, "team-paid", built).perform(s.place(t, "replace-line")); !strings.Contains(fmt.Sprint(err), "reviewed") {
		t.Errorf("editing a paid prescription: %v, want a refusal", err)
	}
	for _, c := range []struct {
		edit      string
		handouts  int
		medicines fen
	}{
		{"cancel begin-another sign-own", 1, omeprazole},
		{"double-dose sign-own", 1, aspirinPack},
		{"replace-line sign-own", 1, omeprazole},
		{"lengthen", 1, 2 * aspirinPack},
		{"add-omeprazole sign-own", 1, aspirinPack + omeprazole},
		{"put-omeprazole-first sign-own", 1, aspirinPack + omeprazole}, // the lines change places
	} {
		t.Run(c.edit, func(t *testing.T) {
			st := s.stageOf(t, "team-signed", built).apart()
			s.playAt(st, "v01", "approve-and-advance")
			s.playAt(st, "county", "return")
			st.meet("v01", "v02")
			s.playAt(st, "v01", c.edit+" approve")
			st.finishAsTeam(c.handouts, c.medicines)
		})
	}
}

func (s *script) playAt(st *stage, site, moves string) {
	for name := range strings.FieldsSeq(moves) {
		var err error
		st.names, err = st.perform(placed{s.move(st.t, name), site})
		must(st.t, err)
	}
}

// finishAsTeam empties the cashier's and the pharmacist's lists, and checks what the patient has paid in the end.
func (st *stage) finishAsTeam(handouts int, medicines fen) {
	for range 2 { // a hand-out can leave a remainder or a refund
		st.workOffHome(care.Cashier, "待退费", "prescription.return-sale", "payment.tender")
		st.workOffHome(care.Cashier, "待收费", "prescription.checkout")
		st.workOffHome(care.Pharmacist, "待发药（已缴费）", "prescription.checkout")
	}
	got := st.outcomeAt(st.county())
	n := strings.Count(fmt.Sprint(got.given), "hand-out")
	for _, at := range []*site{st.county(), st.at("v01")} {
		if kept := fen(st.moneyKept(at)); n != handouts || kept != visitFee+medicines {
			st.t.Fatalf("%s keeps %s after %d hand-outs: %q, tasks %q", at.name, kept, n, got.facts, got.work)
		}
	}
}
