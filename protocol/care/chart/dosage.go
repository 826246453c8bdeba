package chart

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

// Routes are the ways in (CV06.00.102).
var Routes = []care.Coded{
	{"1", "口服"}, {"3", "舌下含服"}, {"2", "直肠给药"}, {"5", "吸入"},
	{"401", "皮下注射"}, {"402", "皮内注射"}, {"403", "肌肉注射"}, {"404", "静脉注射或滴注"},
	{"607", "滴眼"}, {"608", "滴鼻"}, {"609", "喷喉"}, {"610", "含化"}, {"611", "敷伤口"}, {"612", "擦皮肤"}, {"605", "阴道给药"},
	{"601", "椎管内给药"}, {"602", "关节腔给药"}, {"603", "胸膜腔给药"}, {"604", "腹腔给药"}, {"606", "气管内给药"}, {"699", "其他局部用药"}, {"9", "其他"},
}

// Forms are the forms that occur here (CV08.50.002).
var Forms = []care.Coded{
	{"01", "片剂"}, {"02", "包衣片"}, {"04", "肠溶片"}, {"05", "缓释或控释片"}, {"06", "泡腾片"}, {"07", "舌下片"}, {"12", "分散片"}, {"14", "丸剂"},
	{"15", "粉针剂"}, {"16", "注射液"}, {"18", "输液"}, {"19", "胶囊"}, {"20", "软胶囊"}, {"21", "肠溶胶囊"}, {"22", "缓释胶囊"}, {"23", "溶液"}, {"24", "合剂"},
	{"26", "凝胶"}, {"30", "糖浆"}, {"34", "酊剂"}, {"37", "洗剂"}, {"43", "滴眼液"}, {"44", "滴鼻液"}, {"45", "滴耳液"}, {"48", "软膏"}, {"49", "乳膏"},
	{"52", "眼膏"}, {"53", "散剂"}, {"54", "颗粒"}, {"57", "气雾剂"}, {"58", "喷雾剂"}, {"60", "吸入粉雾剂"}, {"63", "栓剂"}, {"65", "贴剂"}, {"71", "干混悬剂"}, {"99", "其他剂型"},
	{FormHerb, "中药饮片"},
}

// SpecialMedicines are those that the state manages specially.
var SpecialMedicines = []care.Coded{
	{"narcotic", "麻醉药品"}, {"psychotropic-1", "第一类精神药品"}, {"psychotropic-2", "第二类精神药品"}, {"toxic", "医疗用毒性药品"},
	{"radioactive", "放射性药品"}, {"precursor", "药品类易制毒化学品"},
}

// AntibioticLevels say who may prescribe an antibiotic.
var AntibioticLevels = []care.Coded{{"1", "非限制使用级"}, {"2", "限制使用级"}, {"3", "特殊使用级"}}

// Frequency is how often a dose is taken: Times on each Days days. Zero Times: once, now.
type Frequency struct {
	Code  string // as in CV06.00.228, where that has one
	Label string // zh-CN
	Times int
	Days  int
}

// DoseDay is the day of a course on which a dose is due, both counted from zero. Three a week fall on days 0, 2 and 4.
func (f Frequency) DoseDay(dose int) int { return dose * f.Days / max(f.Times, 1) }

// Frequencies can be prescribed. For a dose "when needed" (Dosage.AsNeeded) one of them is the limit.
var Frequencies = []Frequency{
	{"qd", "每天 1 次", 1, 1}, {"bid", "每天 2 次", 2, 1}, {"tid", "每天 3 次", 3, 1}, {"qid", "每天 4 次", 4, 1}, {"hs", "每晚睡前 1 次", 1, 1},
	{"q12h", "每 12 小时 1 次", 2, 1}, {"q8h", "每 8 小时 1 次", 3, 1}, {"q6h", "每 6 小时 1 次", 4, 1},
	{"q4h", "每 4 小时 1 次", 6, 1}, {"q3h", "每 3 小时 1 次", 8, 1}, {"q1h", "每小时 1 次", 24, 1},
	{"qod", "隔天 1 次", 1, 2}, {"6iw", "每周 6 次", 6, 7}, {"5iw", "每周 5 次", 5, 7}, {"4iw", "每周 4 次", 4, 7},
	{"tiw", "每周 3 次", 3, 7}, {"biw", "每周 2 次", 2, 7}, {"qw", "每周 1 次", 1, 7}, {"st", "马上用 1 次", 0, 1},
}

