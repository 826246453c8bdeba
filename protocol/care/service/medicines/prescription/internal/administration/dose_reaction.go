package administration

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// choiceReaction is stored as an interrupted dose with Administration.Reaction.
const choiceReaction = "reaction"

// choiceLateReaction is the outcome that names a recorded dose. The dose stays as it is, and is the allergy's source.
const choiceLateReaction = "late-reaction"

const lateReactionLabel = "给药后疑似过敏或不良反应"

// doseChoices are the values of DoseEntry.Outcome. Whoever stops a dose has to say whether they suspect a reaction.
var doseChoices = []care.Coded{
	{Code: rx.DoseGiven, Label: "已给药"},
	{Code: choiceReaction, Label: "中途停止：疑似过敏或不良反应"},
	{Code: rx.DoseInterrupted, Label: "中途停止：其他原因"},
	{Code: medicationadministration.DoseOmitted, Label: "未给药"},
}

// stopForReaction does what a positive skin test does. Nobody can tell which of several medicines in a bag was the
// cause, so their allergies are reports, which a doctor confirms or refutes one by one.
func (g *Regimen) stopForReaction(d *care.Deed, c *rx.Case, dose protocol.Ref, remark string) error {
	b, err := rx.CaseBalance(d, c)
	if err != nil {
		return err
	}
	suspects, err := g.suspects(d, c)
	if err != nil {
		return err
	}
	var reporter summary.Reporter
	if len(suspects) > 1 {
		reporter = summary.ByDose
	}
	reaction := reactionWords(remark)
	for _, i := range suspects {
		l := &c.Lines[i]
		if err := chart.NotTaken(d, rx.TakingID(b.FirstID, i), rx.PlanReaction); err != nil {
			return err
		}
		for _, s := range prose.Allergies(l.Name + "过敏") {
			s.Person, s.Status, s.Reporter, s.Detail = c.Person, summary.Active, reporter, reaction
			s.Source = dose // withdrawing it asks about the allergy
			s.Severe = len(prose.Allergens(l.Name+"，"+reaction).Severe) > 0
			if _, err := chart.RecordStatement(d, s); err != nil {
				return err
			}
		}
		if err := stopOtherOrders(d, c, l.Medicine); err != nil {
			return err
		}
	}
	return returnToPrescriber(d, c, dose, "给药中疑似过敏或不良反应，已停药，请查看患者")
}

// addLateReaction records a reaction that showed after its dose was recorded.
func (g *Regimen) addLateReaction(d *care.Deed, c *rx.Case, in DoseEntry) error {
	reacted, err := allergySources(d, c.Person)
	if err != nil {
		return err
	}
	dose := g.doseOpenToReaction(reacted)
	if dose == nil || dose.Value.Number != in.Number {
		return protocol.Refuse("changed", "这一次给药已有记录，请核对后再保存")
	}
	return g.stopForReaction(d, c, dose.Ref, in.Remark)
}

// allergySources lists the records from which a person's allergies were taken.
func allergySources(r protocol.Reader, person care.ID) (out []protocol.Ref, _ error) {
	allergies, err := visitmove.Statements(r, person, summary.Allergy)
	for i := range allergies {
		out = append(out, allergies[i].Source)
	}
	return out, err
}

// doseOpenToReaction is the latest dose that entered the patient. It is nil if there is none, or if it has a reaction.
func (g *Regimen) doseOpenToReaction(reacted []protocol.Ref) *care.Found[medicationadministration.Administration] {
	last := g.last()
	i := slices.IndexFunc(g.Doses, func(a care.Found[medicationadministration.Administration]) bool { return a.Value.Number == last.Number })
	if i < 0 || last.Reaction || slices.Contains(reacted, g.Doses[i].Ref) {
		return nil
	}
	return &g.Doses[i]
}

// offerLateReaction adds the folded form, for those who record doses.
func (o *TreatmentOrder) offerLateReaction(l *care.Look, g *Regimen, reacted []protocol.Ref) {
	dose := g.doseOpenToReaction(reacted)
	if dose == nil || l.Actor.Role == care.Pharmacist {
		return
	}
	apart := "-reaction-" + string(dose.Ref.ID)
	o.Forms = append(o.Forms, TreatmentForm{
		Action:   "prescription.administer",
		Title:    "补记不良反应",
		Medicine: g.Lines[0].Medicine,
		Number:   dose.Value.Number,
		Of:       chart.DoseCount(&g.Lines[0]),
		Choices: screen.Choices{
			Name:    "outcome",
			Legend:  "给药情况",
			Hint:    "疑似过敏或不良反应会停用这组药，并记入过敏史",
			Options: []screen.Option{{Value: choiceLateReaction, Label: lateReactionLabel, Checked: true}},
			Apart:   apart,
		},
		Fields: []screen.Field{{Name: "remark", Label: "反应的表现", MaxLength: MaxRemark, Apart: apart}},
	})
}

// suspects are the regimen's lines without its solvent, whose stop would warn against every later bag.
func (g *Regimen) suspects(r protocol.Reader, c *rx.Case) (lines []int, _ error) {
	for i := range c.Lines {
		l := &c.Lines[i]
		if !g.Has(l.Medicine) {
			continue
		}
		use, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: l.Dosage, Name: l.Name})
		if err != nil {
			return nil, err
		}
		if !use.Solvent() {
			lines = append(lines, i)
		}
	}
	return lines, nil
}

// reactionWords leaves out the clauses of a remark that name a drug, such as the one given against the reaction: in an
// allergy history that would be read as a further allergen.
func reactionWords(remark string) string {
	words := []string{"给药时出现反应"}
	for clause := range strings.FieldsFuncSeq(remark, func(r rune) bool { return strings.ContainsRune("，,。；;（()） \n", r) }) {
		if len(prose.Allergens(clause).Allergens) == 0 {
			words = append(words, clause)
		}
	}
	return strings.Join(words, "，")
}

// stopOtherOrders ends the medicine's other supplies, and cancels the prescriptions of it that have yet to go out.
func stopOtherOrders(d *care.Deed, c *rx.Case, medicine care.ID) error {
	takes, err := chart.Takes(d, c.Person)
	if err != nil {
		return err
	}
	takes = slices.DeleteFunc(takes, func(t care.Found[chart.MedicationStatement]) bool { return t.Value.Medicine != medicine })
	for i := range takes {
		if err := chart.NotTaken(d, takes[i].Ref.ID, rx.PlanReaction); err != nil {
			return err
		}
	}
	pending, err := safety.PendingCases(d, c.Person, c.ID)
	if err != nil {
		return err
	}
	for i := range pending {
		other := &pending[i]
		if !safety.AwaitsHandout(other) || rx.LineIndex(&other.Prescription, medicine) < 0 {
			continue
		}
		if err := rx.Cancel(d, other, rx.PlanReaction); err != nil {
			return err
		}
	}
	return nil
}
