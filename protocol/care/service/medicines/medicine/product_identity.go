package medicine

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/seal"
)

const maxInitials = 12

// productID derives an entry's ID from what makes it one product, so that importing a list again finds it. A herb,
// whose pack is given as zero, is known by its name alone.
func productID(name, strength string, pack int, maker string) care.ID {
	initials := ""
	for _, r := range name {
		if s := pinyin.Syllable(r); s != "" && len(initials) < maxInitials {
			initials += s[:1]
		}
	}
	identity := chart.ProductKey(name)
	if pack > 0 {
		identity += fmt.Sprintf("|%s|%d|%s", drugspec.Parse(strength).Strength, pack, chart.ProductKey(maker))
	}
	return care.ID(initials + seal.Sum([]byte(identity)).String()[:10])
}

// sameProduct refuses a correction that would change the meaning of stored quantities. It applies from an entry's first
// approval, because the county cannot know what an offline station has since stocked or prescribed.
func sameProduct(now, next *chart.Medicine) error {
	each, _ := now.Each.Float()
	nextEach, _ := next.Each.Float()
	var field string
	switch {
	case now.Generic == "":
		return nil
	case now.Herb() != next.Herb():
		field = "form"
	case now.Unit != next.Unit:
		field = "unit"
	case !now.SameStrength(next.Strength, next.Unit):
		field = "strength"
	case each != nextEach:
		field = "each"
	case now.Pack != next.Pack:
		field = "pack"
	case now.Piece != next.Piece:
		field = "piece"
	default:
		return nil
	}
	const words = "已启用的药品可能已有库存和处方，不能改规格、含量、单位或包装数量。请清空编号，登记为新药品；旧的不再用就停用"
	return protocol.Refuse("product-changed", words).OnField(field)
}

// freeID derives the ID of an entry that was typed without one. It never names another product, as it would if only
// the content of a piece is being put right.
func freeID(r protocol.Reader, m *chart.Medicine) (care.ID, error) {
	pack := m.Pack
	if m.Herb() {
		pack = 0
	}
	first := productID(m.Generic, m.Strength, pack, m.Maker)
	for id, n := first, 2; ; id, n = care.ID(fmt.Sprintf("%s-%d", first, n)), n+1 {
		now, _, err := chart.FindMedicine(r, id)
		if err != nil {
			return "", err
		}
		if sameProduct(&now, m) == nil {
			return id, nil
		}
	}
}
