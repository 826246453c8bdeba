package prescription_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

func TestOldInstructionsKeepOnlyTheDoctorsWords(t *testing.T) {
	for fields, want := range map[string]string{
		`"often":"qid","asNeeded":true,"heed":"必要时才用；发烧时吃；多喝水"`:                         "发烧时吃；多喝水",
		`"often":"qid","asNeeded":true,"heed":"必要时才用"`:                                  "",
		`"often":"qid","asNeeded":true,"heed":"必要时才用一片"`:                                "必要时才用一片",
		`"often":"qid","heed":"必要时才用"`:                                                  "必要时才用",
		`"often":"bid","unmeasured":true,"heed":"每次适量，所写剂量仅供参考；涂患处"`:                    "涂患处",
		`"often":"tiw","doseMin":10,"heed":"每次 10～20 mg，所写剂量是上限；每周 3 次，共 3 次；饭后"`:       "饭后",
		`"often":"qd","pieces":6,"piece":"片","heed":"饭后；拆零发药，共 6 片"`:                    "饭后",
		`"often":"qd","asNeeded":true,"pieces":6,"piece":"片","heed":"必要时才用；拆零发药，共 6 片"`: "",
	} {
		lines := `{"lines":[{"dose":20,"unit":"mg","days":7,` + fields + `}]}`
		var p chart.Prescription
		if err := protocol.Decode(protocol.Value(lines), &p); err != nil {
			t.Fatal(err)
		}
		var choice medicationrequest.Choice
		if err := protocol.Decode(protocol.Value(`{"sheet":`+lines+`}`), &choice); err != nil {
			t.Fatal(err)
		}
		if p.Lines[0].Heed != want || choice.Sheet.Lines[0].Heed != want {
			t.Errorf("%s: the prescription has %q and its sheet %q, want %q", fields, p.Lines[0].Heed, choice.Sheet.Lines[0].Heed, want)
		}
	}
}

func TestAnOldLineGetsItsUnitsAndStaysAsSigned(t *testing.T) {
	v := NewVillage(t)
	stored := jsontext.Value(`{"person":"p-granny","site":"v01","by":"vd01","note":"n1","at":"2030-01-07T08:00:00+08:00",` +
		`"age":"71 岁","diagnosis":"2型糖尿病","lines":[{"medicine":"metformin","dose":0.5,"route":"1","often":"tid","days":7,` +
		`"name":"盐酸二甲双胍片","strength":"0.5g","unit":"g","packs":2,"fen":380}]}`)
	v.V01.Seed(chart.PrescriptionKind.Ref("old"), Granny, &stored)
	c := v.CaseOf("old")
	if l := c.Lines[0]; l.PerPack != 20 || l.Piece != "片" || rx.QuantityWords(&l) != "2 盒" || rx.LineFee(&l) != care.Fen(760) {
		t.Errorf("the line is %+v", l)
	}
	signed, err := paper.SignedLines(c.Rec.Head().Value)
	if err != nil {
		t.Fatal(err)
	}
	if text := fmt.Sprint(signed); !strings.Contains(text, "× 2；") {
		t.Errorf("the signature covers %s", text)
	}
}
