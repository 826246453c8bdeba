package administration

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// DoseEntry is the input of prescription.administer.
type DoseEntry struct {
	Prescription care.ID   `json:"prescription"`
	Medicine     care.ID   `json:"medicine"` // any of the group
	Number       int       `json:"number"`   // that the form showed, so that a second tab cannot record it twice
	Outcome      string    `json:"outcome"`
	Started      time.Time `json:"started,omitzero"` // zero: now
	Remark       string    `json:"remark,omitempty"`
	Verified     string    `json:"verified,omitempty"` // why it is given despite a new alert; stored with the remark
}

// Check implements care.Checked.
func (in DoseEntry) Check() error {
	switch {
	case care.CodedLabel(doseChoices, in.Outcome) == "" && in.Outcome != choiceLateReaction:
		return protocol.Refuse("outcome-missing", "请选择给药情况").OnField("outcome")
	case len([]rune(in.Remark)) > MaxRemark:
		return forms.TooLong("remark", MaxRemark)
	case len([]rune(in.Verified)) > safety.MaxVerified:
		return forms.TooLong("verified", safety.MaxVerified)
	case in.Outcome == choiceLateReaction && strings.TrimSpace(in.Remark) == "":
		return protocol.Refuse("reason-missing", "请写明反应的表现").OnField("remark")
	case in.Outcome != rx.DoseGiven && strings.TrimSpace(in.Remark) == "":
		return protocol.Refuse("reason-missing", "请写明停止或未给药的原因").OnField("remark")
	}
	return nil
}

// Regimen is one injection, one infusion group or one other line, with what has happened to it.
type Regimen struct {
	Lines     []chart.PrescriptionLine
	Hold      rx.Hold
	toTest    []care.ID        // the medicines that need a skin test
	Dispensed time.Time        // zero: not all of its lines are in hand
	ended     bool             // a line was stopped, or too little of it is left and no more can be drawn
	stopped   bool             // a line was
	stoppedBy care.ID          // the doctor's statement, if there is one
	short     bool             // the next dose has yet to be drawn
	spent     bool             // it is short although nothing was returned or stopped
	left      care.EndingCause // the patient has died or left the county
	unused    care.ID          // the sale on which what a stop has left unused is to be taken back
	toReturn  care.ID          // that sale, at the site that made it
	Tests     []care.Found[chart.SkinTest]
	Doses     []care.Found[medicationadministration.Administration]
}

// add takes a line into the group. more says that it has a remainder.
func (g *Regimen) add(l *rx.LineBalance, more bool) {
	g.Lines = append(g.Lines, l.PrescriptionLine)
	if l.NeedsSkinTest() {
		g.toTest = append(g.toTest, l.Medicine)
	}
	if l.Handed == 0 {
		g.Dispensed = time.Time{}
	}
	if rx.StopsLine(l.Ended) {
		g.stopped, g.stoppedBy = true, cmp.Or(g.stoppedBy, l.EndedBy)
	}
	short := rx.GivenByStaff(&l.PrescriptionLine) && !l.CoversDose()
	g.spent = g.spent || short && !rx.StopsLine(l.Ended) && l.Returned == 0
	g.short, g.ended = g.short || short, g.ended || rx.StopsLine(l.Ended) || short && !more
}

// Has reports whether a medicine is one of the regimen's.
func (g *Regimen) Has(medicine care.ID) bool {
	return slices.ContainsFunc(g.Lines, func(l chart.PrescriptionLine) bool { return l.Medicine == medicine })
}

// Next is the lowest number without a record, so that a withdrawn dose can be recorded again; zero when none is left.
func (g *Regimen) Next() int {
	for n := 1; n <= chart.DoseCount(&g.Lines[0]) && rx.GivenByStaff(&g.Lines[0]); n++ {
		if !slices.ContainsFunc(g.Doses, func(a care.Found[medicationadministration.Administration]) bool { return a.Value.Number == n }) {
			return n
		}
	}
	return 0
}

// ends is the end of the day after the course's last, since a course often begins in the afternoon.
func (g *Regimen) ends() time.Time {
	return care.StartOfDay(g.Dispensed).AddDate(0, 0, g.Lines[0].Days+1)
}

