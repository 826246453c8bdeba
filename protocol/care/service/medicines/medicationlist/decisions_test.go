package medicationlist_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicationlist"
)

func TestListAndRemindersFollowDecisions(t *testing.T) {
	const whole, half, none = "1 片|5[08:00]|", "半片|2.5[08:00]|", "||"
	var c *clinic
	var handout care.ID
	var last protocol.Ref
	steps := map[string]func(){
		"stop":          func() { c.home.stop() },
		"halve":         func() { c.home.adjust(2.5) },
		"undo":          func() { c.home.press("撤销") },
		"keep":          func() { c.home.press("以此为准") },
		"renew":         func() { handout = c.dispense("enalapril", 5) },
		"stronger":      func() { handout = c.dispense("enalapril.10", 10) },
		"return":        func() { c.takeBack(handout) },
		"mistype":       func() { last = c.home.outside("依那普利片 10mg", 20) },
		"withdraw":      func() { c.home.withdraw(last) },
		"county-stop":   func() { c.county.stop() },
		"county-halve":  func() { c.county.adjust(2.5) },
		"county-double": func() { c.county.adjust(10) },
		"old-stop":      func() { c.home.endAsReleased(c.home.running()[0], "头晕") },
		"old-renew":     func() { c.home.supplyAsReleased("old") },
		"sync":          func() { c.Settle() },
		"month":         func() { c.Advance(30 * day) },
		"visit-stop": func() {
			s := c.home.summary().Medicines[0].Decide(summary.Stopped, "干咳")
			last = c.home.note("咳嗽", "无")
			s.Source = last
			c.home.do("test.state", s)
		},
	}
	for story, want := range map[string]string{
		"stop":                                  none,
		"stop undo":                             whole,
		"halve":                                 half,
		"halve undo":                            whole,
		"halve stop undo":                       half,
		"halve renew":                           whole,
		"halve renew return":                    half,
		"month":                                 "1 片||",
		"month halve":                           half,
		"stronger return":                       whole,
		"renew stop return":                     none,
		"renew stop return undo":                whole,
		"stop return undo":                      none,
		"stop renew":                            "1 片|5[]|",
		"stop renew return":                     none,
		"visit-stop withdraw":                   whole,
		"mistype withdraw":                      whole,
		"mistype stop withdraw":                 none,
		"mistype renew withdraw":                whole,
		"stop county-stop":                      none,
		"halve county-stop":                     "半片,停用||order|2.5[08:00]|medicine-dispute!",
		"halve county-stop sync keep":           half,
		"halve county-stop sync stop":           none,
		"halve county-stop sync keep sync undo": "半片,停用||order|2.5[08:00]|medicine-dispute!",
		"halve county-double":                   "2 片,半片|10[08:00],2.5[08:00]|medicine-dispute!",
		"halve county-halve sync stop":          none,
		"county-halve sync old-stop":            none,
		"county-halve sync old-renew":           whole,
		"county-halve old-stop":                 "半片,停用||order|2.5[08:00]|medicine-dispute!",
		"county-stop old-renew":                 "1 片,停用||order|5[08:00]|medicine-dispute!",
		"county-halve old-renew sync keep undo": "1 片,半片|2.5[08:00],5[08:00]|medicine-dispute!",
	} {
		t.Run(story, func(t *testing.T) {
			c = newClinic(t)
			steps["renew"]()
			c.home.remind()
			c.Settle()
			for step := range strings.FieldsSeq(story + " sync") {
				steps[step]()
			}
			if got := c.home.state(); got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		})
	}
}

func TestThreeSitesConverge(t *testing.T) {
	seeds := uint64(60)
	if testing.Short() {
		seeds = 5
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c, random := newClinic(t), rand.New(rand.NewPCG(seed, 0))
			handout := c.dispense("enalapril", 5)
			c.home.remind()
			slip := c.prescribe(c.home.note("高血压", "无"), "enalapril", 5, "")
			stops := map[care.ID]bool{} // whether somebody who held it has acted since
			for step := range 16 {
				s, op := c.sites()[random.IntN(3)], random.IntN(9)
				if step == 5 || step == 11 {
					s = c.home
				}
				held, inUse := s.stops(), len(s.running()) > 0 && len(s.summary().Medicines) > 0
				t.Log(step, s.doctor.ID, op)
				switch buttons := s.buttons(""); {
				case step == 5:
					handout = c.handOut(slip)
				case step == 11:
					c.takeBack(handout)
					continue
				case op == 0 && inUse:
					s.do("taking.decide", form{"person": "p1", "entry": s.summary().Medicines[0].Handle(), "decision": "stop", "why": "干咳"})
				case op == 1 && inUse:
					in := s.adjustment([]float64{2.5, 10}[random.IntN(2)])
					in["despite"] = "已核对" // it may be taken in two strengths by now
					s.do("taking.adjust", in)
				case op == 2:
					s.outside([]string{"依那普利片 5mg", "依那普利片 10mg"}[random.IntN(2)], 5)
				case op == 3 && inUse:
					s.remind()
					continue
				case op <= 5 && len(buttons) > 0:
					s.submit(buttons[random.IntN(len(buttons))])
				default:
					s.Cut()
					c.Settle()
					s.Restore()
					continue
				}
				for _, id := range s.stops() {
					if !stops[id] {
						stops[id] = false
					}
				}
				for _, id := range held {
					stops[id] = true
				}
			}
			c.Settle()
			c.checkConverged(t)
			for id, seen := range stops {
				if !seen && !slices.Contains(c.county.stops(), id) {
					t.Errorf("stop %s ended unseen", id)
				}
			}
		})
	}
}

