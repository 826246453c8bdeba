package round_test

import (
	"net/url"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/homevisit"
)

// filledForm is an unsent entry about p01, who has hypertension and diabetes.
func filledForm(t *testing.T, name string, values url.Values) (*county, *entry) {
	c := newCounty(t)
	c.register(1, followup.Hypertension, followup.Diabetes)
	c.Settle()
	e := c.visit("120")
	for _, f := range caretest.Show[homevisit.Round](c.County(), doctor, homevisit.RoundView, form{}).Forms {
		if f.Name == name {
			e.contents["form"], e.contents["version"], e.contents["values"] = name, f.Version(), values
		}
	}
	return c, e
}

func (c *county) held() care.Found[homevisit.Held] {
	return recordsOf[homevisit.Held](c.County(), homevisit.KindHeld, "p01")[0]
}

// fileHeld files an entry from its page, as it arrived.
func (e *entry) fileHeld(site *caretest.Site) {
	held, values := e.c.held(), form{}
	for _, v := range held.Value.Values {
		values[v.Name] = form{"texts": v.Texts}
	}
	site.Do(doctor, "homevisit.file", form{"entry": held.Ref.ID, "visited": held.Value.Visited, "values": values})
}

func entriesAt(site *caretest.Site, fact chart.SummaryFact) (entries []chart.SummaryEntry) {
	site.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(r, "p01", fact)
		entries = append(s.Allergies, s.Medicines...)
		return err
	})
	return entries
}

// void does what a link on the page of an entry in error leads to.
func (c *county) void(site *caretest.Site, ref protocol.Ref) {
	if ref.Kind != care.KindStatement {
		site.Do(doctor, "correction.withdraw", form{"kind": ref.Kind, "id": ref.ID, "reason": "duplicate"})
		return
	}
	for _, e := range append(entriesAt(site, "allergy"), entriesAt(site, "medicine")...) {
		if e.ID != ref.ID {
			continue
		}
		if e.Fact == "medicine" {
			site.Do(doctor, "taking.decide", form{"person": "p01", "entry": e.Handle(), "decision": "undo"})
		} else {
			site.Do(doctor, "record.decide", form{"person": "p01", "entry": e.Handle(), "status": "entered-in-error", "why": "录错了人"})
		}
		return
	}
	c.Advance(time.Minute)
	site.Do(doctor, "record.state-allergy", form{"person": "p01", "allergen": "无"})
}

func (c *county) expectVoidTasks(want int) {
	c.t.Helper()
	c.Settle()
	if open := c.openTasks("home-visit-held"); len(open) != want {
		c.t.Fatalf("open tasks: %+v, want %d", open, want)
	}
}

var routineEntries = []struct {
	form   string
	values url.Values
	voids  int // a follow-up's readings are voided with it
}{
	{"readings", url.Values{"systolic": {"130"}, "diastolic": {"80"}, "sugar": {"5.5"}}, 1},
	{"followup", url.Values{"systolic": {"130"}, "diastolic": {"80"}, "glucose": {"5.5"}}, 1},
	{"note", url.Values{"text": {"家属代管药盒"}}, 1},
	{"absent", url.Values{}, 1},
	{"allergy", url.Values{"allergen": {"阿莫西林、磺胺"}}, 2},
	{"allergy", url.Values{"allergen": {"无"}}, 1},
	{"medicine", url.Values{"name": {"华法林"}}, 1},
	{"medicine", url.Values{"name": {"华法林"}, "dose": {"3"}, "unit": {"mg"}, "often": {"qd"}}, 1},
}

func TestTheVoidTaskStaysUntilAllThatWasFiledIsVoid(t *testing.T) {
	for _, filled := range routineEntries {
		for _, filedBy := range []string{"county", "doctor", "offline station"} {
			t.Run(filled.form+" by "+filedBy, func(t *testing.T) {
				c, e := filledForm(t, filled.form, filled.values)
				e.contents["unsaved"] = filedBy != "county"
				e.send()
				c.Settle()
				if filedBy == "offline station" {
					c.station.Cut()
				}
				if filedBy != "county" {
					e.fileHeld(c.station)
				}
				c.Settle()
				e.contents["withdrawn"] = true
				e.send()
				c.station.Restore()
				for n := range filled.voids {
					c.expectVoidTasks(1)
					c.station.Refused("in-error", doctor, "homevisit.discard", form{"entry": c.held().Ref.ID, "why": "已作废"})
					if page := caretest.Show[homevisit.HeldPage](c.station, doctor, "homevisit.held", form{"entry": c.held().Ref.ID}); page.ToVoid == nil {
						t.Error("the page leads to no record")
					}
					c.void(c.station, c.held().Value.Records[n])
				}
				c.expectVoidTasks(0)
			})
		}
	}
}

func TestTheVoidTaskStaysWhileItsDoctorMayNotReadTheChart(t *testing.T) {
	c, e := filledForm(t, "allergy", url.Values{"allergen": {"阿莫西林"}})
	e.send()
	e.contents["withdrawn"] = true
	e.send()
	c.setConsent(false)
	c.Settle()
	entry := form{"entry": c.held().Ref.ID, "why": "已作废"}
	c.station.Refused("in-error", doctor, "homevisit.discard", entry)
	if page := caretest.Show[homevisit.HeldPage](c.station, doctor, "homevisit.held", form{"entry": c.held().Ref.ID}); len(page.ToVoid) != 1 {
		t.Errorf("the page leads to %+v", page.ToVoid)
	}
	c.expectVoidTasks(1)
}

func TestAVisitBeforeADeathOrMoveCanBeFiledAfterIt(t *testing.T) {
	for _, filled := range routineEntries {
		for ending, in := range map[protocol.ActionName]form{
			"identity.death":  {"person": "p01", "date": "2030-01-08"},
			"ending.move-out": {"person": "p01"},
		} {
			t.Run(filled.form+" before "+string(ending), func(t *testing.T) {
				c, e := filledForm(t, filled.form, filled.values)
				c.Advance(48 * time.Hour)
				c.station.Do(doctor, ending, in)
				c.Settle()
				if got := e.send(); got != "held" {
					t.Fatalf("the receipt is %q", got)
				}
				e.fileHeld(c.County())
				c.expectVoidTasks(0)
			})
		}
	}
}

func TestABareNameCountsAsAMedicineInUseAndReplacesNoOrder(t *testing.T) {
	c, e := filledForm(t, "medicine", url.Values{"name": {"华法林"}})
	c.County().Do(doctor, "taking.note", form{"person": "p01", "name": "氨氯地平", "dose": 5, "often": "qd", "outside": true})
	c.County().Do(doctor, "taking.note", form{"person": "p01", "name": "胺碘酮", "dose": 200, "often": "qd", "outside": true})
	c.Settle()
	before := len(recordsOf[care.Task](c.County(), care.KindTask, "p01", "open"))
	receipts := e.send()
	e.id, e.contents["values"] = "e2", url.Values{"name": {"氨氯地平"}}
	receipts += " " + e.send()
	c.Settle()
	doses := map[string]protocol.Decimal{}
	for _, m := range entriesAt(c.station, "medicine") {
		doses[m.Name] = m.Orders()[len(m.Orders())-1].Order.Dose
	}
	if receipts != "filed filed" || len(doses) != 3 || doses["氨氯地平"] != "5" {
		t.Errorf("receipts %s, and the medicines are %v", receipts, doses)
	}
	if open := recordsOf[care.Task](c.County(), care.KindTask, "p01", "open"); len(open) != before+1 {
		t.Errorf("warfarin with amiodarone leaves these tasks: %+v", open)
	}
}
