package prescription_test

import (
	"os"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

func TestEveryPageIsThereInBothLanguages(t *testing.T) {
	caretest.SoundScreens(t, Screens, os.DirFS("../../../records/medicationrequest"))
	caretest.SoundScreens(t, Screens, os.DirFS("../../../records/medicationdispense"))
	caretest.SoundScreens(t, Screens, os.DirFS("../../../records/medicationadministration"))
	caretest.SoundScreens(t, Screens, os.DirFS("."), "herbal_text.go", "internal/stock/patterns.go",
		"internal/paper/prescription.go", "internal/paper/infusion.go", "internal/paper/statutory.go", "regulator.go", "cda_document.go",
		"%d 剂：%s", "%s %d 次，末次 %s", "%s 每次 %s，%s，%s，%d 天", // these are copied into referrals and printed notes
		"%s（%s等 %d 味）", "(饮片)", "1 剂") // these three are stored
	v := NewVillage(t)
	old, ready := v.Reviewed(), v.Reviewed()
	id := v.DraftAt(v.V01, Doctor, Granny, WithTest(OralLine("amoxicillin", "0.5", "tid", 5), "negative"))
	back := v.Signed(v.V01)
	v.Settle()
	v.V01.Do(Herself, Choose, Wanted{old, "v01"})
	waits := caretest.Show[ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: old})
	desk := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", nil)
	slip := caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", counter.Question{Code: v.Code(old)})
	given := v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, v.Slip(old))).About.ID
	pages := caretest.PagesOf(t, Service(nil, nil))
	for name, show := range map[string]struct {
		template string
		body     any
	}{
		"list":        {"prescription/list", caretest.Show[forms.ListPage](v.V01, Doctor, "prescription.written", nil)},
		"her list":    {"prescription/list", caretest.Show[forms.ListPage](v.V01, Doctor, "prescription.person", care.AboutPerson{Person: Granny})},
		"draft":       {"prescription/sheet", caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id})},
		"reviewed":    {"prescription/sheet", caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: old})},
		"to review":   {"prescription/sheet", caretest.Show[SheetPage](v.County, Pharmacist, "prescription.sheet", forms.PrescriptionInput{Prescription: back})},
		"queue":       {"prescription/queue", caretest.Show[QueuePage](v.County, Pharmacist, "prescription.queue", nil)},
		"hers":        {"prescription/mine", caretest.Show[MinePage](v.V01, Herself, "prescription.mine", nil)},
		"one of hers": {"prescription/read", waits},
		"not yet":     {"prescription/read", caretest.Show[ReadPage](v.V01, Herself, "prescription.read", forms.PrescriptionInput{Prescription: back})},
		"places":      {"prescription/places", caretest.Show[screen.Pick](v.V01, Herself, "prescription.places", PlacesInput{Prescription: ready})},
		"counter":     {"prescription/counter", desk},
		"a slip":      {"prescription/counter", slip},
		"today":       {"prescription/counter", caretest.Show[CounterPage](v.V01, Doctor, "prescription.counter", nil)},
		"wrong":       {"prescription/back", caretest.Show[counter.BackPage](v.V01, Doctor, "prescription.back", counter.HandoutInput{Handout: given})},
		"check":       {"prescription/check", caretest.Show[CheckPage](v.V01, Herself, "prescription.check", counter.Question{Code: v.Code(old)})},
		"empty queue": {"prescription/queue", QueuePage{}},
	} {
		t.Run(name, func(t *testing.T) {
			page := pages.Show(show.template, show.body, screen.Chinese, screen.Mode{})
			if alert := "病历上写着对这种药或同类药过敏"; strings.Contains(page, alert) && !strings.Contains(page, "严重</strong> · "+alert) {
				t.Error("a serious alert does not say so")
			}
			caretest.OnlyEnglish(t, show.template, pages.Show(show.template, show.body, screen.English, screen.Mode{}), Untranslated)
			pages.Show(show.template, show.body, screen.Chinese, screen.Mode{Elder: true})
		})
	}
}

// A visit's state shows these without their amount, in words that no source file spells out.
func TestAVisitsMoneyStateHasEnglish(t *testing.T) {
	for _, words := range []string{"待退 %s 元", "待收自付 %s 元", "欠 %s 元"} {
		v := status.Visit{Money: []billing.MoneyStep{{State: billing.MoneyOwed, Words: words}}}
		caretest.HasEnglish(t, Screens, v.Next().Mark.Text)
	}
}
