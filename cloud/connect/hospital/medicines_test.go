package hospital

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/hl7"
)

// at puts a value into a field of an otherwise empty tail that begins after field from.
func at(from, field int, value string) string { return strings.Repeat("|", field-from) + value }

// reportedMedicines gives the ingredients that count in the checks, every proposed dose, and the hospital's words.
func (v *village) reportedMedicines() (counted, doses, words string) {
	v.station.Look(func(r protocol.Reader) error {
		s, err := chart.ShownSummary(r, r.PersonID("01", wang))
		for _, e := range s.Entries() {
			if e.Fact != "medicine" {
				continue
			}
			counted += e.Code + " "
			for _, statement := range e.Current { // also those behind the one that the entry shows
				o := statement.Order
				dose := fmt.Sprint(o.Dose, " ", o.Often, map[bool]string{true: " prn"}[o.AsNeeded], " ", statement.Until)
				if dose = strings.TrimSpace(dose); !strings.Contains(doses, dose) {
					doses += dose
				}
				words += statement.Passage
			}
		}
		return err
	})
	return strings.TrimSpace(counted), doses, words
}

func TestCodedDirectionsCountOnlyIfAllWereRead(t *testing.T) {
	const rxe, daily = "RXE||^甲氨蝶呤|10||mg", "\rTQ1|1||QD"
	timed := func(tq string) string { return "RXE|" + tq + "|^甲氨蝶呤|10||mg" }
	v, _ := factVillage(t)
	for _, tc := range []struct{ order, dose, shown string }{
		{rxe + daily, "10 qd", ""},
		{timed("1^QD^D5^20291101^^R") + daily + "\rRXR|PO^口服^HL70162", "10 qd 2029-11-06", ""},
		{"ORC|NW|P1|F1||CM||||20291101\rTQ1|1||QD&daily&HL70335|||5^d&day&ISO|||R^Routine\r" + rxe + at(5, 10, "30|片"),
			"10 qd 2029-11-06", ""},
		{timed("^QD^^^^PRN"), "10 qd prn", ""},
		{rxe + daily + "~QJ1", "", "频次 QJ1"},
		{rxe + daily + "||7^d", "", "间隔 7 d"},
		{timed("^QD^^^^^^仅周一"), "", "仅周一"},
		{rxe + "||^每日一次~^仅周一", "", "说明 仅周一"},
		{rxe + "||仅周一^每日一次", "", "仅周一"},
		{rxe + daily + "\rNTE|1||仅周一", "", "备注 仅周一"},
		{"ORC|NW\rNTE|1||仅周一\r" + rxe + daily, "", "备注 仅周一"},
		{"ORC|NW||||||^QJ1\r" + rxe + daily, "", "QJ1"},
		{rxe + daily + "\rOBX|1|TX|||仅周一", "", "仅周一"},
		{rxe + daily + "\rZRX|仅周一", "", "ZRX-1 仅周一"},
		{rxe + "\rTQ1|1||BID~QOD", "", "QOD"},
		{rxe + "\rTQ1|1||QAM~QHS", "", "QHS"},
		{timed("^BID^D3~^QD^D4"), "", "BID 共3天；频次 QD；疗程 D4"},
		{rxe + daily + "|||3^d\rTQ1|2||QD|||3^d", "", "疗程 3 d"},
		{rxe + "\rTQ1|1|3|QD", "", "每次份数 3"},
		{rxe + daily + "|||2^wk", "", "疗程 2 wk"},
		{rxe + daily + "|||||20291108", "", "结束 20291108"},
		{rxe + daily + at(3, 14, "4"), "", "总次数 4"},
		{rxe + daily + "|||5^d|20291115", "", "开始 20291115"},
		{"ORC|UD\r" + rxe + daily, "", "医嘱操作 UD"},
		{"RXE||^甲氨蝶呤片2.5mg" + daily, "", "未写剂量"},
		{"RXE||^甲氨蝶呤 10mg qd|||\rNTE|1||仅周一", "", "仅周一"},
		{"ORC|NW\rRXO|^甲氨蝶呤|10||mg" + daily, "", "RXO-2 10"},
	} {
		v.send("AA", mdm()+tc.order)
		counted, dose, words := v.reportedMedicines()
		if counted != "methotrexate" || dose != tc.dose || !strings.Contains(words, tc.shown) {
			t.Errorf("%q\ncounts %q with dose %q, shown as %q; want %q and %q", tc.order, counted, dose, words, tc.dose, tc.shown)
		}
	}
}

func TestProseThatWasNotReadVoidsACodedDose(t *testing.T) {
	v, _ := factVillage(t)
	for prose, want := range map[string]string{
		"低盐饮食": "10 qd",
		"出院带药：甲氨蝶呤 10mg 口服 每日一次": "10 qd",
		"出院带药：甲氨蝶呤 10mg 每周一次":    "",
		"出院医嘱：甲氨蝶呤仅周一服用":         "",
	} {
		v.send("AA", mdm("低盐", prose)+"RXE||^甲氨蝶呤|10||mg\rTQ1|1||QD")
		if _, dose, words := v.reportedMedicines(); dose != want {
			t.Errorf("with %s: dose %q, shown as %q", prose, dose, words)
		}
	}
}

