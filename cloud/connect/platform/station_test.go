package platform_test

import (
	"strings"
	"testing"

	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/hip"
)

func TestUploadsNameAStationWithTwoNumbers(t *testing.T) {
	inBubble(t, "resident and note", func(f fixture) {
		const code = "12990101000000027M"
		f.Seed(care.OrganisationKind.Ref("shanbei"), "", &care.Organisation{Name: "山北村卫生站", Type: "village", Site: "v03", Code: code})
		var province region.Platform
		f.join("province", &province, platform.Mapping{Standard: platform.WST846,
			Defaults: hip.Defaults{Occupation: "90 其他", Contact: "8 其他", Insurance: "99 其他"}})
		person := resident("13800000000")
		person.Home = "v03"
		f.put(care.KindResident, "p1", person)
		f.put(chart.KindVisitNote, "n1", &chart.Note{Person: "p1", Site: "v03", By: "d01", At: visitTime,
			NoteText: chart.NoteText{Complaint: "咳嗽", Illness: "三天", Allergies: "无", Diagnosis: "感冒", Code: "J06.9", Plan: "多喝水"}})
		f.sign("n1")
		var registration, document string
		for _, m := range province.Filed() {
			if m.Type != "" {
				document = string(m.Document)
			} else if m.Patient == "p1" {
				registration = string(m.Body)
			}
		}
		for what, text := range map[string]string{"registration": registration, "document": document} {
			if !strings.Contains(text, code) {
				t.Errorf("the %s lacks the station's credit code: %s", what, text)
			}
		}
	})
}
