package rx

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/codec/normal"
)

// OwnInstructions is what the doctor wrote. A herb's Heed only repeats its Formula.
func OwnInstructions(l *chart.PrescriptionLine) string {
	if l.Herb {
		return ""
	}
	return l.Heed
}

// SingleDose reports whether a frequency is one dose in all, which takes one day whatever the form says.
func SingleDose(often string) bool {
	f, known := chart.FrequencyOf(often)
	return known && f.Times == 0
}

// GapAfter is the time from the nth dose, counted from one, to the next. Weekly doses keep their weekdays.
func GapAfter(l *chart.PrescriptionLine, n int) time.Duration {
	const day = 24 * time.Hour
	often, _ := chart.FrequencyOf(l.Often)
	if often.Days > 1 {
		return day * time.Duration(often.DoseDay(n)-often.DoseDay(n-1))
	}
	return day / time.Duration(max(often.Times, 1))
}

// DailyLimit is the most that may be taken in a day of a line that is taken when needed.
func DailyLimit(l *chart.PrescriptionLine) string {
	dose, ok := l.Dose.Float()
	if !ok || !l.AsNeeded || l.Unmeasured {
		return ""
	}
	return strconv.FormatFloat(math.Round(dose*l.DosesADay()*1e6)/1e6, 'f', -1, 64) + " " + l.Unit
}

// DoseOfOrder is the single dose, with the pieces that make it: 2.5 mg（半片）.
func DoseOfOrder(o summary.Order) string {
	dose := string(o.Dose) + " " + o.Unit
	if o.Unmeasured || o.Dose == "" || o.Unit == "" || strings.Contains(o.Amount, dose) {
		return o.Amount
	}
	return strings.TrimSuffix(chart.DosageOf(o).DoseRange()+" "+o.Unit+"（"+o.Amount+"）", "（）")
}

// UsageWords states an order's dose and frequency in Chinese.
func UsageWords(o summary.Order) string {
	return fmt.Sprintf("每次 %s，%s", cmp.Or(DoseOfOrder(o), "用量不详"), cmp.Or(chart.DosageOf(o).FrequencyLabel(), "频次不详"))
}

const (
	UnmeasuredDose = "适量"
	OnSkin         = "612" // CV06.00.102 calls it 擦皮肤, and prescribers 外用
	Patch          = "65"  // CV08.50.002
	MaxQuotedDose  = 20    // characters that a refusal repeats
)

// DoseWords is the dose with its unit, and in brackets a liquid's other unit or else the pieces of m, which may be nil.
func DoseWords(l *chart.PrescriptionLine, m *chart.Medicine) string {
	if l.Unmeasured {
		return UnmeasuredDose
	}
	dose, also := l.DoseRange()+" "+l.Unit, l.EquivalentDose()
	if also == "" && m != nil && m.Unit != m.Piece && m.SameStrength(l.Strength, l.Unit) {
		also = l.FormatDose(m.Amount)
	}
	if also == "" || strings.Contains(also, dose) {
		return dose
	}
	return dose + "（" + also + "）"
}

// HerbName is a catalogue name without the remark that it is a herb.
func HerbName(name string) string {
	return strings.TrimSuffix(strings.ReplaceAll(normal.Text(name), " ", ""), "(饮片)")
}

const formulaPrefix = "中药饮片"

// FormulaEntry is the name and dose of a formula on the medication list.
func FormulaEntry(herbs []chart.PrescriptionLine) (name, amount string) {
	return fmt.Sprintf("%s（%s等 %d 味）", formulaPrefix, HerbName(herbs[0].Name), len(herbs)), "1 剂"
}
