package counter

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// ActHandOut is the checkout by a pick-up code.
const ActHandOut protocol.ActionName = "prescription.hand-out"

func handOut(k *safety.Checker) care.Action {
	a := forms.ClinicalAction(ActHandOut, "发药", rx.CounterRoles...)
	a.Lane = protocol.Administrative
	return care.Do(a, func(d *care.Deed, in Slip) error {
		b, err := counterDraft(d, k, d.Actor, in.Code)
		if err != nil {
			return err
		}
		return completeCheckout(d, k, b, &in)
	})
}

// use spends the right on a hand-out.
func (t *pickupSlip) use(d *care.Deed, handout care.ID) error {
	t.right.Used, t.right.Handout = "yes", handout
	return rx.WriteRight(d, &t.right, &t.rec, nil)
}

// handout checks what the dispenser entered against the prescription and the stock. It writes nothing.
func (p *pickup) handout(d *care.Deed, in *Slip, quoted []billing.BillLine) (_ *stock.Picking, err error) {
	h := new(stock.Picking)
	h.Handout = medicationdispense.Handout{
		Person:       p.choice.Person,
		Prescription: p.right.Prescription,
		Code:         p.code,
		Place:        p.choice.Place,
		Site:         d.Site(),
		By:           d.Actor.ID,
		At:           d.Now(),
		Why:          strings.TrimSpace(in.Why),
		Shipment:     p.choice.Shipment,
		Days:         p.days,
	}
	if in.Batch == nil && in.defaults {
		in.Batch = make([]string, len(p.portions))
	}
	if len(in.Batch) != len(p.portions) {
		return nil, protocol.Refuse("lines-missing", "每种药都要写批号和数量").OnField("packs")
	}
	handed := make([]int, len(p.portions))
	for i := range p.portions {
		if err := addHandoutLine(h, p, in, i, quoted[i]); err != nil {
			return nil, err
		}
		handed[i] = p.portions[i].PiecesOf(&quoted[i])
	}
	if !slices.ContainsFunc(h.Lines, func(g medicationdispense.Given) bool { return g.Packs > 0 }) {
		return nil, protocol.Refuse("nothing-given", "一种药都没有发，取药码还可以用")
	}
	if err := p.needWholeGroups(h); err != nil {
		return nil, err
	}
	if err := h.Draw(d, p.supplied(handed), in.Codes); err != nil {
		return nil, err
	}
	if h.Short, err = p.shortOfStock(d, handed); err != nil {
		return nil, err
	}
	return h, needBatchesRead(h, in.Batch)
}

// shortOfStock lists the lines of which less goes out than the course needs, and whose shelf does not hold that much.
// A formula, an injection and a supply that the law limits have their own rules for what is left.
func (p *pickup) shortOfStock(r protocol.Reader, handed []int) (lines []int, _ error) {
	place := stock.Pharmacy{ID: p.choice.Place, Site: r.Site()}
	for i := range p.portions {
		part := &p.portions[i]
		ownRules := part.Herb || rx.GivenByStaff(&part.PrescriptionLine) || rx.IsClassII(&part.Entry)
		if ownRules || handed[i] >= part.enough {
			continue
		}
		needed := rx.ProductOf(&part.PrescriptionLine).Line(0, part.Dispensable(part.enough))
		_, short, err := proposeBatches(r, place, &p.sheet.Lines[i], needed)
		if err != nil {
			return nil, err
		}
		if short {
			lines = append(lines, i)
		}
	}
	return lines, nil
}

// needBatchesRead refuses to assume the batch of an unscanned pack while a stopped one is on the same shelf.
func needBatchesRead(h *stock.Picking, named []string) error {
	for i, given := range h.Lines {
		sold := &h.Sold[i]
		packs, pieces := countCodes(sold.Codes)
		assumed := strings.TrimSpace(named[i]) == "" && (packs < sold.Quantity || pieces < sold.Pieces)
		if assumed && len(h.Shelves[given.Medicine].StoppedBatches()) > 0 {
			return protocol.Refuse("batch-missing", "%s：库存里有停售的批号。请扫追溯码，或照药盒写批号", sold.Name).OnField("batch")
		}
	}
	return nil
}

