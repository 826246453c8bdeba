package main

import (
	"encoding/json"
	"math"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/cluster"
	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/people/ending"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
)

// cmd/sandbox/upgrade runs both commands on a county of the last release.

func TestUpgradeCheckPrintsWhatAppliesToEachRelease(t *testing.T) {
	for release, phrases := range map[string][]string{
		firstRelease:  {"needs a backup", "pause the hospital's report feed", "MDM^T11", "!OpenID"},
		secondRelease: {"needs a backup", "!report feed", "MDM^T11", "pack files", "New indexes", "!insurance bridge"},
		thirdRelease:  {"needs a backup", "!MDM^T11", "!pack files"},
	} {
		services := serviceregistry.Services()
		w := caretest.New(t, services...)
		w.County().Seed(care.StaffKind.Ref("d01"), "", &care.StaffMember{Login: "zeng", Suspended: true})
		if release != firstRelease {
			spec := protocol.KindSpec{Kind: payment.KindMandate}
			w.County().Seed(protocol.Ref{Kind: protocol.KindKind, ID: care.ID(spec.Kind)}, "", &spec)
		}
		if release == thirdRelease {
			w.Chores()
		}
		w.BeforeUpgrade(func() {})
		report := upgradeReport{sections: map[string]json.RawMessage{"hospital": []byte("{}")}}
		w.County().Look(func(r protocol.Reader) error { return report.read(r, services) })
		for _, phrase := range append(phrases, "from release "+release, "fee-rules", "d01  zeng", "传染病直报员") {
			if text, absent := strings.CutPrefix(phrase, "!"); strings.Contains(report.String(), text) == absent {
				t.Errorf("%s: want %q in\n%s", release, phrase, &report)
			}
		}
	}
}

func TestUpgradeCheckListsOnlyThePassesThatWouldRun(t *testing.T) {
	oneItem := func(protocol.Reader) ([]care.UpgradeItem, error) { return []care.UpgradeItem{{}}, nil }
	services := []care.Service{{Name: "pass", Contributes: []care.Contribution{
		care.UpgradePass{Name: "identity.takeovers", Effect: "pass.7", Pending: oneItem},
		care.UpgradePass{Name: "identity.narrowed-accounts", Effect: "pass.9", Pending: oneItem},
		care.UpgradePass{Name: "signature.certificates", Effect: "pass.10", Pending: oneItem},
		care.UpgradePass{Name: "unlisted", Effect: "pass.11", Pending: oneItem},
	}}}
	for _, tt := range []struct {
		level   int
		left    []string
		phrases []string
	}{
		{0, nil, []string{"no upgrade waits", "!pass."}},
		{6, nil, []string{"pass.7", "pass.9", "pass.10"}},
		{7, nil, []string{"from release 0.4. Going back needs", "fee-rules", "!pass.7", "pass.9", "pass.10"}},
		{8, nil, []string{"from release 0.5. Going back needs", "!fee-rules", "权限表核对", "!pass.7", "pass.9"}},
		{8, []string{"identity.takeovers"}, []string{"pass.7", "pass.9"}},
		{9, nil, []string{"from release 0.6. Going back needs", "!pass.7", "!pass.9", "pass.10"}},
		{10, nil, []string{"from release 0.7. Its programs", "!encrypts", "!pass.10", "pass.11"}},
		{11, nil, []string{"!pass."}},
	} {
		county := caretest.New(t, services...).County()
		county.Seed(protocol.LevelRef, "", &protocol.LedgerLevel{Level: tt.level, Passes: tt.left})
		var report upgradeReport
		county.Look(func(r protocol.Reader) error { return report.read(r, services) })
		for _, phrase := range tt.phrases {
			if text, absent := strings.CutPrefix(phrase, "!"); strings.Contains(report.String(), text) == absent {
				t.Errorf("level %d: want %q in\n%s", tt.level, phrase, &report)
			}
		}
	}
}

func TestReleaseOfACountyThatHasNotSweptYet(t *testing.T) {
	county := caretest.New(t, serviceregistry.Services()...).County()
	for _, step := range []struct {
		published protocol.Kind
		want      string
	}{
		{payment.KindMandate, secondRelease},
		{ending.KindStep, thirdRelease},
		{fleet.KindSigner, secondRelease}, // this release may have published both, so going back is not promised
	} {
		county.Seed(protocol.Ref{Kind: protocol.KindKind, ID: care.ID(step.published)}, "", &protocol.KindSpec{Kind: step.published})
		county.Look(func(r protocol.Reader) error {
			got, err := releaseOf(r)
			if got != step.want {
				t.Errorf("with %s: release %s, want %s", step.published, got, step.want)
			}
			return err
		})
	}
}