func (s site) stops() (out []care.ID) {
	now := s.summary()
	for _, e := range now.Entries() {
		for _, statement := range e.Current {
			if statement.Status == summary.Stopped {
				out = append(out, statement.ID)
			}
		}
	}
	return out
}

func (c *clinic) checkConverged(t *testing.T) {
	for _, s := range c.sites() {
		if got, want := s.state(), c.county.state(); got != want {
			t.Errorf("%s has %s, the county %s", s.doctor.ID, got, want)
		}
	}
	var orders, running []care.ID
	tasks := ""
	for _, e := range c.county.summary().Medicines {
		for _, o := range e.Holding() {
			orders = append(orders, o.ID)
		}
		if e.Disputed {
			tasks = "medicine-dispute!"
		}
	}
	for _, f := range c.county.running() {
		running = append(running, cmp.Or(f.Value.Statement, f.Ref.ID))
	}
	slices.Sort(orders)
	slices.Sort(running)
	if !slices.Equal(orders, running) {
		t.Errorf("the orders are %v, but reminders follow %v", orders, running)
	}
	if got := c.home.tasks(); got != tasks {
		t.Errorf("tasks: got %q, want %q", got, tasks)
	}
}

func TestStopFollowsASeparation(t *testing.T) {
	c := newClinic(t)
	twin := care.Person{Name: "王样例", Sex: "2", Birth: "1995-03-07"}
	twin.Document.Number = "E00000001"
	c.home.Register("p2", twin, care.ConsentBasic, care.ConsentHealth)
	c.dispense("enalapril", 5)
	c.home.do("taking.note", form{"person": "p2", "name": "依那普利片 5mg", "dose": 10, "often": "qd"})
	c.Settle()
	c.home.do("identity.same", form{"person": "p1", "other": "p2"})
	c.Settle()
	shows(t, c.home.tasks(), "medicine-dispute")
	c.home.press("以此为准")
	c.home.stop()
	c.Settle()
	c.home.do("identity.apart", form{"person": "p1", "other": "p2"})
	c.Settle()
	if got := c.home.state(); got != "1 片|5[]|" {
		t.Errorf("her own medicine is %s", got)
	}
}

func (c *clinic) paper(who care.Actor) parts.Sheet {
	request := c.home.Do(who, medicationlist.ActPrint, ofPatient).About
	return caretest.Show[parts.Sheet](c.home.Site, care.Machine("printing"), medicationlist.File, form{"print": request.ID})
}

func TestChangedDoseFollowsLaterProtection(t *testing.T) {
	c := newClinic(t)
	note := c.home.note("高血压", "无")
	c.handOut(c.prescribe(note, "enalapril", 5, ""))
	c.home.adjust(2.5)
	c.home.adjust(10)
	revision := all[form](c.home, note.Kind, "p1")[0].Head().Rev.String()
	c.home.do("record.protect", form{"note": note.ID, "revision": revision})
	c.home.do("record.state-allergy", form{"person": "p1", "allergen": "卡托普利"})
	c.Settle()
	shows(t, c.county.page(), "!依那普利", "警示涉及未显示的资料")
	colleague := caretest.Staff("vd03", care.Doctor)
	shows(t, c.paper(colleague), "!依那普利", "还有药没有列在这里")
	shows(t, c.paper(patient), "依那普利片 5mg")
	c.county.Refused("special", c.county.doctor, "taking.adjust", c.county.adjustment(5))
}

