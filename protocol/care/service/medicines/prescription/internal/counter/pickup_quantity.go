package counter

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// FormulaDoses is the most 剂 that go out now; zero for other prescriptions.
func (p *pickup) formulaDoses() int {
	if !p.balance.Formula() {
		return 0
	}
	var grams []int
	for i := range p.portions {
		grams = append(grams, p.portions[i].most)
	}
	return p.balance.FormulaDoses(grams)
}

// quantities reads how many pieces of each line the form hands out.
func (p *pickup) quantities(in *Slip) ([]int, error) {
	if p.Blocked != nil {
		return nil, p.Blocked
	}
	out := make([]int, len(p.portions))
	for i := range out {
		var err error
		if out[i], err = p.quantity(in, i); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// quantity reads how many pieces of a line the form hands out.
func (p *pickup) quantity(in *Slip, i int) (int, error) {
	part := &p.portions[i]
	inFull := in.Doses == "" && in.Packs == nil && in.Basis == ""
	if most := p.formulaDoses(); most > 0 && !inFull {
		doses, given, ok := forms.CountAt([]string{in.Doses}, 0)
		if !given || !ok || doses > most {
			return 0, protocol.Refuse("doses-wrong", "剂数请写 1 到 %d", most).OnField("packs")
		}
		return rx.DivideUp(part.proposed*doses, most), nil
	}
	packs, packsGiven, packsOK := forms.CountAt(in.Packs, i)
	pieces, piecesGiven, piecesOK := forms.CountAt(in.Pieces, i)
	total := packs*part.PerPack + pieces
	switch {
	case in.Packs == nil && in.defaults && (p.continues() || part.withheld != ""):
		return part.proposed, nil
	case in.Packs == nil && in.defaults:
		return part.most, nil
	case len(in.Packs) != len(p.portions):
		return 0, protocol.Refuse("lines-missing", "每种药都要写批号和数量").OnField("packs")
	case !piecesOK || pieces >= part.PerPack:
		return 0, protocol.Refuse("pieces-wrong", "%s：拆零的数量要少于一个包装（%d）", part.Name, part.PerPack).OnField("pieces")
	case total > part.StatutoryLimit() && total <= rx.PackedPieces(&part.LineBalance.PrescriptionLine):
		return 0, protocol.Refuse("controlled-amount", "%s是第二类精神药品，请按疗程拆零发", part.Name).OnField("packs")
	case p.days > 0 && total > part.most && total <= part.Prescribed():
		return 0, protocol.Refuse("offline-days", "%s：审核前最多发 %d 天的药；算不出用量的最多 1 个包装", part.Name, p.days).OnField("packs")
	case !packsOK || !packsGiven && !piecesGiven || total > part.most:
		return 0, protocol.Refuse("packs-wrong", "%s：发的数量不能比处方多；没有发写 0", part.Name).OnField("packs")
	}
	return total, nil
}
