package wst846

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
)

// discharge is a discharge summary with some sections.
func (f *fixture) discharge(sections string) string {
	head, _, _ := strings.Cut(f.example("C0002", "C0002", "C0049", "20300107", "20300101"), "<structuredBody>")
	return f.register(head + "<structuredBody>" + sections + "</structuredBody></component></ClinicalDocument>")
}

func (f *fixture) reported() string {
	var out []string
	f.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(f.Engine.Linked(r), f.person)
		for _, e := range s.Entries() {
			words := []string{string(e.Fact), e.Name, e.Code, e.Detail, e.Order.Amount, e.Order.Often}
			out = append(out, strings.Join(strings.Fields(strings.Join(words, " ")), " "))
		}
		return err
	})
	return strings.Join(out, "; ")
}

func TestDischargeSectionsBecomeReports(t *testing.T) {
	section := func(code string, entries ...string) string {
		return `<section><code code="` + code + `"/><entry>` + strings.Join(entries, "</entry><entry>") + `</entry></section>`
	}
	element := func(code, name, value string) string {
		return `<observation><code code="` + code + `" displayName="` + name + `"/>` + value + `</observation>`
	}
	const allergy = `<act><entryRelationship><observation><participant><participantRole><playingEntity>
		<code displayName="青霉素"/></playingEntity></participantRole></participant></observation></entryRelationship></act>`
	const medicine = `<substanceAdministration><statusCode code="active"/><routeCode displayName="口服"/>
		<doseQuantity value="75" unit="mg"/><rateQuantity value="1" unit="次/日"/><consumable><manufacturedProduct>
		<manufacturedLabeledDrug><name>氯吡格雷片</name></manufacturedLabeledDrug></manufacturedProduct></consumable></substanceAdministration>`
	for sections, want := range map[string]string{
		section("11535-2",
			element("DE05.01.024.00", "入院诊断编码", `<value code="R07.4" displayName="胸痛"/>`),
			element("DE05.01.025.00", "出院诊断-西医诊断名称", `<value>冠心病</value>`),
			element("DE05.01.024.00", "出院诊断-西医诊断编码", `<value code="I25.1"/>`),
			element("DE06.00.287.00", "出院医嘱", `<value>阿司匹林100mg qd</value>`),
		): "condition 冠心病 I25.1; medicine 阿司匹林 acetylsalicylic-acid 100 mg qd",
		section("48765-2", element("DE02.10.022.00", "过敏史", `<value>青霉素</value>`)): "allergy 青霉素 penicillins",
		section("48765-2", allergy): "allergy 青霉素 penicillins",
		section("48765-2", strings.Replace(allergy, `displayName="青霉素"/>`, `code="DE02.10.022.00"/><desc>青霉素</desc>`, 1)): "allergy 青霉素 penicillins",

		section("11348-0", element("DE02.10.022.00", "", `<value>青霉素</value>`)): "allergy 青霉素 penicillins",
		section("48765-2", element("DE02.10.022.00", "过敏史描述", `<value>无</value>`),
			element("DE02.10.022.00", "过敏史描述", `<value>青霉素</value>`)): "allergy 青霉素 penicillins",
		strings.Replace(section("48765-2", element("DE02.10.023.00", "过敏史标志", `<value value="true"/>`)),
			"<entry>", "<text>青霉素</text><entry>", 1): "allergy 青霉素 penicillins",
		strings.Replace(section("48765-2", allergy), "<entry>",
			"<text><table><tr><th>过敏原</th></tr><tr><td>青霉素</td></tr></table></text><entry>", 1): "allergy 青霉素 penicillins",
		strings.Replace(section("48765-2", allergy), "<entry>", `<text><list><item>青霉素（休克）</item><item>记录于 2014</item>
			</list></text><entry typeCode="DRIV">`, 1): "allergy 青霉素 penicillins",
		section("11369-6", element("DE02.10.022.00", "预防接种史", `<value>按计划接种</value>`)): "",
		section("46241-6", element("DE05.01.025.00", "", `<value>胸痛</value>`)):         "",

		section("10183-2", medicine): "medicine 氯吡格雷片 clopidogrel 75 mg qd",

		`<section><code code="10183-2"/><text><list><item>停用华法林</item><item>阿司匹林</item></list></text></section>`: "medicine 华法林 warfarin; medicine 阿司匹林 acetylsalicylic-acid",

		section("48765-2", strings.Replace(allergy, "<observation", `<observation negationInd="true"`, 1)): "",
		section("10183-2", strings.Replace(medicine, "active", "aborted", 1)):                              "",
		section("29549-3", medicine): "", // given during the stay
		section("46209-3", element("DE06.00.287.00", "医嘱内容", `<value>华法林</value>`)): "medicine 华法林 warfarin",
	} {
		f := setUp(t)
		f.receive("成功", f.discharge(sections+`<section><text>好转出院</text></section>`))
		if got := f.reported(); got != want {
			t.Errorf("%s\ngives %q, want %q", sections, got, want)
		}
	}
}