func TestResidentIsToldOfAChangeOnce(t *testing.T) {
	c := newClinic(t)
	own := func(view protocol.ActionName) any { return caretest.Show[any](c.home.Site, patient, view, nil) }
	told := func(want int) {
		t.Helper()
		c.Settle()
		notices := slices.DeleteFunc(all[care.Notice](c.home, care.KindNotice, "p1"), func(f care.Found[care.Notice]) bool {
			return f.Value.Reason != "medicines-changed" || !f.Value.SMS
		})
		if len(notices) != want {
			t.Errorf("%d notices, want %d", len(notices), want)
		}
	}
	c.dispense("amlodipine", 5)
	c.home.adjust(5)
	told(0)
	c.home.adjust(2.5)
	told(1)
	shows(t, own(parts.WaitingView), "用药有变化")
	shows(t, own("taking.list"), "苯磺酸氨氯地平片 5mg", `"每次用","半片"`, `原来是","1 片"`, `"Unread":true`)
	c.home.Do(patient, "taking.acknowledge", nil)
	shows(t, own(parts.WaitingView), "!用药有变化")
	c.county.stop()
	told(2)
	shows(t, c.paper(patient), "不要再用了", "!半片")
	c.home.press("撤销停用")
	told(3)
	c.Advance(60 * day) // the pack of 28, at half a tablet
	shows(t, own("taking.mine"), "可能已用完")
	shows(t, caretest.Show[any](c.home.Site, c.home.doctor, "identity.person", ofPatient), "可能已用完", "用药到期")
}

func TestDisputedMedicineGivesNoDose(t *testing.T) {
	c := newClinic(t)
	c.dispense("amlodipine", 5)
	c.home.remind()
	c.home.adjust(2.5)
	c.county.adjust(10)
	c.Settle()
	c.Advance(day)
	c.Chores()
	notices := all[care.Notice](c.home, care.KindNotice, "p1")
	shows(t, notices[len(notices)-1].Value, "请先问村医")
	for view, in := range map[protocol.ActionName]any{
		"taking.mine": nil, "taking.list": nil, "taking.one": form{"taking": c.home.running()[0].Ref.ID},
	} {
		shows(t, caretest.Show[any](c.home.Site, patient, view, in), "请先问村医", "!半片", "!都吃了")
	}
}

func TestBrandReplacesTheSameMedicine(t *testing.T) {
	c := newClinic(t)
	c.dispense("amlodipine", 5)
	c.home.outside("络活喜", 2.5)
	shows(t, c.home.page().Now, "苯磺酸氨氯地平片 5mg", "半片", "!1 片", "!目录外")
}

func TestReportIsAdoptedOrEndedAlone(t *testing.T) {
	for decision, want := range map[string]string{"keep": "2 片|10[]|", "stop": "1 片|5[]|"} {
		c := newClinic(t)
		c.dispense("amlodipine", 5)
		report := c.home.summary().Medicines[0].Decide(summary.Active, "")
		report.Reporter, report.Order.Dose, report.Order.Amount = summary.ByHospital, "10", "2 片"
		c.home.do("test.state", report)
		b := c.home.buttons("采纳")[0]
		b.Fields = append(b.Fields, screen.Hidden{Name: "decision", Value: decision}, screen.Hidden{Name: "why", Value: "记错了"})
		c.home.submit(b)
		c.Settle()
		if got := c.home.state(); got != want {
			t.Errorf("%s: got %s, want %s", decision, got, want)
		}
	}
}

