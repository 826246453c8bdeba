package prescription_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/pinyin"
)

func TestStandardCoursesAreWellFormed(t *testing.T) {
	for row := range strings.Lines(safety.StandardCourses) {
		if row[0] == '#' {
			continue
		}
		cells := strings.Split(strings.TrimSpace(row), " | ")
		for text := range strings.FieldsSeq(cells[0]) {
			if _, ok := clinical.ParseICDRange(text); !ok {
				t.Errorf("%s is no ICD-10 range", text)
			}
		}
		for term := range strings.FieldsSeq(cells[1]) {
			patent := term[0] >= utf8.RuneSelf
			if !patent && len(clinical.Drugs().Members(clinical.DrugSet{term})) == 0 {
				t.Errorf("nothing is %s", term)
			}
		}
		if days, _ := strconv.Atoi(cells[3]); days <= rx.UsualDays || days > 30 || care.CodedLabel(chart.Routes, cells[2]) == "" {
			t.Errorf("wrong route or days: %s", row)
		}
	}
}

func TestAStandardCourseNeedsNoTypedReason(t *testing.T) {
	for name, test := range map[string]struct {
		code, why, allergy string
		medicine           care.ID
		days               int
		urgent             bool
		want               medicationrequest.State // Draft: signing asks for a reason
	}{
		"four weeks for hypertension":     {code: "I10", days: 28, want: medicationrequest.Sent},
		"beside the reason for a renewal": {code: "I10", days: 28, why: safety.LongTermReason, want: medicationrequest.Sent},
		"with the doctor's own reason":    {code: "I10", days: 28, why: "外出务工", want: medicationrequest.Second},
		"longer than usual":               {code: "I10", days: 31, why: safety.StandardCourseReason, want: medicationrequest.Draft},
		"another diagnosis":               {code: "J06.9", days: 28, want: medicationrequest.Draft},
		"no code":                         {days: 28, want: medicationrequest.Draft},
		"another medicine":                {code: "I10", days: 28, medicine: "loratadine", want: medicationrequest.Draft},
		"an emergency":                    {code: "I10", days: 28, urgent: true, want: medicationrequest.Draft},
		"with a serious alert":            {code: "I10", days: 28, allergy: "氨氯地平", want: medicationrequest.Draft},
	} {
		t.Run(name, func(t *testing.T) {
			v := NewWard(t)
			if test.allergy != "" {
				v.Allergies = []chart.Allergy{{Words: test.allergy}}
			}
			entry := OralLine("amlodipine", "5", "qd", test.days)
			if test.medicine != "" {
				entry = OralLine(test.medicine, "10", "qd", test.days)
			}
			m := Catalogue[entry.Medicine]
			m.Routes, m.Keys = []string{"1"}, pinyin.Index(m.Generic)
			v.County.Seed(chart.MedicineKind.Ref(entry.Medicine), "", &m)
			v.Settle()
			entry.Medicine = care.ID(m.Generic)
			note := v.V01.Do(Doctor, "people.note", chart.Note{Person: Granny, NoteText: chart.NoteText{Diagnosis: "示例", Code: test.code}}).About.ID
			order := Order{Line1: entry, PrescriptionTerms: chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 1, Why: test.why, Urgent: test.urgent}}
			id := v.V01.Do(Doctor, "prescription.compose", ComposeInput{Note: note, Order: order}).About.ID
			if test.want == medicationrequest.Draft {
				v.V01.Refused("reason-missing", Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
				return
			}
			v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
			if got := v.State(v.V01, id); got != test.want {
				t.Errorf("it is %s, want %s", got, test.want)
			}
		})
	}
}

func TestInsulinForDiabetesIsAStandardCourseAlsoWhenRenewed(t *testing.T) {
	for _, tt := range []struct {
		code string
		from care.ID
		days int
		want bool
	}{{"E11.9", "", 28, true}, {"E10.9", "earlier", 30, true}, {"E11.9", "earlier", 56, false}, {"I10", "earlier", 28, false}} {
		l := chart.PrescriptionLine{Name: "甘精胰岛素注射液", From: tt.from, Dosage: chart.Dosage{Route: "401", Days: tt.days}}
		if safety.IsStandardCourse(&chart.Prescription{Code: tt.code}, l) != tt.want {
			t.Errorf("%+v", tt)
		}
	}
}

func TestAnUnlistedHerbIsFlaggedAndANoteIsFolded(t *testing.T) {
	v := NewWard(t)
	in := PreviewInput{Person: Granny, Order: Order{Herbal: OrderedFormula{Herbs: "关木通6g，某某草9g"}}}
	got := caretest.Show[OrderPreview](v.V01, Doctor, "prescription.preview", in)
	if len(got.Alerts) != 1 || got.Alerts[0].With != "关木通" || !strings.Contains(got.Alerts[0].Words, "马兜铃酸") {
		t.Errorf("%+v", got)
	}
	page := v.Page(v.Draft(Granny, "ibuprofen"))
	if !slices.ContainsFunc(page.Rows[0].Said, func(s rx.Said) bool { return s.Rule == "age-high.nsaid" && s.Note }) {
		t.Fatalf("%+v", page.Rows[0].Said)
	}
	html := caretest.PagesOf(t, Service(nil, nil)).Show("prescription/sheet", page, screen.Chinese, screen.Mode{})
	if before, _, found := strings.Cut(html, "<summary>用药提示 1 条"); !found || strings.Contains(before, "老人用止痛消炎药") {
		t.Errorf("the note is not folded: %s", html)
	}
}

func TestTheFormAsksForNoReasonThatCodingTheDiagnosisWillGive(t *testing.T) {
	v := NewWard(t)
	m := Catalogue["amlodipine"]
	m.Routes, m.Keys = []string{"1"}, pinyin.Index(m.Generic)
	v.County.Seed(chart.MedicineKind.Ref("amlodipine"), "", &m)
	v.Settle()
	for typed, want := range map[string]bool{"高血压": false, "高血压，糖尿病": false, "感冒": true} {
		in := PreviewInput{Person: Granny, Diagnosis: typed, Order: Order{Line1: OralLine(care.ID(m.Generic), "5", "qd", 28)}}
		if got := caretest.Show[OrderPreview](v.V01, Doctor, "prescription.preview", in); got.NeedsReason != want {
			t.Errorf("%s: %+v", typed, got)
		}
	}
}

func TestAListedPatentMedicineIsAStandardCourseForItsDisease(t *testing.T) {
	for _, tt := range []struct {
		name, code string
		days       int
		want       bool
	}{
		{"复方丹参滴丸", "I25.1", 28, true},
		{"复方丹参滴丸", "I25.1", 56, false},
		{"复方丹参滴丸", "I10", 28, false},
		{"板蓝根颗粒", "I25.1", 14, false},
	} {
		l := chart.PrescriptionLine{Name: tt.name, Dosage: chart.Dosage{Route: "1", Days: tt.days}}
		if safety.IsStandardCourse(&chart.Prescription{Code: tt.code}, l) != tt.want {
			t.Errorf("%+v", tt)
		}
	}
}