func TestUpgradeCheckKnowsOfAFinishAfterTheBackup(t *testing.T) {
	services := serviceregistry.Services()
	w := caretest.New(t, services...)
	w.County().Seed(protocol.LevelRef, "", &protocol.LedgerLevel{Level: protocol.SupportedLevel() - 1})
	answering := func(status any) string {
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _ = json.NewEncoder(w).Encode(status) }))
		t.Cleanup(s.Close)
		return s.URL
	}
	unfinished := nodeapi.Status{Level: protocol.SupportedLevel(), Upgrade: nodeapi.UpgradeStatus{Unfinished: true}}
	for name, tc := range map[string]struct{ node, want string }{
		"released":   {answering(struct{}{}), "can be put back"},
		"unreadable": {answering("busy"), "unless finish has run since"},
		"unfinished": {answering(unfinished), "can be put back"},
		"finished":   {county(t, func(*cluster.Config) {}).Ops, "no upgrade waits"},
	} {
		status := runningStatus(tc.node)
		report := upgradeReport{finished: finishedUpgrade(&status)}
		w.County().Look(func(r protocol.Reader) error { return report.read(r, services) })
		if !strings.Contains(report.String(), tc.want) {
			t.Errorf("%s: want %q in\n%s", name, tc.want, &report)
		}
	}
}

func TestUpgradeCheckNamesMissingTemplatesAndSpace(t *testing.T) {
	settings := `{"provider": "aliyun", "templates": {"notice": "SMS_1"}}`
	report := upgradeReport{sections: map[string]json.RawMessage{"sms": []byte(settings)}}
	if err := report.checkTemplates(); err != nil {
		t.Fatal(err)
	}
	if slices.Contains(report.templates, "notice") || !slices.Contains(report.templates, "code-number") {
		t.Errorf("templates to register: %v", report.templates)
	}
	for _, bytes := range []int64{1, math.MaxInt64} {
		if err := report.needSpace(t.TempDir(), bytes, "a test"); err != nil {
			t.Fatal(err)
		}
	}
	if len(report.missing) != 1 {
		t.Errorf("missing: %v", report.missing)
	}
}

func TestUpgradeCheckNamesSettingsWithoutEffectAndPasses(t *testing.T) {
	report := upgradeReport{sections: map[string]json.RawMessage{"outlet": []byte(`{"data": "0.0.0.0:7424"}`)}}
	const want = "  - outlet.data has no effect without outlet.listen; to open /v1/, move the address to regulator.listen.\n"
	if text := report.String(); !strings.Contains(text, want) || report.fails() {
		t.Errorf("fails %v:\n%s", report.fails(), text)
	}
}

func TestFinishSaysHowToMakeEachDecision(t *testing.T) {
	decisions := map[fleet.Problem][]string{fleet.KeysUnsealed: {"n1", "n2"}, fleet.HospitalInClear: {"n1"}}
	said := finishProgress(&nodeapi.UpgradeStatus{Unfinished: true, Awaited: nodeapi.Awaited{Decisions: decisions}})
	for _, want := range []string{"n1, n2: The data disk alone opens the records. Run xyctl keys seal", "Configure hospital.tls"} {
		if !strings.Contains(said, want) {
			t.Errorf("want %q in\n%s", want, said)
		}
	}
}

func TestDoctorRemindsOnceOfAnIncompleteUpgrade(t *testing.T) {
	for want, status := range map[string]nodeapi.UpgradeStatus{
		"":                   {},
		"upgrade-unfinished": {Unfinished: true},
		"upgrade-passes":     {Passes: []string{"ending.stored"}},
	} {
		node, got := answer{node: &nodeapi.Status{Upgrade: status}}, ""
		for _, f := range ofUpgrade([]answer{{}, node, node}) {
			got += f.Code
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestUpgradeCheckPrintsTheRunbooksStepsInChinese(t *testing.T) {
	for i, release := range releases {
		steps, err := runbookSteps(release)
		if err != nil {
			t.Fatal(err)
		}
		text := (&upgradeReport{from: release, chinese: true, chineseSteps: steps}).String()
		if strings.Count(text, "\n## 从 ") != len(releases)-i || !strings.Contains(text, "## 从 "+release) {
			t.Errorf("%s has the wrong sections:\n%s", release, text)
		}
		if strings.Contains(text, "Before: ") || strings.Contains(text, ".md)") {
			t.Errorf("%s has English steps or links:\n%s", release, text)
		}
	}
}

func TestUpgradeCheckInChineseHasNoEnglishSentence(t *testing.T) {
	sentence := regexp.MustCompile(`[A-Za-z]+( [a-z]+){3}|none`) // a command has at most three words
	for _, release := range releases {
		for _, unfinished := range []bool{true, false} {
			report := upgradeReport{
				chinese:     true,
				from:        release,
				status:      nodeapi.UpgradeStatus{Unfinished: unfinished},
				sections:    map[string]json.RawMessage{"outlet": []byte(`{"data": "0.0.0.0:7424"}`)},
				indexes:     []string{"x"},
				oldStations: []protocol.Site{"v01"},
				unprotected: []string{"v02"},
			}
			for _, pass := range care.UpgradePasses(serviceregistry.Services()) {
				report.addPass(pass, []care.UpgradeItem{{}})
			}
			if err := report.needSpace(t.TempDir(), math.MaxInt64, "备份"); err != nil {
				t.Fatal(err)
			}
			text := report.String()
			if found := sentence.FindString(text); found != "" || strings.Contains(text, "%!") {
				t.Fatalf("%s: %q is not translated (see chineseEffects) in\n%s", release, found, text)
			}
		}
	}
}
