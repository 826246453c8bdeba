package visit_test

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/serviceregistry"
)

//go:embed testdata/not_moved.txt
var notMovedTable string

// notMoved gives the reason for which the records of a kind are not compared one by one.
func notMoved() map[protocol.Kind]string {
	out := map[protocol.Kind]string{}
	for row := range strings.Lines(notMovedTable) {
		kinds, reason, _ := strings.Cut(row, ":")
		for kind := range strings.FieldsSeq(kinds) {
			if !strings.HasPrefix(row, "#") {
				out[protocol.Kind(kind)] = strings.TrimSpace(reason)
			}
		}
	}
	return out
}

// treatments are visits of the patient p2, written on the chart of on. Both patients take amlodipine and enalapril.
var treatments = map[string]func(c *clinic, on string) (note care.ID){
	"tablets for cash": func(c *clinic, on string) care.ID {
		note := c.reviewed(on + "&vitals.systolic=150/95&recheck.after=1w" + line(1, "阿托伐他汀钙片", 20, 28) + line(2, amlodipine, 5, 14))
		c.payCash(note, "")
		return note
	},
	"a part brought back, on account": func(c *clinic, on string) care.ID {
		note := c.reviewed(on + line(1, "阿托伐他汀钙片", 20, 28))
		sale, err := c.submit("prescription.checkout", "paid=account&amount=5&note="+string(note))
		c.must(err)
		c.station.Do(doctor, "prescription.return-sale", prescription.SaleReturn{Sale: sale, Packs: []string{"1"}, Why: "多开了"})
		return note
	},
	"not yet dispensed": func(c *clinic, on string) care.ID {
		note := c.saved(on + line(1, "盐酸氨溴索片", 30, 3))
		c.finish(note)
		return note
	},
	"a stop and half a dose": func(c *clinic, on string) care.ID {
		stop, half := c.handleOf(on, enalapril), c.handleOf(on, amlodipine)
		return c.saved(on + "&rx.stop=" + stop + strings.ReplaceAll("&rx.adjust=@&rx.use.@.often=qd&rx.use.@.dose=2.5", "@", half))
	},
	"entries beside the note": func(c *clinic, on string) care.ID {
		note := c.saved(on)
		for _, entry := range [][2]string{
			{"report.transcribe", "creatinine.value=96&creatinine.unit=µmol/L&day=" + c.inDays(0)},
			{"record.state-allergy", "allergen=磺胺&reaction=皮疹"},
			{"identity.pregnancy", "status=breastfeeding"},
			{"record.state-condition", "condition=痛风"},
			{"taking.note", "name=盐酸二甲双胍片&dose=500&often=qd"},
			{"exam.enter", "technique=own-device&weight=61"},
			{"taking.decide", "decision=stop&why=干咳&entry=" + c.handleOf(on, enalapril)},
		} {
			_, err := c.submit(protocol.ActionName(entry[0]), on+"&"+entry[1])
			c.must(err)
		}
		return note
	},
	"an infusion course": func(c *clinic, on string) care.ID {
		note, rx := c.approvedBag("&"+on, chart.SkinNegative)
		c.payCash(note, dayOfBags)
		c.giveFirstDay(rx)
		c.payCash(note, "")
		return note
	},
	"treatments and bedside tests": func(c *clinic, on string) care.ID {
		note := c.saved(on + "&rx.treatment.1.code=HY&rx.treatment.2.code=XT&rx.treatment.3.code=blood-count")
		c.payCash(note, "")
		c.perform(note, "", "")
		c.perform(note, "code=XT&sugar=6.1&meal=fasting", "")
		c.enterResult(labNurse, "item.plt.value=234&note="+string(note), "")
		return note
	},
}

// twoPatients is a station whose patients p1 and p2 have the same history.
func twoPatients(t *testing.T) *clinic {
	c := orderClinic(t).addBedsideTests().addLaboratory()
	c.addHeartMedicines()
	c.registerRightPatient()
	for _, on := range []string{"person=p1", "person=p2"} {
		c.dispense(on + "&allergies=无" + line(1, amlodipine, 5, 28) + line(2, enalapril, 10, 28))
	}
	c.Advance(5 * day)
	return c
}

