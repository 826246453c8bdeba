package medicine

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
)

// Insert is a row of a table of package inserts. Its leaflet becomes a draft of the entry, and its contraindications
// join the draft of the county's rules. It removes no condition that the county has.
type Insert struct {
	Name              string `json:"name"`
	Specification     string `json:"specification,omitempty"`
	Maker             string `json:"maker,omitempty"`
	Contraindications string `json:"contraindications,omitempty"`
	Precautions       string `json:"precautions,omitempty"`
	For               string `json:"for,omitempty"`
	How               string `json:"how,omitempty"`
	Heed              string `json:"heed,omitempty"`
	Text              string `json:"text,omitempty"` // the whole insert
}

// Limits in characters. A whole insert has to fit one record.
const (
	maxLeafletText = 300
	maxInsertText  = 15000
)

// kindInsert is the maker's whole package insert. It is kept apart from the medicine, which every check reads. ID: the
// medicine's.
const kindInsert protocol.Kind = "medicine-insert"

type wholeInsert struct {
	Text string        `json:"text"`
	Rest protocol.Rest `json:",unknown"`
}

var insertKind = care.Declare[wholeInsert](kindInsert, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})

// insertReading is what an Insert changes.
type insertReading struct {
	entry *Entry        // nil: the leaflet stays
	rules *RuleSetDraft // nil: the rules stay
	whole protocol.Ref  // zero: the whole insert stays
	chart.RowPreview
}

func importInsert() care.Action {
	return step("medicine.import-insert", "导入药品说明书", func(d *care.Deed, in Insert) error {
		read, err := in.read(d, d.Actor.ID)
		if err != nil {
			return err
		}
		if read.entry != nil {
			if err := propose(d, read.entry, ""); err != nil {
				return err
			}
		}
		if read.whole.ID != "" {
			if _, err := care.Write(d, insertKind, protocol.Draft{Ref: read.whole, Scopes: published}, &wholeInsert{Text: in.Text}); err != nil {
				return err
			}
		}
		if read.rules != nil {
			err = care.Put(d, ruleSetDraftKind, ruleSetDraftRef.ID, read.rules)
		}
		return err
	})
}

func previewInsert() care.View {
	return care.Show(keeperView("medicine.preview-insert"), func(l *care.Look, in Insert) (chart.RowPreview, error) {
		read, err := in.read(l, l.Actor.ID)
		return read.RowPreview, err
	})
}

func (in *Insert) read(r protocol.Reader, by care.ID) (out insertReading, _ error) {
	product, err := chart.FindProduct(r, in.Name, in.Specification, in.Maker)
	if err != nil {
		return out, err
	}
	out.Reading = []string{pack(&product.Value)}
	if err := out.readLeaflet(r, in, product.Ref.ID); err != nil {
		return out, err
	}
	if err := out.readConditions(r, in, product.Ref.ID, by); err != nil {
		return out, err
	}
	out.Unchanged = out.entry == nil && out.rules == nil && out.whole.ID == "" && out.Doubt == nil
	return out, nil
}

func (out *insertReading) readLeaflet(r protocol.Reader, in *Insert, id care.ID) error {
	for _, cell := range [][2]string{{"for", in.For}, {"how", in.How}, {"heed", in.Heed}} {
		if len([]rune(cell[1])) > maxLeafletText {
			return protocol.Refuse("too-long", "这段话给患者看，请精简到 300 字以内，或留空").OnField(cell[0])
		}
	}
	if len([]rune(in.Text)) > maxInsertText {
		return protocol.Refuse("too-long", "说明书全文最多 %d 个字", maxInsertText).OnField("text")
	}
	whole, err := care.ReadOrNone(r, insertKind, id)
	if err != nil {
		return err
	}
	if in.Text != "" && in.Text != whole.Text {
		out.whole, out.Reading = insertKind.Ref(id), append(out.Reading, "更新说明书全文")
	}
	m, err := latest(r, id)
	if err != nil {
		return err
	}
	e := entryOf(id, m)
	e.For, e.How, e.Heed = cmp.Or(in.For, e.For), cmp.Or(in.How, e.How), cmp.Or(in.Heed, e.Heed)
	if (chart.Leaflet{For: e.For, How: e.How, Heed: e.Heed}) != m.Leaflet {
		out.entry, out.Reading = &e, append(out.Reading, "更新患者用药说明")
	}
	return nil
}

func (out *insertReading) readConditions(r protocol.Reader, in *Insert, id, by care.ID) error {
	draft, err := care.ReadOrNone(r, ruleSetDraftKind, ruleSetDraftRef.ID)
	if err != nil {
		return err
	}
	if !draft.Waiting {
		now, err := ruleSetInForce(r)
		if err != nil {
			return err
		}
		draft.Amendments, draft.By = now.Amendments, by
	}
	before := draft.label(id)
	c := insertConditions{bans: labelConditions(before.Bans, banSuffix), cautions: labelConditions(before.Cautions, cautionSuffix)}
	c.read(in.Contraindications, true)
	c.read(in.Precautions, false)
	if c.unread != nil {
		out.Doubt = protocol.Refuse("unsure", "系统不认识这些条件，开方时不会核对：%s", strings.Join(c.unread, "；"))
	}
	label := Label{Medicine: id, Bans: strings.Join(c.bans, "；"), Cautions: strings.Join(c.cautions, "；")}
	for _, row := range label.summary() {
		out.Reading = append(out.Reading, row.Key, row.Value)
	}
	if label == before {
		return nil
	}
	if draft.By != by {
		return protocol.Refuse("in-review", "有一份别人提交的规则在等批准，请先批准或放弃").Offer(RulesDraftPath)
	}
	draft.Labels = append(slices.DeleteFunc(draft.Labels, func(l Label) bool { return l.Medicine == id }), label)
	sorting.SortFunc(draft.Labels, func(a, b Label) int { return cmp.Compare(a.Medicine, b.Medicine) })
	draft.Waiting, draft.Edit, draft.At = true, draft.Edit+1, r.Now()
	out.rules = &draft
	return draft.fits()
}
