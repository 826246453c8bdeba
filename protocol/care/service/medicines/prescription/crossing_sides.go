package prescription

import (
	"fmt"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sides"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// contactSides lists the hand-outs and what crossed them. It gives none if one site did it all.
func contactSides(l *care.Look, _ care.ID, t care.Task) (out []care.CrossingSide, _ error) {
	r := care.Unmasked(l) // the list withholds a protected side
	c, err := rx.Read(r, t.About.ID)
	if err != nil {
		return nil, err
	}
	x, err := readCrossing(r, &c)
	if x.handed == nil {
		return nil, err
	}
	for _, g := range x.given {
		if signed := x.revisions[g.Revision]; signed != nil {
			side, err := revisionSide(signed, "发药", g.Lines)
			if err != nil {
				return nil, err
			}
			side.Site, side.By, side.At = g.Site, g.By, g.At
			out = append(out, side)
		}
	}
	if x.edit != nil && !x.twice() {
		side, err := revisionSide(x.edit, "修改处方", nil)
		if err != nil {
			return nil, err
		}
		out = append(out, side)
	}
	objections, err := objectionSides(r, &c)
	if err != nil {
		return nil, err
	}
	out = append(out, objections...)
	if !sides.Apart(out) {
		return nil, nil
	}
	withheld, err := rx.Withheld(r, c.ID)
	for i := range out {
		out[i].Source.Protected = out[i].Source.Protected || withheld
	}
	return out, err
}

// revisionSide names a revision's medicines and doses, without those of which none was given.
func revisionSide(h *protocol.Head, did string, given []medicationdispense.Given) (care.CrossingSide, error) {
	var p chart.Prescription
	err := h.Decode(&p)
	var words []string
	for i, l := range p.Lines {
		if i >= len(given) || given[i].Packs > 0 {
			words = append(words, fmt.Sprintf("%s %s · %s · %d 天", l.Name, rx.DoseWords(&l, nil), l.FrequencyLabel(), l.Days))
		}
	}
	return care.SideOf(h, p.By, p.At, did, strings.Join(words, " · ")), err
}

// objectionSides gives the return and the cancellation, each with the site that first wrote it.
func objectionSides(r protocol.Reader, c *rx.Case) (out []care.CrossingSide, _ error) {
	if c.Review.State == medicationrequest.Returned {
		h, err := rx.FirstWritten(r, c.ID, &c.Review)
		if err != nil {
			return nil, err
		}
		out = append(out, care.SideOf(h, c.Review.Reviewer, c.Review.At, "退回处方", c.Review.Why))
		out[len(out)-1].Typed = c.Review.Why
	}
	if c.Stop.At.IsZero() || c.Stop.Why == crossedWhy {
		return out, nil
	}
	stops, err := r.History(rx.StopKind.Ref(c.ID))
	if len(stops) == 0 {
		return out, err
	}
	stop := care.SideOf(&stops[0], c.Stop.By, c.Stop.At, "作废处方", c.Stop.Why)
	stop.Typed = c.Stop.Why
	return append(out, stop), nil
}
