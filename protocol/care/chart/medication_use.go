package chart

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindMedicationStatement is the kind of what people take at home. The medicine service owns it, and its judge
// reads it; who hands a medicine out writes it down with Take.
const KindMedicationStatement protocol.Kind = "taking"

// MedicationStatement is one medicine that somebody takes, from a day on and until one. ID: derived from what it was handed out for, or minted.
type MedicationStatement struct {
	Person care.ID `json:"person"`
	Dosage
	Name    string        `json:"name"`             // generic, as it was called when it began
	Amount  string        `json:"amount"`           // a dose in words for the person: 1 片
	From    string        `json:"from"`             // yyyy-mm-dd
	Until   string        `json:"until"`            // the last day
	Times   []string      `json:"times,omitempty"`  // "08:00": when the person is reminded; none: they do not want it
	Since   time.Time     `json:"since"`            // when they said so
	Because protocol.Ref  `json:"because,omitzero"` // the prescription; none: somebody wrote down what they take
	By      care.ID       `json:"by"`
	At      time.Time     `json:"at"`
	Ended   string        `json:"ended,omitempty"` // why before its time
	Rest    protocol.Rest `json:",unknown"`

	// Cycle is the day from which weekly and alternate-day doses are counted; empty: From.
	Cycle string `json:"cycle,omitempty"`

	// Surplus is the days beyond Days that the packs of a long-term medicine hold.
	Surplus int `json:"surplus,omitzero"`

	// Detached marks a supply from a station without the chart, until the county has continued it from earlier entries.
	Detached bool `json:"detached,omitzero"`

	// The entry's place in the patient summary. Without Use it is inferred; see inferReplaced.
	Use       string    `json:"use,omitempty"`       // "long-term" or "course"
	Replaces  []care.ID `json:"replaces,omitempty"`  // statements
	Statement care.ID   `json:"statement,omitempty"` // the stored order that this entry only repeats
	EndedBy   care.ID   `json:"endedBy,omitempty"`   // the stored statement that Ended only repeats
	Planned   string    `json:"planned,omitempty"`   // Until, before that statement ended it
}

var (
	MedicationStatementKind = care.Declare[MedicationStatement](KindMedicationStatement, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Edits: takingEdits, Merge: mergeTakings, Decider: care.Doctor})
	MedicationStatementsByPerson   = MedicationStatementKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "until"})
	MedicationStatementsByTime     = MedicationStatementKind.Index(protocol.Index{Name: "time", Fields: []string{"times[]"}, Time: "until"})
	MedicationStatementsByMedicine = MedicationStatementKind.Index(protocol.Index{Name: "medicine", Fields: []string{"medicine"}, Time: "until"})
)

// forGood is the last day of what has none.
const forGood = "2199-12-31"

// StartMedication writes down that somebody takes a medicine from today on, under a name that is the same when it is said again: the prescription's and the
// line's. What they took of it until now ends, and their reminders go on.
func StartMedication(d *care.Deed, id care.ID, t MedicationStatement) error {
	if there, err := care.Exists(d, MedicationStatementKind.Ref(id)); there || err != nil {
		return err
	}
	m, found, err := FindMedicine(d, t.Medicine)
	if err != nil {
		return err
	}
	if !found {
		return protocol.Refuse("medicine-out", "这种药不在药品目录里，或已停用，请换一种")
	}
	t.Name, t.Amount = m.Generic, t.FormatDose(m.Amount)
	if t.Unmeasured {
		t.Amount = "适量"
	}
	return startTaking(d, id, &t)
}

// StartOutsideMedication is Take for a medicine that the catalogue lacks. t has a Name and an Amount, and no Medicine.
func StartOutsideMedication(d *care.Deed, id care.ID, t MedicationStatement) error {
	return startTaking(d, id, &t)
}

// sameMedicine tells two prescribed formulas apart, which can share a name and differ in their herbs.
func (t *MedicationStatement) sameMedicine(o *MedicationStatement) bool {
	return t.Medicine == o.Medicine && (t.Medicine != "" || t.Name == o.Name && t.Because == o.Because)
}

// maxLapseDays is for how long after a supply ran out the next one takes over its reminders.
const maxLapseDays = 90

const takingRenewed = "续开"

