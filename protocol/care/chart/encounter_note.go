package chart

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/clinical"
)

// NoteText is what a doctor writes in a visit note. Each text has a row in NoteSections.
type NoteText struct {
	First     bool   `json:"first,omitzero"`             // 初诊: the past history is required
	Complaint string `json:"complaint"`                  // 主诉
	Illness   string `json:"illness"`                    // 现病史
	Onset     string `json:"onset,omitempty" form:"day"` // 发病日期, yyyy-mm-dd
	Past      string `json:"past,omitempty"`             // 既往史
	Allergies string `json:"allergies"`                  // 过敏史; "无" is an answer
	Findings  string `json:"findings"`                   // 体格检查
	Results   string `json:"results,omitempty"`          // 辅助检查结果
	Diagnosis string `json:"diagnosis"`                  // 诊断名称
	Code      string `json:"code,omitempty"`             // 诊断代码, ICD-10
	Plan      string `json:"plan"`                       // 治疗意见和医嘱, in words for the patient
}

// NoteSection describes one text of a note to the forms, the pages, the print-out, FHIR, CDA and the safety checks.
type NoteSection struct {
	Name     string // of the JSON member and the form field
	Label    string // zh-CN
	Hint     string // zh-CN
	Input    string // a screen.Field's Type
	Optional bool
	Text     func(*NoteText) *string
	Safety   NoteSafety

	Examined  bool // needs the patient present, so an online consultation does not ask for it
	Diagnoses bool // online, only a revisit may fill it

	LOINC   care.Coded // of the document section (WS/T 500.2), with its English display name
	Element care.Coded // the data element (WS 445.2). Rows that share one are written into it one below the other
}

// NoteSafety is how the prescribing safety checks read a section.
type NoteSafety uint8

// The zero value is the narrative, so that a new section is read unless its row says otherwise.
const (
	ReadAsNarrative NoteSafety = iota // about the patient now; searched for a pregnancy and drug reactions
	ReadAsProblems
	ReadAsAllergies
	NotRead // states no finding
)

var (
	presentIllnessSection = care.Coded{"10164-2", "HISTORY OF PRESENT ILLNESS"}
	presentIllnessElement = care.Coded{"DE02.10.071.00", "现病史"}
	diagnosisSection      = care.Coded{"29548-5", "Diagnosis"}
)

// NoteSections lists the sections of an outpatient note in the order of 病历书写基本规范.
var NoteSections = []NoteSection{{
	Name:    "complaint",
	Label:   "主诉",
	Hint:    "主要症状及持续时间",
	Input:   "text",
	Text:    func(t *NoteText) *string { return &t.Complaint },
	LOINC:   care.Coded{"10154-3", "CHIEF COMPLAINT"},
	Element: care.Coded{"DE04.01.119.00", "主诉"},
}, {
	Name:    "illness",
	Label:   "现病史",
	Hint:    "起病情况、病情演变及诊疗经过",
	Input:   "textarea",
	Text:    func(t *NoteText) *string { return &t.Illness },
	LOINC:   presentIllnessSection,
	Element: presentIllnessElement,
}, {
	Name:     "onset",
	Label:    "发病日期",
	Input:    "date",
	Optional: true,
	Text:     func(t *NoteText) *string { return &t.Onset },
	Safety:   NotRead,
	LOINC:    presentIllnessSection,
	Element:  presentIllnessElement,
}, {
	Name:     "past",
	Label:    "既往史",
	Hint:     "初诊必填；无特殊填“无”",
	Input:    "textarea",
	Optional: true,
	Text:     func(t *NoteText) *string { return &t.Past },
	Safety:   ReadAsProblems,
	LOINC:    care.Coded{"11348-0", "HISTORY OF PAST ILLNESS"},
	Element:  care.Coded{"DE02.10.099.00", "既往史"},
}, {
	Name:    "allergies",
	Label:   "过敏史",
	Hint:    "其他过敏原及过敏反应；已勾选的无需重复填写",
	Input:   "textarea",
	Text:    func(t *NoteText) *string { return &t.Allergies },
	Safety:  ReadAsAllergies,
	LOINC:   care.Coded{"48765-2", "Allergies, adverse reactions, alerts"},
	Element: care.Coded{"DE05.01.022.00", "过敏史"},
}, {
	Name:     "findings",
	Label:    "体格检查",
	Input:    "textarea",
	Text:     func(t *NoteText) *string { return &t.Findings },
	Examined: true,
	LOINC:    care.Coded{"29545-1", "PHYSICAL EXAMINATION"},
	Element:  care.Coded{"DE04.10.258.00", "体格检查"},
}, {
	Name:     "results",
	Label:    "辅助检查结果",
	Input:    "textarea",
	Optional: true,
	Text:     func(t *NoteText) *string { return &t.Results },
	LOINC:    care.Coded{"30954-2", "STUDIES SUMMARY"},
	Element:  care.Coded{"DE04.30.009.00", "辅助检查结果"},
}, {
	Name:      "diagnosis",
	Label:     "诊断",
	Input:     "text",
	Text:      func(t *NoteText) *string { return &t.Diagnosis },
	Safety:    ReadAsProblems,
	Diagnoses: true,
	LOINC:     diagnosisSection,
	Element:   care.Coded{"DE05.01.025.00", "诊断名称"},
}, {
	Name:      "code",
	Label:     "诊断代码（ICD-10）",
	Hint:      "例如 J06.9；几个之间用逗号隔开",
	Input:     "text",
	Optional:  true,
	Text:      func(t *NoteText) *string { return &t.Code },
	Safety:    ReadAsProblems,
	Diagnoses: true,
	LOINC:     diagnosisSection,
	Element:   care.Coded{"DE05.01.024.00", "诊断代码"},
}, {
	Name:    "plan",
	Label:   "治疗意见和医嘱",
	Hint:    "患者可见。请写明用药、注意事项和复诊时间",
	Input:   "textarea",
	Text:    func(t *NoteText) *string { return &t.Plan },
	Safety:  NotRead,
	LOINC:   care.Coded{"46209-3", "Provider Orders"},
	Element: care.Coded{"DE06.00.288.00", "医嘱项目内容"},
}}

// Lines are the sections that have a text, in the order of NoteSections.
func (t *NoteText) Lines() (out []care.Line) {
	for _, s := range NoteSections {
		if text := *s.Text(t); text != "" {
			out = append(out, care.Line{Label: s.Label, Value: text})
		}
	}
	return out
}

// CheckAllergies refuses a drug allergy that the other sections, or the patient's own words, state and the allergy
// history omits. No service calls it: such a note is saved, and the patient summary has the allergy as a report.
func (t *NoteText) CheckAllergies(said ...string) error {
	for _, s := range NoteSections {
		if s.Safety == ReadAsNarrative || s.Safety == ReadAsProblems {
			said = append(said, *s.Text(t))
		}
	}
	omitted := prose.OmittedAllergens(strings.Join(said, "。"), t.Allergies)
	if len(omitted) == 0 {
		return nil
	}
	const words = "病历或对话里提到%s过敏，过敏史里却没有。请补上；核实后不属实的，在过敏史末尾加写“%s”"
	names := strings.Join(omitted, "、")
	return protocol.Refuse("allergy-omitted", words, names, clinical.AllergyDenial(names)).OnField("allergies")
}