// Running reports whether a dose is still to be given.
func (g *Regimen) Running(c *rx.Case, now time.Time) bool {
	stopped := !c.Stop.At.IsZero() || g.Hold == rx.HoldPositive || g.ended || g.left != ""
	return !stopped && !g.Dispensed.IsZero() && g.Next() > 0 && now.Before(g.ends())
}

// doseFrom is when the next dose can be given without a remark on its timing.
func (g *Regimen) doseFrom() time.Time { return g.last().Started.Add(g.Interval() / 3) }

// NextDue is when the next dose is due by the frequency.
func (g *Regimen) NextDue() time.Time {
	return g.last().Started.Add(rx.GapAfter(&g.Lines[0], g.last().Number))
}

// drawFrom is when drawing the next dose becomes the usual next step, seen from a day. It is that from a day's first
// dose until its last, whichever day the earlier ones were drawn for.
func (g *Regimen) drawFrom(day time.Time) time.Time {
	if g.short && g.dayUnfinished(day) {
		return time.Time{}
	}
	return rx.LaterOf(g.doseFrom(), care.StartOfDay(g.NextDue()))
}

// DrawDue reports whether drawing the next dose is the usual next step now.
func (g *Regimen) DrawDue(r protocol.Reader) bool {
	from := g.drawFrom(care.Midnight(r))
	care.RepaintAt(r, from)
	return care.Reached(r, from)
}

// dayUnfinished reports whether some of today's doses were given, and fewer than the frequency asks for.
func (g *Regimen) dayUnfinished(now time.Time) bool {
	often, _ := chart.FrequencyOf(g.Lines[0].Often)
	given := 0
	for i := range g.Doses {
		if a := &g.Doses[i].Value; a.Outcome != medicationadministration.DoseOmitted && rx.DayOf(a.Started) == rx.DayOf(now) {
			given++
		}
	}
	return often.Days == 1 && given > 0 && given < often.Times
}

// awaitsTest reports whether a skin test is still to be read.
func (g *Regimen) awaitsTest(c *rx.Case) bool {
	return g.Hold == rx.HoldUntested && safety.AwaitsHandout(c) && g.left == "" && !g.stopped
}

// last is the latest dose that entered the patient, or the zero value.
func (g *Regimen) last() (out medicationadministration.Administration) {
	for i := range g.Doses {
		if a := g.Doses[i].Value; a.Outcome != medicationadministration.DoseOmitted && !a.Started.Before(out.Started) {
			out = a
		}
	}
	return out
}

// Interval is the time between two doses.
func (g *Regimen) Interval() time.Duration {
	often, _ := chart.FrequencyOf(g.Lines[0].Often)
	return time.Duration(often.Days) * 24 * time.Hour / time.Duration(max(often.Times, 1))
}

const testLapsedWords = "距皮试或上次给药已超过 72 小时，给药前请重做皮试。补记以前的给药，请填实际的给药时间"

// lapse is the time after which a tested medicine was neither tested nor given within SkinTestValidity; zero: never.
type lapse time.Time

func (l lapse) passed(at time.Time) bool { return !time.Time(l).IsZero() && at.After(time.Time(l)) }

func (g *Regimen) testLapse() lapse {
	latest := map[care.ID]time.Time{}
	for i := range g.Tests {
		if t := &g.Tests[i].Value; t.Result == chart.SkinNegative && t.Read.After(latest[t.Medicine]) {
			latest[t.Medicine] = t.Read
		}
	}
	if len(latest) == 0 {
		return lapse{}
	}
	oldest := slices.MinFunc(slices.Collect(maps.Values(latest)), time.Time.Compare)
	return lapse(rx.LaterOf(oldest, g.last().Started).Add(SkinTestValidity))
}

func (g *Regimen) testLapsed(at time.Time) bool { return g.testLapse().passed(at) }