func (c *clinic) handleOf(on, name string) string {
	_, person, _ := strings.Cut(strings.Split(on, "&")[0], "=")
	for _, e := range c.facts(care.ID(person)).Summary.Medicines {
		if e.Name == name {
			return e.Handle()
		}
	}
	c.t.Fatalf("%s does not take %s", person, name)
	return ""
}

// finish signs what is unsigned, and has the pharmacist review it.
func (c *clinic) finish(note care.ID) {
	c.t.Helper()
	page := c.visitPage(note)
	if b := page.Signing.(*signature.Batch); b.Blocked != nil {
		c.t.Fatalf("signing is blocked: %s", b.Blocked.Words)
	} else if len(b.Contents) > 0 {
		c.signVisit(note)
	}
	c.station.Restore()
	if len(page.Orders.Records()) > 0 {
		c.pharmacistApproves(note)
	}
	c.Settle()
}

func TestAMovedVisitIsAsIfItHadBeenRight(t *testing.T) {
	written := map[protocol.Kind]bool{}
	for name, treat := range treatments {
		t.Run(name, func(t *testing.T) {
			right := twoPatients(t)
			note := treat(right, "person=p2&allergies=无")
			right.finish(note)
			want := right.outcome(note, map[protocol.Kind]bool{})
			for _, offline := range []bool{false, true} {
				c := twoPatients(t)
				note := treat(c, "person=p1&allergies=无")
				if c.Settle(); offline {
					c.station.Cut()
				}
				note = c.move(note, "holder=patient")
				c.finish(note)
				got := c.outcome(note, written)
				for _, row := range difference(want, got) {
					t.Errorf("offline %t: %s", offline, row)
				}
			}
			c := twoPatients(t) // a right visit is moved by mistake, and moved back
			note = treat(c, "person=p2&allergies=无")
			c.Settle()
			note = c.move(c.moveTo(note, "p1", "holder=patient"), "holder=patient")
			c.finish(note)
			for _, row := range difference(want, c.outcome(note, written)) {
				t.Errorf("moved back: %s", row)
			}
		})
	}
	services := serviceregistry.Services()
	for _, part := range care.Contributions[visitmove.Part](services) {
		if !written[part.Kind] {
			t.Errorf("no treatment writes a %s", part.Kind)
		}
	}
	for _, k := range care.Retractables(services) {
		if !written[k.Kind] && notMoved()[k.Kind] == "" {
			t.Errorf("%s needs a visitmove.Part and a treatment, or a reason in testdata/not_moved.txt", k.Kind)
		}
	}
	for kind := range notMoved() {
		if !slices.ContainsFunc(care.AllKinds(services), func(k care.Kind) bool { return k.Kind == kind }) {
			t.Errorf("not_moved.txt names %s, which is no kind", kind)
		}
	}
}

func (c *clinic) revisions(person care.ID) (all []protocol.Head) {
	c.County().Look(func(r protocol.Reader) (err error) {
		all, err = r.AllAbout(person)
		return err
	})
	slices.SortStableFunc(all, func(a, b protocol.Head) int { return a.HLC.Time().Compare(b.HLC.Time()) })
	return all
}

// difference compares two lists as multisets.
func difference(want, got []string) (out []string) {
	got = slices.Clone(got)
	for _, row := range want {
		if at := slices.Index(got, row); at >= 0 {
			got = slices.Delete(got, at, at+1)
		} else {
			out = append(out, "missing "+row)
		}
	}
	for _, row := range got {
		out = append(out, "surplus "+row)
	}
	return out
}

