package prescription_test

import (
	"cmp"
	"fmt"
	"math"
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sig"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/codec/pinyin"
)

const refused, unmeasured = "refused", "as-needed-amount"

// importedProduct is the catalogue entry that the import makes of a name and a strength. One that the starter formulary
// lacks is dosed in its strength's last unit, or else in pieces.
func importedProduct(name, strength string) chart.Medicine {
	form, spec := starter.FormOf(name), drugspec.Parse(strength)
	m := chart.Medicine{Generic: name, Form: form.Code, Strength: spec.Strength, Pack: max(spec.Count, 1), Usual: "1"}
	units := []string{"mg", "IU", "ml", cmp.Or(spec.Piece, form.Piece, "g")}
	if m.Routes = []string{"1"}; strings.ContainsAny(name, "膏洗酊搽") || strings.Contains(name, "凝胶") {
		m.Routes = []string{rx.OnSkin}
	}
	if g, _ := starter.Match(name, "", strength); g != nil {
		units, m.Routes = append([]string{g.Unit}, units...), g.Routes
	}
	for _, m.Unit = range units {
		if m.Each, m.Piece, _ = starter.Content(form, spec, m.Unit); m.Each != "" {
			break
		}
	}
	return m
}

// readDose sends a typed dose through the form's parser and the line that saving writes.
func readDose(m *chart.Medicine, typed string) string {
	e := EntryOf[Entry](url.Values{"dose": {typed}, "route": {m.Routes[0]}, "often": {"qd"}, "days": {"1"}}.Encode())
	if e == nil {
		return refused
	}
	switch l, err := LineOfEntry(e, m); {
	case err != nil:
		return refused
	case l.Unmeasured:
		return unmeasured
	default:
		return l.DoseRange()
	}
}

// meansDose compares a dose in the medicine's unit with a label in any unit.
func meansDose(m *chart.Medicine, got, label string) bool {
	dose, isNumber := protocol.Decimal(got).Float()
	if !isNumber {
		return got == label
	}
	want, _ := sig.Dose(m, label).Float() // only for a label in pieces, or in another dimension
	if amounts, whole := drugspec.Amounts(label); whole {
		if n, ok := amounts[0].In(m.Unit); ok {
			want = n
		}
	}
	return math.Abs(dose-want) <= 0.005*want
}

// Columns: field (dose, frequency or route), product, strength, typed, expected. "refused" expects a refusal.
func TestTypedDosesFrequenciesAndRoutes(t *testing.T) {
	labelledSets(t, "doses", 5, func(t *testing.T, rows [][]string) (right, of int) {
		for _, row := range rows {
			typed, want := row[3], cmp.Or(row[4], refused)
			var got string
			var isRight bool
			switch row[0] {
			case "dose":
				m := importedProduct(row[1], row[2])
				got = readDose(&m, typed)
				isRight = meansDose(&m, got, want)
			case "frequency":
				got = cmp.Or(TypedChoice("often", typed, "tid"), refused)
				isRight = got == want || got == TypedChoice("often", want, "tid")
			default:
				got = cmp.Or(TypedChoice("route", typed, ""), refused)
				isRight = got == want || got == TypedChoice("route", want, "")
			}
			switch {
			case isRight:
				right++
			case got == refused:
				t.Logf("not understood: %v", row[:5])
			default:
				t.Errorf("misread as %s: %v", got, row[:5])
			}
		}
		return right, len(rows)
	})
}

func alertsOf(v *Village, form url.Values) (text string) {
	form.Set("person", string(Granny))
	for _, a := range caretest.Show[OrderPreview](v.V01, Doctor, "prescription.preview", EntryOf[PreviewInput](form.Encode())).Alerts {
		text += fmt.Sprintf(a.Words, a.Args...)
	}
	return text
}

func TestTheFormRemarksOnATypedDoseOrQuantity(t *testing.T) {
	v := SearchableClinic(t)
	note := v.Note()
	for row, want := range map[string]string{
		"dose=6片":             "一天用到 120 mg",
		"dose=0.06g":          "一天用到 120 mg",
		"dose=5ml":            "“5ml”无法换算",
		"dose=适量":             "请写明每次用多少",
		"dose=2片&quantity=6片": "数量不够用 3 天，需要 12 片",
	} {
		if got := alertsOf(v, v.OrderOf(note, "medicine=示例片&route=1&often=bid&days=3&"+row)); !strings.Contains(got, want) {
			t.Errorf("%s: the form shows %q, want %s", row, got, want)
		}
	}
	row := "medicine=示例片&dose=一片半&route=1&often=bid&days=3"
	if shown := AnswerOf[LineQuote](v, "people.quote", EntryOf[QuoteInput](row)); shown.Amounts != "= 15 mg（1.5 片）" {
		t.Errorf("the form shows %+v", shown)
	}
	if l := v.CaseOf(v.MustSubmit("prescription.compose", v.OrderOf(note, row))).Lines[0]; l.Dose != "15" {
		t.Errorf("the line is %+v", l)
	}
}

func TestAnUnmeasuredDoseTakesOnePack(t *testing.T) {
	v := SearchableClinic(t)
	cream := importedProduct("红霉素软膏", "10g:0.1g")
	cream.Usual, cream.Often, cream.Fen, cream.Keys = "0.5", "bid", 300, pinyin.Index(cream.Generic)
	v.County.Seed(chart.MedicineKind.Ref("cream"), "", &cream)
	v.Settle()
	note := v.Note()
	for quantity, tooMany := range map[string]bool{"quantity=3": false, "quantity=10": true} {
		alerts := alertsOf(v, v.OrderOf(note, "medicine=红霉素软膏&dose=适量&route=612&often=bid&days=7&"+quantity))
		if strings.Contains(alerts, "最多开 3 支") != tooMany {
			t.Errorf("%s: the form shows %q", quantity, alerts)
		}
	}
	id := v.MustSubmit("prescription.compose", v.OrderOf(note, "medicine=红霉素软膏&dose=适量&route=612&often=qid&days=7&heed=涂患处"))
	l := v.CaseOf(id).Lines[0]
	if l.Packs != 1 || l.Dose != "0.5" || l.Heed != "涂患处" || TypedDose(&l.Dosage) != "适量" {
		t.Errorf("the line is %+v", l)
	}
	v.Approve(id)
	v.V01.Look(func(r protocol.Reader) error {
		c, lines, err := rx.ReadLines(r, id)
		if err != nil {
			return err
		}
		for _, s := range DocumentSections(&c, lines) {
			for _, e := range s.Entries {
				if e.Drug != nil && e.Drug.Dose != "" {
					t.Errorf("the shared document states the dose %s", e.Drug.Dose)
				}
			}
		}
		return nil
	})
	if text := signedText(v, id); !strings.Contains(text, "× 1 支；外用，每次 适量，每天 4 次，7 天；涂患处") {
		t.Errorf("the signature covers %s", text)
	}
	v.MustSubmit(counter.ActCheckout, v.FormOf(note))
	v.V01.Look(func(r protocol.Reader) error {
		takes, err := chart.Takes(r, Granny)
		if len(takes) != 1 || takes[0].Value.Amount != "适量" {
			t.Errorf("the medication list has %+v", takes)
		}
		return err
	})
}
