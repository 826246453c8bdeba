package correction

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
)

// pregnancy is a kind of the kit, which no service declares.
var pregnancy = care.Retractable{Kind: care.KindPregnancy, Label: "孕产状态"}

var pregnancyPart = visitmove.Part{Kind: care.KindPregnancy, Stage: visitmove.StageFacts, Items: pregnancyItems, Move: movePregnancy}

var pregnancyLabels = map[chart.PregnancyStatus]string{
	chart.PregnancyUnknown:       "孕产状态：不详",
	chart.PregnancyNo:            "孕产状态：未怀孕",
	chart.PregnancyYes:           "孕产状态：怀孕",
	chart.PregnancyBreastfeeding: "孕产状态：哺乳",
}

func pregnancyItems(r protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	found, err := care.All(r, chart.PregnancyKind, v.Day(chart.PregnanciesByPerson))
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		p := &f.Value
		if p.SelfReported || !v.Near(p.By, f.Head().Site, p.At) {
			continue
		}
		item := visitmove.Item{Ref: f.Ref, Label: pregnancyLabels[p.Status], Link: visitmove.Unlinked, Likely: v.During(p.By, p.At)}
		if v.To != "" {
			own, err := chart.PregnancyOf(r, v.To)
			if err != nil {
				return nil, err
			}
			if recorded := own.Status == chart.PregnancyYes || own.Status == chart.PregnancyBreastfeeding; recorded && own.Status != p.Status {
				item.Blocked = "与正确居民的孕产状态不一致，请在居民资料里核实"
			}
		}
		out = append(out, item)
	}
	return out, nil
}

func movePregnancy(d *care.Deed, m *visitmove.Move, s visitmove.Step) error {
	p, _, err := visitmove.Original(d, chart.PregnancyKind, s.About.ID)
	if err != nil {
		return err
	}
	if err := m.Withdraw(d, pregnancy, s.About.ID); err != nil {
		return err
	}
	if !s.Moves {
		return nil
	}
	p.Person, p.Replaces = m.Person, nil // it ends no status of hers
	return care.Put(d, chart.PregnancyKind, m.NewID(d, s.About.ID), &p)
}

// pregnancyAnswers lists the statements that a record's form wrote, as a prescription's does: they were stored in the
// same Change as one of its revisions.
func pregnancyAnswers(r protocol.Reader, t *care.Retraction) (out []care.Found[chart.Pregnancy], err error) {
	all, err := r.AllAbout(t.Person)
	if err != nil {
		return nil, err
	}
	for _, h := range all {
		together := func(o protocol.Head) bool { return o.Ref == t.About && o.Position == h.Position }
		if h.Ref.Kind != care.KindPregnancy || h.Ref == t.About || !slices.ContainsFunc(all, together) {
			continue
		}
		v, rec, err := care.Read(r, chart.PregnancyKind, h.Ref.ID)
		if errors.Is(err, protocol.ErrNotFound) {
			continue // withdrawn already
		}
		if err != nil {
			return nil, err
		}
		out = append(out, care.Found[chart.Pregnancy]{Record: rec, Value: v})
	}
	return out, nil
}

// withdrawDenials withdraws the answer "not pregnant", which may have replaced a true status. A pregnancy or
// breastfeeding keeps its warnings, and the marked entry asks the doctor to check it.
func (s *service) withdrawDenials(d *care.Deed, t *care.Retraction) error {
	answers, err := pregnancyAnswers(d, t)
	for i := 0; i < len(answers) && err == nil; i++ {
		if answers[i].Value.Status == chart.PregnancyNo {
			w := care.Retracting{Retraction: care.Retraction{Reason: t.Reason, Cause: t.About}, Record: &answers[i].Record}
			err = s.kind(care.KindPregnancy).Retract(d, &w)
		}
	}
	return err
}