// outcome describes both charts as the county has them, and the station's stock and tills. Every kind of the roster is
// compared, unless it has a reason.
func (c *clinic) outcome(note care.ID, seen map[protocol.Kind]bool) (out []string) {
	add := func(parts ...any) { out = append(out, strings.TrimSpace(fmt.Sprintln(parts...))) }
	c.Chores()
	c.Settle()
	for _, person := range []care.ID{"p1", "p2"} {
		refs := map[protocol.Ref]bool{}
		for _, h := range c.revisions(person) {
			refs[h.Ref] = notMoved()[h.Ref.Kind] == ""
			seen[h.Ref.Kind] = seen[h.Ref.Kind] || person == "p2"
		}
		c.County().Look(func(r protocol.Reader) error {
			for ref, compared := range refs {
				if record := c.standing(r, ref); compared && record != "" {
					add(person, ref.Kind, record)
				}
			}
			shown := care.Filtered(r, func(rec *protocol.Record) bool { // as the engine shows the records
				withdrawn, err := care.Retracted(r, rec.Ref)
				c.must(err)
				return !withdrawn
			})
			summary, err := chart.SummaryOf(shown, person)
			for _, e := range summary.Entries() {
				add(person, e.Fact, e.Status, e.Name, e.Detail, e.Order.Dose, e.Order.Often, e.Until, e.Disputed)
			}
			return err
		})
	}
	c.station.Look(func(r protocol.Reader) error {
		for _, person := range []care.ID{"p1", "p2"} {
			debts, err := billing.DebtsOf(r, c.services, person)
			c.must(err)
			add(person, "debts", len(debts))
		}
		account, err := billing.ReadAccount(r, c.services, note)
		c.must(err)
		till, err := care.ReadOrNone(r, billing.TillKind, billing.TillRef("v01", doctor.ID).ID)
		c.must(err)
		add(fmt.Sprintf("account %+v, drawer %d, takings %+v, posted %+v", account.ByPayer(), till.In-till.Out, till.Takings, till.Posted))
		return nil
	})
	for _, medicine := range []string{"amlodipine", "atorvastatin", "ambroxol", "penicillin", "saline"} {
		add("stock of", medicine, c.onShelf(medicine))
	}
	progress := c.visitPage(note).Progress
	add("due", progress.Due, "next", progress.Next)
	for _, role := range []care.Role{care.Doctor, care.CountyDoctor, care.Pharmacist, care.Finance} {
		c.County().Look(func(r protocol.Reader) error {
			tasks, err := care.All(r, care.TaskKind, care.OpenTasksOf(role, ""))
			for _, t := range tasks {
				add("task", role, t.Value.Person, t.Value.Reason, t.Value.Now)
			}
			return err
		})
	}
	return out
}

// bookkeeping are the fields that tell when and how a record was stored, and not what it says.
var bookkeeping = []string{
	"received", "digest", "number", "movedFrom", "terminal", "firstFor", "code", "revision", "since", "replaces", "overrules",
	"endedBy", "statement",
}

// identifiers matches what is minted from a position, or derived from that.
var identifiers = regexp.MustCompile(`(v01|county)(\.[0-9a-z]+){3}-[0-9a-z]+|\b[a-z2-7]{24}\b`)

// standing is a record without identifiers. It is empty for one that counts nowhere.
func (c *clinic) standing(r protocol.Reader, ref protocol.Ref) string {
	withdrawn, err := care.Retracted(r, ref)
	c.must(err)
	rec, err := r.Get(ref)
	c.must(err)
	var fields map[string]any
	c.must(json.Unmarshal(rec.Head().Value, &fields))
	taking := care.DecodeOrZero[chart.MedicationStatement](rec.Head().Value)
	over := ref.Kind == chart.KindMedicationStatement && (!taking.Supplied() || taking.Statement != "" && taking.Ended != "")
	if withdrawn || over || fields["status"] == "entered-in-error" || fields["back"] != nil {
		return ""
	}
	maps.DeleteFunc(fields, func(name string, _ any) bool { return slices.Contains(bookkeeping, name) })
	text, err := json.Marshal(fields)
	c.must(err)
	return identifiers.ReplaceAllString(string(text), "ID")
}
