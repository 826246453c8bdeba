package forms

import (
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// A medicine is named in a text field, so that drafts and refused forms keep the choice. The text is the shortest of its
// labels that no other usable medicine has.

// labelsOf lists the texts that name a medicine, the shortest first. Only the last holds the ID.
func labelsOf(f *care.Found[chart.Medicine]) []string {
	m := &f.Value
	short := m.Generic + " " + m.Strength
	packed := PackLabel(m)
	labels := []string{
		short, packed, strings.Join(strings.Fields(packed+" "+m.Trade+" "+m.Approval+" ¥"+m.Fen.Yuan()), " "),
		short + " [" + m.Unit + "] #" + string(f.Ref.ID),
	}
	if m.Strength == "复方" { // it stands for a missing strength
		return slices.Insert(labels, 0, m.Generic)
	}
	return labels
}

// PackLabel names a medicine with its strength and pack.
func PackLabel(m *chart.Medicine) string { return packLabelIn(m, m.Piece) }

// packLabelIn needs no translation if piece is empty.
func packLabelIn(m *chart.Medicine, piece string) string {
	return strings.TrimSpace(m.Generic + " " + m.Strength + " ×" + strconv.Itoa(m.Pack) + piece + " " + m.Maker)
}

// namedBy lists the medicines that a text names.
func namedBy(text string, all []care.Found[chart.Medicine]) (out []*care.Found[chart.Medicine]) {
	for i := range all {
		if all[i].Value.Generic == text || strings.HasPrefix(text, all[i].Value.Generic) && slices.Contains(labelsOf(&all[i]), text) {
			out = append(out, &all[i])
		}
	}
	return out
}

// LabelAmong needs all medicines of the same generic name in all.
func LabelAmong(f *care.Found[chart.Medicine], all []care.Found[chart.Medicine]) (label string) {
	for _, label = range labelsOf(f) {
		if !slices.ContainsFunc(namedBy(label, all), func(o *care.Found[chart.Medicine]) bool { return o.Ref != f.Ref }) {
			break
		}
	}
	return label
}

// MedicineLabel names a medicine by itself. It is empty for one that the county does not have.
func MedicineLabel(r protocol.Reader, id care.ID) (string, chart.Medicine, error) {
	m, found, err := chart.FindMedicine(r, id)
	if err != nil || !found {
		return "", m, err
	}
	same, err := chart.SearchMedicines(r, m.Generic)
	return LabelAmong(&care.Found[chart.Medicine]{Record: protocol.Record{Ref: chart.MedicineKind.Ref(id)}, Value: m}, same), m, err
}

// MedicineNamed never guesses: it takes an unaltered label, or a whole name that only one item has.
func MedicineNamed(r protocol.Reader, text string) (care.ID, error) {
	id := care.ID(text[strings.LastIndexByte(text, '#')+1:])
	m, _, err := chart.FindMedicine(r, id)
	if err != nil || m.Generic != "" && strings.HasSuffix(text, "] #"+string(id)) &&
		slices.Contains(labelsOf(&care.Found[chart.Medicine]{Record: protocol.Record{Ref: chart.MedicineKind.Ref(id)}, Value: m}), text) {
		return id, err
	}
	name, _, _ := strings.Cut(text, " ")
	found, err := chart.SearchMedicines(r, name)
	if err != nil {
		return "", err
	}
	if named := namedBy(text, found); len(named) == 1 {
		return named[0].Ref.ID, nil
	}
	return "", protocol.Refuse("medicine-missing", "请从搜索结果中选择药品").OnField("medicine")
}