func TestAdjustmentIsChecked(t *testing.T) {
	c := newClinic(t)
	c.dispense("amlodipine", 5)
	in := c.home.adjustment(50)
	c.home.Refused("alert-new", c.home.doctor, "taking.adjust", in)
	c.home.Refused("dose-missing", c.home.doctor, "taking.adjust", c.home.adjustment(0))
	in["despite"], in["days"] = "专科医嘱", 2
	c.home.do("taking.adjust", in)
	c.home.Refused("summary-changed", c.home.doctor, "taking.adjust", in)
	c.home.Refused("alert-new", c.home.doctor, "taking.adjust", c.home.adjustment(100))
	for _, want := range []string{"10 片|50[]|", "10 片|50[]|", "||"} {
		c.Settle()
		if got := c.home.state(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		c.Advance(day)
	}
}

func TestRecallReachesAPatientWhoseSupplyRanOut(t *testing.T) {
	c := newClinic(t)
	c.dispense("amlodipine", 5)
	c.Advance(20 * day)
	c.county.Do(pharmacist, "medicine.withdraw", form{"medicine": "amlodipine", "why": "有杂质", "recall": true})
	c.Settle()
	shows(t, caretest.Show[any](c.home.Site, c.home.doctor, "taking.recalled", form{"medicine": "amlodipine"}), "王样例")
}

func TestCopyOfAProtectedOrderIsProtected(t *testing.T) {
	c := newClinic(t)
	c.home.do("test.state", summary.Statement{
		Person: "p1", Fact: summary.Medicine, Key: "warfarin/1", Name: "华法林", Status: summary.Active, Protected: true,
	})
	c.home.Look(func(r protocol.Reader) error {
		open, err := chart.Takes(care.WithoutProtected(r), "p1")
		if len(open) > 0 {
			t.Errorf("anybody may read %+v", open[0].Value)
		}
		return err
	})
	shows(t, c.home.running()[0].Value, "华法林")
}

func TestAnotherFormOrStrengthStaysAsWritten(t *testing.T) {
	for _, row := range []string{"二甲双胍缓释片 500 mg", "格华止 850 mg", "格华止 1 片", "阿莫西林颗粒 250 mg"} {
		c, f := newClinic(t), strings.Fields(row)
		c.home.do("taking.note", form{"person": "p1", "name": f[0], "dose": protocol.Decimal(f[1]), "unit": f[2], "often": "qd"})
		shows(t, c.home.page().Now, f[0], "目录外")
	}
}

func TestOnlyTheSameMedicineIsReplaced(t *testing.T) {
	for pair, want := range map[string]int{
		"感冒灵颗粒 氨咖黄敏胶囊":   2,
		"消心痛 单硝酸异山梨酯片":   2,
		"乳酶生 地衣芽孢杆菌活菌胶囊": 2,
		"红霉素眼膏 红霉素软膏":    2,
		"加巴喷丁片 加巴喷丁胶囊":   1,
	} {
		c := newClinic(t)
		for name := range strings.FieldsSeq(pair) {
			c.home.outside(name, 1)
		}
		if got := len(c.home.running()); got != want {
			t.Errorf("%s: %d in use, want %d", pair, got, want)
		}
	}
}

func TestAWeekOfAColdRemedyIsACourse(t *testing.T) {
	c := newClinic(t)
	c.home.Look(func(r protocol.Reader) error {
		for name, want := range map[string]bool{"复方氨酚烷胺片": false, "去痛片": false, "阿咖酚散": false, "复方利血平片": true} {
			supply, err := chart.MedicineUse(r, &chart.MedicationStatement{Name: name, Dosage: chart.Dosage{Days: 7}})
			if err != nil {
				return err
			}
			if supply.Order.LongTerm != want {
				t.Errorf("%s: long-term is %v", name, !want)
			}
		}
		return nil
	})
}

// A station without the chart cannot name the supply that its own replaces.
func TestYearsOfSuppliesFromAnotherStationCanBeStopped(t *testing.T) {
	c := newClinic(t)
	c.dispense("enalapril", 5)
	supply := c.home.running()[0].Value
	for i := range protocol.MaxWrites {
		supply.At = supply.At.AddDate(0, -1, 0)
		supply.Until = supply.At.Format(time.DateOnly)
		c.home.Seed(chart.MedicationStatementKind.Ref(care.ID(fmt.Sprint("t", i))), "p1", &supply)
	}
	c.home.stop()
}

func TestADecisionUnderAWrongLinkEndsNothing(t *testing.T) {
	c, pair := newClinic(t), form{"person": "p2", "other": "p1"}
	twin := care.Person{Name: "王样例", Sex: "2", Birth: "1995-03-07"}
	twin.Document.Number = "E00000001"
	c.home.Register("p2", twin, care.ConsentBasic, care.ConsentHealth)
	c.dispense("enalapril", 5)
	c.home.allergy("青霉素")
	c.home.do("identity.same", pair)
	c.home.do("record.decide", form{"person": "p2", "entry": c.home.summary().Allergies[0].Handle(), "status": "refuted", "why": "已核实"})
	c.home.stop()
	c.expect(0, "")
	c.home.do("identity.apart", pair)
	c.expect(0, "medicine-dispute!")
	shows(t, c.home.summary().Allergies, "青霉素")
	c.home.press("以此为准")
	c.expect(0, "")
}

func TestResidentsListDoesNotProlongAnOrder(t *testing.T) {
	c := newClinic(t)
	list := func() any { return caretest.Show[any](c.home.Site, patient, "taking.list", nil) }
	c.dispense("enalapril", 5)
	shows(t, list(), "!这个用量开到")
	c.dispense("enalapril", 10)
	shows(t, list(), "2 片", "这个用量开到")
	c.Advance(200 * day)
	shows(t, list(), "很久没开了", "!2 片", "!再开")
}