// needWholeGroups keeps a concentrate such as potassium from going out without its fluid, since the group was checked
// as one bag. A later day may need only the lines that have run out.
func (p *pickup) needWholeGroups(h *stock.Picking) error {
	for i := range p.portions {
		for j := range p.portions {
			given, omitted := &p.portions[i], &p.portions[j]
			missing := h.Lines[j].Packs == 0 && !omitted.CoversDose()
			if missing && given.sameBag(omitted) && h.Lines[i].Packs > 0 {
				const words = "%s和%s是同一组，要一起发或都不发。要换溶媒，请另开处方"
				return protocol.Refuse("group-split", words, given.Name, omitted.Name).OnField("packs")
			}
		}
	}
	return nil
}

// supplied gives the lines with the days that a batch has to last, if so many pieces of each go out.
func (p *pickup) supplied(pieces []int) []chart.PrescriptionLine {
	lines := slices.Clone(p.sheet.Lines)
	for i := range lines {
		lines[i].Days = p.portions[i].DaysWith(pieces[i])
		if p.days > 0 {
			lines[i].Days = min(lines[i].Days, p.days)
		}
	}
	return lines
}

// addHandoutLine checks one line as it is given against its portion.
func addHandoutLine(h *stock.Picking, p *pickup, in *Slip, i int, sold billing.BillLine) error {
	part := &p.portions[i]
	pieces := part.PiecesOf(&sold)
	g := medicationdispense.Given{Medicine: part.Medicine, Batch: strings.TrimSpace(in.Batch[i]), Packs: rx.DivideUp(pieces, part.PerPack)}
	switch unavailable := part.unavailable(h.At); {
	case pieces > 0 && part.hold != rx.NoHold:
		return rx.HoldRefusal(part.hold, h.Prescription, part.Name)
	case pieces > 0 && unavailable != nil:
		return unavailable
	case pieces > 0 && part.incomplete != nil:
		return part.incomplete
	case pieces > 0 && g.Batch == "" && !in.defaults, len([]rune(g.Batch)) > stock.MaxBatchesLength:
		return protocol.Refuse("batch-missing", "%s：请照药盒写批号", part.Name).OnField("batch")
	case pieces < part.enough && part.withheld == "" && strings.TrimSpace(in.Why) == "":
		return protocol.Refuse("reason-missing", "比处方少发了，请写明原因").OnField("why")
	}
	if sold.Pieces > 0 {
		h.Split = append(h.Split, medicationdispense.Split{Line: i, Pieces: sold.Pieces, PerPack: sold.PerPack})
	}
	h.Fen, h.Why = h.Fen+sold.Fen, cmp.Or(h.Why, part.withheld)
	h.Lines, h.Sold = append(h.Lines, g), append(h.Sold, sold)
	return nil
}

func writeHandout(d *care.Deed, h *medicationdispense.Handout, id care.ID) error {
	return care.Put(d, medicationdispense.HandoutKind, id, h)
}

// addToMedicationList writes down that the person takes from now on what they were given: the next prescription is judged by it, and they can be reminded.
func addToMedicationList(d *care.Deed, h *medicationdispense.Handout, id care.ID, lines []chart.PrescriptionLine) error {
	if len(lines) > 0 && lines[0].Herb {
		return takeFormula(d, h, id, lines)
	}
	for i := range h.Lines {
		if h.Lines[i].Packs == 0 {
			continue
		}
		replaced, err := rx.ReplacedStatements(d, h, &lines[i])
		if err != nil {
			return err
		}
		t := chart.MedicationStatement{Person: h.Person, Dosage: lines[i].Dosage, Because: chart.PrescriptionKind.Ref(h.Prescription), Replaces: replaced}
		if err := addReminders(d, &t); err != nil {
			return err
		}
		if lines[i].Course {
			t.Use = chart.UseCourse
		}
		if t.Surplus, err = surplusDays(d, h.Person, &lines[i], piecesHanded(h, i, lines[i].PerPack)); err != nil {
			return err
		}
		if err := chart.StartMedication(d, rx.TakingID(id, i), t); err != nil {
			return err
		}
		if err := rx.CoverReplaced(d, &t); err != nil {
			return err
		}
	}
	return nil
}