// MayGive refuses a dose that must not be given, and asks for a remark on one that is off schedule.
func (g *Regimen) MayGive(c *rx.Case, a *medicationadministration.Administration) error {
	last := g.last()
	switch {
	case !c.Stop.At.IsZero():
		return protocol.Refuse("stopped", "这张处方已经作废")
	case g.Hold != rx.NoHold:
		return rx.HoldRefusal(g.Hold, c.ID, a.Name)
	case g.ended:
		return protocol.Refuse("course-ended", "这组药已用完、退药或停用，不能再给药")
	case c.Review.State == medicationrequest.Returned:
		return protocol.Refuse("review-failed", "补审未通过，不能再给药，请另开处方")
	case g.short:
		return protocol.Refuse("not-drawn", "这一次的药尚未发，请先收费发药")
	case g.testLapsed(a.Started):
		return protocol.Refuse("skin-test-lapsed", testLapsedWords).OnField("started")
	case a.Remark != "":
	case last.Outcome == rx.DoseInterrupted:
		return protocol.Refuse("reason-missing", "上一次给药中途停止，继续给药请写明原因").OnField("remark")
	case a.Started.Sub(last.Started).Abs() < g.Interval()/3 || !a.Started.Before(g.ends()):
		return protocol.Refuse("reason-missing", "离上一次给药太近，或已过疗程，请核对并写明原因").OnField("remark")
	}
	return nil
}

func administer(k *safety.Checker) care.Action {
	return care.Do(forms.ClinicalAction("prescription.administer", "记录给药", care.Roles(care.Clinicians, care.Nurse)...), func(d *care.Deed, in DoseEntry) error {
		c, all, err := findRegimens(d, in.Prescription)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(all, func(g Regimen) bool { return g.Has(in.Medicine) && rx.GivenByStaff(&g.Lines[0]) })
		if i < 0 {
			return noSuchLine()
		}
		g := &all[i]
		if in.Outcome == choiceLateReaction {
			return g.addLateReaction(d, &c, in)
		}
		a := medicationadministration.Administration{
			Person: c.Person, Prescription: c.ID, Medicine: g.Lines[0].Medicine, Name: namesOf(g.Lines), Number: in.Number,
			Outcome: in.Outcome, Started: cmp.Or(in.Started, d.Now()), Remark: strings.TrimSpace(in.Remark),
			By: d.Actor.ID, Site: d.Site(), At: d.Now(),
		}
		if in.Outcome == choiceReaction {
			a.Outcome, a.Reaction = rx.DoseInterrupted, true
		}
		switch {
		case g.Dispensed.IsZero():
			return protocol.Refuse("not-dispensed", "这组药尚未发出，不能记录给药")
		case g.Next() == 0:
			return protocol.Refuse("course-complete", "处方上的次数已经用完")
		case in.Number != g.Next():
			return protocol.Refuse("changed", "这一次给药已有记录，请核对后再保存")
		case a.Started.After(d.Now().Add(clockTolerance)) || a.Started.Before(g.Dispensed.Add(-clockTolerance)):
			return protocol.Refuse("started-wrong", "给药时间要在发药以后，且不能晚于现在").OnField("started")
		}
		if a.Outcome != medicationadministration.DoseOmitted {
			if err := care.NeedLiving(d, c.Person); err != nil {
				return err
			}
			if err := g.MayGive(&c, &a); err != nil {
				return err
			}
		}
		if a.Outcome != medicationadministration.DoseOmitted && !a.Reaction { // its allergy may have been recorded first
			if err := verifyDose(d, k, &c, g, in.Verified); err != nil {
				return err
			}
		}
		a.Remark, a.Verified = strings.TrimSpace(a.Remark+" "+in.Verified), in.Verified != ""
		ref := medicationadministration.DoseKind.Ref(d.NewID())
		if err := care.Put(d, medicationadministration.DoseKind, ref.ID, &a); err != nil {
			return err
		}
		if a.Outcome == rx.DoseGiven {
			return nil
		}
		if a.Reaction {
			return g.stopForReaction(d, &c, ref, in.Remark)
		}
		return returnToPrescriber(d, &c, ref, "给药中途停止或未给药，请查看原因")
	})
}

func namesOf(lines []chart.PrescriptionLine) string {
	var names []string
	for i := range lines {
		names = append(names, lines[i].Name)
	}
	return strings.Join(names, " + ")
}
