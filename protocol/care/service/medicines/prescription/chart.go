package prescription

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

var (
	chartTimeline  = chart.TimelineSource{Label: "处方", Icon: "pill", Kind: chart.KindPrescription, Item: timelineItem}
	chartMedicines = chart.PanelItems{Panel: chart.PanelMedicines, Items: pendingMedicines}
)

func timelineItem(r protocol.Reader, rec *protocol.Record) (chart.Item, error) {
	c := rx.Case{ID: rec.Ref.ID, Rec: *rec}
	err := rec.Head().Decode(&c.Prescription)
	if err != nil {
		return chart.Item{}, err
	}
	if err := rx.LoadState(r, &c); err != nil {
		return chart.Item{}, err
	}
	state, err := rx.StatusOf(r, &c)
	if err != nil {
		return chart.Item{}, err
	}
	var names []string
	for _, l := range c.Lines {
		names = append(names, l.Name)
	}
	item := chart.Item{At: c.At, Title: strings.Join(names, "、"), Path: "/prescription/sheet/" + string(c.ID)}
	if item.Locked, err = care.LockedRef(r, rec.Ref); item.Locked {
		item.Title = "处方"
	}
	return item.Marked(state.Mark()), err
}

// pendingMedicines are signed but not handed out, and so not yet on the medication list.
func pendingMedicines(r protocol.Reader, person care.ID) (out []chart.Item, err error) {
	pending, err := safety.PendingCases(care.Unmasked(r), person, "")
	for _, c := range pending {
		locked, err := care.LockedRef(r, chart.PrescriptionKind.Ref(c.ID))
		if err != nil {
			return nil, err
		}
		for _, l := range c.Lines {
			if l.Unmeasured {
				l.Unit = ""
			}
			out = append(out, chart.Item{
				Title:  l.Name,
				Terms:  []string{typedDose(&l.Dosage), l.Unit, rx.RowOf(&l).Often},
				Status: "未发药",
				Path:   "/prescription/sheet/" + string(c.ID),
				Locked: locked,
			})
		}
	}
	return out, err
}