func TestOrderThatWasNotReadVoidsOtherDirectionsOfItsMedicine(t *testing.T) {
	const order, prose = "RXE||^甲氨蝶呤|10||mg\rTQ1|1||", "出院带药：甲氨蝶呤 10mg qd"
	v, _ := factVillage(t)
	for _, tc := range []struct{ text, orders, dose string }{
		{prose, "ORC|NW\r" + order + "QD~QJ1", ""},
		{prose, "ORC|NW\r" + order + "Q1W", ""},
		{prose, "ORC|DC\r" + order + "QD", ""},
		{"低盐", "ORC|NW\r" + order + "QD\rORC|NW\r" + order + "QJ1", ""},
		{"低盐", "ORC|NW\r" + order + "BID|||3^d\rORC|NW\r" + order + "QD|||3^d", ""},
		{"低盐", "ORC|NW\r" + order + "QD\rORC|NW\r" + order + "QD", "10 qd"},
		{"低盐", "ORC|DC\rRXE||^甲氨蝶呤（旧）|5||mg\rORC|NW\r" + order + "QD", "10 qd"},
	} {
		v.send("AA", mdm("低盐", tc.text)+tc.orders)
		if counted, dose, words := v.reportedMedicines(); counted != "methotrexate" || dose != tc.dose {
			t.Errorf("%s with %q\ncounts %q with dose %q, shown as %q", tc.text, tc.orders, counted, dose, words)
		}
	}
}

// Only the fields that the manual lists as neutral may be filled without losing the dose.
func TestAddingToAnOrderNeverLosesAWarningOrGainsADose(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	v, _ := factVillage(t)
	for _, tc := range []struct{ prose, order string }{
		{"低盐", "ORC|NW\rRXE||^华法林|3||mg\rTQ1|1||QD\rRXR|PO^口服"},
		{"低盐", "ORC|NW||||||^BID\rRXE|^BID^D5|^阿司匹林肠溶片100mg*30片|100||mg"},
		{"低盐", "ORC|NW\rRXE||^甲氨蝶呤|10||mg\rTQ1|1||Q1W"},
		{"低盐", "ORC|NW\rRXE||^地高辛\rTQ1|1\rRXR|PO^口服"},
		{"华法林 3mg qd。", "ORC|NW\rRXE||^华法林|3||mg\rTQ1|1||QD"},
		{"华法林 3mg bid。", "ORC|NW\rRXE||^华法林|3||mg\rTQ1|1||QD"},
	} {
		order, document := tc.order, mdm("^医嘱", "^出院带药", "低盐", tc.prose)
		v.send("AA", document+order)
		wantCounted, wantDose, _ := v.reportedMedicines()
		for n := range 80 {
			m, err := hl7.Decode([]byte(strings.Replace(document, "M1", fmt.Sprint("P", n), 1) + order))
			if err != nil {
				t.Fatal(err)
			}
			index := len(m.Segments) - 1 - random.IntN(strings.Count(order, "\r")+1)
			s, field := &m.Segments[index], 1+random.IntN(map[string]int{"ORC": 33, "RXE": 46}[m.Segments[index].Name]+14)
			value := []string{"仅周一", "QJ1", "20291201", "QD", "10mg qd"}[random.IntN(5)]
			neutral := slices.Contains(neutralFields[s.Name], field)
			switch filled := text(s.Field(field)) != ""; {
			case random.IntN(6) == 0:
				note := []hl7.Segment{segmentOf("NTE", map[int]hl7.Field{3: hl7.Text(value)}), hl7.NewSegment("ZRX", hl7.Text(value))}
				m.Segments, neutral = slices.Insert(m.Segments, index+1, note[random.IntN(2)]), false
			case filled:
				s.Set(field, append(s.Field(field), hl7.Text(value)...))
			default: // it may be a field that is read, so the value is one that no reader knows
				value = "仅周一"
				s.Set(field, hl7.Text(value))
			}
			raw, err := m.Encode()
			if err != nil {
				t.Fatal(err)
			}
			v.send("AA", string(raw))
			counted, dose, words := v.reportedMedicines()
			if counted != wantCounted || neutral && dose != wantDose || !neutral && (dose != "" || !strings.Contains(words, value)) {
				t.Fatalf("%q\ncounts %q with dose %q, shown as %q", raw, counted, dose, words)
			}
		}
	}
}

func TestEndedOrderMarksTheMedicineInUse(t *testing.T) {
	const warfarin = "\rRXE||^华法林|3||mg\rTQ1|1||QD\r"
	for _, orc := range []string{"DC", "HD", "RU", "RQ", "HR", "UA", "SC||||HD"} {
		v, reported := factVillage(t)
		orders := "ORC|" + orc + warfarin + "ORC|RO\rRXE||^利伐沙班|20||mg\rTQ1|1||QD"
		v.send("AA", mdm()+orders)
		reported("利伐沙班 20 mg [/qd]; 高血压")

		var person care.ID
		v.station.Look(func(r protocol.Reader) error { person = r.PersonID("01", wang); return nil })
		inUse := chart.MedicationStatement{Person: person, Name: "华法林", From: "2030-01-01", Until: "2030-03-01", At: v.Now()}
		v.station.Seed(protocol.Ref{Kind: chart.KindMedicationStatement, ID: "t1"}, person, &inUse)
		v.Advance(time.Hour)
		v.send("AA", mdm("D1", "D2", "20291101", "20300107")+orders)
		v.station.Look(func(r protocol.Reader) error {
			s, err := chart.ShownSummary(r, person)
			marked := false
			for _, e := range s.Entries() {
				marked = marked || e.Code == "warfarin" && e.ReportedStop != nil
			}
			if !marked {
				t.Errorf("ORC|%s: warfarin is not marked", orc)
			}
			return err
		})
	}
}

func TestOrderThatReplacesOneOfTheSameMedicineCounts(t *testing.T) {
	const old, next = "ORC|RU\rRXE||^华法林|3||mg\rTQ1|1||QD\r", "ORC|RO\rRXE||^华法林|1.5||mg\rTQ1|1||QD\r"
	for _, orders := range []string{old + next, next + old} {
		v, reported := factVillage(t)
		v.send("AA", mdm()+orders)
		reported("华法林 1.5 mg [/qd]; 高血压")
	}
}
