package clinical

import (
	"strings"
	"testing"
)

func TestSuspectedReactions(t *testing.T) {
	for prose, want := range map[string]string{
		"前年吃了两片去痛片，浑身起红疙瘩":       "前年吃了两片去痛片，浑身起红疙瘩",
		"咳嗽3天，用不了头孢，上回输液喘不上气":    "用不了头孢|用不了头孢，上回输液喘不上气",
		"小时候打青霉素晕过去了。咽部红肿":       "小时候打青霉素晕过去了",
		"服氨氯地平，阿莫西林一吃身上就痒":       "阿莫西林一吃身上就痒",
		"老人对阿莫西林敏感":              "老人对阿莫西林敏感",
		"对阿司匹林有反应":               "对阿司匹林有反应",
		"输头孢没多久就憋气":              "输头孢没多久就憋气",
		"牙痛脸肿2天，自服布洛芬无效":         "",
		"身上起风团，吃了氯雷他定就不痒了":       "",
		"吃了三天阿莫西林，嗓子还是肿":         "",
		"自服头孢2天，仍咳嗽气喘，无皮疹":       "",
		"规律服氨氯地平，血压平稳，无头晕、水肿等不适": "",
	} {
		var got []string
		for _, s := range Drugs().SuspectedReactions(prose) {
			got = append(got, s.Passage)
		}
		if strings.Join(got, "|") != want {
			t.Errorf("%s gives %q, want %q", prose, got, want)
		}
	}
}
