package prescription

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/pinyin"
)

func TestStandardCoursesAreWellFormed(t *testing.T) {
	for row := range strings.Lines(standardCourses) {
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
			if len(clinical.Drugs().Members(clinical.DrugSet{term})) == 0 {
				t.Errorf("nothing is %s", term)
			}
		}
		if days, _ := strconv.Atoi(cells[3]); days <= usualDays || days > 30 || care.CodedLabel(care.Routes, cells[2]) == "" {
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
		want               State // Draft: signing asks for a reason
	}{
		"four weeks for hypertension":     {code: "I10", days: 28, want: Sent},
		"beside the reason for a renewal": {code: "I10", days: 28, why: longTermReason, want: Sent},
		"with the doctor's own reason":    {code: "I10", days: 28, why: "外出务工", want: Second},
		"longer than usual":               {code: "I10", days: 31, why: standardCourseReason, want: Draft},
		"another diagnosis":               {code: "J06.9", days: 28, want: Draft},
		"no code":                         {days: 28, want: Draft},
		"another medicine":                {code: "I10", days: 28, medicine: "loratadine", want: Draft},
		"an emergency":                    {code: "I10", days: 28, urgent: true, want: Draft},
		"with a serious alert":            {code: "I10", days: 28, allergy: "氨氯地平", want: Draft},
	} {
		t.Run(name, func(t *testing.T) {
			v := newWard(t)
			if test.allergy != "" {
				v.allergies = []care.Allergy{{Words: test.allergy}}
			}
			entry := takes("", "amlodipine", "5", "qd", test.days)
			if test.medicine != "" {
				entry = takes("", test.medicine, "10", "qd", test.days)
			}
			m := shelf[entry.Medicine]
			m.Routes, m.Keys = []string{"1"}, pinyin.Index(m.Generic)
			v.county.Seed(care.MedicineRef(entry.Medicine), "", &m)
			v.Settle()
			entry.Medicine = care.ID(m.Generic)
			note := v.v01.Do(doctor, "people.note", care.Visit{Person: granny, Diagnosis: "示例", Code: test.code}).About.ID
			order := Order{Line1: entry, Terms: Terms{Where: Here, Asked: true, Valid: 1, Why: test.why, Urgent: test.urgent}}
			id := v.v01.Do(doctor, "prescription.compose", composeInput{Note: note, Order: order}).About.ID
			if test.want == Draft {
				v.v01.Refused("reason-missing", doctor, "people.sign", seals{id, AsPrescriber})
				return
			}
			v.v01.Do(doctor, "people.sign", seals{id, AsPrescriber})
			if got := v.state(v.v01, id); got != test.want {
				t.Errorf("it is %s, want %s", got, test.want)
			}
		})
	}
}

func TestAnUnlistedHerbIsFlaggedAndANoteIsFolded(t *testing.T) {
	v := newWard(t)
	in := previewInput{Person: granny, Order: Order{Herbal: OrderedFormula{Herbs: "关木通6g，某某草9g"}}}
	got := caretest.Show[orderPreview](v.v01, doctor, "prescription.preview", in)
	if len(got.Alerts) != 1 || got.Alerts[0].With != "关木通" || !strings.Contains(got.Alerts[0].Words, "马兜铃酸") {
		t.Errorf("%+v", got)
	}
	page := v.page(v.draft(granny, "ibuprofen"))
	if !slices.ContainsFunc(page.Rows[0].Said, func(s Said) bool { return s.Rule == "age-high.nsaid" && s.Note }) {
		t.Fatalf("%+v", page.Rows[0].Said)
	}
	html := caretest.PagesOf(t, Service(nil, nil)).Show("prescription/sheet", page, screen.Chinese, screen.Mode{})
	if before, _, found := strings.Cut(html, "<summary>用药提示 1 条"); !found || strings.Contains(before, "老人用止痛消炎药") {
		t.Errorf("the note is not folded: %s", html)
	}
}

func TestTheFormAsksForNoReasonThatCodingTheDiagnosisWillGive(t *testing.T) {
	v := newWard(t)
	m := shelf["amlodipine"]
	m.Routes, m.Keys = []string{"1"}, pinyin.Index(m.Generic)
	v.county.Seed(care.MedicineRef("amlodipine"), "", &m)
	v.Settle()
	for typed, want := range map[string]bool{"高血压": false, "高血压，糖尿病": false, "感冒": true} {
		in := previewInput{Person: granny, Diagnosis: typed, Order: Order{Line1: takes("", care.ID(m.Generic), "5", "qd", 28)}}
		if got := caretest.Show[orderPreview](v.v01, doctor, "prescription.preview", in); got.NeedsReason != want {
			t.Errorf("%s: %+v", typed, got)
		}
	}
}