// pickupSlip is a prescription as a counter finds it by its pick-up code.
type pickupSlip struct {
	code   string
	right  rx.Right
	rec    protocol.Record
	choice medicationrequest.Choice
	sheet  medicationrequest.Sheet

	// Of the prescription; empty at a station that has only the sheet.
	note care.ID
	site protocol.Site
}

// readPickupSlip reads what a slip stands for. At another village's station that is the sheet that came with the choice.
func readPickupSlip(r protocol.Reader, who protocol.Actor, typed string) (t pickupSlip, err error) {
	if t.code = ReadCode(typed); t.code == "" {
		return t, protocol.Refuse("no-code", "请扫凭条上的二维码，或输入 4 位取药码；处方上的 16 位码也可以").OnField("code")
	}
	if t.right, t.rec, err = rx.RightOf(r, t.code); err != nil {
		return t, err
	}
	if t.choice, _, err = care.Read(r, medicationrequest.PharmacyChoiceKind, t.right.Prescription); errors.Is(err, protocol.ErrNotFound) {
		return t, protocol.Refuse("not-chosen", "本人尚未选择到哪里取药。请本人在手机或自助机上选，或请村医在处方页代选")
	}
	if err != nil {
		return t, err
	}
	if s, err := care.ReadOrNone(r, rx.StopKind, t.right.Prescription); err != nil || !s.At.IsZero() {
		return t, errors.Join(err, protocol.Refuse("stopped", "这张处方已经作废"))
	}
	if t.choice.Place, err = care.StoredPlace(r, t.choice.Place, t.choice.Site); err != nil {
		return t, err
	}
	if err := t.needOwnPlace(r, who); err != nil {
		return t, err
	}
	c, err := rx.Read(r, t.right.Prescription)
	if refusal, ok := protocol.AsRefusal(err); ok && refusal.Code != "special" && t.choice.Sheet != nil {
		t.sheet = *t.choice.Sheet
		return t, nil
	}
	if err != nil {
		return t, err
	}
	if err := rx.NeedCollectable(&c); err != nil {
		return t, err
	}
	if c.Review.Code != t.code {
		return t, protocol.Refuse("code-old", "这张凭条是以前的，处方后来改过，请重新打印凭条")
	}
	t.note, t.site = c.Note, c.Site
	t.sheet, err = rx.DispensingSheet(r, &c)
	return t, err
}

// needOwnPlace refuses a dispenser who works at another place than the chosen one.
func (t *pickupSlip) needOwnPlace(r protocol.Reader, who protocol.Actor) error {
	away := t.choice.Site != r.Site()
	if away && (t.right.Holder == r.Site() || t.right.Used == "yes") {
		return rx.NeedUsableRight(r, &t.right)
	}
	own, err := stock.Employer(r, who.ID)
	if err == nil && (away || own != t.choice.Place) {
		err = protocol.Refuse("elsewhere", "本人选的取药地点不在这里。要在这里取，请本人在手机或自助机上改选，或请村医代选")
	}
	return err
}

// ReadCode takes a code as it was typed, or as a scanner reads it off the slip.
func ReadCode(typed string) string {
	return care.ReadPaperCode(typed[strings.LastIndexAny(typed, "=/")+1:])
}

// takeFormula puts a formula on the medication list as one entry. One for each herb would remind the patient of each,
// and exceed the writes of a Change.
func takeFormula(d *care.Deed, h *medicationdispense.Handout, id care.ID, lines []chart.PrescriptionLine) error {
	t := chart.MedicationStatement{Person: h.Person, Dosage: lines[0].Dosage, Because: chart.PrescriptionKind.Ref(h.Prescription)}
	t.Medicine, t.Dose = "", ""
	t.Name, t.Amount = rx.FormulaEntry(lines)
	if err := addReminders(d, &t); err != nil {
		return err
	}
	return chart.StartOutsideMedication(d, rx.TakingID(id, 0), t)
}