// startTaking writes t from today on, and ends the entries that it replaces. Their reminders go on at t's frequency, as
// do those of a supply that ran out lately.
func startTaking(d *care.Deed, id care.ID, t *MedicationStatement) error {
	if err := t.placeInSummary(d); err != nil {
		return err
	}
	earlier, err := MedicationSince(d, t.Person, care.Today(d).AddDate(0, 0, -maxLapseDays))
	if err != nil {
		return err
	}
	earlier = slices.DeleteFunc(earlier, func(f care.Found[MedicationStatement]) bool {
		repeatsOrder := f.Value.Statement != ""
		replaced := slices.Contains(t.Replaces, cmp.Or(f.Value.Statement, f.Ref.ID))
		return !replaced && (repeatsOrder || t.Often == "st" || !t.sameMedicine(&f.Value))
	})
	slices.SortStableFunc(earlier, func(a, b care.Found[MedicationStatement]) int { return a.Value.At.Compare(b.Value.At) })
	var now []care.Found[MedicationStatement]
	var last *MedicationStatement
	for i := range earlier {
		switch e := &earlier[i].Value; {
		case e.runsOn(care.Today(d).Format(time.DateOnly)):
			now = append(now, earlier[i])
			t.continueFrom(e, care.Today(d))
		case e.Ended != takingRenewed:
			last = e
		}
	}
	if ranOut := now == nil && last != nil && last.Ended == ""; ranOut {
		t.continueFrom(last, care.Today(d))
	}
	if t.Because.Kind == KindPrescription && d.Site() != protocol.County {
		held, err := care.Exists(d, t.Because)
		if err != nil {
			return err
		}
		t.Detached = !held
	}
	today := d.Now().In(care.Zone)
	t.By, t.At, t.Since = d.Actor.ID, d.Now(), d.Now()
	t.From, t.Until = today.Format(time.DateOnly), forGood
	if t.Days > 0 {
		t.Until = today.AddDate(0, 0, t.Days-1).Format(time.DateOnly)
	}
	if err := care.Put(d, MedicationStatementKind, id, t); err != nil {
		return err
	}
	for i := range now {
		if err := StopMedication(d, now[i].Ref.ID, &now[i].Value, takingRenewed); err != nil {
			return err
		}
	}
	return nil
}

// StopMedication ends it with the day before: from today on it is over.
func StopMedication(d *care.Deed, id care.ID, t *MedicationStatement, why string) error {
	t.Until, t.Ended = d.Now().In(care.Zone).AddDate(0, 0, -1).Format(time.DateOnly), why
	_, err := care.Write(d, MedicationStatementKind, protocol.Draft{Ref: MedicationStatementKind.Ref(id)}, t)
	return err
}

// NotTaken is for who takes back what they handed out. Nothing happens where it was never written down, or is over.
func NotTaken(d *care.Deed, id care.ID, why string) error {
	t, err := care.ReadOrNone(d, MedicationStatementKind, id)
	if err != nil || t.Person == "" || t.Ended != "" {
		return err
	}
	return StopMedication(d, id, &t, why)
}

// Takes lists what somebody takes today. In a view, an entry from a protected prescription is masked until it is opened.
// A safety check passes an Unmasked reader; a summary or profile passes WithoutProtected.
func Takes(r protocol.Reader, person care.ID) ([]care.Found[MedicationStatement], error) {
	return care.All(r, MedicationStatementKind, MedicationStatementsByPerson.For(person).Since(care.Today(r)))
}

// Amount is a dose in the words that people use for it: half a tablet. What is no count of pieces stays an amount.
func (m *Medicine) Amount(dose protocol.Decimal) string {
	n, ok1 := dose.Float()
	each, ok2 := m.Each.Float()
	if halves := n / each * 2; ok1 && ok2 && each > 0 && halves > 0.99 && halves < 41 && math.Abs(halves-math.Round(halves)) < 1e-6 {
		pieces := math.Round(halves) / 2
		if pieces == 0.5 {
			return "半" + m.Piece
		}
		return strconv.FormatFloat(pieces, 'g', -1, 64) + " " + m.Piece
	}
	divisible := m.Piece == "袋" || m.Piece == "包" // a sachet is dissolved, so any share of it can be measured
	if hundredths := n / each * 100; divisible && hundredths >= 1 && math.Abs(hundredths-math.Round(hundredths)) < 1e-6 {
		return strconv.FormatFloat(math.Round(hundredths)/100, 'f', -1, 64) + " " + m.Piece
	}
	amount := string(dose) + " " + m.Unit
	if _, ml := DoseAmounts(dose, m.Unit, m.Strength); ml > 0 && !strings.EqualFold(m.Unit, "ml") {
		return ShortNumber(ml) + " ml (" + amount + ")"
	}
	return amount
}