// FrequencyOf finds one by its code.
func FrequencyOf(code string) (Frequency, bool) {
	for _, f := range Frequencies {
		if f.Code == code {
			return f, true
		}
	}
	return Frequency{}, false
}

// Dosage is how one medicine is taken: a line of a prescription, or what somebody takes already.
type Dosage struct {
	Medicine care.ID          `json:"medicine"`
	Dose     protocol.Decimal `json:"dose"`  // single, in the medicine's Unit
	Route    string           `json:"route"` // CV06.00.102
	Often    string           `json:"often"` // see FrequencyOf
	Days     int              `json:"days"`
	AsNeeded bool             `json:"asNeeded,omitzero"` // 必要时: Often is the most that may be taken

	// Unmeasured is 适量, for what goes on the skin. Dose is then the usual one, for checks.
	Unmeasured bool `json:"unmeasured,omitzero"`

	// DoseMin is the lower end of a range such as 1～2片. Dose is its upper end, which checks and supply use.
	DoseMin protocol.Decimal `json:"doseMin,omitempty"`
}

// Course is what is about to be prescribed, for whom. What is left out is not judged.
type Course struct {
	Person    care.ID // whom it is for: what they take by their own plans is looked at too; empty: Taking alone
	Birth     string  // yyyy-mm-dd; empty: unknown
	Sex       string  // GB/T 2261.1
	Pregnant  bool
	Nursing   bool     // gives the breast
	Allergies []string // in the words that doctors wrote; see Service.Allergies
	Lines     []Dosage
	Taking    []care.ID // medicines that they take now
	Online    bool      // written without the person in the room
	Posted    bool      // handed over by post or an online shop

	UnlistedHerb string // a typed name that the catalogue may lack; if set, it is checked alone and without a dose

	Allergens        []string // substance and class codes that were recorded with Allergies
	PregnancyUnknown bool     // pregnancy is possible, and nobody has asked
	WeightKg         float64  // zero: no recent weight

	Facts PatientFacts // the chart; Pregnant, Nursing and WeightKg already include it
	Note  Narrative    // the sections about this visit, without the histories

	Preparations []Preparation // one for each of Lines; without them, each line is given alone and as it comes
	Infusions    []Dosage      // the intravenous lines of the patient's other prescriptions, waiting or running
}

// Preparation is how a line is made up and given.
type Preparation struct {
	Group    int    // lines of one group share a bag or syringe; zero: alone
	Rate     int    // drops a minute; an intravenous line without it is a push
	Handling string // of a herb, as written: 先煎30分钟
}

// Grade says how grave a finding is.
type Grade uint8

// The grades. Only law, the county's own list and undiluted potassium refuse. Other rules are an aid, and the doctor decides.
const (
	GradeInfo        Grade = 1 // the doctor reads it
	GradeNeedsReason Grade = 2 // needs the doctor's reason and second signature
	GradeBlocked     Grade = 3 // the server refuses it
)

// Finding is what speaks against a course, or has to be known with it.
type Finding struct {
	Code  protocol.Code
	Grade Grade
	Lines []int     // which of Course.Lines; several: they do not go together
	With  []care.ID // and which medicine that they take already
	Words string    // zh-CN, which the screen translates; Args fill its verbs and never hold personal data
	Args  []any

	Unchecked bool // it reports a check that could not be made

	Rule     string            // the stable ID of the rule that raised it, if any
	Citation string            // that rule's source
	Basis    []care.FactSource // the patient facts that it rests on. The caller withholds the finding's text if one is protected

	Statements []*summary.Statement // of the medicines in use or the result that it is about, or the unconfirmed reports of its allergy
	Quote      string               // the sentence of the note, if nothing else names the contraindication

	Question *AllergyQuestion // that the prescriber must answer before signing; may be nil
}

// AllergyQuestion asks whether the patient is allergic.
type AllergyQuestion struct {
	Allergen string // as an allergy history would name it; empty: to any drug
}

// SeriousAllergy reports whether a recorded allergy stops the finding's one line.
func (f Finding) SeriousAllergy() bool {
	return (f.Code == "allergy" || f.Code == "allergy-near") && f.Grade >= GradeNeedsReason && len(f.Lines) == 1
}

// Refusal is a finding as the answer of an action.
func (f *Finding) Refusal() *protocol.Refusal { return protocol.Refuse(f.Code, f.Words, f.Args...) }

// CheckMedicines looks at a course. The medicine service has one (medicine.Judge); the roster hands it to who prescribes, since services do not
// call each other. Findings come the gravest first, and in the same order for the same course.
type CheckMedicines func(protocol.Reader, Course) ([]Finding, error)
