package triage

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/clinical"
)

const daysPerYear = 365.25

// vital describes one measurement. A value outside min to max is taken for a mistake and reported as not checked.
type vital struct {
	name     string
	label    Text
	sign     clinical.Vital
	unit     clinical.Unit
	min, max float64
	inText   *regexp.Regexp
}

// spoken matches a number shortly after a word, and the unit behind it if that shows it to be no measurement.
func spoken(before string) *regexp.Regexp {
	return regexp.MustCompile(`(?:` + before + `)[^\d,。;]{0,5}(\d+(?:\.\d+)?)(多?[年天日岁个周片粒号]|小时|分钟)?`)
}

var vitals = []vital{
	{"sbp", Text{"收缩压", "Systolic"}, clinical.VitalSystolic, "mm[Hg]", 30, 350, spoken(`血压|高压|上压|收缩压`)},
	{"dbp", Text{"舒张压", "Diastolic"}, clinical.VitalDiastolic, "mm[Hg]", 10, 250, spoken(`低压|下压|舒张压|\d{3}/`)},
	{"pulse", Text{"脉搏", "Pulse"}, clinical.VitalPulse, "/min", 10, 350, spoken(`心跳|心率|脉搏`)},
	{"rr", Text{"呼吸", "Respiration"}, clinical.VitalRespiration, "/min", 1, 150, spoken(`呼吸(?:频率|[每一]分钟)`)},
	{"spo2", Text{"血氧", "SpO2"}, clinical.VitalOxygen, "%", 20, 100, spoken(`(?:血氧(?:饱和度)?|氧饱和度?)(?:只有|才|是)?(?:百分之)?`)},
	{"temp", Text{"体温", "Temperature"}, clinical.VitalTemperature, "Cel", 25, 45, spoken(`体温|烧|[发低高]热|最高`)},
	{"glucose_mmol", Text{"血糖", "Glucose"}, clinical.VitalGlucose, "mmol/L", 0.1, 100, spoken(`血糖`)},
}

// VitalNames maps the keys of Case.Vitals to their vital signs. Units are mmHg, /min, %, °C and mmol/L.
func VitalNames() map[string]clinical.Vital {
	out := map[string]clinical.Vital{}
	for _, v := range vitals {
		out[v.name] = v.sign
	}
	return out
}

// Reading converts an instrument's reading for Case.Vitals. HI and LO become the ends of the plausible range.
func Reading(name string, q clinical.Quantity) float64 {
	for _, v := range vitals {
		if v.name == name && q.Comparator != clinical.Exactly {
			return min(max(q.Value, v.min), v.max)
		}
	}
	return q.Value
}

var (
	ageInText = regexp.MustCompile(`(\d{1,3})(?:\.\d)?多?岁`)

	// A number of degrees is a body temperature without saying so, unless its clause is about something else.
	degrees      = regexp.MustCompile(`(?:^|[^\d.])((?:3[5-9]|4[0-2])(?:\.\d+)?)(?: \d|[八九多])?(?:摄氏)?[度℃°]`)
	otherDegrees = regexp.MustCompile(`[气室水高]温|天气|[室屋户][内里外]|外面|地里|大棚|太阳|空调|度的?[温热白]?[水酒天]|泡脚|奶粉|` +
		`[弯角曲]|[斜近远]视|超过|以[上下]|不到|如果`)
)

// bareTemperatures reads 今天38.6度.
func bareTemperatures(text string) (values []float64) {
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return r != '.' && isClauseEnd(r) }) {
		for _, at := range degrees.FindAllStringSubmatchIndex(part, -1) {
			const before, after = len("外面今天都有"), len("的温水") // dictated text has no commas
			if otherDegrees.MatchString(part[max(0, at[2]-before):min(len(part), at[1]+after)]) {
				continue
			}
			value, _ := strconv.ParseFloat(part[at[2]:at[3]], 64) // the pattern admits only numbers
			values = append(values, value)
		}
	}
	return values
}

const baby = `(?:宝宝|婴儿|孩子|小孩|娃|[男女]宝|儿子|女儿|新生儿)`

var monthsInText = regexp.MustCompile(baby + `(?:才|刚|现在|已经|快)*([\d一二两三四五六七八九]{1,2})个(?:[多半]?月)(?:[^没前来]|$)|` +
	`([\d一二两三四五六七八九]{1,2})个[多半]?月大?的?` + baby)

// infantAge reads an age in months: 宝宝六个月, 8个月的孩子.
func infantAge(text string) (days int, ok bool) {
	m := monthsInText.FindStringSubmatch(text)
	if m == nil {
		return 0, false
	}
	months, ok := clinical.ParseNumeral(m[1] + m[2])
	return months*30 + 15, ok
}

