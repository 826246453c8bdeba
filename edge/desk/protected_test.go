package desk_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/host/web/webtest"
)

func TestDoctorOpensAWithheldMedicineFromTheBanner(t *testing.T) {
	r := open(t)
	tab, at := r.sits()
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.seed", Purpose: care.ForCare, Lane: protocol.Clinical}
	_, err := r.store.Do(t.Context(), order, func(tx protocol.Tx) error {
		consent := protocol.Draft{Ref: care.ConsentRef("p1", care.ConsentHealth), Subject: "p1"}
		if _, err := care.Write(tx, care.ConsentKind, consent, &care.Consent{Person: "p1", Purpose: care.ConsentHealth, Given: true}); err != nil {
			return err
		}
		source := protocol.Draft{Ref: protocol.Ref{Kind: "prescription", ID: "rx1"}, Subject: "p1", Class: protocol.ClassSensitive}
		if _, err := care.Write(tx, care.As[map[string]any](source.Ref.Kind), source, &map[string]any{"person": "p1", "at": tx.Now(), "diagnosis": "精神分裂症"}); err != nil {
			return err
		}
		return care.Put(tx, chart.MedicationStatementKind, "t1", &chart.MedicationStatement{
			Person: "p1", Name: "利培酮片", Amount: "1 片", Because: source.Ref,
			From: tx.Now().Format(time.DateOnly), Until: "2199-12-31",
		})
	})
	if err != nil {
		t.Fatal(err)
	}
	webtest.Open(t, tab, at+"/taking/person/p1")
	for _, want := range []string{"Some entries are not shown", "另有内容未显示"} {
		text := leads(t, tab, `document.querySelector('[name=lang]').click()`)
		if !strings.Contains(text, want) || strings.Contains(text, "利培酮") {
			t.Errorf("before the opening: %s", text)
		}
		fits(t, tab)
	}
	picture(t, tab, "withheld-medicine")
	leads(t, tab, `document.querySelector('.person a[href^="/privacy/special/"]').click()`)
	has(t, "opened", sendAction(t, tab, "privacy.open-special", "why", "复诊调整用药"), "正在用的药", "利培酮片")
}
