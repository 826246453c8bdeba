package payment

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/clinical/diagnosis"
)

// stationHas checks a station's codes, given as own=code.
func stationHas(t *testing.T, station *caretest.Site, codeType CodeType, pairs string) {
	t.Helper()
	for _, pair := range strings.Fields(pairs) {
		own, want, _ := strings.Cut(pair, "=")
		var got string
		station.Look(func(r protocol.Reader) (err error) {
			got, err = NationalCode(r, codeType, own)
			return err
		})
		if got != want {
			t.Errorf("%s is %q, want %q", own, got, want)
		}
	}
}

func TestTypedCodeOfUnknownShapeNeedsConfirmation(t *testing.T) {
	f := setUp(t)
	for _, in := range []OneMapping{
		{CodeMedicine, "m", "H99010100002"}, {CodeMedicine, "m", "6901234567892"}, {CodeStaff, "d", "D99"}, {CodeDiagnosis, "K29", "K29.7"},
	} {
		f.county.Refused("bad-code", officer, "payment.map-code", in)
		f.county.Do(officer, "payment.map-code", mappingForm{OneMapping: in, Confirmed: true})
	}
	for _, in := range []OneMapping{
		{CodeLot, "m B1", "2999-01-01"}, {CodeService, "fee", "未赋码"}, {CodeDiagnosis, "胃炎", "K29.700"}, {CodeDiagnosis, "K29", "胃炎"},
	} {
		f.county.Refused("bad-code", officer, "payment.map-code", mappingForm{OneMapping: in, Confirmed: true})
	}
	f.county.Do(officer, "payment.map-code", OneMapping{CodeInstitution, "v01", " ｈ99010100002"})
	f.county.Do(officer, "payment.map-code", OneMapping{CodeService, "fee", "011102020010000"})
	f.county.Do(officer, "payment.map-code", OneMapping{CodeMedicine, "granules", "T9911306000010100099"})
	f.county.Do(officer, ActMapCodes, Mappings{Codes: []Mapping{{Type: CodeService, Own: "listed", Code: "011102020010000T"}}})
	f.Settle()
	stationHas(t, f.v01, CodeInstitution, "v01=H99010100002")
	stationHas(t, f.v01, CodeService, "fee=011102020010000 listed=011102020010000T")
	stationHas(t, f.v01, CodeMedicine, "m=6901234567892 granules=T9911306000010100099")
}

func TestEveryStarterDiagnosisHasAnInsuranceCodeOfItsOwnSubcategory(t *testing.T) {
	for _, e := range diagnosis.Starter().Entries {
		if code := (DiagnosisList{}).resolve(e.Code); !editionCode.MatchString(code) || !strings.HasPrefix(code, e.Code) {
			t.Errorf("%s %s has %q", e.Code, e.Name, code)
		}
	}
}

func TestDiagnosesFollowTheBureausList(t *testing.T) {
	f := setUp(t)
	load := func(list, want string, ticked ...string) {
		t.Helper()
		var county CodesPage
		f.county.Look(county.addDiagnoses)
		p, err := PreviewCodes(county, []byte(list), nil)
		if got := outline(p, err); got != want {
			t.Fatalf("got %q, want %q", got, want)
		}
		inputs, err := p.Inputs(county, p.Accepted(ticked))
		if err != nil {
			t.Fatal(err)
		}
		for _, in := range inputs {
			f.county.Do(officer, ActMapCodes, in)
		}
		f.Settle()
	}
	has := func(pairs string) { t.Helper(); stationHas(t, f.v01, CodeDiagnosis, pairs) }
	has("I10=I10.x09 I48=I48.900x004 K58=K58.801 B37.3=B37.300+N77.1* A09.9=A09.901 K29.700=K29.700 E11= J45= K29= K29.9=")

	load("临床版诊断代码,诊断代码,诊断名称,有效标志\n,K29.100x001,急性胃炎,1\n,K29.500,慢性胃炎,1\nK29.700x009,K29.700,胃炎,1\n"+
		",I10.X05,原发性高血压,1\n,I48.000,阵发性心房颤动,1\n,K58,肠易激综合征,1\n",
		"save I10 I10.x05; save K29.700x009 K29.700; notice I48; "+
			"notice K29.0; notice K29.3; notice K29.4; notice K29.6; notice K29.600x006; unread 7 不是医保版")
	has("I10=I10.x05 I48= K29= K29.7=K29.700 K29.700x009=K29.700 K29.3= K29.300= K29.5=K29.500 E11.9=E11.900")

	f.county.Refused("code-unlisted", officer, "payment.map-code", OneMapping{CodeDiagnosis, "K29", "K29.900"})
	f.county.Do(officer, "payment.map-code", OneMapping{CodeDiagnosis, "k29", "K29.700"})
	f.Settle()
	has("K29=K29.700")

	load("操作,诊断代码,诊断名称\n停用,K29.700,胃炎\n", "conflict K29; conflict K29.700x009; notice K29.7", "c0")
	has("K29= K29.7= K29.700= K29.700x009= K29.5=K29.500")
	f.county.Refused("code-ended", officer, "payment.map-code", OneMapping{CodeDiagnosis, "K29", "K29.700"})

	load("操作,诊断代码,诊断名称\n新增,K29.700,胃炎\n", "save K29.7 K29.700")
	has("K29= K29.7=K29.700 K29.700x009=K29.700")
}

func TestUnmappedDiagnosisIsFoundBeforeTheVisitIsCharged(t *testing.T) {
	f := setUp(t)
	f.v01.Seed(SettingsRef, "", &Settings{National: true})
	for codes, want := range map[string][]string{"I10 E11.9": nil, "I10 E11": {"ICD-10 E11"}, "B20": {}} {
		f.v01.Look(func(r protocol.Reader) error {
			found, err := checkClaim(r, billing.ClaimDraft{Person: "p1", Place: "v01", Doctor: "d1", Code: codes})
			at := slices.IndexFunc(found.Problems, func(p string) bool { return strings.HasPrefix(p, "诊断编码没有医保对码") })
			if (at >= 0) != (want != nil) || at >= 0 && !slices.Equal(found.Problems[at+1:], want) {
				t.Errorf("%s: %q", codes, found.Problems)
			}
			return err
		})
	}
}