// aboutAnother reports whether the text names somebody whom the record's age or sex does not fit.
func (f facts) aboutAnother() bool {
	age, known := f.numbers["age"]
	young := f.holds["says-child"] || f.holds["says-infant"] || f.holds["says-newborn"]
	return known && (young && age >= 14 && !f.holds["pregnant"] || f.holds["says-old"] && age >= 14 && age < 45) ||
		f.holds["male"] && f.holds["says-pregnant"]
}

// statedValues are the numbers that a message gives.
type statedValues struct {
	years, months clinical.Age         // an age, by the unit in which it is given
	vitals        map[string][]float64 // by name
}

func readValues(passages []passage) statedValues {
	var texts []string
	for _, p := range passages {
		texts = append(texts, string(p.text))
	}
	text := withPressurePairs(clinical.WithDigits(strings.Join(texts, ";")))
	stated := statedValues{vitals: map[string][]float64{}}
	if m := ageInText.FindStringSubmatch(text); m != nil {
		years, _ := strconv.Atoi(m[1])
		stated.years = clinical.AgeYears(years)
	} else if days, ok := infantAge(text); ok {
		stated.months = clinical.AgeDays(days)
	}
	for _, v := range vitals {
		stated.vitals[v.name] = v.reported(text)
	}
	return stated
}

// addPatient records age, sex and pregnancy, and returns the patient completed from the text.
func addPatient(f facts, p clinical.Patient, stated statedValues) clinical.Patient {
	if _, known := p.Age.Days(); !known {
		if _, inYears := stated.years.Days(); inYears {
			p.Age = stated.years
		} else if _, inMonths := stated.months.Days(); inMonths && !f.holds["says-pregnant"] {
			p.Age = stated.months
		}
	}
	if days, known := p.Age.Days(); known {
		years, _ := p.Age.Years()
		f.numbers["age"] = max(float64(days)/daysPerYear, float64(years))
	}
	f.holds["male"], f.holds["female"] = p.Sex == clinical.Male, p.Sex == clinical.Female
	// A pregnancy that the text reports counts even if the record does not know of it yet.
	if f.holds["pregnant"] || f.holds["says-pregnant"] && !f.holds["postpartum"] && p.Sex != clinical.Male {
		p.Pregnant = clinical.Yes
	}
	f.holds["pregnant"] = p.Pregnant == clinical.Yes
	return p
}

func (v vital) plausible(value float64) bool { return value >= v.min && value <= v.max }

// reported lists the values that a text gives for the vital sign.
func (v vital) reported(text string) (values []float64) {
	if v.sign == clinical.VitalTemperature {
		values = bareTemperatures(text)
	}
	for _, m := range v.inText.FindAllStringSubmatch(text, -1) {
		value, err := strconv.ParseFloat(m[1], 64)
		if err == nil && m[2] == "" && v.plausible(value) {
			values = append(values, value)
		}
	}
	return values
}

// addVitals records the worst measured or reported value of each vital sign, and its assessment as in "sbp:HH".
func (a *assessment) addVitals(measured map[string]float64, p clinical.Patient, stated statedValues) {
	for _, v := range vitals {
		values := slices.Clone(stated.vitals[v.name])
		if value, ok := measured[v.name]; ok && v.plausible(value) {
			values = append(values, value)
		} else if ok {
			a.doubt(Urgent, Text{v.label.ZH + "读数不可信，请马上重测", v.label.EN + " reading is implausible; repeat it now"})
		}
		worst := clinical.Normal
		for _, value := range values {
			got := clinical.AssessVital(v.sign, clinical.Quantity{Value: value, Unit: v.unit}, p).Assessment
			if got == worst && milder(got, value, a.numbers[v.name]) {
				continue
			}
			if got.Severity() >= worst.Severity() {
				worst, a.numbers[v.name] = got, value
			}
		}
		if worst.IsAbnormal() {
			a.holds[v.name+":"+string(worst)] = true
			value := fmt.Sprintf(" %.4g", a.numbers[v.name])
			a.notes = append(a.notes, Text{v.label.ZH + value + "，不在正常范围", v.label.EN + value + " is out of range"})
		}
	}
}

// milder reports whether a value is nearer to normal than another with the same assessment.
func milder(both clinical.Assessment, value, other float64) bool {
	switch both {
	case clinical.High, clinical.CriticalHigh:
		return value < other
	case clinical.Low, clinical.CriticalLow:
		return value > other
	}
	return false
}
