package clinic

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

// Steps that change what receivers already hold. Exploring reaches the first three only now and then.
const (
	giveBack    Kind = "give-back"
	withdraw    Kind = "withdraw"
	react       Kind = "react" // a skin test is positive
	discontinue Kind = "discontinue"
	correct     Kind = "correct"
	markWrong   Kind = "mark-wrong" // a diagnosis
	protect     Kind = "protect"    // or release
	duplicate   Kind = "duplicate"  // the patient has a visit under a second record
	revoke      Kind = "revoke"     // the patient withdraws their health consent
	unplug      Kind = "unplug"     // the visit's station loses its uplink, or regains it
)

var revisions = []Kind{
	giveBack, giveBack, giveBack, giveBack, withdraw, react, discontinue, discontinue, correct, correct, markWrong,
	protect, protect, duplicate, duplicate, revoke, unplug, unplug,
}

// receiverStory is a short story of two days, without the office work that no receiver hears of.
func receiverStory(seed uint64) (story Story) {
	const visits = 5
	d, arrived := dice(seed), 0
	revise := func() {
		d = d.roll("next")
		story = append(story, Step{oneOf(d, "kind", revisions...), 1 + d.below("visit", arrived), uint64(d)})
	}
	for _, step := range Generate(seed, visits) {
		if slices.Contains([]Kind{Office, Insurer, Month, endanger, workTask}, step.Kind) {
			continue
		}
		if step.Kind == Arrive && arrived == 3 {
			story = append(story, Step{Kind: Night, Dice: step.Dice})
		}
		story = append(story, step)
		if step.Kind == Arrive {
			arrived++
		}
		if dice(step.Dice).chance("revise", 35) {
			revise()
		}
	}
	for range visits {
		revise()
	}
	return story
}

func (x *expectation) perform(step Step) {
	i := slices.IndexFunc(x.visits, func(v *visit) bool { return v.number == step.Visit })
	revise := map[Kind]func(*visit, dice){
		giveBack: x.giveBack, withdraw: x.withdraw, react: x.react, discontinue: x.discontinue,
		correct: x.correct, markWrong: x.markWrong, protect: x.protect, duplicate: x.duplicate,
		revoke: x.revoke, unplug: x.unplug,
	}[step.Kind]
	if i >= 0 && x.noteOf(x.visits[i]).protected {
		x.openProtected(x.visits[i])
	}
	switch {
	case step.Kind == Night:
	case revise == nil:
		x.play(step)
	case i >= 0:
		x.wait(time.Minute)
		revise(x.visits[i], dice(step.Dice))
		x.sync()
	}
}

// openProtected lets the doctor and the pharmacist go on with a protected visit, if they may.
func (x *expectation) openProtected(v *visit) {
	for _, u := range []user{x.doctorOf(v), {pharmacist, x.county()}} {
		_, err := x.do(u.site, u.Actor, "privacy.open-special", input{"person": v.patient.id, "why": "接诊需要"})
		x.accepted(err)
	}
}

// signNotes has the doctors sign what they wrote or corrected, since only then does a note leave.
func (x *expectation) signNotes() {
	for _, n := range x.shared() {
		in := input{"kind": chart.KindVisitNote, "id": n.note, "as": "author"}
		x.stop(x.view(x.doctorOf(n.visit).site, func(r protocol.Reader) error {
			heads, err := r.Heads(chart.VisitNoteKind.Ref(care.ID(n.note)))
			if err == nil {
				in["revision"] = heads[0].String()
			}
			return err
		}))
		x.act(n.visit, "signature.sign", in) // refused if it is signed already
	}
	x.sync()
}

// act runs an action of a visit's doctor without its page, and reports whether it was accepted.
func (x *expectation) act(v *visit, name protocol.ActionName, in input) (care.ID, bool) {
	doctor := x.doctorOf(v)
	id, err := x.do(doctor.site, doctor.Actor, name, in)
	x.tell("visit %d: %s %v: %v", v.number, name, in, err)
	return id, x.accepted(err)
}

func (x *expectation) giveBack(v *visit, d dice) {
	if len(v.sales) > 0 {
		s := oneOf(d, "sale", v.sales...)
		x.pressOn(x.open(s.seller, "/prescription/sale/"+s.id), "prescription.return-sale", d)
	}
}

func (x *expectation) withdraw(v *visit, _ dice) {
	in := input{"kind": chart.KindVisitNote, "id": v.note, "reason": "wrong-patient"}
	if _, ok := x.act(v, "correction.withdraw", in); ok {
		x.countWithdrawn(v, v.note)
	}
}

// react reads a positive test for any visit that has penicillin, since few have.
func (x *expectation) react(_ *visit, d dice) {
	for _, v := range x.visits {
		for _, o := range x.open(x.doctorOf(v), v.path()).offering("prescription.skin-test") {
			f := o.open()
			x.fillPlainly(f, d)
			f.set("result", "positive")
			x.press(f, d)
			return
		}
	}
}

