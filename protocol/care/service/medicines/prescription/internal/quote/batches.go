package quote

import (
	"slices"

	"xiangyi/protocol/care/billing"
)

// Pick takes packs and pieces from the lots, earliest first, and lowers their balances. It returns what each lot gave,
// and whether that was enough. A pack is sealed if possible, else made up from the loose pieces of one lot, else from
// those of several. A sealed pack is opened only when the loose pieces have run out.
func Pick(lots []*billing.SoldLot, perPack, packs, pieces int) (taken []billing.SoldLot, enough bool) {
	perPack = max(perPack, 1)
	for _, l := range lots {
		n := max(min(l.Packs, packs), 0)
		l.Packs, packs = l.Packs-n, packs-n
		part := *l
		part.Packs, part.Pieces = n, 0
		taken = append(taken, part)
	}
	for i, l := range lots {
		n := max(min(l.Pieces/perPack, packs), 0)
		l.Pieces, packs = l.Pieces-n*perPack, packs-n
		taken[i].Packs += n
	}
	pieces += packs * perPack
	for {
		for i, l := range lots {
			n := max(min(l.Pieces, pieces), 0)
			l.Pieces, pieces = l.Pieces-n, pieces-n
			taken[i].Pieces += n
		}
		sealed := slices.IndexFunc(lots, func(l *billing.SoldLot) bool { return l.Packs > 0 })
		if pieces == 0 || sealed < 0 {
			break
		}
		lots[sealed].Packs--
		lots[sealed].Pieces += perPack
	}
	return slices.DeleteFunc(taken, func(l billing.SoldLot) bool { return l.Packs+l.Pieces == 0 }), pieces == 0
}
