package prescription_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestATypedQuantityIsShownSignedAndBooked(t *testing.T) {
	for _, tc := range []struct{ row, unit, signed, price, reopened string }{
		{SixTablets, "盒", "1 盒", "3.80", ""},
		{SixTablets + "&quantity=1", "盒", "1 盒", "3.80", ""},
		{SixTablets + "&quantity=6片", "盒", "6 片", "1.14", "6片"},
		{SixTablets + "&quantity=６ 片", "盒", "6 片", "1.14", "6片"},
		{SixTablets + "&quantity=6 tablets", "盒", "6 片", "1.14", "6片"},
		{OneAmpoule, "支", "1 支", "1.50", ""},
		{OneAmpoule + "&quantity=2", "支", "2 支", "3.00", "2支"},
		{OneAmpoule + "&quantity=2支", "支", "2 支", "3.00", "2支"},
		{OneAmpoule + "&packs=1", "支", "1 支", "1.50", ""},
	} {
		t.Run(tc.row, func(t *testing.T) {
			v := SearchableClinic(t)
			note := v.Note()
			shown := AnswerOf[LineQuote](v, "people.quote", EntryOf[QuoteInput](tc.row))
			if shown.CountUnit != tc.unit || shown.Fen.Yuan() != tc.price {
				t.Errorf("the form shows %+v", shown)
			}
			id := v.MustSubmit("prescription.compose", v.OrderOf(note, tc.row))
			saved := v.CaseOf(id).Lines
			v.V01.Look(func(r protocol.Reader) error {
				fields, err := RowFields(r, saved, 0)
				if err != nil {
					return err
				}
				if got := PickFields(fields, QuantityField)[0].Value; got != tc.reopened {
					t.Errorf("the form opens again with %q", got)
				}
				return nil
			})
			v.Approve(id)
			if text := signedText(v, id); !strings.Contains(text, "× "+tc.signed+"；") {
				t.Errorf("the signature covers %s", text)
			}
			sale := v.MustSubmit(counter.ActCheckout, v.FormOf(note))
			if got := v.Sale(sale).Lines[0].Fen.Yuan(); got != tc.price {
				t.Errorf("%s is booked", got)
			}
		})
	}
}

func TestAWrongQuantitySaysWhyWhileItIsTyped(t *testing.T) {
	v := SearchableClinic(t)
	note := v.Note()
	for row, want := range map[string]string{
		SixTablets + "&quantity=6":                                  "1 盒就够了。拆零请带上单位，例如 6片",
		SixTablets + "&quantity=21片":                                "1 盒就够了",
		SixTablets + "&quantity=2支":                                 "数量的单位不对，这种药按 盒 / 片 计",
		SixTablets + "&quantity=0":                                  "数量请写正整数",
		SixTablets + "&quantity=1.5":                                "数量请写正整数",
		OneAmpoule + "&quantity=1盒":                                 "1 支就够了",
		"medicine=安眠片&dose=10&route=1&often=hs&days=3&quantity=19片": "3 片就够了",
	} {
		form := v.OrderOf(note, row)
		_, err := v.Submit("prescription.compose", form)
		if no, refused := protocol.AsRefusal(err); !refused || no.Field != "rx.1.quantity" {
			t.Errorf("%s: saving gives %v", row, err)
		}
		form.Set("person", string(Granny))
		alerts := caretest.Show[OrderPreview](v.V01, Doctor, "prescription.preview", EntryOf[PreviewInput](form.Encode())).Alerts
		if len(alerts) != 1 || !strings.Contains(fmt.Sprintf(alerts[0].Words, alerts[0].Args...), want) {
			t.Errorf("%s: the form shows %+v, want %s", row, alerts, want)
		}
	}
}

func TestARenewalKeepsATypedPartOfAPack(t *testing.T) {
	v := SearchableClinic(t)
	v.Approve(v.MustSubmit("prescription.compose", v.OrderOf(v.Note(), SixTablets+"&quantity=6片")))
	var offered OrderForm
	v.V01.Look(func(r protocol.Reader) (err error) {
		if offered.Renew, err = RenewableLines(r, Granny); err != nil {
			return err
		}
		return AddQuotes(r, &offered)
	})
	key, form := offered.Renew[0].Key, v.OrderOf(v.Note(), "")
	form.Set("rx.renew", key)
	shown := AnswerOf[LineQuote](v, "people.quote", EntryOf[QuoteInput](offered.Quotes[key]))
	if l := v.CaseOf(v.MustSubmit("prescription.compose", form)).Lines[0]; l.Pieces != 6 || shown.Fen != rx.LineFee(&l) {
		t.Errorf("the renewal is %+v, and was quoted at %d", l, shown.Fen)
	}
}

func TestASingleDoseTakesOneDay(t *testing.T) {
	v := SearchableClinic(t)
	for _, days := range []string{"", "3", "14"} {
		form := v.OrderOf(v.Note(), OneAmpoule)
		form.Set("rx.1.days", days)
		if got := v.CaseOf(v.MustSubmit("prescription.compose", form)).Lines[0].Days; got != 1 {
			t.Errorf("%q days are saved as %d", days, got)
		}
	}
}