func (x *expectation) discontinue(v *visit, d dice) {
	var entries []care.Found[chart.MedicationStatement]
	x.stop(x.view(x.doctorOf(v).site, func(r protocol.Reader) (err error) {
		entries, err = chart.Takes(r, v.patient.id)
		return err
	}))
	if len(entries) == 0 {
		return
	}
	entry := oneOf(d, "entry", entries...)
	if _, ok := x.act(v, "taking.stop", input{"taking": entry.Ref.ID, "why": "不用了"}); !ok {
		return
	}
	id := string(entry.Value.Because.ID)
	rx := x.owners[id].prescription(id)
	for _, l := range rx.lines {
		if l.herb() || l.id == string(entry.Value.Medicine) { // a formula has one entry
			x.end(rx, l, discontinued)
		}
	}
	x.happened["discontinuation"]++
}

func (x *expectation) unplug(v *visit, _ dice) {
	station := x.doctorOf(v).site
	x.setUplink(station, !station.cut)
}

func (x *expectation) revoke(v *visit, _ dice) {
	in := input{"person": v.patient.id, "purpose": care.ConsentHealth}
	_, err := x.do(x.doctorOf(v).site, caretest.Resident(v.patient.id), "identity.withdraw", in)
	x.tell("visit %d: the patient withdraws their health consent: %v", v.number, err)
	if x.accepted(err) {
		x.revoked[string(v.patient.id)] = true
		x.happened["withdrawn consent"]++
	}
}

// protectedCode locks a note by itself.
const protectedCode = "A53.9"

var diagnosisNames = map[string]string{"J20.9": "急性支气管炎", "I10": "高血压", "E11.9": "2型糖尿病", protectedCode: "梅毒"}

func noteWith(codes []string) input {
	var names []string
	for _, code := range codes {
		names = append(names, diagnosisNames[code])
	}
	return input{
		"complaint": "咳嗽", "illness": "三天", "allergies": "无", "findings": "咽红", "plan": "休息", "past": "无",
		"diagnosis": strings.Join(names, "；"), "code": strings.Join(codes, ","),
	}
}

func (x *expectation) correct(v *visit, d dice) {
	codes := strings.Fields(oneOf(d, "codes", "I10", "J20.9 I10", "I10 E11.9", "E11.9 J20.9 I10", protectedCode))
	in, n := noteWith(codes), x.noteOf(v)
	in["note"], in["why"] = v.note, "补充诊断"
	if _, ok := x.act(v, "record.correct", in); ok {
		n.codes, n.protected = codes, n.protected || codes[0] == protectedCode
		x.happened["correction"]++
	}
}

// markWrong marks a diagnosis as entered in error, or takes that back.
func (x *expectation) markWrong(v *visit, d dice) {
	n := x.noteOf(v)
	code := oneOf(d, "code", n.codes...)
	status := map[bool]string{false: "entered-in-error", true: "active"}[n.inError[code]]
	if _, ok := x.act(v, "record.mark-problem", input{"note": v.note, "diagnosis": diagnosisNames[code], "status": status}); ok {
		n.inError[code] = !n.inError[code]
		x.happened["diagnosis in error"]++
	}
}

// protect locks a note, or releases a locked one.
func (x *expectation) protect(v *visit, d dice) {
	locked := slices.IndexFunc(x.visits, func(v *visit) bool { return x.noteOf(v).protected })
	if locked >= 0 && d.chance("release", 50) {
		v = x.visits[locked]
	}
	in, n := input{"note": v.note}, x.noteOf(v)
	x.stop(x.view(x.doctorOf(v).site, func(r protocol.Reader) error {
		record, err := r.Get(chart.VisitNoteKind.Ref(care.ID(v.note)))
		if err == nil {
			in["revision"] = record.Head().Rev.String()
		}
		return err
	}))
	action, event := protocol.ActionName("record.protect"), "protection"
	if n.protected {
		action, event, in["why"] = "record.release", "release", "不需要保护"
	}
	if _, ok := x.act(v, action, in); ok {
		n.protected = !n.protected
		x.happened[event]++
	}
}

// duplicate links the second record of an earlier step. If there is none, it makes one.
func (x *expectation) duplicate(v *visit, _ dice) {
	if n := x.unlinked; n != nil {
		if _, ok := x.act(n.visit, "identity.same", input{"person": n.visit.patient.id, "other": n.patient}); ok {
			n.patient, x.unlinked = string(n.visit.patient.id), nil
			x.happened["link"]++
		}
		return
	}
	var p care.Person
	x.read(x.doctorOf(v).site, care.ResidentKind.Ref(v.patient.id), &p)
	twin, ok := x.act(v, "identity.register", input{"name": p.Name, "sex": p.Sex, "birth": p.Birth, "another": true})
	if !ok {
		return
	}
	codes := []string{"I10", "E11.9"}
	in := noteWith(codes)
	in["person"] = twin
	if id, ok := x.act(v, "record.write", in); ok {
		second := &visit{number: v.number, patient: v.patient, note: string(id), at: x.now}
		x.unlinked = &note{visit: second, patient: string(twin), codes: codes}
		x.notes = append(x.notes, x.unlinked)
	}
}
