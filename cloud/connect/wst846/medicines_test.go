package wst846

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
)

const (
	methotrexate = `<section><code code="10183-2"/><text></text><entry><act><entryRelationship>
		<substanceAdministration classCode="SBADM" moodCode="INT"><id root="1"/><statusCode code="active"></statusCode>
		<effectiveTime><low value="20300101"></low><high nullFlavor="NI"/></effectiveTime>
		<effectiveTime operator="A"><period value="24" unit="h"></period></effectiveTime>
		<routeCode displayName="口服"></routeCode><doseQuantity value="10" unit="mg"></doseQuantity>
		<consumable><manufacturedProduct><manufacturedMaterial><name>甲氨蝶呤</name></manufacturedMaterial>
		</manufacturedProduct></consumable></substanceAdministration></entryRelationship></act></entry></section>
		<section><text>好转出院</text></section>`
	withoutDose = "medicine 甲氨蝶呤 methotrexate"
)

func (f *fixture) passages() (out string) {
	f.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(f.Engine.Linked(r), f.person)
		for _, e := range s.Entries() {
			for _, statement := range e.Current {
				out += statement.Passage
			}
		}
		return err
	})
	return out
}

func TestUnreadPartsOfAnEntryKeepItsDirectionsAsText(t *testing.T) {
	const end = "</substanceAdministration>"
	f := setUp(t)
	f.receive("成功", f.discharge(methotrexate))
	if got := f.reported(); got != withoutDose+" 10 mg qd" {
		t.Fatalf("read whole: %q, %q", got, f.passages())
	}
	for _, tc := range []struct {
		shown   string
		replace []string
	}{
		{"每 1 wk", []string{end, `<effectiveTime operator="A"><period value="1" unit="wk"/></effectiveTime>` + end}},
		{"仅周一", []string{end, `<entryRelationship><act><text>仅周一</text></act></entryRelationship>` + end}},
		{"仅周一", []string{end, `<entryRelationship><substanceAdministration><text>仅周一</text>` + end + `</entryRelationship>` + end}},
		{"仅周一", []string{end, `<text><reference value="#a"/></text>` + end,
			"<text></text><entry>", `<text><content ID="a">仅周一</content></text><entry typeCode="DRIV">`}},
		{"仅周一", []string{"<text></text>", "<text>仅周一</text>"}},
		{"仅周一", []string{"</entry>", `</entry><entry><observation><value>仅周一</value></observation></entry>`}},
		{"关节痛", []string{end, `<precondition><criterion><value displayName="关节痛"/></criterion></precondition>` + end}},
		{"次数 4", []string{end, `<repeatNumber value="4"/>` + end}},
		{"止 20300201", []string{`<high nullFlavor="NI"/>`, `<high value="20300201"/>`}},
		{"开始 20300115", []string{`<low value="20300101"`, `<low value="20300115"`}},
		{"operator=E", []string{`operator="A"`, `operator="E"`}},
		{"moodCode=PRP", []string{`"INT"`, `"PRP"`}},
	} {
		f.receive("成功", f.discharge(strings.NewReplacer(tc.replace...).Replace(methotrexate)))
		if got, words := f.reported(), f.passages(); got != withoutDose || !strings.Contains(words, tc.shown) {
			t.Errorf("%q gives %q, shown as %q", tc.replace, got, words)
		}
	}
}

func TestAddingToAnEntryNeverLosesAWarningOrKeepsADose(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	from, to := strings.Index(methotrexate, "<entry>"), strings.Index(methotrexate, "</section>")
	places := regexp.MustCompile(`</`).FindAllStringIndex(methotrexate[from:to], -1)
	names := strings.Fields("text effectiveTime period phase event doseQuantity rateQuantity entryRelationship code x")
	f := setUp(t)
	for range 100 {
		place, name := from+places[random.IntN(len(places))][0], names[random.IntN(len(names))]
		added := []string{`<NAME value="仅周一"/>`, `<NAME>仅周一</NAME>`, `<NAME note="仅周一"/>`}[random.IntN(3)]
		document := methotrexate[:place] + strings.ReplaceAll(added, "NAME", name) + methotrexate[place:]
		f.receive("成功", f.discharge(document))
		if got, words := f.reported(), f.passages(); got != withoutDose || !strings.Contains(words, "仅周一") {
			t.Fatalf("%s\ngives %q, shown as %q", document, got, words)
		}
	}
}

func TestASingleAdministrationIsNotInUse(t *testing.T) {
	const given = `<section><code code="10183-2"/><text></text><entry><substanceAdministration moodCode="EVN">
		<statusCode code="completed"/><effectiveTime value="20200101"/><doseQuantity value="10" unit="mg"/>
		<consumable><manufacturedProduct><manufacturedMaterial><name>甲氨蝶呤</name></manufacturedMaterial>
		</manufacturedProduct></consumable></substanceAdministration></entry></section>
		<section><text>好转出院</text></section>`
	f := setUp(t)
	f.receive("成功", f.discharge(given))
	if got := f.reported(); got != "" {
		t.Errorf("a single dose gives %q", got)
	}
	const dose = "<doseQuantity"
	for _, replace := range [][2]string{
		{"EVN", "INT"},
		{"completed", "active"},
		{`<effectiveTime value="20200101"/>`, ""},
		{dose, `<effectiveTime operator="A"><period value="1" unit="wk"/></effectiveTime>` + dose},
		{dose, `<rateQuantity value="1" unit="次/周"/>` + dose},
		{dose, `<text>每周一次</text>` + dose},
		{dose, `<entryRelationship><act><text>每周一次</text></act></entryRelationship>` + dose},
		{"<text></text>", "<text>每周一次</text>"},
	} {
		f.receive("成功", f.discharge(strings.Replace(given, replace[0], replace[1], 1)))
		if got := f.reported(); got != withoutDose {
			t.Errorf("%q gives %q", replace, got)
		}
	}
}
