package identity

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestConsentTextsNameEveryChannelAndUse(t *testing.T) {
	for purpose, words := range map[care.ConsentPurpose][]string{
		care.ConsentBasic:  {"自助机", "手机", "微信"},
		care.ConsentHealth: {"自助机", "手机", "推荐", "关掉", "问诊", "处方"},
		care.ConsentNotice: {"短信", "微信", "推荐", "吃药"},
	} {
		var told string
		for _, p := range shipped[purpose].Points {
			told += p.Text.Zh
		}
		for _, word := range words {
			if !strings.Contains(told, word) {
				t.Errorf("the text for %s does not name %s", purpose, word)
			}
		}
	}
}

func TestUpgradeReplacesOnlyUntouchedConsentTexts(t *testing.T) {
	w, v01, _ := countyWith(t)
	county, who := w.County(), byCard(t, v01, SampleCards()[0]).Actor
	const rewritten = "2026-12-01"
	w.BeforeUpgrade(func() {
		for purpose, version := range map[care.ConsentPurpose]string{care.ConsentBasic: firstShipped, care.ConsentHealth: rewritten} {
			old := shipped[purpose]
			old.Version = version
			county.Seed(formRef(purpose), "", &old)
		}
		w.Settle()
		county.Do(who, "identity.consent", Agreement{Person: who.ID, Purpose: care.ConsentBasic, Version: firstShipped})
	})
	if items := w.UpgradePreview(outdatedForms.Name); len(items) != 2 {
		t.Errorf("the check lists %+v", items)
	}
	w.FinishUpgrade()
	county.Look(func(r protocol.Reader) error {
		for purpose, want := range map[care.ConsentPurpose]string{care.ConsentBasic: version(care.ConsentBasic), care.ConsentHealth: rewritten} {
			form, err := currentForm(r, purpose)
			if err != nil {
				return err
			}
			if form.Version != want {
				t.Errorf("%s has the version %s, want %s", purpose, form.Version, want)
			}
		}
		stands, err := care.Consented(r, who.ID, care.ConsentBasic)
		if !stands {
			t.Error("a consent to the earlier text has ended")
		}
		return err
	})
}
